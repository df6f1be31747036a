package io.annulus.replication;

import static io.annulus.replication.Cluster.FORMAT;
import static io.annulus.replication.Cluster.bytes;
import static io.annulus.replication.Cluster.text;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.AnnulusException;
import io.annulus.api.Expected;
import io.annulus.api.WriteId;
import io.annulus.api.admin.KeyspaceRange;
import io.annulus.api.ring.Token;
import io.annulus.internal.LeaseKeys;
import io.annulus.replication.consensus.cas.KeyCommand;
import io.annulus.replication.consensus.cas.KeyOutcome;
import io.annulus.replication.node.context.Lifetime;
import io.annulus.spi.consensus.AcceptorState;
import io.annulus.spi.consensus.KeyBallot;
import io.annulus.spi.consensus.KeyValue;
import io.annulus.spi.consensus.RecentWrites;
import io.annulus.spi.message.BallotReply;
import io.annulus.spi.message.BallotRequest;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.metadata.LostArcs;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.runtime.Completion;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** A real proposer whose key has three scripted owners, nodes 1 to 3. They follow the rules of Paxos unless a test interferes. */
abstract class ConsensusFixture {
    static final byte[] KEY = bytes("key");

    /** The ballot numbers of epoch 1 lie above it. */
    static final long BASE = 1L << KeyBallot.COUNTER_BITS;

    final LoneNode node = new LoneNode(6, LoneNode.LINEARIZABLE, TombstoneConfig.defaults());
    final ScriptedPeers peers = node.peers;

    /** The {@linkplain #steps steps} whose requests are lost. */
    String lostRequests = "";

    String lostReplies = "";
    private final Map<Integer, AcceptorState> states = new TreeMap<>();

    ConsensusFixture() {
        node.ring(ring -> ring.ownedBy(node.members.subList(1, 4)));
        peers.answer(BallotRequest.class, this::vote);
    }

    static AcceptorState promise(long number) {
        return AcceptorState.promise(new KeyBallot(BASE + number, 7), 1);
    }

    static AcceptorState accepted(long number, String value) {
        return accepted(
                number,
                new KeyValue(Optional.of(bytes(value)), BASE + number, LoneNode.START << 16, 0, RecentWrites.NONE));
    }

    static AcceptorState accepted(long number, KeyValue value) {
        return new AcceptorState(promise(number).promised(), promise(number).promised(), value);
    }

    /** The value of a lease. */
    static byte[] claim(long token, long id) {
        return ByteBuffer.allocate(LeaseKeys.CLAIM_HEADER_BYTES)
                .put(LeaseKeys.CLAIM_FORMAT)
                .putLong(token)
                .putLong(1_000)
                .putLong(id)
                .array();
    }

    static AgreedValues allLost() {
        return new LostArcs(AgreedValues.NONE)
                .with("ks", List.of(new KeyspaceRange("ks", new Token(0, 0), new Token(-1, -1))));
    }

    static KeyCommand read() {
        return KeyCommand.read(KEY, Optional.empty());
    }

    static KeyCommand put(String value) {
        return put(value, Optional.empty(), Optional.empty());
    }

    static KeyCommand put(String value, int ttlMillis) {
        return put(value, Optional.empty(), Optional.empty(), new Lifetime(ttlMillis, Optional.empty()));
    }

    static KeyCommand put(String value, Optional<Expected> expected, Optional<WriteId> id) {
        return put(value, expected, id, Lifetime.UNLIMITED);
    }

    private static KeyCommand put(String value, Optional<Expected> expected, Optional<WriteId> id, Lifetime lifetime) {
        return new KeyCommand(
                KEY,
                true,
                expected,
                Optional.of(bytes(value)),
                lifetime,
                id,
                false,
                Optional.empty(),
                KeyCommand.Author.USER);
    }

    static KeyOutcome outcome(CompletableFuture<KeyOutcome> call) {
        assertTrue(call.isDone(), "still running");
        return call.join();
    }

    static long version(CompletableFuture<KeyOutcome> call) {
        return outcome(call).applied().orElseThrow() - BASE;
    }

