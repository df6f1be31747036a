/** Control flow on the event loop: concurrent steps, retries and state machines. Other threads wait for it with {@code LoopCall}. */
package io.annulus.support.loop;
