package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.Soak;
import io.splashdam.state.StateBackend;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.plan.Catalog;
import io.splashdam.streams.engine.plan.Draft;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.Planner;
import io.splashdam.streams.engine.plan.Semantics;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.TaskId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Partitions that run far apart, read in any interleaving, in batches of any size, by a task that crashes now and then: each window closes
 * once, with everything in it, and nothing is late.
 */
class WatermarkWalkTest {
    private static final int PARTITIONS = 3;
    private static final int RECORDS = 150;
    private static final int SEEDS = Soak.size(250, 2);
    private static final int BOUND_MS = 40;
    private static final Duration SIZE = Duration.ofMillis(100);
    private static final Duration IDLE = Duration.ofSeconds(1);

    enum Kind {
        TUMBLING {
            @Override
            KStream<String, String> of(KGroupedStream<String, String> grouped) {
                return print(grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(SIZE))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .toStream());
            }
        },
        HOPPING {
            @Override
            KStream<String, String> of(KGroupedStream<String, String> grouped) {
                return print(grouped.windowedBy(TimeWindows.ofSizeAndGrace(SIZE, Duration.ofMillis(10))
                                .advanceBy(Duration.ofMillis(30)))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .aggregate(
                                () -> 0L,
                                (key, value, sum) -> sum + Long.parseLong(value),
                                Materialized.with(Serdes.String(), Serdes.Long()))
                        .toStream());
            }
        },
        SUPPRESSED {
            @Override
            KStream<String, String> of(KGroupedStream<String, String> grouped) {
                return print(grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(SIZE))
                        .count()
                        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                        .toStream());
            }
        },
        SLIDING {
            @Override
            KStream<String, String> of(KGroupedStream<String, String> grouped) {
                return print(grouped.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(SIZE))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .toStream());
            }
        },
        SESSIONS {
            @Override
            KStream<String, String> of(KGroupedStream<String, String> grouped) {
                return print(grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMillis(30)))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .toStream());
            }
        },
        OUTER_JOIN {
            @Override
            KStream<String, String> of(KGroupedStream<String, String> grouped) {
                throw new UnsupportedOperationException();
            }
        };

        abstract KStream<String, String> of(KGroupedStream<String, String> grouped);

        private static KStream<String, String> print(KStream<Windowed<String>, Long> results) {
            return results.map((windowed, value) -> io.splashdam.streams.KeyValue.pair(
                    windowed.key() + "@" + windowed.window().start() + "-"
                            + windowed.window().end(),
                    value.toString()));
        }
    }

    private static Topology topology(Kind kind) {
        StreamsBuilder builder = new StreamsBuilder();
        Watermarks watermarks = Watermarks.outOfOrderness(Duration.ofMillis(BOUND_MS))
                .idleAfter(IDLE)
                .thenByWallClock();
        Consumed<String, String> consumed =
                Consumed.with(Serdes.String(), Serdes.String()).withWatermarks(watermarks);
        KStream<String, String> in = builder.stream("in", consumed);
        KStream<String, String> results;
        if (kind == Kind.OUTER_JOIN) {
            results = in.selectKey((key, value) -> key)
                    .outerJoin(
                            builder.stream("other", consumed).selectKey((key, value) -> key),
                            (left, right) -> left + "&" + right,
                            JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(15)),
                            StreamJoined.with(Serdes.String(), Serdes.String(), Serdes.String()))
                    .map((key, pair) -> io.splashdam.streams.KeyValue.pair(key + " " + pair, "1"));
        } else {
            results = kind.of(in.groupBy((key, value) -> key, Grouped.with(Serdes.String(), Serdes.String())));
        }
        results.to("out", Produced.with(Serdes.String(), Serdes.String()));
        return builder.build();
    }

    private record Entry(TopicPartition partition, StoredRecord record) {}

    /** Repeat one: {@code mvn -pl streams-api -am test -Dtest=WatermarkWalkTest}; the seed is in the message. */
    @ParameterizedTest
    @EnumSource(Kind.class)
    @Tag("scaled")
    void anyInterleavingClosesTheSameWindowsOnce(Kind kind) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            MemoryLog undisturbed = new MemoryLog(PARTITIONS);
            MemoryLog log = new MemoryLog(PARTITIONS);
            List<Entry> byTime = records(kind, random);
            for (Entry entry : byTime) {
                undisturbed.records(entry.partition()).add(entry.record());
                log.records(entry.partition()).add(entry.record());
            }
            assertThat(run(kind, undisturbed, new HashMap<>(), null)).isTrue();
            Map<TaskId, StateBackend> kept = new HashMap<>();
            int crashes = 0;
            while (!run(kind, log, kept, random)) {
                crashes++;
                if (random.nextInt(4) == 0) {
                    kept.clear(); // the disk is gone too
                }
            }
            assertThat(outputs(log)).isNotEmpty();
            assertThat(without(outputs(log), outputs(undisturbed)))
                    .as("seed %d, %d crashes: what the undisturbed run has not", seed, crashes)
                    .isEmpty();
            assertThat(without(outputs(undisturbed), outputs(log)))
                    .as("seed %d, %d crashes: what only the undisturbed run has", seed, crashes)
                    .isEmpty();
            assertThat(outputs(log)).as("seed %d, %d crashes", seed, crashes).isEqualTo(outputs(undisturbed));
        }
    }

    /** In the order in which they lie in their partitions: of each, none is older than the latest by more than the bound. */
    private static List<Entry> records(Kind kind, Random random) {
        List<Entry> all = new ArrayList<>();
        for (String topic : kind == Kind.OUTER_JOIN ? List.of("in", "other") : List.of("in")) {
            for (int p = 0; p < PARTITIONS; p++) {
                long now = 500
                        + random.nextInt(3) * 1_000L; // sliding windows before the first difference depend on the order
                for (int i = 0; i < RECORDS / PARTITIONS; i++) {
                    now += random.nextInt(p == 0 ? 60 : 12);
                    long timestampMs = Math.max(0, now - random.nextInt(BOUND_MS + 1));
                    all.add(new Entry(
                            new TopicPartition(topic, p),
                            new StoredRecord(
                                    timestampMs,
                                    ("k" + random.nextInt(4)).getBytes(StandardCharsets.UTF_8),
                                    (topic.charAt(0) == 'i' ? "" + i : "o" + i).getBytes(StandardCharsets.UTF_8),
                                    List.of())));
                }
            }
        }
        return all;
    }

    /** Runs until everything is read and the last windows have closed (true) or a crash (false). */
    private static boolean run(
            Kind kind,
            MemoryLog log,
            Map<TaskId, StateBackend> kept,
            @org.jspecify.annotations.Nullable Random random) {
        Draft draft = Planner.layOut(
                topology(kind).unwrap(ProcessorTopology.class),
                Semantics.embedded("app", ExchangeMode.LOCAL, new DefaultSerdes(null, null)),
                Catalog.ofNewApplication(log::partitionCount));
        ExecutionPlan plan = Planner.plan(draft, List.of());
        ProcessorTopology topology = plan.topology();
        TaskPlan taskPlan = plan.tasks();
        EngineConfig config =
                new EngineConfig("app", new DefaultSerdes(null, null), OffsetReset.EARLIEST, 1 << 20, 1 << 20);
        TaskEngine engine = new TaskEngine(
                topology,
                taskPlan,
                config,
                log,
                (task, stores) -> kept.computeIfAbsent(task, any -> new MemoryBackend(stores.size())));
        long nowMs = 0;
        engine.punctuate(nowMs);
        Map<TopicPartition, Long> offsets = new TreeMap<>(java.util.Comparator.comparing(TopicPartition::toString));
        offsets.putAll(engine.start(taskPlan.groups().get(0)));
        SourceBatch batch = new SourceBatch();
        while (advance(log, engine, offsets, batch, random)) {
            if (random != null) {
                if (random.nextInt(6) == 0) {
                    engine.commit();
                }
                if (random.nextInt(20) == 0) {
                    engine.writeStores();
                }
                if (random.nextInt(60) == 0) {
                    engine.close();
                    return false;
                }
            }
        }
        for (int i = 0; i < 20; i++) {
            nowMs += IDLE.toMillis();
            engine.punctuate(nowMs);
            if (random != null && random.nextInt(30) == 0) {
                engine.close();
                return false;
            }
            engine.commit();
        }
        assertThat(engine.droppedCounts().values()).as("none is late").containsOnly(0L);
        engine.close();
        return true;
    }

    private static boolean advance(
            MemoryLog log,
            TaskEngine engine,
            Map<TopicPartition, Long> offsets,
            SourceBatch batch,
            @org.jspecify.annotations.Nullable Random random) {
        List<TopicPartition> open = offsets.keySet().stream()
                .filter(partition ->
                        offsets.get(partition) < log.records(partition).size())
                .toList();
        if (open.isEmpty()) {

            return false;
        }
        TopicPartition partition = open.get(random == null ? 0 : random.nextInt(open.size()));
        int count = random == null ? 1 : 1 + random.nextInt(20);
        for (int i = 0;
                i < count && offsets.get(partition) < log.records(partition).size();
                i++) {
            long next = offsets.get(partition);
            log.records(partition).get((int) next).fill(batch, partition, next);
            engine.process(batch);
            offsets.put(partition, next + 1);
        }
        return true;
    }

    private static Map<String, Integer> without(Map<String, Integer> all, Map<String, Integer> others) {
        Map<String, Integer> rest = new TreeMap<>(all);
        rest.entrySet().removeAll(others.entrySet());
        return rest;
    }

    /** By what the results say: how often they were said; for joins, of which records. */
    private static Map<String, Integer> outputs(MemoryLog log) {
        Map<String, Integer> counts = new TreeMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            for (StoredRecord record : log.records(new TopicPartition("out", i))) {
                counts.merge(
                        new String(record.key(), StandardCharsets.UTF_8) + " = "
                                + new String(record.value(), StandardCharsets.UTF_8),
                        1,
                        Integer::sum);
            }
        }
        return counts;
    }
}