    static String seen(CompletableFuture<KeyOutcome> call) {
        return outcome(call).seen().value().map(Cluster::text).orElse("");
    }

    static <E extends AnnulusException> E assertFails(Class<E> kind, String part, CompletableFuture<KeyOutcome> call) {
        E failure = assertInstanceOf(kind, call.handle((result, cause) -> cause).getNow(null));
        assertTrue(failure.getMessage().contains(part), failure.getMessage());
        return failure;
    }

    CompletableFuture<KeyOutcome> submit(KeyCommand command) {
        return submit(command, 5_000);
    }

    CompletableFuture<KeyOutcome> submit(KeyCommand command, int timeoutMillis) {
        return node.get(() -> start(command, timeoutMillis));
    }

    /** The commands wait behind a read, so that the next round finds them all. */
    List<CompletableFuture<KeyOutcome>> together(List<KeyCommand> commands) {
        return node.get(() -> {
            start(read(), 5_000);
            return commands.stream().map(command -> start(command, 5_000)).toList();
        });
    }

    private CompletableFuture<KeyOutcome> start(KeyCommand command, int timeoutMillis) {
        CompletableFuture<KeyOutcome> call = new CompletableFuture<>();
        try {
            node.path.consensus.submit(
                    node.keyspace(),
                    command,
                    timeoutMillis,
                    Completion.of(
                            result -> assertTrue(call.complete(result), "ended twice"),
                            cause -> assertTrue(call.completeExceptionally(cause), "ended twice")));
        } catch (AnnulusException e) {
            call.completeExceptionally(e);
        }
        return call;
    }

    void hold(AcceptorState state, int... owners) {
        IntStream.of(owners).forEach(owner -> states.merge(owner, state, AcceptorState::join));
    }

    void delay(int millis) {
        List.of(1, 2, 3).forEach(owner -> peers.delayMillis.put(owner, millis));
    }

    AcceptorState state() {
        return states.get(1);
    }

    KeyValue stored() {
        return state().value();
    }

    String value() {
        return text(stored().value().orElseThrow());
    }

    /** Another node writes so often on top of the stored value. */
    void overwrite(int times) {
        RecentWrites recent = stored().recent();
        for (int i = 0; i < times; i++) {
            recent = recent.with(new RecentWrites.Write(99, 1 + i, false, 2));
        }
        hold(accepted(1_000, accepted(1_000, "other").value().with(recent)), 1, 2, 3);
    }

    /** What the owner with the most requests was sent: R for a read, P for a prepare, A for an accept. */
    String steps() {
        return String.join(
                "",
                IntStream.of(1, 2, 3)
                        .mapToObj(owner -> peers.sent(owner, BallotRequest.class))
                        .max(Comparator.comparingInt(List::size))
                        .orElseThrow()
                        .stream()
                        .map(ConsensusFixture::stepOf)
                        .toList());
    }

    List<Integer> timeouts(String step) {
        return peers.sent(1, BallotRequest.class).stream()
                .filter(request -> stepOf(request).equals(step))
                .map(request -> request.left().millis())
                .toList();
    }

    private static String stepOf(BallotRequest request) {
        if (request.record().length == 0) {
            return "R";
        }
        return FORMAT.decode(request.record()).accepted().equals(KeyBallot.NONE) ? "P" : "A";
    }

    final BallotReply vote(int owner, BallotRequest request) {
        String step = stepOf(request);
        if (lostRequests.contains(step)) {
            return null;
        }
        AcceptorState before = states.getOrDefault(owner, AcceptorState.NONE);
        if (!step.equals("R")) {
            AcceptorState asked = FORMAT.decode(request.record());
            if (asked.promised().number() <= before.promised().number()
                    && !asked.accepted().equals(before.promised())) {
                return new BallotReply(
                        request.requestId(),
                        ReplicaStatus.DONE,
                        1,
                        before.promised().number(),
                        new byte[0]);
            }
            hold(asked, owner);
        }
        byte[] record = before == AcceptorState.NONE || step.equals("A") ? new byte[0] : FORMAT.encode(before);
        return lostReplies.contains(step)
                ? null
                : new BallotReply(request.requestId(), ReplicaStatus.DONE, 1, 0, record);
    }
}
