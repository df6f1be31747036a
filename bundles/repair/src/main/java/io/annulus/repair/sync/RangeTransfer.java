package io.annulus.repair.sync;

import io.annulus.api.ring.Token;
import io.annulus.repair.RepairEnvironment;
import io.annulus.repair.sync.ServedKeyspaces.Served;
import io.annulus.repair.sync.SourceCopy.Flaw;
import io.annulus.spi.loop.Budget;
import io.annulus.spi.message.CopyReply;
import io.annulus.spi.message.CopyRequest;
import io.annulus.spi.message.DoubtReply;
import io.annulus.spi.message.DoubtRequest;
import io.annulus.spi.message.Message;
import io.annulus.spi.message.ReplicaStatus;
import io.annulus.spi.repair.Page;
import io.annulus.spi.repair.Span;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.storage.Entry;
import io.annulus.spi.storage.TokenSet;
import io.annulus.support.scan.PageReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Copies what is left of one range from one owner, page by page: compares a page of what this node holds with that of the owner, joins
 * what is sent, and goes on when it is durable. Ends with the range or with the first failure; what was copied stays copied. Owned by
 * the event loop.
 */
public final class RangeTransfer {

    /** What a pass is for. */
    public enum Purpose {
        /** A new owner takes a range over. */
        MOVE,
        /** A corrupt range is repaired. Records with old siblings will be checked, so they do not count as held and are copied again. */
        HEAL,
        /** Anti-entropy copies a part that differs. */
        COMPARE,
        /** A former owner is about to drop the range. Nearly nothing travels, so the throttle counts what is compared. */
        HANDOVER,
    }

    private final Copier copier;
    private final RepairEnvironment environment;
    private final Served keyspace;
    private final SourceCopy source;
    private final PageWrite write;
    private final Purpose purpose;
    private final Consumer<RangeTransfer> ended;
    private Optional<TransferRanges> ranges = Optional.empty();
    private Optional<RangeBatch> batch = Optional.empty();
    private long records;
    private long beganNanos;
    private int chargedBytes;
    private boolean closed;

    /** @param ended is told when it has come to its end, unless it is closed before */
    public RangeTransfer(
            Copier copier, Served keyspace, SourceCopy source, Purpose purpose, Consumer<RangeTransfer> ended) {
        this.purpose = purpose;
        this.copier = copier;
        this.environment = copier.environment();
        this.keyspace = keyspace;
        this.source = source;
        this.ended = ended;

        this.write = new PageWrite(environment, keyspace.table(), keyspace.generation(), purpose);
    }

    /** Leaves out the gaps of its span. Call it before {@link #start}. */
    public RangeTransfer within(TransferRanges covered) {
        ranges = Optional.of(covered);
        return this;
    }

    /** Copies one page for all ranges of a batch instead. Call it before {@link #start}. */
    RangeTransfer forBatch(RangeBatch together) {
        batch = Optional.of(together);
        return this;
    }

    public void start() {
        source.begin();
        nextPage();
    }

    /** Why this node's store does not take the records; empty when it does. */
    public String problem() {
        return write.problem();
    }

    /** Records that came. */
    public long records() {
        return records;
    }

    /** See {@link PageWrite#skipped}. */
    public Optional<String> skipped() {
        return write.skipped();
    }

    public void close() {
        closed = true;
        write.close();
    }

    private Span rest() {
        return batch.map(RangeBatch::rest).orElseGet(source::rest);
    }

    private TokenSet wanted() {
        return ranges.map(TransferRanges::tokens).orElse(TokenSet.ALL);
    }

    private void nextPage() {
        copier.pacer().await(() -> {
            if (!closed) {
                beganNanos = environment.now();
                int maxBytes = copier.pageBytes();
                chargedBytes =
                        ranges.map(covered -> covered.advanceBytes(maxBytes)).orElse(maxBytes);
                copier.pacer().charge(chargedBytes);
                readOwn(maxBytes);
            }
        });
    }

