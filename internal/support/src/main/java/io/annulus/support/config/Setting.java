package io.annulus.support.config;

import java.util.Optional;

/**
 * One configuration key. {@link Schema#declare} creates it.
 *
 * @param pid the configuration that has the key
 * @param key as the shipped file spells it
 * @param type what it accepts
 * @param defaultText the value in the shipped file, which also applies when the key is missing
 * @param description what it does; the range comes from the type
 */
public record Setting<T>(String pid, String key, ValueType<T> type, String defaultText, String description) {

    /** Such as {@code annulus.ring/readmit.seconds}. */
    public String qualifiedKey() {
        return pid + "/" + key;
    }

    public T defaultValue() {
        return type.parser().apply(defaultText);
    }

    /**
     * Checks a number that a program passes in place of a text.
     *
     * @throws IllegalArgumentException naming key, value and range
     */
    public void check(long value) {
        parse(pid, Long.toString(value), Long.toString(value));
    }

    /**
     * @param place where the value stands, for the error
     * @param written the value as the operator wrote it
     * @param bare the value without quotes and comment
     */
    T parse(String place, String written, String bare) {
        try {
            return type.parser().apply(bare);
        } catch (IllegalArgumentException e) {
            String reason = Optional.ofNullable(e.getMessage())
                    .map(message -> " (" + message + ")")
                    .orElse("");
            throw new IllegalArgumentException(
                    place + ": " + key + " = '" + written + "' is invalid" + reason + ". Allowed: " + type.allowed()
                            + ".",
                    e);
        }
    }

    /** The description and the range, as files, metatype and the reference show them. */
    public String help() {
        return description + " Allowed: " + type.allowed() + ".";
    }
}
