package io.annulus.regions;

import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Entry;
import io.annulus.spi.region.LinkedKeyspace;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import io.annulus.spi.region.RegionRequest.Item;
import io.annulus.spi.region.RegionRequest.Kind;
import io.annulus.spi.repair.Page;
import io.annulus.support.loop.Steps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Brings some records to a majority of their owners in another region. Used once, on the event loop. */
final class Transfer {
    /** In place of an item's hash: the record was written in the sender's region a moment ago, or is still in its backlog. */
    static final long FROM_BACKLOG = 1;

    /** A larger record goes in parts. */
    private static final int PART_BYTES = 4 << 20;

    private final RegionsEnvironment environment;
    private final Channel channel;
    private final Credit credit;
    private final LinkedKeyspace keyspace;
    private final long ticket;
    private final boolean isBacklog;
    private final Consumer<String> heldBack;
    private final Consumer<Optional<String>> ended;

    /**
     * Create it before the records are read.
     *
     * @param heldBack gets why the other region has stored all but some records, which it may have deleted; that is no failure
     * @param ended gets why it failed, or nothing
     */
    Transfer(
            RegionsEnvironment environment,
            Channel channel,
            Credit credit,
            LinkedKeyspace keyspace,
            boolean isBacklog,
            Consumer<String> heldBack,
            Consumer<Optional<String>> ended) {
        this.heldBack = heldBack;
        this.environment = environment;
        this.channel = channel;
        this.credit = credit;
        this.keyspace = keyspace;
        this.ticket = channel.ticket();
        this.isBacklog = isBacklog;
        this.ended = ended;
    }

    /**
     * @param entries at most {@value RegionRequest#MOST_ITEMS}
     * @param offers whether to ask first which of them the other region lacks
     */
    void start(List<Entry> entries, boolean offers) {
        if (offers && !entries.isEmpty()) {
            ask(
                    Kind.OFFER,
                    entries.stream()
                            .map(entry -> new Item(entry.key(), environment.hash(entry)))
                            .toList(),
                    reply -> {
                        Set<Long> wanted = new HashSet<>(reply.numbers());
                        shipDecided(IntStream.range(0, entries.size())
                                .filter(index -> wanted.contains((long) index))
                                .mapToObj(entries::get)
                                .toList());
                    });
        } else {
            shipDecided(entries);
        }
    }

    /** As {@link #start}, for records of this node's own table. One that is left over from an earlier ring fails it, until the node has checked or removed that. */
    void startFromTable(List<Entry> entries, boolean offers) {
        if (entries.stream().allMatch(keyspace::maySend)) {
            start(entries, offers);
        } else {
            ended.accept(
                    Optional.of(environment.self() + " has old records that wait for a check or a topology change"));
        }
    }

    void fail(Throwable cause) {
        ended.accept(
                Optional.of("keyspace '" + keyspace.settings().name() + "' cannot be read: " + cause.getMessage()));
    }

    /** An acceptor may hold a value that is never decided.  */
    private void shipDecided(List<Entry> entries) {
        if (!keyspace.settings().linearizable()) {
            ship(entries);
            return;
        }
        List<Entry> decided = new ArrayList<>();
        List<Throwable> failures = new ArrayList<>();
        Steps open = new Steps();
        for (Entry entry : entries) {
            Runnable checked = open.add();
            keyspace.decided(
                    entry.key(),
                    entry.record(),
                    Completion.of(
                            record -> {
                                record.ifPresent(found -> decided.add(new Entry(entry.token(), entry.key(), found)));
                                checked.run();
                            },
                            failure -> {
                                failures.add(failure);
                                checked.run();
                            }));
        }
        open.then(() -> failures.stream().findFirst().ifPresentOrElse(this::fail, () -> ship(decided)));
    }

    /** The parts of a record must be applied in order, so each has a request of its own. */
    private void ship(List<Entry> entries) {
        Deque<List<Item>> requests = new ArrayDeque<>();
        long hash = isBacklog ? FROM_BACKLOG : 0;
        long bytes = PART_BYTES;
        for (Entry entry : entries) {
            if (entry.record().length > PART_BYTES) {
                environment
                        .versioning()
                        .split(entry.record(), PART_BYTES)
                        .forEach(part -> requests.add(List.of(new Item(entry.key(), hash, part))));
                bytes = PART_BYTES;
                continue;
            }
            bytes += Page.bytesOf(entry);
            if (bytes > PART_BYTES) {
                requests.add(new ArrayList<>());
                bytes = Page.bytesOf(entry);
            }
            requests.getLast().add(new Item(entry.key(), hash, entry.record()));
        }
        shipInOrder(requests);
    }

    private void shipInOrder(Deque<List<Item>> requests) {
        if (requests.isEmpty()) {
            ended.accept(Optional.empty());
        } else {
            ask(Kind.SHIP, requests.remove(), reply -> shipInOrder(requests));
        }
    }

    private void ask(Kind kind, List<Item> items, Consumer<RegionReply> next) {
        RegionRequest request = RegionRequest.of(kind, keyspace.settings().name(), List.of(), items)
                .withTicket(ticket);
        credit.charge(request.bytes());
        channel.ask(request, reply -> {
            if (reply.isDone()) {
                next.accept(reply);
            } else if (reply.holdsBack()) {
                heldBack.accept(reply.note());
                next.accept(reply);
            } else {
                ended.accept(Optional.of(reply.note()));
            }
        });
    }
}
