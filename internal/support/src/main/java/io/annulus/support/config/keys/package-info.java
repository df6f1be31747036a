/** Declares every setting. The shipped files, the metatype, the doctor's checks and the reference page are derived from these classes. */
package io.annulus.support.config.keys;
