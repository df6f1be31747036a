package io.annulus.itests.resp;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Caches clear themselves with one KEYS, and one DEL of all that it has returned. */
class CacheClearTest extends OnOneNode {
    @Test
    void keysAndDeleteMayExceedAllBuffers() throws IOException {
        List<String> keys = keys("cache:" + "k".repeat(990), 18_000);
        RawClient loader = connect(serve(Map.of("ordered.pipelines", "false", "databases", "latest")));
        loader.call("SET other 1");
        for (int from = 0; from < keys.size(); from += 1000) {
            loader.pipeline(keys.subList(from, from + 1000).stream()
                    .map(key -> "SET " + key + " 1")
                    .toList());
        }
        int port = serve(Map.of("max.buffer.bytes", "16MiB", "databases", "latest"));
        connect(port).send(List.of("KEYS *"));
        RawClient client = connect(port);

        List<String> replies = client.pipeline(List.of("KEYS cache:*", "PING"));

        assertTrue(Set.copyOf(keys)
                .equals(Set.of(replies.get(0).replaceAll("[\\[\\]]", "").split(", "))));
        assertEquals("+PONG", replies.get(1));
        assertEquals(
                List.of(":18000", "[other]"),
                client.pipeline(List.of("UNLINK absent " + String.join(" ", keys), "KEYS *")));
    }

    @Test
    void aLongDeleteKeepsItsPlaceInThePipeline() throws IOException {
        String keys = String.join(" ", keys("place", 600));
        connect(serve(Map.of()))
                .expect(
                        "SET place1 1 -> +OK",
                        "DEL " + keys + " place1 -> :1",
                        "SET place2 1 -> +OK",
                        "DEL " + keys + " -> :1",
                        "GET place2 -> $-1");
    }

    @Test
    void aLongDeleteThatFailsSaysWhetherItHadAnEffect() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        RawClient client = intercepted((method, real) -> calls.incrementAndGet() <= 100
                ? real.get()
                : failedFuture(new UnavailableException("down", Receipt.none(2))));
        String delete = "DEL " + String.join(" ", keys("failing", 600));
        client.expect(delete + " -> -UNKNOWN Some", "SET flag 1 -> -TRYAGAIN An earlier");
        client.expect(delete + " -> -TRYAGAIN down");
    }

    private static List<String> keys(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }
}
