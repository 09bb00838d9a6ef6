package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.operator.KeyPrefixPartitioner;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.operator.RowTimestampExtractor;
import io.splashdam.streams.engine.operator.RowTopicExtractor;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.TimeReader;
import io.splashdam.streams.engine.topology.SinkPartitioner;
import io.splashdam.streams.kstream.internals.EventTimeExtractor;
import io.splashdam.streams.processor.StreamPartitioner;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.processor.TopicNameExtractor;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Adapts the user's functions, and their results, to the types of sources, operators and sinks. */
@SuppressWarnings("unchecked") // operators work on objects; the types are those that the user's own functions declare
public final class UserChoices {

    private UserChoices() {}

    public static @Nullable RowTimestampExtractor times(@Nullable TimestampExtractor extractor) {
        return extractor == null ? null : new Times(extractor);
    }

    private record Times(TimestampExtractor extractor) implements RowTimestampExtractor {
        @Override
        public long timeMs(Origin origin, Row row, long partitionTimeMs) {
            if (extractor instanceof EventTimeExtractor ofValue) {
                return ofValue.timeMs(row.value().get(), partitionTimeMs);
            }
            return extractor.extract(
                    new ConsumerRecord<>(
                            origin.topic(),
                            origin.partition().partition(),
                            origin.offset(),
                            row.timestampMs(),
                            TimestampType.CREATE_TIME,
                            row.key().length(),
                            row.value().length(),
                            row.key().get(),
                            row.value().get(),
                            new RecordHeaders(row.headers()),
                            Optional.empty()),
                    partitionTimeMs);
        }

        @Override
        public @Nullable TimeReader timeReader(Codec<?> values) {
            return extractor instanceof EventTimeExtractor ofValue
                    ? ofValue.accessor()
                            .map(time -> values.timeReader(time.owner(), time.name()))
                            .orElse(null)
                    : null;
        }

        @Override
        public RowTimestampExtractor forTask() {
            return extractor instanceof ConfiguredExtractor configured ? new Times(configured.newInstance()) : this;
        }
    }

    static @Nullable RowPartitioner partitions(@Nullable StreamPartitioner<?, ?> partitioner) {
        if (partitioner == null) {
            return null;
        }
        var choose = (StreamPartitioner<Object, Object>) partitioner;
        return (OwnPartitioner) (topic, row, partitions) -> choose.partitions(
                        topic, row.key().get(), row.value().get(), new RecordHeaders(row.headers()), partitions)
                .map(chosen -> chosen.stream().mapToInt(Integer::intValue).toArray())
                .orElse(null);
    }

    private interface OwnPartitioner extends RowPartitioner {
        @Override
        default boolean isOfApplication() {
            return true;
        }
    }

    /** The same of a partitioner that is asked with keys only. */
    static @Nullable RowPartitioner partitionsByKey(@Nullable StreamPartitioner<?, Void> partitioner) {
        if (partitioner == null) {
            return null;
        }
        var choose = (StreamPartitioner<Object, Void>) partitioner;
        return partitions((StreamPartitioner<Object, Object>)
                (topic, key, value, count) -> choose.partitions(topic, key, null, count));
    }

    /** The user's choice, else by the key; windows of a key go where the key would (as Kafka Streams' windowed partitioner). */
    public static @Nullable SinkPartitioner partitions(
            @Nullable StreamPartitioner<?, ?> partitioner, @Nullable Serde<?> keySerde) {
        int windowBytes = keySerde == null ? 0 : Codecs.windowBytes(keySerde);
        return partitioner == null && windowBytes > 0 ? new KeyPrefixPartitioner(windowBytes) : partitions(partitioner);
    }

    public static RowTopicExtractor topics(TopicNameExtractor<?, ?> extractor) {
        Objects.requireNonNull(extractor, "topicExtractor cannot be null");
        var choose = (TopicNameExtractor<Object, Object>) extractor;
        return new RowTopicExtractor() {
            @Override
            public String topic(Row row) {
                Origin origin = row.origin() != null ? row.origin() : Origin.unknown();
                return choose.extract(
                        row.key().get(),
                        row.value().get(),
                        new RowContext(
                                origin.topic(),
                                origin.partition().partition(),
                                origin.offset(),
                                row.timestampMs(),
                                new RecordHeaders(row.headers()),
                                origin.rawKey(),
                                origin.rawValue()));
            }

            @Override
            public TopicNameExtractor<?, ?> given() {
                return extractor;
            }
        };
    }

    static Map.Entry<@Nullable Object, @Nullable Object> entry(KeyValue<?, ?> pair) {
        return new AbstractMap.SimpleImmutableEntry<>(pair.key, pair.value);
    }

    static List<Map.Entry<@Nullable Object, @Nullable Object>> entries(Iterable<KeyValue<?, ?>> pairs) {
        List<Map.Entry<@Nullable Object, @Nullable Object>> entries = new ArrayList<>();
        pairs.forEach(pair -> entries.add(entry(pair)));
        return entries;
    }
}
