package io.annulus.benchmarks.interfaces;

import static io.annulus.benchmarks.interfaces.Checks.require;
import static io.annulus.internal.task.Blocking.await;

import io.annulus.api.Expected;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import io.annulus.api.bulk.KeyResult;
import io.annulus.internal.task.Blocking;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The calls of one {@link Keyspace} with its default options, which the rows are compared with. Any thread. */
final class PlainCalls {

    private final Keyspace keyspace;
    private final Consumer<Caller> fill;

    PlainCalls(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.fill = caller -> {
            writeAll(caller.entries());
            await(write(caller.small()));
        };
    }

    Keyspace keyspace() {
        return keyspace;
    }

    Call get() {
        return onEntry("get", entry -> await(read(entry)));
    }

    Call put() {
        return onEntry("put", entry -> await(write(entry)));
    }

    Call getAndPut() {
        return onEntry("get and put", entry -> {
            await(read(entry));
            await(write(entry));
        });
    }

    Call update() {
        return onEntry("update", this::rewrite);
    }

    Call delete() {
        return onEntry("delete", entry -> await(keyspace.delete(entry.keyBytes())))
                .undoneBy(fill);
    }

    Call compareAndSet() {
        return onEntry("compareAndSet", entry -> replace(entry, Expected.value(entry.valueBytes())));
    }

    Call getAndCompareAndSet() {
        return onEntry("get and compareAndSet", entry -> replace(entry, Expected.unchanged(await(read(entry)))));
    }

    Call getAll() {
        return onBatch("getAll", this::readAll);
    }

    Call putAll() {
        return onBatch("putAll", this::writeAll);
    }

    Call getsInFlight() {
        return onBatch(
                "gets in flight",
                entries -> entries.stream().map(this::read).toList().forEach(Blocking::await));
    }

    Call putsInFlight() {
        return onBatch(
                "puts in flight",
                entries -> entries.stream().map(this::write).toList().forEach(Blocking::await));
    }

    Call smallGet() {
        return onCaller("small get", caller -> await(read(caller.small())));
    }

    Call smallUpdate() {
        return onCaller("small update", caller -> rewrite(caller.small()));
    }

    Call refusedCreate() {
        return onCaller("refused putIfAbsent", caller -> {
            Entry entry = caller.small();
            require(
                    !await(keyspace.putIfAbsent(entry.keyBytes(), entry.valueBytes()))
                            .applied(),
                    entry.key());
        });
    }

    /** Two conditional writes of one key, as a lock needs. */
    Call deleteAndCreate() {
        return onCaller("deleteIf and putIfAbsent", caller -> {
            Entry entry = caller.small();
            require(
                    await(keyspace.deleteIf(entry.keyBytes(), Expected.value(entry.valueBytes())))
                            .applied(),
                    entry.key());
            replace(entry, Expected.absent());
        });
    }

    /** Two conditional writes of a new key, as a message id needs. */
    Call createAndReplace() {
        return onCaller("putIfAbsent and compareAndSet", caller -> {
            Entry entry = Entry.of(caller.newKey(), Long.BYTES);
            replace(entry, Expected.absent());
            replace(entry, Expected.value(entry.valueBytes()));
        });
    }

    void readAll(List<Entry> entries) {
        List<KeyResult<ReadResult>> found =
                await(keyspace.getAll(entries.stream().map(Entry::keyBytes).toList(), ReadOptions.defaults()));
        for (int i = 0; i < entries.size(); i++) {
            entries.get(i).expect(found.get(i).orElseThrow());
        }
    }

    void writeAll(List<Entry> entries) {
        List<Map.Entry<byte[], byte[]>> pairs = entries.stream()
                .map(entry -> Map.entry(entry.keyBytes(), entry.valueBytes()))
                .toList();
        await(keyspace.putAll(pairs, WriteOptions.defaults())).forEach(KeyResult::orElseThrow);
    }

    private Call onEntry(String method, Consumer<Entry> work) {
        return onCaller(method, caller -> work.accept(caller.next()));
    }

    private Call onBatch(String method, Consumer<List<Entry>> work) {
        return onCaller(method, caller -> work.accept(caller.entries())).withKeys(Caller.KEYS);
    }

    private Call onCaller(String method, Consumer<Caller> work) {
        return Call.of(keyspace.settings().name() + " " + method, fill, work);
    }

    private CompletionStage<ReadResult> read(Entry entry) {
        return keyspace.get(entry.keyBytes()).thenApply(found -> {
            entry.expect(found);
            return found;
        });
    }

    private CompletionStage<WriteResult> write(Entry entry) {
        return keyspace.put(entry.keyBytes(), entry.valueBytes());
    }

    private void rewrite(Entry entry) {
        await(keyspace.update(entry.keyBytes(), values -> {
            entry.expect(values.getFirst());
            return Optional.of(entry.valueBytes());
        }));
    }

    private void replace(Entry entry, Expected expected) {
        require(
                await(keyspace.compareAndSet(entry.keyBytes(), expected, entry.valueBytes()))
                        .applied(),
                entry.key());
    }
}
