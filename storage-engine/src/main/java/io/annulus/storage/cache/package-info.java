/**
 * The block cache: decompressed and verified blocks and index pages of SSTables, and records of value files, within one limit of
 * bytes (docs/design/sstables.md). Its memory depends on that limit and not on the size of the files.
 */
package io.annulus.storage.cache;
