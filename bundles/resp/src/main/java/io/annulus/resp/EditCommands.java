package io.annulus.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.bulk.StoredValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The increments, which keep a key's expiry, and {@code PERSIST}. */
final class EditCommands {
    private static final int FLOAT_DIGITS = 17;

    private EditCommands() {}

    static CompletionStage<Reply> add(Call call, long delta) {
        return edit(call, current -> {
            long before = current.map(value -> Words.integer(value.bytes())).orElse(0L);
            if (delta > 0 ? before > Long.MAX_VALUE - delta : before < Long.MIN_VALUE - delta) {
                throw new Refusal("ERR increment or decrement would overflow");
            }
            return replaced(current, Long.toString(before + delta), Reply.of(before + delta));
        });
    }

    static CompletionStage<Reply> subtract(Call call) {
        long delta = Words.integer(call.word(2));
        if (delta == Long.MIN_VALUE) {
            throw new Refusal("ERR decrement would overflow");
        }
        return add(call, -delta);
    }

    static CompletionStage<Reply> addFloat(Call call) {
        BigDecimal delta = Words.decimal(call.word(2));
        return edit(call, current -> {
            BigDecimal sum = current.map(value -> Words.decimal(value.bytes()))
                    .orElse(BigDecimal.ZERO)
                    .add(delta);
            if (Double.isInfinite(sum.doubleValue())) {
                throw new Refusal("ERR increment would produce NaN or Infinity");
            }
            String text = sum.setScale(FLOAT_DIGITS, RoundingMode.HALF_EVEN)
                    .stripTrailingZeros()
                    .toPlainString();
            return replaced(current, text, Reply.of(text));
        });
    }

    static CompletionStage<Reply> persist(Call call) {
        return edit(call, current -> {
            Optional<StoredValue> next = current.filter(value -> value.expiryMillis() != 0)
                    .map(value -> new StoredValue(call.keepOnly(value.bytes()), 0));
            return new Edits.Edited(next, Reply.of(next.isPresent()));
        });
    }

    private static Edits.Edited replaced(Optional<StoredValue> current, String text, Reply reply) {
        return new Edits.Edited(
                Optional.of(new StoredValue(
                        text.getBytes(UTF_8),
                        current.map(StoredValue::expiryMillis).orElse(0L))),
                reply);
    }

    private static CompletionStage<Reply> edit(Call call, Edits.Edit edit) {
        return call.database().atomic(call).edits().submit(call, edit);
    }
}
