/** Reads the paths that users give in commands and settings. It looks at the file system. */
package io.annulus.support.path;
