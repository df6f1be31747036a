package io.annulus.benchmarks.interfaces;

import io.annulus.benchmarks.harness.Results;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The rounds of one row under one load. */
record Measurement(Row row, Load load, List<Round> rounds) {

    /** The rates of two adjacent turns, in keys per second. */
    record Round(double rate, double plainRate) {

        static final Round FAILED = new Round(Double.NaN, Double.NaN);

        /** How many times as long the call takes as the plain one. */
        double ratio() {
            return plainRate / rate;
        }
    }

    boolean hasFailed() {
        return rounds.contains(Round.FAILED);
    }

    double ratio() {
        return median(Round::ratio);
    }

    /** NaN for a failed row, which therefore sorts as the worst. */
    double median(ToDoubleFunction<Round> metric) {
        return hasFailed()
                ? Double.NaN
                : Results.median(rounds.stream().mapToDouble(metric).toArray());
    }
}
