/**
 * The life cycle that the Declarative Services components of a node share.
 *
 * <p>No component opens anything in its constructor. If a referenced service goes away during the constructor, Felix drops the
 * instance without deactivating it.
 */
package io.annulus.support.osgi;
