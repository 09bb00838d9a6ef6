package io.splashdam.pipeline.internal.task;

import io.splashdam.pipeline.connector.SourceConnector.Context;
import io.splashdam.pipeline.connector.SourceConnector.Readers;
import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import io.splashdam.pipeline.connector.SourceHistory;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.index.IndexDirectory;
import io.splashdam.pipeline.internal.index.IndexedHistory;
import io.splashdam.pipeline.internal.row.ReadTopic;
import io.splashdam.pipeline.internal.row.TopicReaders;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds what a pipeline knows about the topic of a source. Immutable.
 *
 * @param isTable see {@link Context}
 * @param index null if this machine has no place for an index of the topic
 */
public record SourceTopic(
        boolean isTable,
        Repeats repeats,
        Readers readers,
        TopicReaders values,
        @Nullable IndexDirectory index) {
    /** Describes a topic whose readers are unknown. */
    public static final SourceTopic UNKNOWN =
            new SourceTopic(false, Repeats.COUNT, Readers.UNKNOWN, TopicReaders.UNKNOWN, null);

    /** Describes the topic of a source of a pipeline. This can ask the targets of the sinks that read the topic. */
    public static SourceTopic of(ConnectorDefinition source, PipelineDefinition pipeline, LogClient logClient) {
        String given = pipeline.settings().shared().get("state.dir");
        HostBroker host = logClient.host();
        Path state = given != null ? Path.of(given) : host == null ? null : host.stateDirectory();
        // No id of an application has this character, so no reset takes the directory for its own.
        IndexDirectory index =
                state == null ? null : new IndexDirectory(state.resolve(pipeline.id() + "@" + source.name()));
        PartGraph graph = pipeline.graph();
        String topic = source.topic();
        return new SourceTopic(
                graph.isOnlyTable(topic),
                graph.repeatsIn(topic),
                graph.rowReadersOf(topic),
                graph.valueReadersOf(topic),
                index);
    }

    /** Returns the parameters for opening a source. */
    public Context context(
            String source, Map<String, String> offsets, boolean isOnce, TopicHistory topic, Runnable wakeUp) {
        SourceHistory history = index == null ? new Known(topic, values) : new Indexed(topic, values, index);
        return new Context(source, offsets, isOnce, isTable, repeats, readers, history, wakeUp);
    }

    private record Known(TopicHistory topic, TopicReaders readers) implements ReadTopic {
        @Override
        public void read(long fromMs, Predicate<SourceRecord> receiver) {
            topic.read(fromMs, receiver);
        }
    }

    private record Indexed(TopicHistory topic, TopicReaders readers, IndexDirectory directory)
            implements IndexedHistory, ReadTopic {
        @Override
        public void read(long fromMs, Predicate<SourceRecord> receiver) {
            topic.read(fromMs, receiver);
        }

        @Override
        public String beginning() {
            return topic.beginning();
        }
    }
}