    /** A scan can succeed on a corrupt file, thanks to what is in memory. A repair keeps only the remains, so it must not claim to hold more. */
    private void readOwn(int maxBytes) {
        PageReader.read(
                environment.loop(),
                purpose == Purpose.HEAL
                        ? environment.remainsOf(keyspace.name(), wanted())
                        : PageReader.Scan.of(keyspace.table(), wanted()),
                rest(),
                maxBytes,
                Completion.of(
                        own -> {
                            copier.read(Page.bytesOf(own.entries()));
                            ask(own, List.of(), maxBytes);
                        },
                        failure -> readRemains(maxBytes)));
    }

    /** Where this node cannot read all of its own records, what is left of them need not be sent; where none can be read, all is. */
    private void readRemains(int maxBytes) {
        Span rest = rest();
        PageReader.read(
                environment.loop(),
                environment.remainsOf(keyspace.name(), wanted()),
                rest,
                maxBytes,
                Completion.of(
                        own -> ask(own, List.of(), maxBytes),
                        failure -> ask(new Page(rest, List.of(), true), List.of(), maxBytes)));
    }

    /** What this node says that it holds of a page. */
    private Page held(Page own) {
        return purpose == Purpose.HEAL
                ? new Page(
                        own.span(),
                        own.entries().stream()
                                .filter(entry -> environment.isSound(entry) && !environment.hasSuspects(entry.record()))
                                .toList(),
                        own.isWhole())
                : own;
    }

    /** @param hashes of this node's own records, where the owner has said that it has others */
    private void ask(Page own, List<Long> hashes, int maxBytes) {
        if (closed) {
            return;
        }
        Span span = own.covered();
        long askedNanos = environment.now();
        Page held = held(own);
        CopyRequest.Held told =
                new CopyRequest.Held(held.entries().size(), held.digest(environment.versioning()), hashes);
        LongFunction<Message> request = id -> new CopyRequest(
                id,
                copier.epoch(),
                keyspace.wireName(),
                span.first(),
                span.afterKey(),
                span.last(),
                span.lastKey(),
                told,
                maxBytes);
        send(request, reply -> {
            reply.ifPresent(any -> copier.answeredAfter(environment.now() - askedNanos));
            take(own, hashes, maxBytes, reply);
        });
    }

    private void send(LongFunction<Message> request, Consumer<Optional<CopyReply>> receiver) {
        long generation = environment.generationOf(source.member());
        source.runsAs(generation);
        LongFunction<Message> watched = id -> {
            if (source.silences() > 0) {
                endAtRestart(id, generation, () -> receiver.accept(Optional.empty()));
            }
            return request.apply(id);
        };
        copier.asking()
                .copies()
                .ask(source.member(), RepairRequests.TIMEOUT.millis(source.silences()), watched, receiver);
    }

    /** A source that restarts has lost the request, whose timeout may be minutes away. */
    private void endAtRestart(long id, long generation, Runnable lost) {
        environment.loop().schedule(TimeUnit.MILLISECONDS.toNanos(RepairRequests.TIMEOUT.firstMillis()), () -> {
            if (!copier.asking().copies().isAwaited(id)) {
                return;
            }
            if (environment.generationOf(source.member()) == generation) {
                endAtRestart(id, generation, lost);
            } else {
                copier.asking().copies().forget(id);
                lost.run();
            }
        });
    }

    private void take(Page own, List<Long> hashes, int maxBytes, Optional<CopyReply> answer) {
        if (closed) {
            return;
        }
        if (answer.isEmpty()) {
            source.wasSilent(afterPause(source.failures() + 1));
            ended.accept(this);
            return;
        }
        CopyReply reply = answer.get();
        boolean isAsked = !reply.same() && reply.entries().isEmpty() && hashes.isEmpty();
        if (isAsked && refusal(reply.status()).isEmpty() && !held(own).entries().isEmpty()) {
            ask(own, held(own).hashes(environment.versioning()), maxBytes);
            return;
        }
        long bytes = Page.bytesOf(reply.entries());
        copier.took(purpose == Purpose.HANDOVER ? bytes + Page.bytesOf(own.entries()) : bytes, chargedBytes);
        copier.filled(batch.isPresent(), Math.max(bytes, Page.bytesOf(own.entries())), maxBytes);
        Optional<String> refusal = refusal(reply.status());
        if (refusal.isPresent()) {
            fail(refusal.get());
        } else if (!isInOrder(own.covered(), reply) || reply.status() != ReplicaStatus.CORRUPT && !isSound(reply)) {
            fail("sent records that arrived corrupt");
        } else if (batch.isPresent() && (reply.status() != ReplicaStatus.DONE || fillsGap(reply))) {
            batch.get().fallApart();
            ended.accept(this);
        } else if (fillsGap(reply)) {
            fail(refusal(ReplicaStatus.WRONG_EPOCH).orElseThrow());
        } else {
            boolean isCurrent = reply.status() == ReplicaStatus.DONE || reply.status() == ReplicaStatus.IN_DOUBT;
            records += reply.entries().size();
            copier.pacer().spend((long) Budget.RECORD_BYTES * reply.entries().size());
            List<Entry> usable = reply.entries().stream()
                    .filter(environment::isSound)
                    .filter(entry -> isCurrent || !environment.hasSuspects(entry.record()))
                    .toList();
            write.write(usable, () -> advance(own, reply));
        }
    }

