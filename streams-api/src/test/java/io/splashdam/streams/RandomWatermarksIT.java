package io.splashdam.streams;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Watermarks decide when results appear, but not which. Random chains of operators that hold records run with restarts and
 * idle partitions, and are compared with a run in which only the end of the input closes windows.
 */
class RandomWatermarksIT {

    private static final long SEED = Long.getLong("seed", 0);
    private static final int RECORDS = 400;
    private static final int OUT_OF_ORDER_MS = 20;
    private static final long LAST_MS = 200_000;

    @TempDir
    Path temp;

    @Test
    void someTopologies() throws Exception {
        compare(2);
    }

    @Test
    @Tag("soak")
    void manyTopologies() throws Exception {
        compare(Soak.size(100));
    }

    private void compare(int count) throws Exception {
        for (long seed = SEED; seed < SEED + count; seed++) {
            try (Rig reference = new Rig(temp.resolve("reference-" + seed)).withoutWait();
                    Rig rig = new Rig(temp.resolve("run-" + seed)).withoutWait()) {
                run(rig, seed, expected(reference, seed));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "repeat with: mvn -pl streams-api -am verify -Dtest=RandomWatermarksIT -Dseed=" + seed, e);
            }
        }
    }

    private static List<String> expected(Rig rig, long seed) throws Exception {
        rig.client.createTopic("events", 3, Map.of());
        write(rig, new Random(seed), 0, RECORDS);
        KafkaStreams app = rig.start(Rig.Mode.EMBEDDED, topology(seed, Watermarks.outOfOrderness(ofMillis(LAST_MS))));
        Rig.catchUp(app);
        assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
        return rig.lines.values("out");
    }

    private static void run(Rig rig, long seed, List<String> expected) throws Exception {
        rig.client.createTopic("events", 3, Map.of());
        Random input = new Random(seed);
        Watermarks watermarks =
                Watermarks.outOfOrderness(ofMillis(OUT_OF_ORDER_MS)).idleAfter(ofMillis(1));
        for (int next = 0; next < RECORDS; ) {
            try (KafkaStreams app = rig.start(
                    seed % 4 == 3 ? Rig.Mode.MEMBER : Rig.Mode.EMBEDDED,
                    topology(seed, watermarks),
                    "exchange",
                    seed % 2 == 0 ? "local" : "packed")) {
                for (int part = 0; part < 4; part++, next += RECORDS / 8) {
                    write(rig, input, next, next + RECORDS / 8);
                    Rig.catchUp(app);
                }
                assertThat(app.droppedRecords()).isEmpty();
                if (next == RECORDS) {
                    rig.lines.writeByKey("events", "k0", "1", LAST_MS);
                    Rig.eventually(() -> assertThat(rig.lines.values("out"))
                            .isNotEmpty()
                            .containsExactlyInAnyOrderElementsOf(expected));
                }
            }
        }
    }

    /** The bound holds across all partitions, so no record may become late, whichever of them are idle. */
    private static void write(Rig rig, Random random, int from, int to) {
        for (int i = from; i < to; i++) {
            rig.lines.writeByKey(
                    "events",
                    "k" + (i / 40 + random.nextInt(3)),
                    "" + random.nextInt(1000),
                    1000 + i * 8L + random.nextInt(OUT_OF_ORDER_MS));
        }
    }

    private static Consumer<StreamsBuilder> topology(long seed, Watermarks watermarks) {
        return builder -> {
            var steps = new Steps(new SplittableRandom(seed));
            KStream<String, String> stream = builder.stream(
                    "events", Consumed.with(Serdes.String(), Serdes.String()).withWatermarks(watermarks));
            for (long left = seed % 3; left >= 0; left--) {
                stream = steps.any(stream);
            }
            stream.groupBy((key, value) -> key)
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(ofMillis(10)))
                    .emitStrategy(EmitStrategy.onWindowClose())
                    .reduce(Steps::sum)
                    .toStream()
                    .mapValues((key, sum) -> key + "=" + sum)
                    .selectKey((key, result) -> "")
                    .to("out");
        };
    }

    private record Steps(SplittableRandom random) {

        KStream<String, String> any(KStream<String, String> in) {
            return switch (random.nextInt(4)) {
                case 0 -> held(in);
                case 1 -> held(in).merge(held(in));
                default ->
                    windows(in)
                            .toStream((key, sum) ->
                                    "k" + (key.key().hashCode() + key.window().start()) % 7)
                            .repartition();
            };
        }

        KStream<String, String> held(KStream<String, String> in) {
            Retry retry = Retry.after(ofMillis(30), ofMillis(30));
            Set<String> failed = ConcurrentHashMap.newKeySet();
            UnaryOperator<String> flaky = value -> {
                if (value.hashCode() % 5 == 0 && failed.add(value)) {
                    throw new IllegalStateException("later");
                }
                return value;
            };
            return switch (random.nextInt(4)) {
                case 0 -> in.delayUntil((key, value) -> Instant.now().plusMillis(value.hashCode() & 63));
                case 1 -> in.retry(retry).mapValues((key, value) -> flaky.apply(value));
                case 2 ->
                    in.retry(retry)
                            .mapAsync(
                                    (key, value, call) -> CompletableFuture.supplyAsync(() -> flaky.apply(value)),
                                    Async.perKey());
                default ->
                    in.filter((key, value) -> value.hashCode() % 3 == 0)
                            .outerJoin(
                                    held(in.filter((key, value) -> value.hashCode() % 3 != 0)),
                                    (left, right) -> sum(left == null ? "7" : left, right == null ? "9" : right),
                                    JoinWindows.ofTimeDifferenceAndGrace(ofMillis(random.nextInt(30)), grace()));
            };
        }

        KTable<Windowed<String>, String> windows(KStream<String, String> in) {
            Duration size = ofMillis(random.nextInt(10, 200));
            boolean isSuppressed = random.nextBoolean();
            EmitStrategy emit = isSuppressed ? EmitStrategy.onWindowUpdate() : EmitStrategy.onWindowClose();
            KGroupedStream<String, String> grouped = in.groupByKey();
            KTable<Windowed<String>, String> sums = switch (random.nextInt(3)) {
                case 0 ->
                    grouped.windowedBy(TimeWindows.ofSizeAndGrace(size, grace()).advanceBy(size.dividedBy(2)))
                            .emitStrategy(emit)
                            .reduce(Steps::sum);
                case 1 ->
                    grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(size.dividedBy(5), grace()))
                            .emitStrategy(emit)
                            .reduce(Steps::sum);
                default ->
                    grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(size, grace()))
                            .emitStrategy(emit)
                            .reduce(Steps::sum);
            };
            return isSuppressed
                    ? sums.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                    : sums;
        }

        Duration grace() {
            return ofMillis(random.nextBoolean() ? 0 : random.nextInt(100));
        }

        static String sum(String one, String other) {
            return "" + (Long.parseLong(one) + Long.parseLong(other));
        }
    }
}
