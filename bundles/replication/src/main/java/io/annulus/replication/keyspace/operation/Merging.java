package io.annulus.replication.keyspace.operation;

import io.annulus.api.ReadResult;
import io.annulus.api.ReadResult.Found;
import io.annulus.api.Sibling;
import io.annulus.api.TimedRead;
import io.annulus.api.UnavailableException;
import io.annulus.api.type.MergeFunction;
import io.annulus.api.version.Dot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Merges the siblings that a read found, where the keyspace names a merge function. Any thread but the event loop, since the
 * function is a consumer's.
 *
 * @param name of the function, empty text for none
 * @param functions that are there
 */
public record Merging(String name, MergeFunctions functions) {

    /** Whether the keyspace names a function. */
    public boolean isAsked() {
        return !name.isEmpty();
    }

    /** The result with one value; unchanged if no function is named, and with the reason if the function is missing or fails. */
    public ReadResult merged(ReadResult result) {
        if (!isAsked() || !(result instanceof Found found) || found.siblings().size() < 2) {
            return result;
        }
        Optional<MergeFunction> function = functions.find(name);
        if (function.isEmpty()) {
            return unmerged(found, "is not registered on this node");
        }
        try {
            return new Found(
                    List.of(merged(found.siblings(), function.get())),
                    found.context(),
                    found.receipt(),
                    "",
                    found.passedOver());
        } catch (RuntimeException e) {
            return unmerged(found, "failed with " + e);
        }
    }

    /**
     * The same for an update, whose result replaces all siblings.
     *
     * @throws UnavailableException if they need a function that this node lacks
     */
    public ReadResult mergedForUpdate(ReadResult result) {
        if (isAsked()
                && result instanceof Found found
                && found.siblings().size() > 1
                && functions.find(name).isEmpty()) {
            throw new UnavailableException(
                    "The key has " + found.siblings().size() + " values, and merge function '" + name
                            + "' is not registered on this node. The update was not applied. Register the function, or use a node that has it.",
                    found.receipt());
        }
        return merged(result);
    }

    /** The same as {@link #merged} with the expiry. A merged value has that of the key. */
    public TimedRead mergedTimed(TimedRead read) {
        ReadResult result = merged(read.result());
        Map<Dot, Instant> expiries =
                result instanceof Found found && found.siblings().size() == 1
                        ? read.expiry()
                                .map(last -> Map.of(found.siblings().get(0).dot(), last))
                                .orElse(Map.of())
                        : read.expiries();
        return new TimedRead(result, expiries, read.remaining());
    }

    /** Siblings are in the order of their dots, so all readers merge alike. */
    private static Sibling merged(List<Sibling> siblings, MergeFunction function) {
        Sibling merged = siblings.get(0);
        for (Sibling next : siblings.subList(1, siblings.size())) {
            merged = new Sibling(
                    function.merge(merged.value(), next.value()),
                    next.dot(),
                    Math.max(merged.writtenMillis(), next.writtenMillis()));
        }
        return merged;
    }

    private Found unmerged(Found found, String why) {
        return new Found(
                found.siblings(),
                found.context(),
                found.receipt(),
                "merge function '" + name + "' " + why,
                found.passedOver());
    }
}
