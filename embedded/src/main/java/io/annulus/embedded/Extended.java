package io.annulus.embedded;

import io.annulus.api.DiscardListener;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.type.MergeFunction;
import io.annulus.support.config.Configuration;
import java.util.AbstractList;
import java.util.List;

/**
 * The keyspaces of an {@link AnnulusConfig}, together with all that its four components cannot hold. The record was released with those
 * components, and a fifth would break programs that match it with a record pattern. Immutable.
 */
final class Extended extends AbstractList<KeyspaceSettings> {

    /** What the components cannot hold. */
    record Extras(
            Configuration configuration,
            List<MergeFunction> mergeFunctions,
            List<DiscardListener> listeners,
            SettingsSource source) {

        static final Extras NONE = new Extras(Configuration.EMPTY, List.of(), List.of(), SettingsSource.NONE);

        Extras with(Configuration other) {
            return new Extras(other, mergeFunctions, listeners, source);
        }

        Extras with(SettingsSource other) {
            return new Extras(configuration, mergeFunctions, listeners, other);
        }
    }

    private final List<KeyspaceSettings> keyspaces;
    private final Extras extras;

    Extended(List<KeyspaceSettings> keyspaces, Extras extras) {
        this.keyspaces = List.copyOf(keyspaces);
        this.extras = extras;
    }

    static Extras extrasOf(List<KeyspaceSettings> keyspaces) {
        return keyspaces instanceof Extended extended ? extended.extras : Extras.NONE;
    }

    @Override
    public KeyspaceSettings get(int index) {
        return keyspaces.get(index);
    }

    @Override
    public int size() {
        return keyspaces.size();
    }
}
