/**
 * Files on the heap, on which the engine of a node in memory runs. Any thread may use them. A file counts toward the capacity until its last
 * name is deleted and its last reader or writer is closed, as on a disk.
 */
package io.annulus.storage.memory;
