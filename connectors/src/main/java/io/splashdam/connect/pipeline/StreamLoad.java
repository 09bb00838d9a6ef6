package io.splashdam.connect.pipeline;

import io.splashdam.connect.runtime.ConnectRunner;
import io.splashdam.connect.runtime.ConnectorHold;
import io.splashdam.connect.runtime.ConnectorState;
import io.splashdam.connect.topic.TopicSource;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
    static final long MAX_HEAD_START_S = 10;

    private final ConnectRunner connectors;
    private final boolean isEnding;
    private final List<ConnectorDefinition> sources;
    private final long startNs = System.nanoTime();

    StreamLoad(PipelineParts parts, List<KafkaStreams> apps, ConnectRunner connectors, boolean isEnding) {
        this.connectors = connectors;
        this.isEnding = isEnding;
        this.sources = sources(parts);
        if (!sources.isEmpty()) {
            log.info("The applications wait while {} copy their existing data", sources);
            apps.forEach(KafkaStreams::pause);
            sources.forEach(source -> connectors.unwrap(ConnectorHold.class).release(source.name(), List.of()));
        }
    }

    /** Returns the sources whose records can have old timestamps, if other such records could overtake them. */
    static List<ConnectorDefinition> sources(PipelineParts parts) {
        Set<String> read = new HashSet<>();
        Set<String> timed = new HashSet<>();
        Set<String> timedStreams = new HashSet<>();
        for (var app : parts.applications()) {
            boolean hasExtractor = app.config().originals().containsKey("default.timestamp.extractor");
            for (SubTopology part : app.topology().subTopologies()) {
                for (SourceNode node : part.sources()) {
                    List<String> topics = node.topics().stream()
                            .filter(topic -> !app.topology().isRepartition(topic))
                            .toList();
                    read.addAll(topics);
                    if (hasExtractor || node.timestampExtractor() != null) {
                        timed.addAll(topics);
                        timedStreams.addAll(part.isReadAsTable(node) ? List.of() : topics);
                    }
                }
            }
        }
        List<ConnectorDefinition> found = parts.connectors().stream()
                .filter(each -> each.isSource() && (isCopy(each) ? read : timed).contains(each.topic()))
                .toList();
        boolean hasState = parts.applications().stream()
                .anyMatch(app -> !app.topology().storeNames().isEmpty());
        boolean canBeOvertaken = (hasState && found.stream().anyMatch(StreamLoad::isCopy))
                || (!timedStreams.isEmpty() && (found.size() > 1 || (hasState && timed.size() > 1)));
        return canBeOvertaken ? found : List.of();
    }

    /** The copy of a topic keeps the timestamps, and its partitions advance at different speeds. It may never be idle. */
    private static boolean isCopy(ConnectorDefinition source) {
        return source.source() instanceof TopicSource;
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
                || (isCopy(source) && !hold.isLoading(source.name()))
                || (!isEnding && (isOverdue || hold.hasBeenIdle(source.name())));
    }
}
