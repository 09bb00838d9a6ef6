package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.Soak;
import io.splashdam.state.StateBackend;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.processor.TaskId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A run with crashes at every step of the commit ends like a run without. */
class CrashTest {
    private static final int PARTITIONS = 3;
    private static final int LINES = 120;

    static long[] seeds() {
        return new Random(7).longs(Soak.size(600, 6)).toArray();
    }

    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static Topology wordCount() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .to("counted", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    /** Repeat one: {@code mvn -pl streams-api -am test -Dtest=CrashTest}; the seed is in the test's name. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("scaled")
    void countsAndOutputsAreThoseOfARunWithoutCrashes(long seed) {
        Random random = new Random(seed);
        boolean isCaching = random.nextBoolean();
        MemoryLog log = new MemoryLog(PARTITIONS);
        Map<String, Long> expected = writeLines(log, random);
        Map<TaskId, StateBackend> kept = new HashMap<>();
        int crashes = 0;
        while (!run(log, kept, random, isCaching)) {
            crashes++;
            if (random.nextInt(4) == 0) {
                kept.clear(); // the disk is gone too
            }
        }
        assertThat(outputs(log, isCaching)).as("%d crashes", crashes).isEqualTo(expected);
        assertThat(stores(kept)).as("%d crashes", crashes).isEqualTo(expected);
    }

    private static Map<String, Long> writeLines(MemoryLog log, Random random) {
        Map<String, Long> expected = new HashMap<>();
        for (int i = 0; i < LINES; i++) {
            StringBuilder line = new StringBuilder();
            for (int w = 0; w < 1 + random.nextInt(5); w++) {
                String word = "w" + random.nextInt(20);
                line.append(w == 0 ? "" : " ").append(word);
                expected.merge(word, 1L, Long::sum);
            }
            log.records(new TopicPartition("lines", random.nextInt(PARTITIONS)))
                    .add(new StoredRecord(i, null, line.toString().getBytes(StandardCharsets.UTF_8), List.of()));
        }
        return expected;
    }

    /** Runs until everything is read and committed (true) or a crash (false). */
    private static boolean run(MemoryLog log, Map<TaskId, StateBackend> kept, Random random, boolean isCaching) {
        ProcessorTopology topology = wordCount().unwrap(ProcessorTopology.class).immutableCopy();
        TaskPlan taskPlan = TaskPlan.of(topology, log::partitionCount);
        EngineConfig config = new EngineConfig(
                "app", new DefaultSerdes(null, null), OffsetReset.EARLIEST, isCaching ? 1 << 20 : 0, 1 << 20);
        TaskEngine engine = new TaskEngine(
                topology,
                taskPlan,
                config,
                new CrashingBinding(log, random),
                (task, stores) -> kept.computeIfAbsent(task, any -> new MemoryBackend(stores.size())));
        try {
            Map<TopicPartition, Long> offsets =
                    new HashMap<>(engine.start(taskPlan.groups().get(0)));
            SourceBatch batch = new SourceBatch();
            while (advance(log, engine, offsets, batch, random)) {
                while (random.nextInt(5) < 3) {
                    engine.processTimeSlice();
                }
                if (random.nextInt(4) == 0) {
                    engine.committer().beginCommit(() -> {});
                }
                engine.committer().finishCommitIfComplete();
                if (random.nextInt(12) == 0) {
                    engine.commit();
                }
                if (random.nextInt(12) == 0) {
                    engine.writeStores();
                }
                if (random.nextInt(30) == 0) {
                    throw new Crash();
                }
            }
            engine.processQueued();
            engine.commit();
            engine.writeStores();
            return true;
        } catch (Crash e) {
            return false;
        }
    }

    private static boolean advance(
            MemoryLog log, TaskEngine engine, Map<TopicPartition, Long> offsets, SourceBatch batch, Random random) {
        int first = random.nextInt(PARTITIONS);
        for (int i = 0; i < PARTITIONS; i++) {
            TopicPartition partition = new TopicPartition("lines", (first + i) % PARTITIONS);
            long next = offsets.get(partition);
            if (next < log.records(partition).size()) {
                log.records(partition).get((int) next).fill(batch, partition, next);
                engine.add(batch);
                offsets.put(partition, next + 1);
                return true;
            }
        }
        return false;
    }

    private static Map<String, Long> outputs(MemoryLog log, boolean isCaching) {
        Map<String, Long> last = new HashMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            for (StoredRecord record : log.records(new TopicPartition("counted", i))) {
                long count = ByteBuffer.wrap(record.value()).getLong();
                Long before = last.put(new String(record.key(), StandardCharsets.UTF_8), count);
                if (isCaching) {
                    assertThat(count).isGreaterThan(before == null ? 0 : before);
                } else {
                    assertThat(count).isEqualTo(before == null ? 1 : before + 1);
                }
            }
        }
        return last;
    }

