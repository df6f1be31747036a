/**
 * Transfers a token range between two nodes, for streaming, anti-entropy, the repair of corruption and clean-up.
 *
 * <p>A {@code RangeTask} chooses the sources of one range of one keyspace. A {@code RangeTransfer} fetches the range from one of them, whose
 * {@code StreamSender} replies.
 *
 * <p><b>Pages.</b> A request names a span of records in order of (token, key) and the digest of what the asking node has there itself.
 * Records that are the same stay where they are. A page ends before the record with which it would exceed the bytes that were asked
 * for, a record counting its key, its bytes and 32 more, and after 1024 records; it has one record at least. As both sides cut alike,
 * equal records give equal pages.
 *
 * <p><b>Gaps.</b> A span across several arcs covers only those that move between the two nodes ({@code MovingArcs}). A source of the last release sends
 * the records of the gaps too. The receiver stores no page with such a record.
 *
 * <p><b>Digest.</b> FNV-1a of 64 bits over, for each record in order, its key and the 8 bytes, little endian, of
 * {@link io.annulus.spi.version.Versioning#digest}.
 *
 * <p><b>Hashes.</b> Where the digests differ, the request comes again with a hash of each record, and the owner sends the others alone. The
 * same hashes, summed over equal parts of the tokens of an arc, are the Merkle trees of {@code MerkleTrees}.
 *
 * <p><b>Keyspaces</b> that the node ever served are kept as value {@code keyspaces}, little endian: one that is not configured any more
 * must hold a movement up, since its data would be left behind. Value {@code most-copies} has the same layout, and keeps each
 * keyspace with the largest N that it was ever configured with; the clean-up goes by that.
 *
 * <pre>
 *   0  u8  format, 1
 *   1  u16 keyspaces
 *   .  a keyspace: u8 n, n bytes name; u8 N; u8 R; u8 W
 *   .  u32 CRC32C of all before
 * </pre>
 */
package io.annulus.repair.sync;
