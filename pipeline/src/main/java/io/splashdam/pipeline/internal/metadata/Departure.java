package io.splashdam.pipeline.internal.metadata;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.util.Optional;

/**
 * Records that a pipeline has left this log, and must never run here again (docs/internals/design/backups.md). It is
 * stored as JSON, so the names are part of the format.
 *
 * @param clusterId the id of the cluster to which it has moved
 */
public record Departure(String clusterId) {
    public static final RecordType<Departure> TYPE = RecordType.of("moved-to", Departure.class);

    public static Optional<Departure> in(Metadata stored) {
        return stored.get(TYPE, RecordType.SINGLE);
    }

    /** Returns the failure of a start on this log. */
    public PipelineException refusal(String pipelineId) {
        return new PipelineException(
                PipelineException.Reason.CONFLICT,
                "pipeline " + pipelineId + " has moved from this log to the cluster with the id " + clusterId
                        + "; run it there, with " + PipelineRemedies.onCluster());
    }
}
