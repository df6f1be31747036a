package io.annulus.support.config;

import java.util.function.Function;

/**
 * The values that a setting accepts.
 *
 * @param allowed describes them in errors and in the reference, for example "1 to 64"
 * @param parser reads a text without quotes and comment; throws {@link IllegalArgumentException} for any other value
 */
public record ValueType<T>(String allowed, Function<String, T> parser) {}
