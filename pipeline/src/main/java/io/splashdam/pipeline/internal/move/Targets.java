package io.splashdam.pipeline.internal.move;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.provenance.TargetOwner;
import io.splashdam.pipeline.internal.reset.Report;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Gives the tables and folders that the old log owns to the new log (docs/internals/design/connectors.md). Used by one
 * thread.
 */
final class Targets {
    private final TargetOwner next;

    /** The sinks whose targets record the old log, by their names. A missing or empty target goes to the log that opens it next. */
    private final Map<String, SinkConnector> owned = new TreeMap<>();

    /** @throws PipelineException if a target is not available, or belongs to neither log */
    Targets(Map<String, SinkConnector> sinks, TargetOwner former, TargetOwner next) {
        this.next = next;
        sinks.forEach((name, sink) -> {
            Optional<String> owner = ownerOf(name, sink, former.records().pipelineId());
            if (owner.isPresent() && !owner.equals(next.logId())) {
                owned.put(name, sink);
            }
        });
        former.refusalOfTargets(owned).ifPresent(refusal -> {
            throw refusal;
        });
    }

    private static Optional<String> ownerOf(String name, SinkConnector sink, String pipelineId) {
        try {
            return sink instanceof ReplacingSinkConnector replacing ? replacing.owner(pipelineId) : Optional.empty();
        } catch (IOException e) {
            throw unavailable(name, sink, e);
        }
    }

    void plan(Report report) {
        owned.forEach((name, sink) -> report.step("hand over", "sink." + name, sink.system()));
    }

    void handOver() {
        owned.forEach((name, sink) -> {
            try {
                next.takeOver(sink);
            } catch (IOException e) {
                throw unavailable(name, sink, e);
            }
        });
    }

    private static PipelineException unavailable(String name, SinkConnector sink, IOException cause) {
        return new PipelineException(
                PipelineException.Reason.FAILED,
                "sink." + name + " cannot hand " + sink.system() + " over to the new cluster: " + cause.getMessage(),
                cause);
    }
}
