package io.annulus.itests.general;

import io.annulus.api.type.MergeFunction;
import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A merge function whose result still names every sibling, so that the ledger can judge it. */
final class Union implements MergeFunction {

    static final String NAME = "union";

    static String of(String left, String right) {
        return Stream.of(left, right).flatMap(Union::parts).distinct().sorted().collect(Collectors.joining("+"));
    }

    static Stream<String> parts(String merged) {
        return Stream.of(merged.split("\\+"));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public byte[] merge(byte[] left, byte[] right) {
        return of(new String(left, StandardCharsets.UTF_8), new String(right, StandardCharsets.UTF_8))
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] sample(RandomGenerator random) {
        return new byte[] {(byte) ('a' + random.nextInt(8))};
    }
}
