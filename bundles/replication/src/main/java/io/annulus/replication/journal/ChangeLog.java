package io.annulus.replication.journal;

import io.annulus.api.runtime.Completion;
import io.annulus.api.runtime.EventLoop;
import io.annulus.api.storage.Durability;
import io.annulus.api.storage.StorageEngine;
import io.annulus.replication.context.KeyspaceState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The keys that this node has written in keyspaces with a change feed. An entry enters the commit log before its record, so no synced record
 * lacks one, and it can be read only once the record's append has ended. An entry with an empty key says that the feed was turned off or the keyspace truncated. Owned by
 * the event loop.
 *
 * <p>Value {@code feeds} of the system store: the names of the keyspaces whose feed is on, in ASCII, separated by commas.
 */
public final class ChangeLog {
    private static final String TABLE = "_changes";
    private static final String NAMES = "feeds";
    private static final long CHECKPOINT_BYTES = 1 << 20;

    private final EventLoop loop;
    private final StorageEngine storage;
    private final long maxBytes;
    private final Set<String> names = new TreeSet<>();
    private final List<Runnable> waiting = new ArrayList<>();

    /** The positions of entries whose records are still being appended. */
    private final NavigableSet<Long> appending = new TreeSet<>();

    /** Created with the first feed. */
    private KeyLog log;

    private boolean isOpen;
    private long checkpointed;

    public ChangeLog(EventLoop loop, StorageEngine storage, long maxBytes) {
        this.loop = loop;
        this.storage = storage;
        this.maxBytes = maxBytes;
        storage.system()
                .read(NAMES)
                .filter(bytes -> bytes.length > 0)
                .ifPresent(bytes -> names.addAll(List.of(new String(bytes, StandardCharsets.US_ASCII).split(","))));
    }

    /** Gets ready for a keyspace that is about to be served. */
    public void prepare(String keyspace, boolean hasFeed, Completion<String> ready) {
        if (!hasFeed && !names.contains(keyspace)) {
            ready.onResult(keyspace);
            return;
        }
        whenOpen(() -> {
            if (hasFeed == names.contains(keyspace)) {
                ready.onResult(keyspace);
            } else if (hasFeed) {
                store(keyspace, true, ready);
            } else {
                log.addNow(new LoggedKey(keyspace, new byte[0], 0))
                        .ifPresentOrElse(ready::onFailure, () -> onceWritten(() -> store(keyspace, false, ready)));
            }
        });
    }

    /** Tells the readers of a keyspace's feed, if it has one, that keys have changed without entries. */
    public void markGap(String keyspace, Completion<String> done) {
        if (names.contains(keyspace)) {
            whenOpen(() -> log.addNow(new LoggedKey(keyspace, new byte[0], 0))
                    .ifPresentOrElse(done::onFailure, () -> onceWritten(() -> done.onResult(keyspace))));
        } else {
            done.onResult(keyspace);
        }
    }

    /**
     * Logs a write, if its keyspace has a feed, and then starts it.
     *
     * @param append appends the record; it is not called if the entry is refused
     */
    public void around(
            KeyspaceState keyspace, byte[] key, Completion<Durability> done, Consumer<Completion<Durability>> append) {
        if (!keyspace.rules().hasFeed()) {
            append.accept(done);
            return;
        }
        long position = log.next();
        Optional<Throwable> refusal = log.addNow(new LoggedKey(keyspace.name(), key, 0));
        if (refusal.isPresent()) {
            done.onFailure(refusal.get());
            return;
        }
        appending.add(position);
        append.accept(Completion.of(
                durability -> {
                    appending.remove(position);
                    done.onResult(durability);
                },
                failure -> {
                    appending.remove(position);
                    done.onFailure(failure);
                }));
        if (log.end() - checkpointed > Math.min(CHECKPOINT_BYTES, maxBytes / 4)) {
            checkpointed = log.end();
            log.checkpoint(log.end() - maxBytes, new byte[0]);
        }
    }

    /** The position up to which entries can be read. A keyspace with a feed must be served. */
    public long end() {
        return appending.isEmpty() ? log.end() : Math.min(appending.first(), log.end());
    }

    /** Reads up to so many entries of all keyspaces. From a position that is dropped or was never reached, it skips to the end. */
    public void read(long from, int entries, Completion<KeyLog.Batch> completion) {
        if (from < log.first() || from >= end()) {
            completion.onResult(new KeyLog.Batch(List.of(), end(), from == end()));
        } else {
            log.read(from, end(), entries, completion);
        }
    }

    private void whenOpen(Runnable task) {
        if (isOpen) {
            task.run();
            return;
        }
        waiting.add(task);
        if (log == null) {
            log = new KeyLog(loop, storage, TABLE, Durability.SYNCED);
            log.open(cursors -> {
                isOpen = true;
                waiting.forEach(Runnable::run);
                waiting.clear();
            });
        }
    }

    private void onceWritten(Runnable task) {
        long marked = log.next();
        new Runnable() {
            @Override
            public void run() {
                if (log.end() >= marked) {
                    task.run();
                } else {
                    loop.schedule(TimeUnit.MILLISECONDS.toNanos(1), this);
                }
            }
        }.run();
    }

    private void store(String keyspace, boolean isOn, Completion<String> ready) {
        set(keyspace, isOn);
        storage.system()
                .write(
                        NAMES,
                        String.join(",", names).getBytes(StandardCharsets.US_ASCII),
                        Completion.of(ready::onResult, failure -> {
                            set(keyspace, !isOn);
                            ready.onFailure(failure);
                        }));
    }

    private void set(String keyspace, boolean isOn) {
        if (isOn) {
            names.add(keyspace);
        } else {
            names.remove(keyspace);
        }
    }
}
