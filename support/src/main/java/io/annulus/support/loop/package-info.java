/** Control flow on the event loop: concurrent steps, retries and state machines. */
package io.annulus.support.loop;
