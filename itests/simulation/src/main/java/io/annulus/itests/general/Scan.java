package io.annulus.itests.general;

import io.annulus.api.Leases;
import io.annulus.spi.consensus.LeaseKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One iteration or export. Its result is judged as a quorum read of every key that began with its first page. */
final class Scan {

    private final Call first;
    private final String how;
    private final Consumer<Map<Key, List<byte[]>>> registers;
    private final Map<Key, List<byte[]>> found = new HashMap<>();
    private boolean isCurrent = true;
    private boolean overlaps = true;
    private boolean hasSloppyWrites;

    Scan(Call first, String how, Registers registers) {
        this.first = first;
        this.how = how;
        this.registers = registers.beginScan(first);
    }

    Call first() {
        return first;
    }

    /** Whether all pages so far are of one era and generation. */
    boolean isCurrent() {
        return isCurrent && first.isCurrent();
    }

    /** An export owes the writes of a sloppy quorum too, unless a stand-in may have lost its disk. */
    void requireSloppyWrites() {
        hasSloppyWrites = true;
    }

    void page(Call call) {
        isCurrent &= call.isCurrent() && call.era() == first.era() && call.generation() == first.generation();
        overlaps &= call.mayWrite() && call.region().isRepaired();
    }

    void add(byte[] name, List<byte[]> values) {
        Key key = Key.of(first.space(), name);
        if (LeaseKeys.isLease(name, values.stream().findAny())
                || key.name().equals(Leases.KEY_PREFIX + LeaseClients.NAME) && !values.isEmpty()) {
            first.stage().violation("iteration", how + " returned the lease " + LeaseKeys.nameOf(name));
        }
        if (found.put(key, values) != null) {
            first.stage().violation("iteration", how + " returned " + key + " twice");
        }
    }

    /** Whether it had to return what quorum reads must see. */
    boolean overlaps() {
        return isCurrent() && (overlaps || first.space() == Space.DECIDED && first.mayWrite());
    }

    private boolean owesSloppy(Fact fact) {
        return hasSloppyWrites
                && fact.write().hasSloppyQuorum
                && fact.write().origin == first.region()
                && first.region().losses == 0;
    }

    void judge() {
        if (!isCurrent()) {
            return;
        }
        registers.accept(found);
        Ledger ledger = first.stage().ledger;
        ledger.keys().stream()
                .filter(key -> key.space() == first.space() && key.isPlain())
                .forEach(key -> ledger.judge(
                        first,
                        how,
                        key,
                        Call.texts(found.getOrDefault(key, List.of())),
                        fact -> (fact.overlaps() || owesSloppy(fact)) && overlaps()));
    }
}
