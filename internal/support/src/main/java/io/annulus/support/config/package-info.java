/**
 * Reads settings. A {@link io.annulus.support.config.Schema} declares the keys of one configuration file, and
 * {@link io.annulus.support.config.Values} holds what an operator or a program wrote for them.
 */
package io.annulus.support.config;
