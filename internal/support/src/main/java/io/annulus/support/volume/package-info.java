/**
 * Remembers where a directory was, so that an empty one in its place is noticed. It reads and writes files, and blocks.
 *
 * <p>A note is a UTF-8 properties file with the keys {@code directory}, {@code id} and {@code volume}. Deleting it is always safe for the data.
 */
package io.annulus.support.volume;
