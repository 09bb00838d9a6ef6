package io.splashdam.streams.engine.task;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.operator.KeyPrefixPartitioner;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Sends windowed keys to the task that aggregates their windows, if they are repartitioned for a join with these windows.
 * Kafka Streams hashes the window too, so that most of such records miss their partner. Other repartitionings keep that
 * hash, because stores that have moved here depend on it (ADR 124).
 */
final class WindowPlacement {
    private WindowPlacement() {}

    /** Returns the sink of a repartition topic, with a partitioner that ignores the window if that is needed. */
    static SinkNode of(SinkNode sink, ProcessorTopology topology, DefaultSerdes serdes) {
        int windowBytes = windowBytes(sink.keySerde(), serdes);
        if (sink.partitioner() != null || windowBytes == 0 || !isJoinedWithWindows(sink.topic(), topology, serdes)) {
            return sink;
        }
        return new SinkNode(
                sink.name(),
                sink.parents(),
                sink.topic(),
                sink.keySerde(),
                sink.valueSerde(),
                new KeyPrefixPartitioner(windowBytes),
                null);
    }

    private static boolean isJoinedWithWindows(String topic, ProcessorTopology topology, DefaultSerdes serdes) {
        return topology.copartitions().stream()
                        .anyMatch(join ->
                                join.topics().size() > 1 && join.topics().contains(topic))
                && topology.subTopologies().stream()
                        .filter(part -> part.sources().stream()
                                .anyMatch(source -> source.topics().contains(topic)))
                        .flatMap(part -> part.stores().stream())
                        .anyMatch(store -> aggregatesPlainKeys(store, topology.storeSerdes(store.name()), serdes));
    }

    /** The stores of a join of two streams have windows too, but keep duplicates. */
    private static boolean aggregatesPlainKeys(StoreSpec store, StoreSerdes ofStore, DefaultSerdes serdes) {
        return !ofStore.windows().isEmpty()
                && !store.shape().retainsDuplicates()
                && windowBytes(ofStore.key(), serdes) == 0;
    }

    private static int windowBytes(@Nullable Serde<?> chosen, DefaultSerdes serdes) {
        Serde<?> serde = chosen != null ? chosen : serdes.key();
        return serde == null ? 0 : Codecs.windowBytes(serde);
    }
}
