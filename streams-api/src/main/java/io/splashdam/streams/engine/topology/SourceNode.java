package io.splashdam.streams.engine.topology;

import io.splashdam.streams.kstream.Watermarks;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Describes a node that reads topics.
 *
 * @param topics names of the topics; empty for a pattern until the application has started
 * @param pattern selects topics by their names when the application starts; null if {@code topics} lists them
 * @param keySerde serde of the keys; null for the application's default
 * @param valueSerde serde of the values; null for the application's default
 * @param reset where to start without a committed offset; null for the application's default
 * @param timestampExtractor extracts the timestamp of each record; null to use the record's own timestamp, which must
 *     not be negative
 * @param watermarks how watermarks are computed; null to use stream time
 * @param route how the records reach the tasks of their keys
 */
public record SourceNode(
        String name,
        List<String> topics,
        @Nullable Pattern pattern,
        @Nullable Serde<?> keySerde,
        @Nullable Serde<?> valueSerde,
        @Nullable OffsetReset reset,
        @Nullable SourceTimestampExtractor timestampExtractor,
        @Nullable Watermarks watermarks,
        KeyRoute route)
        implements TopologyNode {
    /** Creates a source whose keys are not checked. */
    public SourceNode(
            String name,
            List<String> topics,
            @Nullable Pattern pattern,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            @Nullable OffsetReset reset,
            @Nullable SourceTimestampExtractor timestampExtractor,
            @Nullable Watermarks watermarks) {
        this(
                name,
                topics,
                pattern,
                keySerde,
                valueSerde,
                reset,
                timestampExtractor,
                watermarks,
                KeyRoute.Direct.UNCHECKED);
    }

    /** Creates a source that uses the timestamps of the records. */
    public SourceNode(
            String name,
            List<String> topics,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            @Nullable OffsetReset reset) {
        this(name, topics, null, keySerde, valueSerde, reset, null, null);
    }

    /** Creates a source without watermarks. */
    public SourceNode(
            String name,
            List<String> topics,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            @Nullable OffsetReset reset,
            @Nullable SourceTimestampExtractor timestampExtractor) {
        this(name, topics, null, keySerde, valueSerde, reset, timestampExtractor, null);
    }

    /** Copies the list of topics. */
    public SourceNode {
        topics = List.copyOf(topics);
    }

    /** Returns a copy of this source that reads {@code others}. */
    public SourceNode withTopics(Collection<String> others) {
        return new SourceNode(
                name, List.copyOf(others), pattern, keySerde, valueSerde, reset, timestampExtractor, watermarks, route);
    }

    /** Returns a copy of this source with another timestamp extractor. */
    public SourceNode withTimestampExtractor(@Nullable SourceTimestampExtractor others) {
        return new SourceNode(name, topics, pattern, keySerde, valueSerde, reset, others, watermarks, route);
    }

    /** Returns a copy of this source with another route. */
    public SourceNode withRoute(KeyRoute other) {
        return copy(name, other);
    }

    SourceNode copy(String otherName, KeyRoute other) {
        return new SourceNode(
                otherName, topics, pattern, keySerde, valueSerde, reset, timestampExtractor, watermarks, other);
    }

    /** Returns the source that the application has declared, if the planner has put an exchange in its place. */
    public SourceNode asDeclared() {
        return route instanceof KeyRoute.Received received ? received.input() : this;
    }

    /** Returns the topics for display. The text of the pattern is returned if the matching topics are not known yet. */
    public List<String> topicsOrPattern() {
        return pattern != null && topics.isEmpty() ? List.of(pattern.pattern()) : topics;
    }

    @Override
    public List<String> parents() {
        return List.of();
    }
}
