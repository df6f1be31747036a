/** JSON output for programs. */
package io.annulus.support.json;
