/**
 * The settings that safety depends on, as the ring agrees on them: the terms of each keyspace, and tombstone retention. A node's files
 * only propose values. The first file defines a keyspace for all nodes, and a later edit counts once the members' files say the same.
 */
package io.annulus.replication.schema;
