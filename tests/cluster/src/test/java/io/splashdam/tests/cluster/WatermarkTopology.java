package io.splashdam.tests.cluster;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.ValueJoiner;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Generates a topology with watermarks whose results do not depend on the order in which records arrive. */
final class WatermarkTopology {
    /** Each partition of this topic has records all the time. */
    static final String STEADY = "steady";

    /** The partitions of these topics fall silent and come back. */
    static final List<String> BURSTY = List.of("bursty-a", "bursty-b");

    static final int PARTITIONS = 4;
    static final Duration OUT_OF_ORDER = Duration.ofMillis(1_000);

    private static final Serde<String> KEYS = Serdes.String();
    private static final Serde<Long> VALUES = Serdes.Long();

    private final StreamsBuilder builder = new StreamsBuilder();
    private final Random random;
    private final List<String> unread = new ArrayList<>(BURSTY);

    private WatermarkTopology(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        unread.add(STEADY);
        Collections.shuffle(unread, random);
    }

    static String output(long seed) {
        return "out-" + seed;
    }

    static Topology of(long seed) {
        WatermarkTopology generator = new WatermarkTopology(seed);
        KStream<String, Long> stream = generator.source();
        for (int steps = generator.random.nextInt(3); steps > 0; steps--) {
            stream = generator.step(stream);
        }
        generator.windows(stream).to(output(seed), Produced.with(KEYS, VALUES));
        return generator.builder.build();
    }

    static StreamsConfig config(long seed, Path state) {
        return StreamsConfig.of("app-" + seed)
                .with("state.dir", state)
                .with("default.key.serde", KEYS)
                .with("default.value.serde", VALUES)
                .with("default.dsl.store", seed % 4 == 0 ? "rocksDB" : "in_memory");
    }

    private KStream<String, Long> source() {
        String topic = unread.remove(0);
        Watermarks bounded = Watermarks.outOfOrderness(OUT_OF_ORDER);
        return builder.stream(
                topic,
                Consumed.with(KEYS, VALUES)
                        .withWatermarks(topic.equals(STEADY) ? bounded : bounded.idleAfter(millis(50, 500))));
    }

    private KStream<String, Long> step(KStream<String, Long> stream) {
        return switch (random.nextInt(7)) {
            case 0 -> stream.merge(source());
            case 1 ->
                stream.filter((key, value) -> value % 3 > 0)
                        .delayUntil((key, value) -> Instant.now().plusMillis(value % 200))
                        .repartition();
            case 2 -> stream.mapAsync((key, value, call) -> CompletableFuture.supplyAsync(() -> value + 1));
            case 3, 4 -> join(stream);
            case 5 -> windows(stream.groupByKey());
            default -> windows(stream);
        };
    }

    private KStream<String, Long> join(KStream<String, Long> stream) {
        Duration difference = millis(50, 300);
        JoinWindows windows = JoinWindows.ofTimeDifferenceWithNoGrace(difference);
        KStream<String, Long> left = withKeys(stream, 10);
        KStream<String, Long> right = random.nextBoolean() ? source() : withKeys(source(), 10);
        ValueJoiner<Long, Long, Long> joiner =
                (one, other) -> (one == null ? 7 : one) + 31 * (other == null ? 11 : other);
        return switch (random.nextInt(3)) {
            case 0 -> left.join(right, joiner, windows);
            case 1 -> left.leftJoin(right, joiner, windows);
            default -> left.outerJoin(right, joiner, windows);
        };
    }

    private KStream<String, Long> windows(KStream<String, Long> stream) {
        return windows(withKeys(stream, 1 + random.nextInt(12)).groupByKey());
    }

    private KStream<String, Long> windows(KGroupedStream<String, Long> grouped) {
        Duration size = millis(100, 2_000);
        TimeWindows tumbling = TimeWindows.ofSizeWithNoGrace(size);
        EmitStrategy once = EmitStrategy.onWindowClose();
        KTable<Windowed<String>, Long> results = switch (random.nextInt(5)) {
            case 0 -> grouped.windowedBy(tumbling).emitStrategy(once).count();
            case 1 ->
                grouped.windowedBy(tumbling.advanceBy(size.dividedBy(2)))
                        .emitStrategy(once)
                        .reduce(Long::sum);
            case 2 ->
                grouped.windowedBy(tumbling)
                        .reduce(Long::sum)
                        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
            case 3 ->
                grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(size.dividedBy(10)))
                        .emitStrategy(once)
                        .reduce(Long::sum);
            default ->
                grouped.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(size.dividedBy(10)))
                        .emitStrategy(once)
                        .reduce(Long::sum);
        };
        return results.toStream((windowed, value) -> windowed.toString());
    }

    private static KStream<String, Long> withKeys(KStream<String, Long> stream, int count) {
        return stream.selectKey((key, value) -> "k" + Math.floorMod(key.hashCode() + value, count));
    }

    private Duration millis(int from, int to) {
        return Duration.ofMillis(random.nextInt(from, to));
    }
}
