/** Keyspaces as consumers see them: the handle, its CRDTs, and the export and import of whole records. Any thread. */
package io.annulus.replication.keyspace;
