package io.splashdam.pipeline.internal.move;

import io.splashdam.pipeline.MoveOptions;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Operation;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.log.LogClient;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Describes a move. {@link MoveOptions} explains the choices. */
public record MoveOperation(LogConnection cluster, Set<String> topics, Set<String> skippedGroups, boolean isDryRun)
        implements Operation {
    @Override
    public ResetReport run(Request request) {
        PipelineDefinition definition =
                Objects.requireNonNull(request.definition(), "Expected a pipeline, but got only an id");
        Map<String, Object> settings = new HashMap<>(definition.clientSettings());
        // The credentials are those of the old cluster. Interceptors apply to both, because they may encrypt the
        // records.
        settings.keySet().removeIf(key -> key.matches("(.*\\.)?(security|sasl|ssl)\\..*"));
        // A consumer waits for its last fetch when it is closed.
        settings.put("fetch.max.wait.ms", 10);
        try (LogClient log = cluster.unwrap(LogClient.class).withSettings(settings)) {
            if (!log.hasGroups()) {
                throw new PipelineException(
                        PipelineException.Reason.INVALID,
                        "a pipeline moves through Kafka's protocol, and not to an embedded connection;"
                                + " pass LogConnection.to(address, settings)");
            }
            return new Move(request, this, new Cluster(log)).run();
        }
    }
}