    private void advance(Page own, CopyReply reply) {
        source.met(Flaw.of(reply.status()));
        List<Entry> entries = reply.entries();
        Optional<Entry> last = own.isWhole() && !reply.more()
                ? Optional.empty()
                : Optional.of(reply.more() ? entries.get(entries.size() - 1) : own.last());
        if (batch.isPresent()) {
            batch.get().copied(last);
            ended.accept(this);
        } else if (last.isEmpty()) {
            source.copied(source.rest());
            end();
        } else {
            source.copied(source.rest().after(last.get()));
            copier.rest(beganNanos, this::nextPage);
        }
    }

    private void end() {
        boolean hasGaps = source.flaw() == Flaw.IN_DOUBT || source.flaw() == Flaw.CORRUPT;
        if (source.flaw() == Flaw.NONE) {
            source.end();
            ended.accept(this);
        } else if (hasGaps && (purpose == Purpose.MOVE || purpose == Purpose.HEAL)) {
            copier.asking()
                    .doubts()
                    .ask(
                            source.member(),
                            RepairRequests.TIMEOUT.firstMillis(),
                            id -> new DoubtRequest(
                                    id, Optional.of(source.range().in(keyspace.name())), false),
                            this::takeGaps);
        } else {
            endInVain();
        }
    }

    /** Without an answer the gaps stay unknown, and the source is copied again later. */
    private void takeGaps(Optional<DoubtReply> answer) {
        if (!closed) {
            answer.ifPresent(reply -> {
                source.met(Flaw.of(reply.status()));
                source.named(reply.ranges());
            });
            endInVain();
        }
    }

    private void endInVain() {
        source.endInVain(afterPause(source.rounds()));
        ended.accept(this);
    }

    private void fail(String why) {
        source.failed(why, afterPause(source.failures() + 1));
        ended.accept(this);
    }

    private long afterPause(int failures) {
        return environment.now()
                + RepairRequests.PAUSE.jitteredNanos(
                        failures - 1, environment.runtime().random());
    }

    /** A source of the last release knows no gaps, and one with another ring may see others. */
    private boolean fillsGap(CopyReply reply) {
        return !reply.entries().stream().map(Entry::token).allMatch(wanted()::contains);
    }

    private boolean isSound(CopyReply reply) {
        return reply.entries().stream().allMatch(environment::isSound);
    }

    /** Whether the records are of the span, in order, each under the token of its key, and lead on. */
    private static boolean isInOrder(Span span, CopyReply reply) {
        Span rest = span;
        for (Entry entry : reply.entries()) {
            if (!rest.contains(entry) || !Token.of(entry.key()).equals(entry.token())) {
                return false;
            }
            rest = rest.after(entry);
        }
        return !reply.more() || !reply.entries().isEmpty();
    }

    /** Nothing when records came. */
    public static Optional<String> refusal(ReplicaStatus status) {
        return switch (status) {
            case DONE, NOT_ADMITTED, IN_DOUBT, CORRUPT -> Optional.empty();
            case OVERLOADED, HINT_TOO_LARGE -> Optional.of("is overloaded");
            case UNKNOWN_KEYSPACE -> Optional.of("does not serve the keyspace; run kv:doctor on that node");
            case WRONG_EPOCH -> Optional.of("uses an older or different ring");
            case FENCED, FAILED -> Optional.of("cannot read its records; check its log");
        };
    }
}
