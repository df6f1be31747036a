/** Read-merge-write on quorums, which combines concurrent updates of a key. */
package io.annulus.replication.update;
