package io.annulus.resp;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import io.annulus.api.ring.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * {@code SCAN} and {@code KEYS}. A cursor is the first 53 bits of a token, so it needs no state, works on every node and fits a JavaScript
 * number. A page has exactly the keys from its cursor to before the next.
 */
final class ScanCommands {
    private static final int DROPPED_BITS = 11;
    private static final long END = 1L << Long.SIZE - DROPPED_BITS;

    private final Call call;
    private final Predicate<byte[]> filter;
    private final List<byte[]> found = new ArrayList<>();

    private ScanCommands(Call call, Predicate<byte[]> filter) {
        this.call = call;
        this.filter = filter;
    }

    static CompletionStage<Reply> keys(Call call) {
        ScanCommands scan = new ScanCommands(call, Glob.of(call.word(1))::matches);
        return scan.read(Cursor.start().keysOnly(), END).thenApply(scan::keysBefore);
    }

    static CompletionStage<Reply> scan(Call call) {
        String text = Words.shown(call.word(1));
        long from = text.matches("\\d{1,16}") ? Long.parseLong(text) : END;
        if (from >= END) {
            throw new Refusal("ERR invalid cursor");
        }
        ScanCommands scan = new ScanCommands(call, filterOf(call));
        return scan.read(Cursor.start().keysOnly().at(new Token(from << DROPPED_BITS, 0), new byte[0]), from + 1)
                .thenApply(next -> Reply.array(List.of(Reply.of(Long.toString(next % END)), scan.keysBefore(next))));
    }

    private static Predicate<byte[]> filterOf(Call call) {
        Glob glob = new Glob("*");
        boolean wantsStrings = true;
        for (int i = 2; i < call.words.size(); i += 2) {
            byte[] value = call.word(i + 1);
            switch (Words.keyword(call.word(i))) {
                case "MATCH" -> glob = Glob.of(value);
                case "TYPE" -> wantsStrings = Words.keyword(value).equals("STRING");
                case "COUNT" -> {
                    if (Words.integer(value) < 1) {
                        throw Refusal.syntax();
                    }
                }
                default -> throw Refusal.syntax();
            }
        }
        return wantsStrings ? glob::matches : key -> false;
    }

    /** Reads pages until it has reached a position, and returns where it is then. */
    private CompletionStage<Long> read(Cursor cursor, long least) {
        if (call.client.isGone) {
            throw new Refusal("ERR The connection is closed.");
        }
        return call.database()
                .store()
                .scan(keys -> keys.iterate(cursor, call.client.read))
                .thenCompose(page -> {
                    for (Item item : page.items()) {
                        call.note(item.result().receipt());
                        if (filter.test(item.key())) {
                            found.add(call.keep(item.key()));
                        }
                    }
                    long reached =
                            page.next().map(next -> positionOf(next.first())).orElse(END);
                    return reached >= least
                            ? completedFuture(reached)
                            : read(page.next().orElseThrow(), least);
                });
    }

    private Reply keysBefore(long position) {
        return Reply.array(found.stream()
                .filter(key -> positionOf(Token.of(key)) < position)
                .map(Reply::of)
                .toList());
    }

    private static long positionOf(Token token) {
        return token.high() >>> DROPPED_BITS;
    }
}
