package io.annulus.regions;

import io.annulus.api.ReadOptions;
import io.annulus.api.Receipt;
import io.annulus.api.UnavailableException;
import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Cancellable;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Entry;
import io.annulus.spi.region.LinkedKeyspace;
import java.util.Optional;

/** Sends the record of one key ahead of the backlog, again and again until the other region has it or the time is over. Used once, on the event loop. */
final class WriteWait {
    private static final long RETRY_MILLIS = 200;

    private final RegionsEnvironment environment;
    private final ActiveLink link;
    private final String name;
    private final byte[] key;
    private final ReadOptions replicas;
    private final Completion<String> completion;
    private Cancellable deadline = () -> {};
    private String obstacle = "it has not replied yet";
    private boolean isEnded;

    /** @throws IllegalArgumentException if no owner has acknowledged the write */
    WriteWait(
            RegionsEnvironment environment,
            ActiveLink link,
            String keyspace,
            byte[] key,
            Receipt written,
            Completion<String> completion) {
        if (written.admittedOwners() == 0) {
            throw new IllegalArgumentException("No admitted owner has acknowledged the write (" + written.summary()
                    + "), so it cannot be sent yet. Write with a strict quorum.");
        }
        this.environment = environment;
        this.link = link;
        this.name = keyspace;
        this.key = key;
        this.replicas = ReadOptions.of(written.copies() - written.admittedOwners() + 1);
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
        Transfer transfer = new Transfer(environment, channel, link.credit(), keyspace.get(), true, this::ended);
        keyspace.get()
                .read(
                        key,
                        replicas,
                        Completion.of(
                                record -> transfer.start(
                                        record.stream()
                                                .map(found -> new Entry(Token.of(key), key, found))
                                                .toList(),
                                        false),
                                transfer::fail));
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
