package io.annulus.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A reply, which encodes itself without copying values. Immutable. */
@FunctionalInterface
interface Reply {
    int MOST_ERROR_CHARS = 800;
    Reply OK = line("+OK");
    Reply LINE_END = line("");
    Reply NULL = (out, protocol) -> line(protocol == 2 ? "$-1" : "_").writeTo(out, protocol);

    /** @param protocol the version of RESP, 2 or 3 */
    void writeTo(Consumer<byte[]> out, int protocol);

    static Reply status(String text) {
        return line("+" + text);
    }

    /** Control characters become spaces, so that a quoted argument cannot forge a reply. */
    static Reply error(String text) {
        return line("-"
                + text.substring(0, Math.min(text.length(), MOST_ERROR_CHARS)).replaceAll("\\p{Cc}", " "));
    }

    static Reply of(long number) {
        return line(":" + number);
    }

    static Reply of(boolean isTrue) {
        return of(isTrue ? 1 : 0);
    }

    static Reply of(String text) {
        return of(text.getBytes(UTF_8));
    }

    static Reply of(byte[] value) {
        return (out, protocol) -> {
            line("$" + value.length).writeTo(out, protocol);
            out.accept(value);
            LINE_END.writeTo(out, protocol);
        };
    }

    static Reply orNull(Optional<byte[]> value) {
        return value.map(Reply::of).orElse(NULL);
    }

    static Reply array(List<Reply> items) {
        return (out, protocol) -> {
            line("*" + items.size()).writeTo(out, protocol);
            items.forEach(item -> item.writeTo(out, protocol));
        };
    }

    static Reply map(List<Map.Entry<String, Reply>> fields) {
        return (out, protocol) -> {
            line(protocol == 2 ? "*" + 2 * fields.size() : "%" + fields.size()).writeTo(out, protocol);
            for (Map.Entry<String, Reply> field : fields) {
                of(field.getKey()).writeTo(out, protocol);
                field.getValue().writeTo(out, protocol);
            }
        };
    }

    private static Reply line(String text) {
        byte[] bytes = (text + "\r\n").getBytes(UTF_8);
        return (out, protocol) -> out.accept(bytes);
    }
}
