package io.annulus.lua;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;

/** A table of a script, which charges its growth. */
final class Table extends LuaTable {
    private final Meter meter = Run.meter();
    private long chargedSlots;

    Table() {
        meter.charge(Meter.OBJECT_BYTES);
    }

    static Table of(String key, LuaValue value) {
        Table table = new Table();
        table.rawset(key, value);
        return table;
    }

    static Table of(Stream<? extends LuaValue> items) {
        Table table = new Table();
        int index = 0;
        for (Iterator<? extends LuaValue> each = items.iterator(); each.hasNext(); ) {
            table.rawset(++index, each.next());
        }
        return table;
    }

    static List<LuaValue> keysOf(LuaValue table) {
        List<LuaValue> keys = new ArrayList<>();
        for (LuaValue key = table.next(NIL).arg1();
                !key.isnil();
                key = table.next(key).arg1()) {
            Run.meter().charge(Long.BYTES);
            keys.add(key);
        }
        return keys;
    }

    /** The greatest key if all are positive integers, otherwise -1. */
    static int lastIndex(List<LuaValue> keys) {
        return keys.stream().allMatch(key -> key.isinttype() && key.toint() > 0)
                ? keys.stream().mapToInt(LuaValue::toint).max().orElse(0)
                : -1;
    }

    @Override
    public void presize(int length) {
        super.presize(length);
        chargeGrowth();
    }

    @Override
    public void hashset(LuaValue key, LuaValue value) {
        super.hashset(key, value);
        chargeGrowth();
    }

    @Override
    protected LuaValue hashget(LuaValue key) {
        meter.tick();
        return super.hashget(key);
    }

    /** No table is weak, because that would take memory that is not charged. */
    @Override
    public LuaValue setmetatable(LuaValue metatable) {
        m_metatable = (LuaTable) metatable;
        return this;
    }

    private void chargeGrowth() {
        long slots = Math.max(chargedSlots, getArrayLength() + 3L * getHashLength());
        meter.charge((slots - chargedSlots) * Meter.SLOT_BYTES);
        chargedSlots = slots;
    }
}
