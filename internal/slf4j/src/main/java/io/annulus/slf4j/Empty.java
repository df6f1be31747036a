package io.annulus.slf4j;

/** Gives the Javadoc jar, which repositories require, something to describe. */
interface Empty {}
