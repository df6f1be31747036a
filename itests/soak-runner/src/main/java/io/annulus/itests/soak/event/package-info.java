/** The events that the seed draws. They run one after the other on the main thread. To add one, implement {@code Event} and list it in {@code Schedule}. */
package io.annulus.itests.soak.event;
