/**
 * Seals datagrams, so that nobody without the cluster key can read, forge, alter or repeat them, or learn more than that nodes talk.
 *
 * <p>Aeron hands over each datagram before it is sent and when it has come; on the wire is what this package makes of it. Who opens a
 * channel calls the other side, which answers; both then have keys of their own for each direction, made from the cluster
 * key and from pairs of keys that neither keeps ({@link io.annulus.transport.seal.Handshake}).
 *
 * <p>Big endian. A call, its answer, and a sealed datagram:
 *
 * <pre>
 * offset  bytes  what
 *      0      4  'A' 'N' 'C' '1'    'A' 'N' 'A' '1'    'A' 'N' 'S' '1'
 *      4      4  id of the key      id of the key      id of the session, of the choice of who was called
 *      8      8  attempt*           the call's         number of the datagram: none comes twice under one key
 *     16     32  public key         public key
 *     48   n+16  who calls, sealed  session, sealed    (from 16 on) what Aeron sends, sealed
 * </pre>
 *
 * <p>* the first bytes of the public key, so that the answer is known for that to this call before anything is computed
 *
 * <p>A sealed datagram that is longer than a packet travels as segments, if the receiver has announced that it joins them:
 *
 * <pre>
 * offset  bytes  what
 *      0      4  'A' 'N' 'G' '1'
 *      4      4  number of the datagram
 *      8      4  0
 *     12      2  offset of this segment's bytes in the datagram
 *     14      2  length of the datagram
 *     16      .  the bytes, to the end of the packet
 * </pre>
 *
 * <p>Nothing here knows Aeron, sockets, clocks or threads: bytes in, bytes out. All classes belong to the node's loop.
 */
package io.annulus.transport.seal;
