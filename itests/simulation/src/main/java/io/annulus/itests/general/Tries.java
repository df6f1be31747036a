package io.annulus.itests.general;

import io.annulus.api.AnnulusException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Enters each call of an update's function into the ledger as a write of its own. A causal keyspace may store only the last one. */
final class Tries {

    private final Call call;
    private final Key key;
    private final List<Write> writes = new ArrayList<>();

    Tries(Call call, Key key) {
        this.call = call;
        this.key = key;
    }

    /** @param read the values that the function has received */
    Write begin(Optional<String> value, Set<String> read) {
        Stage stage = call.stage();
        if (key.space().isCausal() && !writes.isEmpty()) {
            last().isRefused = true;
        }
        Write write = stage.ledger.begin(call, key, value, read);
        stage.ranks.inherit(write, read);
        stage.note(call + " updates " + read + " to " + write);
        writes.add(write);
        return write;
    }

    Write last() {
        return writes.get(writes.size() - 1);
    }

    void fail(AnnulusException failure) {
        call.stage().note(call + " failed to write " + writes + ": " + failure);
        if (failure.effect() == AnnulusException.Effect.NOT_APPLIED) {
            writes.forEach(write -> write.isRefused = true);
        }
    }
}
