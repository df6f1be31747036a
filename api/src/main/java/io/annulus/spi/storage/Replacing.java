package io.annulus.spi.storage;

import io.annulus.api.ring.Token;
import io.annulus.api.runtime.Completion;
import io.annulus.api.storage.Durability;
import io.annulus.api.storage.Table;

/** A table that can overwrite a record instead of joining into it. Event loop only. */
public interface Replacing {
    /** Removes a key and appends a record in one step, of which a crash leaves all or nothing. Fails like {@link Table#append}. */
    void replace(Token token, byte[] key, byte[] record, Completion<Durability> completion);
}
