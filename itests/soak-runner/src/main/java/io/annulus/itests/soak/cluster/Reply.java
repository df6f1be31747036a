package io.annulus.itests.soak.cluster;

import io.annulus.itests.soak.check.Ending;
import java.util.List;

/** How a call to a node ended. The only field of a failure is its message. */
public record Reply(String node, Ending ending, List<String> fields) {

    /** The fields after the guarantee. */
    public List<Long> numbers() {
        return fields.stream().skip(1).map(Long::valueOf).toList();
    }
}
