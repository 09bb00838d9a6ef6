package io.splashdam.pipeline.internal.runtime;

import static io.splashdam.pipeline.internal.runtime.TopicRetention.RETENTION_MS;

import io.splashdam.pipeline.internal.expiry.BrokerRetention;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.pause.PausedParts;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the topics whose retention a pipeline applies itself: on Apache Kafka, and before sinks that cannot take results back (docs/internals/design/retention.md).
 * Changes nothing. Used by one thread.
 */
public final class OwnRetention {
    private final LogClient logClient;
    private final TopicRetention retention;
    private final KeptInput kept;
    private final Set<String> inputs;
    private final Set<String> topics;

    public OwnRetention(PipelineDefinition definition, LogClient logClient) {
        PartGraph parts = definition.graph();
        this.logClient = logClient;
        this.retention = new TopicRetention(parts);
        this.kept = new KeptInput(parts, definition.settings().keepInput(), logClient);
        this.inputs = kept.topics();
        // Earlier releases have created the topics of sent results like other results.
        inputs.removeIf(topic -> retention.hasSentResults(topic) && kept.created(topic) == null);
        this.topics = parts.topicsWritten();
        topics.addAll(inputs);
        topics.add(PausedParts.defaultDeadLetterTopic(parts.id()));
        topics.retainAll(logClient.topics());
    }

    /** Returns for how long those topics keep their records whose retention is left to this pipeline. */
    public Map<String, Long> retentionsMs() {
        Map<String, Long> retentionsMs = new TreeMap<>();
        for (String topic : topics) {
            long retentionMs = inputs.contains(topic)
                    ? kept.limitMs(topic)
                    : kept.brokers().defaultMs();
            if (retentionMs >= 0 && BrokerRetention.isLeftToPipeline(logClient.topicSettings(topic))) {
                retentionsMs.put(topic, retentionMs);
            }
        }
        return retentionsMs;
    }

    /** Returns true for a topic of the pipeline whose retention no user has chosen, except with {@code keep.input}. */
    public boolean isChosenByPipeline(String topic) {
        if (!topics.contains(topic) || retention.declared(topic).containsKey(RETENTION_MS)) {
            return false;
        }
        String present = logClient.admin().ownSettings(topic).get(RETENTION_MS);
        if (!inputs.contains(topic)) {
            return present == null;
        }
        KeptInput.Created created = kept.created(topic);
        return created != null && Objects.equals(present, created.settings().get(RETENTION_MS));
    }
}
