package io.annulus.regions;

import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Entry;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import io.annulus.spi.region.RegionRequest.Item;
import io.annulus.spi.region.RegionRequest.Kind;
import io.annulus.spi.storage.TokenPrefix;
import io.annulus.support.scan.Pacer;
import io.annulus.support.scan.RecordReads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** An owner's answers to the gateways of its own ring. Owned by the event loop. */
final class MemberHandler implements LinkNetwork.Session {
    /** The hash of a key that has no record. */
    static final long ABSENT = 0;

    /** Ends the refusal of a request for progress, in the second release too. */
    static final String NO_LINK = "does not know the link yet";

    /** The hash of a key whose record may be lost or corrupt. */
    private static final long UNKNOWN = 1;

    private static final int MOST_RUNNING = 256;

    private final RegionsEnvironment environment;
    private final Function<String, Optional<ActiveLink>> links;
    private final Supplier<Presence> presence;
    private final Pacer syncReads;
    private int running;

    MemberHandler(
            RegionsEnvironment environment,
            Function<String, Optional<ActiveLink>> links,
            Supplier<Presence> presence,
            Pacer syncReads) {
        this.presence = presence;
        this.environment = environment;
        this.links = links;
        this.syncReads = syncReads;
    }

    /** The note of a request about a keyspace is its wire name. */
    @Override
    public void onRequest(RegionRequest request, Consumer<RegionReply> reply) {
        Optional<LinkedKeyspace> keyspace = environment
                .host()
                .keyspace(request.subject())
                .filter(found -> found.wireName().equals(request.note()));
        if (Presence.isAskedBy(request)) {
            reply.accept(presence.get().toReply());
        } else if (request.kind() == Kind.PROGRESS) {
            reply.accept(links.apply(request.subject())
                    .map(link -> link.progress(request.note()).toReply())
                    .orElseGet(() -> refusal(NO_LINK)));
        } else if (keyspace.isEmpty() || running >= MOST_RUNNING) {
            reply.accept(refusal(
                    keyspace.isEmpty() ? "does not serve keyspace '" + request.subject() + "'" : "is overloaded"));
        } else {
            running++;
            Completion<List<Long>> done = Completion.of(
                    numbers -> {
                        running--;
                        reply.accept(RegionReply.done(numbers));
                    },
                    failure -> {
                        running--;
                        reply.accept(
                                refusal("cannot use keyspace '" + request.subject() + "': " + failure.getMessage()));
                    });
            if (request.kind() == Kind.SUMS) {
                sums(keyspace.get(), request.numbers(), done);
            } else if (request.kind() == Kind.STORE) {
                List<Entry> records = request.items().stream()
                        .map(item -> new Entry(Token.of(item.key()), item.key(), item.record()))
                        .toList();
                keyspace.get()
                        .store(
                                request.numbers().get(0),
                                records,
                                Completion.of(stored -> done.onResult(List.of()), done::onFailure));
            } else {
                hashes(keyspace.get(), request.items().stream().map(Item::key).toList(), done);
            }
        }
    }

    private void sums(LinkedKeyspace keyspace, List<Long> asked, Completion<List<Long>> done) {
        TokenPrefix prefix = new TokenPrefix(asked.get(0).intValue(), asked.get(1));
        if (Sums.covers(environment, prefix)) {
            Sums.read(
                    environment,
                    keyspace,
                    prefix,
                    syncReads,
                    Completion.of(
                            parts -> done.onResult(Sums.total(parts) == asked.get(2) ? List.of() : parts),
                            done::onFailure));
        } else {
            done.onFailure(new IllegalStateException("its ring is older than the gateway's"));
        }
    }

    private void hashes(LinkedKeyspace keyspace, List<byte[]> keys, Completion<List<Long>> done) {
        List<Long> hashes = new ArrayList<>(Collections.nCopies(keys.size(), UNKNOWN));
        RecordReads.Reader reader = (index, record) -> {
            Token token = Token.of(keys.get(index));
            hashes.set(
                    index,
                    record.map(found -> environment.hash(new Entry(token, keys.get(index), found)))
                            .orElseGet(() -> keyspace.isWhole(token, token) ? ABSENT : UNKNOWN));
        };
        RecordReads.read(
                environment.loop(),
                keyspace.table(),
                keys,
                reader,
                Completion.of(count -> done.onResult(hashes), done::onFailure));
    }

    private RegionReply refusal(String why) {
        return RegionReply.refused(environment.self() + " " + why);
    }
}
