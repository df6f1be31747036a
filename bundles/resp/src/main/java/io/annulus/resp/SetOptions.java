package io.annulus.resp;

import io.annulus.api.Expiry;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The options of {@code SET}.
 *
 * @param operand the value of {@code IFEQ}
 */
record SetOptions(Condition condition, byte[] operand, boolean returnsOld, Lifetime lifetime) {
    /** When to write, by the name of the option. */
    enum Condition {
        ALWAYS,
        NX,
        XX,
        IFEQ
    }

    private static final long MOST_TTL_MILLIS = TimeUnit.DAYS.toMillis(36_525);

    static SetOptions of(Call call) {
        Condition condition = Condition.ALWAYS;
        byte[] operand = {};
        boolean returnsOld = false;
        String unit = "";
        byte[] time = {};
        for (int i = 3; i < call.words.size(); i++) {
            String option = Words.keyword(call.word(i));
            switch (option) {
                case "NX", "XX", "IFEQ" -> {
                    Condition next = Condition.valueOf(option);
                    if (condition != Condition.ALWAYS && (condition != next || next == Condition.IFEQ)) {
                        throw Refusal.syntax();
                    }
                    condition = next;
                    operand = next == Condition.IFEQ ? call.word(++i) : operand;
                }
                case "EX", "PX", "EXAT", "PXAT", "KEEPTTL" -> {
                    if (!unit.isEmpty() && !unit.equals(option)) {
                        throw Refusal.syntax();
                    }
                    unit = option;
                    time = option.equals("KEEPTTL") ? time : call.word(++i);
                }
                case "GET" -> returnsOld = true;
                default -> throw Refusal.syntax();
            }
        }
        return new SetOptions(condition, operand, returnsOld, lifetime(call, unit, time));
    }

    private static Lifetime lifetime(Call call, String option, byte[] time) {
        int unitMillis = option.startsWith("EX") ? 1000 : 1;
        return switch (option) {
            case "EX", "PX" -> Lifetime.ofTtl(positiveMillis(call, time, unitMillis));
            case "EXAT", "PXAT" -> until(call, Words.integer(time), unitMillis);
            case "KEEPTTL" -> Lifetime.KEPT;
            default -> Lifetime.DEFAULT;
        };
    }

    /** @param units since 1970 */
    static Lifetime until(Call call, long units, int unitMillis) {
        try {
            return new Lifetime(0, Optional.of(Expiry.at(Instant.ofEpochMilli(Math.multiplyExact(units, unitMillis)))));
        } catch (ArithmeticException | IllegalArgumentException outOfRange) {
            throw invalidTime(call);
        }
    }

    boolean allows(Optional<byte[]> current) {
        return switch (condition) {
            case ALWAYS -> true;
            case NX -> current.isEmpty();
            case XX -> current.isPresent();
            case IFEQ -> current.isPresent() && Arrays.equals(current.get(), operand);
        };
    }

    static long positiveMillis(Call call, byte[] time, int unitMillis) {
        long millis = millis(call, time, unitMillis);
        if (millis <= 0) {
            throw invalidTime(call);
        }
        return millis;
    }

    static long millis(Call call, byte[] time, int unitMillis) {
        long units = Words.integer(time);
        if (units > MOST_TTL_MILLIS / unitMillis || units < Long.MIN_VALUE / unitMillis) {
            throw invalidTime(call);
        }
        return units * unitMillis;
    }

    private static Refusal invalidTime(Call call) {
        return new Refusal("ERR invalid expire time in '" + call.command.lowerName() + "' command");
    }
}
