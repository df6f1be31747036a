package io.annulus.camel;

import io.annulus.api.AnnulusException;
import java.util.Optional;
import org.apache.camel.processor.aggregate.AggregateProcessor;
import org.apache.camel.spi.OptimisticLockingAggregationRepository.OptimisticLockingException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tasks of Camel's aggregator that survive no exception but a conflict. Only the stack shows which one calls the repository. */
enum AggregatorTask {
    /** That of {@code completionInterval}, which would never run again. */
    INTERVAL,
    /** The delayed retry after a conflict, which would leave its sender waiting for ever. */
    RETRY;

    private static final Logger LOG = LoggerFactory.getLogger(AggregatorTask.class);

    /** Reports a failure of the store to such a task as a conflict, so that it tries again. */
    static void guard(Runnable write) {
        try {
            write.run();
        } catch (AnnulusException e) {
            callerOrThrow(e);
            throw new OptimisticLockingException();
        }
    }

    /** Logs the failure if such a task is the caller. An aggregator's {@code process} passes exceptions on to its exchange, so the search ends there. */
    static AggregatorTask callerOrThrow(AnnulusException failure) {
        AggregatorTask task = StackWalker.getInstance()
                .walk(frames -> frames.filter(
                                frame -> frame.getClassName().startsWith(AggregateProcessor.class.getName()))
                        .takeWhile(frame -> !frame.getMethodName().equals("process"))
                        .flatMap(frame -> of(frame).stream())
                        .findFirst())
                .orElseThrow(() -> failure);
        LOG.warn("The aggregator will try again: {}", failure.getMessage());
        return task;
    }

    private static Optional<AggregatorTask> of(StackWalker.StackFrame frame) {
        if (frame.getClassName().endsWith("$AggregationIntervalTask")) {
            return Optional.of(INTERVAL);
        }
        return frame.getMethodName().startsWith("lambda$doInOptimisticLock") ? Optional.of(RETRY) : Optional.empty();
    }
}
