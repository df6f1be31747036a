package io.annulus.replication;

import static io.annulus.replication.Cluster.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadResult.Found;
import io.annulus.api.WriteOptions;
import io.annulus.api.type.MergeFunction;
import java.util.List;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Merge functions of consumers. The cart is that of the README. */
final class MergingTest {

    private static final byte[] KEY = bytes("key");

    /** A cart has a line for each item. */
    private static final class Cart implements MergeFunction {

        @Override
        public String name() {
            return "cart";
        }

        @Override
        public byte[] merge(byte[] left, byte[] right) {
            TreeSet<String> items =
                    new TreeSet<>(new String(left, UTF_8).lines().toList());
            items.addAll(new String(right, UTF_8).lines().toList());
            return String.join("\n", items).getBytes(UTF_8);
        }

        @Override
        public byte[] sample(RandomGenerator random) {
            return random.ints(3, 0, 9)
                    .mapToObj(i -> "item " + i)
                    .collect(Collectors.joining("\n"))
                    .getBytes(UTF_8);
        }
    }

    private final Cluster cluster = Cluster.of(1, KeyspaceMode.CAUSAL);
    private final Replication replication = cluster.host(0).replication;
    private final Keyspace carts = cluster.await(
            Host.open(replication, Host.definition(KeyspaceSettings.of("carts", KeyspaceMode.CAUSAL, 1), "cart", "")));

    @Test
    void siblingsAreMergedWhileTheFunctionIsThere() {
        cluster.await(carts.put(KEY, bytes("pear\napple")));
        cluster.await(carts.put(KEY, bytes("plum")));
        assertEquals(2, found().siblings().size());
        assertTrue(found().unmerged().contains("merge function 'cart' is not registered"));
        MergeFunction cart = new Cart();
        replication.offer(cart);
        cluster.runMillis(10);
        assertEquals("apple\npear\nplum", Cluster.text(found().single()));
        assertEquals("", found().unmerged());
        cluster.await(carts.put(KEY, bytes("fig"), WriteOptions.replacing(found().context())));
        assertEquals("fig", Cluster.text(found().single()));
        cluster.await(carts.put(KEY, bytes("kiwi")));
        replication.withdraw(cart);
        cluster.runMillis(10);
        assertEquals(2, found().siblings().size());
    }

    @Test
    void oneThatIsWithdrawnLeavesThatOfAnotherBundle() {
        cluster.await(carts.put(KEY, bytes("pear\napple")));
        cluster.await(carts.put(KEY, bytes("plum")));
        MergeFunction later = new Cart();
        replication.offer(new Cart());
        replication.offer(later);
        replication.withdraw(later);
        cluster.runMillis(10);
        assertEquals("apple\npear\nplum", Cluster.text(found().single()));
    }

    @Test
    void functionThatFailsLeavesTheSiblings() {
        replication.offer(new Broken("cart") {
            @Override
            public byte[] merge(byte[] left, byte[] right) {
                if (left.length + right.length > 0) {
                    throw new IllegalStateException("what is that?");
                }
                return left;
            }
        });
        cluster.await(carts.put(KEY, bytes("a")));
        cluster.await(carts.put(KEY, bytes("b")));
        assertTrue(found().unmerged().contains("failed with java.lang.IllegalStateException: what is that?"));
    }

    @Test
    void functionThatBreaksALawIsRefusedWithTheLaw() {
        for (String law :
                List.of("commutative", "associative", "idempotent", "deterministic", "modifies its arguments")) {
            String text = assertThrows(IllegalArgumentException.class, () -> replication.offer(breaking(law)))
                    .getMessage();
            assertTrue(text.contains(law), text);
        }
    }

    private Found found() {
        return (Found) cluster.await(carts.get(KEY));
    }

    /** Has empty samples by default. */
    private abstract static class Broken implements MergeFunction {

        private final String name;

        Broken(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public byte[] sample(RandomGenerator random) {
            return new byte[0];
        }
    }

    /** Merges single bytes of 0 to 2; the associative law is broken by stone, paper and scissors. */
    private static MergeFunction breaking(String law) {
        return new Broken(law) {
            private byte calls;

            @Override
            public byte[] merge(byte[] left, byte[] right) {
                byte a = left[0];
                byte b = right[0];
                return switch (law) {
                    case "commutative" -> left.clone();
                    case "associative" -> new byte[] {(a - b + 3) % 3 == 1 ? a : b};
                    case "idempotent" -> new byte[] {(byte) (a + b)};
                    case "deterministic" -> new byte[] {calls++};
                    default -> {
                        left[0] = (byte) Math.max(a, b);
                        yield left.clone();
                    }
                };
            }

            @Override
            public byte[] sample(RandomGenerator random) {
                return new byte[] {(byte) random.nextInt(3)};
            }
        };
    }
}
