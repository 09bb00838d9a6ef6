package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.provenance.LogCopy;
import io.splashdam.pipeline.internal.provenance.TargetOwner;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Gives targets to the log of a recalculation, as {@code --take-over} requests (docs/internals/design/connectors.md).
 * Used by one thread.
 *
 * <pre>
 *   other targets of another log? ─► the sinks have a conflict ─► the log records their replacement ─► the targets record the log
 * </pre>
 *
 * After a crash before the last step, a start is still refused, and the command can be repeated.
 */
final class TakeOver {
    private final TargetOwner owner;
    private final LogCopy copy;

    /** The requested sinks whose targets have results of another log, by their names. */
    private final Map<String, SinkConnector> taken = new TreeMap<>();

    /**
     * @param requested names such as {@code sink.revenue}
     * @throws PipelineException if a name is unknown, or a further target has results of another log
     */
    TakeOver(PipelineInstance instance, Set<String> requested) {
        this.owner = instance.targetOwner();
        this.copy = instance.logCopy();
        Map<String, SinkConnector> sinks = instance.definition().graph().sinks();
        for (String part : requested) {
            String name = part.replaceFirst("^sink\\.", "");
            SinkConnector sink = sinks.get(name);
            if (sink == null) {
                throw new PipelineException(
                        Reason.NOT_FOUND,
                        "--take-over " + part + ": there is no such sink; expected one of "
                                + sinks.keySet().stream().map("sink."::concat).toList());
            }
            if (owner.isOfOtherLog(sink)) {
                taken.put(name, sink);
            }
        }
        if (taken.isEmpty()) {
            copy.expectPermitted();
        } else {
            // Taking a target over says that this log is the one that counts, also for the connectors without an owner.
            sinks.keySet().removeAll(taken.keySet());
            owner.expectOwn(sinks);
        }
    }

    /** Returns a copy of a review, in which the sinks that take their targets over have to start again. */
    Review withConflicts(Review review) {
        return review.withConflict(
                review.graph().parts(part -> part.sink() != null && taken.containsKey(part.id())),
                "its target has the results of another log");
    }

    /** Must be called after the recalculation has been recorded, so that no sink continues with the other log's results. */
    void finish() {
        if (!taken.isEmpty()) {
            owner.takeOverAll(taken);
            copy.recordAccepted();
        }
    }
}
