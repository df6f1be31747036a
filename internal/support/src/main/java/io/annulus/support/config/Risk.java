package io.annulus.support.config;

/**
 * Valid values that are applied, but are probably a mistake. Unlike a doubt, a risk stops nothing. The parts are clauses without a full stop.
 *
 * @param evidence names the file, the key and the value
 */
public record Risk(String evidence, String consequence, String fix) {

    /** For the log. */
    public String text() {
        return evidence + ", so " + consequence + ". To fix it, " + fix + ".";
    }
}
