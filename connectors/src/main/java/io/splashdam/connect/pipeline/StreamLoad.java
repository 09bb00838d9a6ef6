package io.splashdam.connect.pipeline;

import io.splashdam.connect.runtime.ConnectRunner;
import io.splashdam.connect.runtime.ConnectorHold;
import io.splashdam.connect.runtime.ConnectorState;
import io.splashdam.streams.KafkaStreams;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets several sources of events copy their existing data before the applications read it. Tasks can order only what is
 * in the topics, so the source that commits first would close the windows of the others. Owned by one thread.
 */
final class StreamLoad {
    private static final Logger log = LoggerFactory.getLogger(StreamLoad.class);

    /** Limits the wait of a service for a source that is unavailable, or has no backlog but is never idle. */
    private static final long MAX_HEAD_START_S = 10;

    private final ConnectRunner connectors;
    private final boolean isEnding;
    private final List<ConnectorDefinition> sources;
    private final long startNs = System.nanoTime();

    StreamLoad(PipelineParts parts, List<KafkaStreams> apps, ConnectRunner connectors, boolean isEnding) {
        this.connectors = connectors;
        this.isEnding = isEnding;
        List<String> withEventTime = parts.applications().stream()
                .flatMap(app -> app.topology().subTopologies().stream()
                        .flatMap(part -> part.sources().stream().filter(node -> !part.isReadAsTable(node)))
                        .filter(node -> node.timestampExtractor() != null
                                || app.config().originals().containsKey("default.timestamp.extractor")))
                .flatMap(node -> node.topics().stream())
                .toList();
        List<ConnectorDefinition> found = parts.connectors().stream()
                .filter(each -> each.isSource() && withEventTime.contains(each.topic()))
                .toList();
        this.sources = found.size() > 1 ? found : List.of();
        if (!sources.isEmpty()) {
            log.info("The applications wait while {} copy their existing data", sources);
            apps.forEach(KafkaStreams::pause);
            sources.forEach(source -> connectors.unwrap(ConnectorHold.class).release(source.name(), false));
        }
    }

    /** Returns true when the pipeline can be {@linkplain PipelineInstance#release released}. */
    boolean isDone() {
        return sources.stream().allMatch(this::needsNoWait);
    }

    private boolean needsNoWait(ConnectorDefinition source) {
        ConnectorState state = connectors.status(source.name()).state();
        ConnectorHold hold = connectors.unwrap(ConnectorHold.class);
        boolean isOverdue = System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(MAX_HEAD_START_S)
                && (state != ConnectorState.RUNNING || !hold.isLoading(source.name()));
        return state == ConnectorState.EXHAUSTED
                || state == ConnectorState.STANDBY
                || (!isEnding && (isOverdue || hold.hasBeenIdle(source.name())));
    }
}
