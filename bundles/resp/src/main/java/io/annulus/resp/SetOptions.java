package io.annulus.resp;

import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The options of {@code SET}.
 *
 * @param operand the value of {@code IFEQ}
 * @param ttlMillis 0 for none
 */
record SetOptions(Condition condition, byte[] operand, boolean returnsOld, long ttlMillis) {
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
                case "EX", "PX" -> {
                    if (!unit.isEmpty() && !unit.equals(option)) {
                        throw Refusal.syntax();
                    }
                    unit = option;
                    time = call.word(++i);
                }
                case "GET" -> returnsOld = true;
                case "KEEPTTL", "EXAT", "PXAT" ->
                    throw Refusal.unsupported("SET " + option, "a write takes a relative TTL; use EX or PX");
                default -> throw Refusal.syntax();
            }
        }
        return new SetOptions(
                condition,
                operand,
                returnsOld,
                unit.isEmpty() ? 0 : positiveMillis(call, time, unit.equals("EX") ? 1000 : 1));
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
