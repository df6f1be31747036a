/**
 * Mergeable data types: what a typed key holds, how its states are merged, and how changes become writes.
 *
 * <p>The state of a typed key is an ordinary value of a causal record. Siblings are states of which each has seen what the others have
 * not; a read merges them, and the next change writes the merge in their place. Storage, records and messages know nothing of it.
 * The merge is commutative, associative and idempotent (Almeida, Shoker, Baquero, "Delta state replicated data types", 2018), so
 * a change that may have been written already can be written again.
 *
 * <p>Format of a state, numbers as varints of 7 bits each, the lowest first, signed ones zigzag, origins and writers as 8 bytes,
 * arrays with their length before them, all lists sorted:
 *
 * <pre>
 * u8 0xa1                      format 1; no text begins so
 * u8 type                      place in {@code DataType}
 * n counts, each:              field, tallies of what was counted, tallies of what of it was reset
 *   tallies: n writers, each:  writer, number up to which its increments are summed, their sum,
 *                              n increments above a gap, each: number, delta
 * n origins, each:             origin, number up to which its dots were seen
 * n dots seen above a gap:     origin, number
 * n fields, each:              name, n values, each: dot (origin, number), value
 * </pre>
 *
 * <p>Thread. States are mutable and belong to whoever merges them, on the executor for callbacks. {@code TypedChanges} is owned by the
 * event loop, and hands each state over to one batch of changes after the other.
 */
package io.annulus.crdt;