    private static Map<String, Long> stores(Map<TaskId, StateBackend> kept) {
        Map<String, Long> all = new HashMap<>();
        kept.values().forEach(backend -> {
            try (var cursor = backend.range(0, null, null)) {
                while (cursor.next()) {
                    all.put(
                            new String(cursor.key(), StandardCharsets.UTF_8),
                            ByteBuffer.wrap(cursor.value()).getLong(8));
                }
            }
        });
        return all;
    }

    /** Crashes now and then before the log commits, and now and then after it has, before the stores hear of it. */
    private record CrashingBinding(MemoryLog log, Random random) implements LogClient {
        @Override
        public String logId() {
            return log.logId();
        }

        @Override
        public int partitionCount(String topic) {
            return log.partitionCount(topic);
        }

        @Override
        public Set<String> topics() {
            return log.topics();
        }

        @Override
        public void createTopicIfAbsent(String topic, int partitions, Map<String, String> config) {
            log.createTopicIfAbsent(topic, partitions, config);
        }

        @Override
        public RecordSource source(ProcessingGuarantee guarantee) {
            return log.source(guarantee);
        }

        @Override
        public ChangelogReader changelog(String topic, int partition) {
            return log.changelog(topic, partition);
        }

        @Override
        public Map<TopicPartition, Long> committedOffsets(String applicationId) {
            return log.committedOffsets(applicationId);
        }

        @Override
        public long beginningOffset(TopicPartition partition) {
            return log.beginningOffset(partition);
        }

        @Override
        public long offsetForTime(TopicPartition partition, long timestampMs) {
            return log.offsetForTime(partition, timestampMs);
        }

        @Override
        public long endOffset(TopicPartition partition) {
            return log.endOffset(partition);
        }

        @Override
        public OutputTransaction transaction(String applicationId, String taskGroup, ProcessingGuarantee guarantee) {
            OutputTransaction real = log.transaction(applicationId, taskGroup, guarantee);
            return new OutputTransaction() {
                @Override
                public TopicOutput topic(String topic) {
                    return real.topic(topic);
                }

                @Override
                public void offsets(Map<TopicPartition, Long> nextOffsets) {
                    real.offsets(nextOffsets);
                }

                @Override
                public long bufferedBytes() {
                    return real.bufferedBytes();
                }

                @Override
                public Map<TopicPartition, Long> commit() {
                    if (random.nextInt(10) == 0) {
                        throw new Crash();
                    }
                    Map<TopicPartition, Long> ends = real.commit();
                    if (random.nextInt(10) == 0) {
                        throw new Crash();
                    }
                    return ends;
                }

                @Override
                public PendingCommit beginCommit(Runnable whenAnswered) {
                    boolean isLost = random.nextInt(10) == 0;
                    Map<TopicPartition, Long> ends = isLost ? Map.of() : commit();
                    return new PendingCommit() {
                        @Override
                        public boolean isComplete() {
                            return random.nextInt(3) == 0;
                        }

                        @Override
                        public Map<TopicPartition, Long> await() {
                            if (isLost || random.nextInt(10) == 0) {
                                throw new Crash();
                            }
                            return ends;
                        }
                    };
                }

                @Override
                public void abort() {
                    real.abort();
                }

                @Override
                public void close() {}
            };
        }
    }
}
