package io.annulus.itests.general;

import io.annulus.api.ReadOptions;
import io.annulus.api.bulk.Chunk;
import io.annulus.api.bulk.Cursor;
import io.annulus.api.bulk.Item;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A client that iterates over keyspaces in two slices, and reads each page on any node. */
final class Iterations implements Workload {

    private final Stage stage;
    private final Registers registers;
    private final Deque<Cursor> open = new ArrayDeque<>();
    private Scan scan;
    private long nextNanos;

    Iterations(Stage stage, Registers registers) {
        this.stage = stage;
        this.registers = registers;
    }

    @Override
    public void step() {
        if (stage.world.nanos() < nextNanos) {
            return;
        }
        if (open.isEmpty() || !scan.isCurrent()) {
            open.clear();
            Call.at(stage, stage.anyOf(stage.regions), stage.anyOf(stage.spaces))
                    .ifPresent(call -> {
                        scan = new Scan(call, "an iteration", registers);
                        open.addAll(List.of(Cursor.slice(0, 2), Cursor.slice(1, 2)));
                    });
        }
        readPage();
    }

    private void readPage() {
        if (open.isEmpty()) {
            return;
        }
        nextNanos = stage.world.nanos() + 1_200_000_000L;
        Cursor from = open.element();
        ReadOptions options = ReadOptions.defaults().withTimeoutMillis(Call.TIMEOUT_MILLIS);
        Call.at(stage, scan.first().region(), scan.first().space())
                .ifPresent(call ->
                        call.send(keyspace -> keyspace.iterate(Cursor.parse(from.toString()), options), page -> {
                            if (open.peek() == from) {
                                take(call, page);
                            }
                        }));
    }

    private void take(Call call, Chunk<Item> page) {
        open.remove();
        page.next().ifPresent(open::push);
        scan.page(call);
        page.items().forEach(item -> scan.add(item.key(), Reads.current(item.result())));
        if (open.isEmpty()) {
            stage.met.add(Ingredient.ITERATION);
            scan.judge();
        }
        readPage();
    }
}
