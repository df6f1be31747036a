package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import io.annulus.api.Expiry;
import io.annulus.api.Keyspace;
import io.annulus.api.Merge;
import io.annulus.api.ReadResult;
import io.annulus.api.Sibling;
import io.annulus.api.TimedRead;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Clients whose values expire: within seconds, or long after the run but within the error of a wrong clock. The ledger finds a value that goes
 * early. These clients find one that stays too long or has another expiry than it was given.
 */
final class ExpiringClients implements Workload {

    private static final int KEYS = 8;
    private static final long LASTING_MILLIS = 3_600_000;

    private final Stage stage;
    private final Writes writes;

    ExpiringClients(Stage stage, Writes writes) {
        this.stage = stage;
        this.writes = writes;
        if (stage.plan.has(Ingredient.EXPIRY)
                && (stage.plan.has(Ingredient.CLOCK_FAULTS) || stage.plan.has(Ingredient.WRONG_BOOT))) {
            stage.expiries.watchClocks();
        }
    }

    @Override
    public void step() {
        Region region = stage.anyOf(stage.regions);
        stage.oneOf(region.serving()).ifPresent(node -> stepAt(region, node));
    }

    void stepAt(Region region, SimulatedAnnulus node) {
        stage.oneOf(List.of(Space.CAUSAL, Space.LATEST, Space.DECIDED).stream().filter(stage.spaces::contains))
                .flatMap(space -> Call.at(stage, region, node, space))
                .ifPresent(call -> {
                    int number = stage.random.nextInt(KEYS);
                    Key key = new Key(call.space(), "expiring" + number);
                    long limit = GreatestTtls.millisOf(stage.plan, call.space());
                    long highest = GreatestTtls.highestMillisOf(stage.plan, call.space());
                    // After a raise, a value may outlive the record that replaces it.
                    long lasting = limit == 0 ? LASTING_MILLIS : highest > limit && stage.oneIn(2) ? highest : limit;
                    long ttlMillis = number % 2 == 0 ? lasting : stage.random.between(1, 8_000);
                    if (call.mayWrite() && stage.oneIn(4)) {
                        update(call, key, ttlMillis);
                    } else if (call.mayWrite() && stage.oneIn(6)) {
                        put(call, key, ttlMillis, Set.of(), call.adding(call.anyWrite()));
                    } else if (stage.ranks.drawsOverwrite(call) && stage.oneIn(2)) {
                        put(call, key, ttlMillis, Set.of(), call.overwriting(call.anyWrite()));
                    } else {
                        read(call, key, ttlMillis);
                    }
                });
    }

    private void read(Call call, Key key, long ttlMillis) {
        long startMillis = stage.expiries.nowMillis();
        call.send(keyspace -> keyspace.getTimed(key.bytes(), call.anyRead()), timed -> {
            ReadResult result = timed.result();
            Set<String> shown = Call.texts(result.values());
            stage.note(call + " read " + key + " = " + shown + " until " + timed.expiry() + ": "
                    + result.receipt().summary());
            stage.ledger.judge(
                    call,
                    "a read",
                    key,
                    Reads.seen(call, result),
                    fact -> fact.overlaps() && Call.overlaps(result.receipt()));
            judgeExpiries(call, key, timed, startMillis);
            Call.at(stage, call.region(), call.node(), key.space())
                    .filter(next -> call.isCurrent() && next.mayWrite() && stage.oneIn(2))
                    .ifPresent(next -> put(
                            next,
                            key,
                            ttlMillis,
                            shown,
                            key.space() == Space.CAUSAL
                                    ? next.anyWrite().withContext(result.context())
                                    : next.anyWrite()));
        });
    }

    private void judgeExpiries(Call call, Key key, TimedRead timed, long startMillis) {
        if (timed.result() instanceof ReadResult.Found found) {
            for (Sibling sibling : found.siblings()) {
                long expiryMillis = Optional.ofNullable(timed.expiries().get(sibling.dot()))
                        .map(Instant::toEpochMilli)
                        .orElse(Expiries.NEVER);
                stage.ledger
                        .find(key, Call.texts(List.of(sibling.value())))
                        .forEach(write -> stage.expiries.judge("a read at " + call, write, expiryMillis, startMillis));
            }
        }
    }

    private void put(Call call, Key key, long ttlMillis, Set<String> seen, WriteOptions options) {
        Write write = writes.begin(call, key, writes.newValue(), seen, options);
        long expiryMillis = stage.expiries.nowMillis() + ttlMillis;
        int kind = stage.random.nextInt(8);
        Function<Keyspace, CompletionStage<WriteResult>> request;
        if (kind == 0) {
            stage.expiries.at(write, Expiries.NEVER);
            request = keyspace -> keyspace.withExpiry(Expiry.never()).put(key.bytes(), bytesOf(write), options);
        } else if (kind < 3) {
            stage.expiries.at(write, expiryMillis);
            request = keyspace -> keyspace.withExpiry(Expiry.at(Instant.ofEpochMilli(expiryMillis)))
                    .put(key.bytes(), bytesOf(write), options);
        } else {
            stage.expiries.after(write, ttlMillis);
            if (kind == 3) {
                stage.expiries.kept(write);
            }
            request = keyspace -> (kind == 3 ? keyspace.withExpiry(Expiry.keep()) : keyspace)
                    .put(key.bytes(), bytesOf(write), options.withTtlMillis(ttlMillis));
        }
        stage.note(call + " writes " + write + " for " + ttlMillis + " ms, in way " + kind);
        call.send(request, result -> acknowledge(call, write, result), failure -> {
            stage.note(call + " failed to write " + write + ": " + failure);
            write.isRefused = failure.effect() == AnnulusException.Effect.NOT_APPLIED;
        });
    }

    /** An update that finds a value must keep an earlier expiry, if it says so or has no TTL. */
    private void update(Call call, Key key, long ttlMillis) {
        Tries tries = new Tries(call, key);
        // The operator may set a default TTL at any time.
        boolean hasTtl = !Ranks.areInForce(call) || stage.plan.has(Ingredient.KEYSPACE_SET) || stage.oneIn(2);
        Merge function = values -> {
            Write write = tries.begin(writes.newValue(), Call.texts(values));

            stage.expiries.kept(write);
            if (values.isEmpty() && hasTtl) {
                stage.expiries.after(write, ttlMillis);
            } else if (values.isEmpty() && GreatestTtls.millisOf(stage.plan, key.space()) == 0) {
                stage.expiries.at(write, Expiries.NEVER);
            }
            return Optional.of(bytesOf(write));
        };
        call.send(
                keyspace -> (hasTtl ? keyspace.withExpiry(Expiry.keep()) : keyspace)
                        .update(
                                key.bytes(),
                                function,
                                call.anyRead(),
                                hasTtl ? call.anyWrite().withTtlMillis(ttlMillis) : call.anyWrite()),
                result -> acknowledge(call, tries.last(), result));
    }

    private void acknowledge(Call call, Write write, WriteResult result) {
        if (!result.discarded()) {
            stage.met.add(Ingredient.EXPIRY);
            stage.ledger.acknowledge(call, write, result.receipt());
        }
    }

    private static byte[] bytesOf(Write write) {
        return write.value.orElseThrow().getBytes(StandardCharsets.UTF_8);
    }
}
