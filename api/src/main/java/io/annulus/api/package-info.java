/**
 * The client API: keyspaces, options, results, receipts and errors. Start with {@link io.annulus.api.Keyspace}.
 *
 * <p>Every operation is asynchronous. Callbacks run on the store's callback threads and never on the event loop. They run on the caller's
 * thread only if the stage was already complete or the caller waits for it. A callback may block: each consumer has its own threads, and
 * while more than 128 of its callbacks are blocked, its calls fail with an {@link io.annulus.api.OverloadedException}. Do not modify an
 * array that you passed in until the stage completes. Returned arrays belong to the caller.
 */
@Version("0.4.0")
package io.annulus.api;

import org.osgi.annotation.versioning.Version;
