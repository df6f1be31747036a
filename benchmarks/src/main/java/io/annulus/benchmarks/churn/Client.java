package io.annulus.benchmarks.churn;

import static io.annulus.rig.sim.TestData.bytes;

import io.annulus.api.AnnulusException;
import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.benchmarks.churn.KeyStory.Verdict;
import io.annulus.benchmarks.churn.Tally.Step;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Writes and reads keys of its own at the keyspace's quorums, one operation at a time, and knows what each may hold. One thread. */
final class Client {

    /** Far beyond every deadline of the store. */
    private static final int ANSWER_SECONDS = 60;

    private static final int TRIES = 10;
    private static final int BUSY_KEYS = 16;
    private static final String PADDING = " ".repeat(1000);

    private final Keyspace keyspace;
    private final Tally tally;
    private final Transcript transcript;
    private final String name;
    private final Random random;
    private final List<KeyStory> keys = new ArrayList<>();
    private int lives;

    /** @param name begins each of its keys; nobody else may write such keys */
    Client(Keyspace keyspace, Tally tally, Transcript transcript, String name, long seed) {
        this.keyspace = keyspace;
        this.tally = tally;
        this.transcript = transcript;
        this.name = name;
        this.random = new Random(seed);
    }

    /** Does the next thing: writes a new key, reads one, or replaces what it reads. */
    void step() throws InterruptedException {
        int choice = random.nextInt(4);
        if (keys.isEmpty() || choice < 2) {
            KeyStory key = new KeyStory(name + "-" + keys.size());
            keys.add(key);
            write(key, Step.PUT, Context.NONE, List.of());
            return;
        }
        KeyStory key = keys.get(random.nextInt(random.nextBoolean() ? keys.size() : Math.min(keys.size(), BUSY_KEYS)));
        Optional<ReadResult> seen = read(key, Step.READ);
        if (choice == 2 && seen.isPresent()) {
            write(key, Step.UPDATE, seen.get().context(), versionsIn(key, seen.get()));
        }
    }

    /** Reads each key once more; returns how many could not be read. */
    int readBack() throws InterruptedException {
        int unread = 0;
        for (KeyStory key : keys) {
            int tries = 1;
            while (read(key, Step.READ_BACK).isEmpty() && tries < TRIES) {
                tries++;
            }
            unread += tries == TRIES ? 1 : 0;
        }
        return unread;
    }

    private Optional<ReadResult> read(KeyStory key, Step step) throws InterruptedException {
        int asked = transcript.askedToRead(process(), key.key(), step == Step.READ_BACK);
        Optional<ReadResult> result = await(step, asked, keyspace.get(bytes(key.key()), ReadOptions.defaults()));
        if (result.isPresent()) {
            List<Long> versions = versionsIn(key, result.get());
            Verdict verdict = key.judge(versions);
            if (verdict != Verdict.SOUND) {
                tally.fault(
                        step,
                        verdict,
                        key + ", read " + versions + "; "
                                + result.get().receipt().summary() + ", ring epoch "
                                + result.get().receipt().ringEpoch());
            }
        }
        return result;
    }

    /** Stand-ins may not acknowledge: a quorum read is to see each write at once. */
    private void write(KeyStory key, Step step, Context context, List<Long> seen) throws InterruptedException {
        long version = key.next();
        String value = key.key() + " " + version;
        WriteOptions options = WriteOptions.replacing(context).withSloppy(false);
        // Whatever ends the wait, it may have been applied.
        key.unknown(version, seen);
        int asked = transcript.askedToWrite(process(), key.key(), value, context);
        CompletionStage<WriteResult> writing = keyspace.put(bytes(key.key()), bytes(value + PADDING), options);
        if (await(step, asked, writing).isPresent()) {
            key.acknowledged(version, seen);
        } else if (isRefused(writing)) {
            key.refused(version);
        }
    }

    private String process() {
        return name + "." + lives;
    }

    private <T> Optional<T> await(Step step, int asked, CompletionStage<T> stage) throws InterruptedException {
        long start = System.nanoTime();
        try {
            T result = stage.toCompletableFuture().get(ANSWER_SECONDS, TimeUnit.SECONDS);
            tally.succeeded(step, System.nanoTime() - start);
            transcript.answered(asked, result);
            return Optional.of(result);
        } catch (ExecutionException e) {
            tally.failed(step, kindOf(e.getCause()), e.getCause().toString());
            transcript.failed(asked, Optional.of(e.getCause()));
        } catch (TimeoutException e) {
            tally.failed(step, "no completion", "no result or failure within " + ANSWER_SECONDS + " s");
            transcript.failed(asked, Optional.empty());
        }
        lives++;
        return Optional.empty();
    }

    private static boolean isRefused(CompletionStage<?> ended) {
        return ended.handle((result, failure) -> failure instanceof AnnulusException known
                        && known.effect() == AnnulusException.Effect.NOT_APPLIED)
                .toCompletableFuture()
                .getNow(false);
    }

    private static String kindOf(Throwable failure) {
        String type = failure.getClass().getSimpleName();
        return failure instanceof AnnulusException known ? type + " (" + known.effect() + ")" : type;
    }

    /** What is not ours has version -1, which no key ever has. */
    private static List<Long> versionsIn(KeyStory key, ReadResult result) {
        return result.values().stream()
                .map(value -> new String(value, StandardCharsets.UTF_8).trim().split(" "))
                .map(words -> words.length == 2 && words[0].equals(key.key()) ? Long.parseLong(words[1]) : -1L)
                .toList();
    }
}
