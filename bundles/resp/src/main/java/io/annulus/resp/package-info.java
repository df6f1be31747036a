/**
 * Serves keyspaces to Redis clients. Start with {@link io.annulus.resp.RespServer}.
 *
 * <p>One thread runs the {@code Listener} and owns every {@code Connection}. A command goes from the {@code Parser} into the connection's
 * {@code Pipeline}, which starts its handler from {@code Commands}. Handlers continue on the store's callback threads and never block. The
 * reply returns to the listener's thread, and leaves through {@code Output}.
 *
 * <ul>
 *   <li>A write is repeated only after the store has reported it as not applied.
 *   <li>Arguments are charged to the {@code Budget} before they are allocated, and values before they are kept.
 *   <li>A command passes the {@code Window} before it calls the store.
 *   <li>Keys and values are stored unchanged. This package has no stored format.
 * </ul>
 */
package io.annulus.resp;
