/** Retires the origins and CRDT writers that a live key no longer needs. */
package io.annulus.replication.retire;
