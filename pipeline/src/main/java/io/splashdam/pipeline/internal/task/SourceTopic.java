package io.splashdam.pipeline.internal.task;

import io.splashdam.pipeline.connector.SourceConnector.Context;
import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import io.splashdam.pipeline.connector.SourceHistory;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.IndexDirectory;
import io.splashdam.pipeline.internal.index.IndexedHistory;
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
        boolean isTable, Repeats repeats, @Nullable IndexDirectory index) {
    /** Describes a topic whose readers are unknown. */
    public static final SourceTopic UNKNOWN = new SourceTopic(false, Repeats.COUNT, null);

    /** Returns the parameters for opening a source. */
    public Context context(
            String source, Map<String, String> offsets, boolean isOnce, TopicHistory topic, Runnable wakeUp) {
        SourceHistory history = index == null ? topic : new Indexed(topic, index);
        return new Context(source, offsets, isOnce, isTable, repeats, history, wakeUp);
    }

    private record Indexed(TopicHistory topic, IndexDirectory directory) implements IndexedHistory {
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
