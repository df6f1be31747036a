/** The default encoding of keys and values. It is a stored format, and uses a private copy of Jackson, which ignores an application's annotations. */
package io.annulus.maps.codec;
