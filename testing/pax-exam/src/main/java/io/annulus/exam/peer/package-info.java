/** The program of a peer: a plain-Java node that is asked by lines. */
package io.annulus.exam.peer;
