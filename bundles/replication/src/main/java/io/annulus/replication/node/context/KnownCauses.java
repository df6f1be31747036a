package io.annulus.replication.node.context;

import io.annulus.api.AnnulusException;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.ReplicaAnswer;
import io.annulus.api.UnavailableException;
import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Adds to the error of a call what the nodes involved have reported of themselves, such as a limit of their host. Owned by the event loop. */
public final class KnownCauses {

    /** The problems that show only as a missing reply. Other errors name their cause themselves. */
    private static final Set<String> SILENT_KINDS =
            Set.of(Problem.TRANSPORT, Problem.RING_SIZE, Problem.HUNG_DISK, Problem.SLOW_DISK);

    private final NodeId self;
    private Function<NodeId, List<Problem>> problems = any -> List.of();

    KnownCauses(NodeId self) {
        this.self = self;
    }

    public void follow(Function<NodeId, List<Problem>> problemsOfNode) {
        problems = problemsOfNode;
    }

    /** The same error if no cause is known. */
    public Throwable explain(Throwable error) {
        if (error instanceof UnavailableException failure) {
            return messageOf(failure)
                    .<Throwable>map(message -> new UnavailableException(message, failure.receipt()))
                    .orElse(error);
        }
        if (error instanceof OutcomeUnknownException failure) {
            return messageOf(failure)
                    .<Throwable>map(
                            message -> new OutcomeUnknownException(message, failure.receipt(), failure.writeId()))
                    .orElse(error);
        }
        return error;
    }

    private Optional<String> messageOf(AnnulusException failure) {
        Stream<NodeId> silent = failure.receipt().replicas().stream()
                .filter(answer -> answer.outcome() != ReplicaAnswer.Outcome.ACKNOWLEDGED)
                .map(answer -> new NodeId(answer.node()));
        return Stream.concat(Stream.of(self), silent)
                .flatMap(node -> problems.apply(node).stream()
                        .filter(problem -> SILENT_KINDS.contains(problem.kind()))
                        .map(problem -> " Node " + node + " reports: " + problem.message()))
                .findFirst()
                // An operation that consists of others passes their errors on.
                .filter(cause -> !failure.getMessage().contains(cause))
                .map(cause -> failure.getMessage() + cause);
    }
}
