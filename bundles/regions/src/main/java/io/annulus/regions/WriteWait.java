package io.annulus.regions;

import io.annulus.api.KeyspaceMode;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.WriteResult;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Entry;
import io.annulus.api.version.Floor;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.version.RecordFormat;
import io.annulus.spi.version.StampedContexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sends the record of one key ahead of the backlog, again and again until the other region has it or the time is over. Used once, on the event loop. */
final class WriteWait {
    private static final long RETRY_MILLIS = 200;

    private final RegionsEnvironment environment;
    private final ActiveLink link;
    private final String name;
    private final byte[] key;
    private final WriteResult write;
    private final ReadOptions replicas;
    private final Completion<String> completion;
    private Cancellable deadline = () -> {};
    private String obstacle = "it has not replied yet";
    private boolean isEnded;

    WriteWait(
            RegionsEnvironment environment,
            ActiveLink link,
            String keyspace,
            byte[] key,
            WriteResult write,
            Completion<String> completion) {
        Receipt written = write.receipt();
        this.environment = environment;
        this.link = link;
        this.name = keyspace;
        this.key = key;
        this.write = write;
        this.replicas = written.admittedOwners() == 0
                ? ReadOptions.quorum()
                : ReadOptions.of(written.copies() - written.admittedOwners() + 1);
        this.completion = completion;
    }

    void start(long timeoutMillis) {
        deadline = environment.after(timeoutMillis, () -> {
            isEnded = true;
            completion.onFailure(new UnavailableException(
                    "Region " + link.channel().link().region() + " did not confirm the write within " + timeoutMillis
                            + " ms: " + obstacle
                            + ". The write stays in this region, and follows when the link allows.",
                    Receipt.none(0)));
        });
        attempt();
    }

    private void attempt() {
        Channel channel = link.channel();
        Optional<LinkedKeyspace> keyspace = environment.host().keyspace(name);
        if (!channel.isUp()
                || keyspace.isEmpty()
                || channel.refusal(name).isPresent()
                || !environment.host().isInTouch()) {
            ended(Optional.of(
                    channel.isUp()
                            ? channel.refusal(name).orElse("this node does not reach most members of its ring")
                            : channel.problem()));
            return;
        }
        List<String> heldBack = new ArrayList<>();
        Transfer transfer = new Transfer(
                environment,
                channel,
                link.credit(),
                keyspace.get(),
                true,
                heldBack::add,
                failure -> ended(failure.or(() -> heldBack.stream().findFirst())));
        keyspace.get()
                .read(
                        key,
                        replicas,
                        Completion.of(
                                record -> record.filter(found ->
                                                holdsWrite(keyspace.get().settings(), found))
                                        .ifPresentOrElse(
                                                found -> transfer.start(
                                                        List.of(new Entry(Token.of(key), key, found)), false),
                                                () -> ended(
                                                        Optional.of(
                                                                "the owners in this region do not hold it; it is still a hint, or was lost in a restore"))),
                                transfer::fail));
    }

    /** Whether a record holds the write, or something that has replaced it. */
    private boolean holdsWrite(KeyspaceSettings settings, byte[] record) {
        RecordFormat versioning = environment.versioning();
        if (settings.linearizable()) {
            return versioning.decode(record).value().version() >= write.dot().sequence();
        }
        long timestamp = StampedContexts.timestampOf(write.context());
        return settings.mode() == KeyspaceMode.LAST_WRITE_WINS && timestamp != 0
                ? versioning.covers(Optional.of(record), new byte[0], new Floor(timestamp, List.of(write.dot())))
                : versioning.hasSeen(record, write.dot());
    }

    private void ended(Optional<String> failure) {
        if (!isEnded && failure.isPresent()) {
            obstacle = failure.get();
            environment.after(RETRY_MILLIS, this::attempt);
        } else if (!isEnded) {
            isEnded = true;
            deadline.cancel();
            completion.onResult(link.channel().link().region());
        }
    }
}
