package io.annulus.itests.soak.load;

import io.annulus.itests.soak.check.Violation;
import io.annulus.itests.soak.cluster.Node;
import io.annulus.itests.soak.cluster.Reply;
import io.annulus.itests.soak.cluster.Target;
import io.annulus.itests.soak.report.RunRecord;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes the calls of one lane, through ready nodes as a load balancer would, and records how they end. One thread. */
final class Caller {
    private static final int READ_BACK_TRIES = 3;

    private final Target target;
    private final RunRecord run;
    private final Random random;
    private long lateNanos;

    Caller(Target target, RunRecord run, Random random) {
        this.target = target;
        this.run = run;
        this.random = random;
    }

    int draw(int bound) {
        return random.nextInt(bound);
    }

    long millis() {
        return run.millis();
    }

    long deliveredMillis() {
        return target.deliveredMillis();
    }

    /** Adds the time that a step has waited for its lane to the latency of its first call. */
    void startLate(long nanos) {
        lateNanos = nanos;
    }

    Node anyNode() {
        List<Node> running = target.running();
        List<Node> ready =
                running.stream().filter(node -> node.readiness().isReady()).toList();
        List<Node> choice = ready.isEmpty() ? running : ready;
        return choice.get(draw(choice.size()));
    }

    Reply call(String command, String keyspace, Object... arguments) {
        return call(anyNode(), command, keyspace, arguments);
    }

    Reply call(Node node, String command, String keyspace, Object... arguments) {
        long startMillis = run.millis();
        long startNanos = System.nanoTime() - lateNanos;
        lateNanos = 0;
        Reply reply = node.call(
                command,
                Stream.concat(Stream.of(keyspace), Stream.of(arguments)).toList());
        run.latency(keyspace, System.nanoTime() - startNanos);
        run.count(command + ", " + reply.ending().name().toLowerCase(Locale.ROOT));
        target.called(node, keyspace, reply.naming(command + " " + arguments[0]), startMillis);
        return reply;
    }

    void judge(String check, Reply reply, String key, Optional<Violation> violation) {
        run.count("checks of " + check);
        violation.ifPresent(found -> run.find(found.kind(), reply.node(), key + ": " + found.text()));
    }

    /** Fails the run unless a check gets a strict read. */
    void insist(String key, BooleanSupplier check) {
        if (IntStream.range(0, READ_BACK_TRIES).noneMatch(any -> check.getAsBoolean())) {
            run.find("unreadable value", "cluster", key + " got no strict read at the end");
        }
    }
}
