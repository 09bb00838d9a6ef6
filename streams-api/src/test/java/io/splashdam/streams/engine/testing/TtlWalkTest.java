package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.Soak;
import io.splashdam.state.StateBackend;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.TaskId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Rows that end, in a task that commits and crashes at any time: every key's changes are those of a model that takes one record after the
 * other, and what is folded out of the table has what is left.
 */
class TtlWalkTest {
    private static final int SEEDS = Soak.size(600, 6);
    private static final int PARTITIONS = 2;
    private static final int RECORDS = 200;
    private static final int TTL_MS = 100;

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        Duration ttl = Duration.ofMillis(TTL_MS);
        KStream<String, String> in = builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()));
        in.groupByKey()
                .count(Materialized.<String, Long, StateStore>as("counts").withTtl(ttl))
                .toStream()
                .mapValues(count -> count == null ? null : "" + count)
                .to("counted", Produced.with(Serdes.String(), Serdes.String()));
        var rows = in.toTable(Materialized.<String, String, StateStore>as("rows")
                .withKeySerde(Serdes.String())
                .withValueSerde(Serdes.String())
                .withTtl(ttl));
        rows.toStream().to("changes", Produced.with(Serdes.String(), Serdes.String()));
        rows.groupBy((key, value) -> KeyValue.pair("all", value), Grouped.with(Serdes.String(), Serdes.String()))
                .count()
                .toStream()
                .to("left", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    /** Repeat one: {@code mvn -pl streams-api -am test -Dtest=TtlWalkTest}; the seed is in the message. */
    @Test
    @Tag("scaled")
    void everyKeyEndsOnceAndAtItsTime() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            MemoryLog log = new MemoryLog(PARTITIONS);
            Model counted = new Model();
            Model changes = new Model();
            for (int p = 0; p < PARTITIONS; p++) {
                fill(log.records(new TopicPartition("in", p)), p, random, counted, changes);
            }
            Map<TaskId, StateBackend> kept = new HashMap<>();
            int crashes = 0;
            while (!run(log, kept, random)) {
                crashes++;
                if (random.nextInt(4) == 0) {
                    kept.clear(); // the disk is gone too
                }
            }
            String run = "seed " + seed + ", " + crashes + " crashes";
            assertThat(outputs(log, "counted")).as(run).isEqualTo(counted.told);
            assertThat(outputs(log, "changes")).as(run).isEqualTo(changes.told);
            List<StoredRecord> left = log.records(new TopicPartition("left", lastPartition(log)));
            assertThat(ByteBuffer.wrap(left.getLast().value()).getLong())
                    .as(run)
                    .isEqualTo(changes.rows);
            assertThat(kept(log, "rows")).as(run).hasSize((int) changes.rows);
            assertThat(kept(log, "rows-expiry"))
                    .as(run)
                    .hasSizeBetween((int) changes.rows, 3 * (int) changes.rows + 20);
        }
    }

    /** Keys that a store is restored with. */
    private static Set<ByteBuffer> kept(MemoryLog log, String store) {
        Set<ByteBuffer> kept = new HashSet<>();
        for (int p = 0; p < PARTITIONS; p++) {
            for (StoredRecord record : log.records(new TopicPartition("app-" + store + "-changelog", p))) {
                ByteBuffer key = ByteBuffer.wrap(record.key());
                if (record.value() == null) {
                    kept.remove(key);
                } else {
                    kept.add(key);
                }
            }
        }
        return kept;
    }

    private static int lastPartition(MemoryLog log) {
        return log.records(new TopicPartition("left", 0)).isEmpty() ? 1 : 0;
    }

    /** What a table tells of each key, and how many rows it has in the end. */
    private static final class Model {
        final Map<String, List<@Nullable String>> told = new TreeMap<>();
        long rows;

        void tell(String key, @Nullable String value) {
            told.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
        }
    }

    /** Time goes on slowly or leaps; a record may be older than the latest, and some in a row are older than a row may be. */
    private static void fill(List<StoredRecord> records, int partition, Random random, Model counted, Model changes) {
        Map<String, Long> counts = new TreeMap<>();
        Map<String, Long> countedMs = new HashMap<>();
        Map<String, Long> changedMs = new HashMap<>();
        long countTimeMs = -1;
        long timeMs = -1;
        long now = 1_000;
        int late = 0;
        for (int i = 0; i < RECORDS; i++) {
            now += random.nextInt(20) == 0 ? random.nextInt(300) : random.nextInt(12);
            late = late > 0 ? late - 1 : random.nextInt(30) == 0 ? 10 : 0;
            long timestampMs = now - (late > 0 ? 120 : random.nextInt(4) == 0 ? random.nextInt(30) : 0);
            String key = partition + "-" + random.nextInt(6);
            String value = random.nextInt(8) == 0 ? null : "" + i;
            records.add(new StoredRecord(
                    timestampMs,
                    key.getBytes(StandardCharsets.UTF_8),
                    value == null ? null : value.getBytes(StandardCharsets.UTF_8),
                    List.of()));
            timeMs = Math.max(timeMs, timestampMs);
            if (isOver(changedMs.get(key), timeMs)) {
                changes.tell(key, null);
            }
            changes.tell(key, value);
            changedMs.put(key, value == null ? null : timestampMs);
            if (value != null) {
                countTimeMs = Math.max(countTimeMs, timestampMs);
                if (isOver(countedMs.get(key), countTimeMs)) {
                    counted.tell(key, null);
                    counts.remove(key);
                    countedMs.remove(key);
                }
                counted.tell(key, "" + counts.merge(key, 1L, Long::sum));
                countedMs.merge(key, timestampMs, Math::max);
            }
        }
        end(changedMs, timeMs, changes);
        end(countedMs, countTimeMs, counted);
    }

    private static void end(Map<String, Long> updatedMs, long timeMs, Model model) {
        updatedMs.forEach((key, atMs) -> {
            if (isOver(atMs, timeMs)) {
                model.tell(key, null);
            } else if (atMs != null) {
                model.rows++;
            }
        });
    }

    private static boolean isOver(@Nullable Long updatedMs, long timeMs) {
        return updatedMs != null && updatedMs + TTL_MS <= timeMs;
    }

    /** Runs until everything is read and committed (true) or a crash (false). */
    private static boolean run(MemoryLog log, Map<TaskId, StateBackend> kept, Random random) {
        Topology topology = topology();
        TaskPlan taskPlan = TaskPlan.of(topology.unwrap(ProcessorTopology.class), log::partitionCount);
        EngineConfig config = new EngineConfig("app", new DefaultSerdes(null, null), OffsetReset.EARLIEST, 0, 1 << 20);
        TaskEngine engine = new TaskEngine(
                topology.unwrap(ProcessorTopology.class),
                taskPlan,
                config,
                log,
                (task, stores) -> kept.computeIfAbsent(task, any -> new MemoryBackend(stores.size())));
        Map<TopicPartition, Long> offsets =
                new HashMap<>(engine.start(taskPlan.groups().get(0)));
        SourceBatch batch = new SourceBatch();
        while (offsets.entrySet().stream()
                .anyMatch(
                        entry -> entry.getValue() < log.records(entry.getKey()).size())) {
            TopicPartition partition = new TopicPartition("in", random.nextInt(PARTITIONS));
            long from = offsets.get(partition);
            long to = Math.min(log.records(partition).size(), from + 1 + random.nextInt(20));
            var rows = batch.begin(partition, from);
            for (long offset = from; offset < to; offset++) {
                log.records(partition).get((int) offset).addTo(rows, (int) (offset - from));
            }
            batch.end(to, 0);
            engine.process(batch);
            offsets.put(partition, to);
            if (random.nextInt(4) == 0) {
                engine.commit();
            }
            if (random.nextInt(15) == 0) {
                engine.writeStores();
            }
            if (random.nextInt(25) == 0) {
                engine.close();
                return false;
            }
        }
        engine.commit();
        engine.close();
        return true;
    }

    private static Map<String, List<@Nullable String>> outputs(MemoryLog log, String topic) {
        Map<String, List<@Nullable String>> told = new TreeMap<>();
        for (int p = 0; p < PARTITIONS; p++) {
            for (StoredRecord record : log.records(new TopicPartition(topic, p))) {
                byte[] value = record.value();
                told.computeIfAbsent(new String(record.key(), StandardCharsets.UTF_8), any -> new ArrayList<>())
                        .add(value == null ? null : new String(value, StandardCharsets.UTF_8));
            }
        }
        return told;
    }
}
