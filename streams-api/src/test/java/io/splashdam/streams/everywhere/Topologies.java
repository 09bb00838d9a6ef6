package io.splashdam.streams.everywhere;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.TimeWindows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serdes;

/** Each reads {@code left} and {@code right}, or one of them, and writes {@code out}; keys and values are text. */
final class Topologies {
    static final Map<String, Supplier<Topology>> ALL = new TreeMap<>(Map.of(
            "word-count", Topologies::wordCount,
            "windowed-count", Topologies::windowedCount,
            "stream-table-join", Topologies::streamTableJoin,
            "stream-stream-join", Topologies::streamStreamJoin,
            "asked", Topologies::asked));

    private Topologies() {}

    private static KStream<String, String> read(StreamsBuilder builder, String topic) {
        return builder.stream(topic, placed());
    }

    /** The test chooses the partitions itself, and its batches are in the order of time only within a partition. */
    private static Consumed<String, String> placed() {
        return Consumed.with(Serdes.String(), Serdes.String()).withProducerPartitioning();
    }

    private static Produced<String, String> text() {
        return Produced.with(Serdes.String(), Serdes.String());
    }

    private static Topology wordCount() {
        StreamsBuilder builder = new StreamsBuilder();
        read(builder, "left")
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .mapValues(count -> Long.toString(count))
                .to("out", text());
        return builder.build();
    }

    private static Topology windowedCount() {
        StreamsBuilder builder = new StreamsBuilder();
        read(builder, "left")
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofSeconds(10), Duration.ofSeconds(5)))
                .count(Materialized.as("windows"))
                .toStream()
                .selectKey((windowed, count) ->
                        windowed.key() + "@" + windowed.window().start())
                .mapValues(count -> Long.toString(count))
                .to("out", text());
        return builder.build();
    }

    /** A service that answers after half a millisecond on average, in any order. */
    private static Topology asked() {
        StreamsBuilder builder = new StreamsBuilder();
        read(builder, "left")
                .mapAsync(
                        (key, value, call) -> CompletableFuture.supplyAsync(
                                () -> value + "!",
                                CompletableFuture.delayedExecutor(
                                        Math.floorMod(value.hashCode(), 1000), TimeUnit.MICROSECONDS)),
                        Async.perKey().withMaxInFlight(20))
                .to("out", text());
        return builder.build();
    }

    private static Topology streamTableJoin() {
        StreamsBuilder builder = new StreamsBuilder();
        read(builder, "left")
                .join(
                        builder.table("right", placed()),
                        (one, other) -> one + "/" + other,
                        Joined.with(Serdes.String(), Serdes.String(), Serdes.String()))
                .to("out", text());
        return builder.build();
    }

    private static Topology streamStreamJoin() {
        StreamsBuilder builder = new StreamsBuilder();
        read(builder, "left")
                .join(
                        read(builder, "right"),
                        (one, other) -> one + "/" + other,
                        JoinWindows.ofTimeDifferenceAndGrace(Duration.ofSeconds(20), Duration.ofDays(1)),
                        StreamJoined.with(Serdes.String(), Serdes.String(), Serdes.String()))
                .to("out", text());
        return builder.build();
    }
}
