package io.splashdam.streams.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.commit.CommitSchedule;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.testing.MemoryLog;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.KeyValueStore;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;

/** Runs three tasks with a backlog. The third value fills the cache of a task. */
class FullStoresTest {
    private static final int TASKS = 3;
    private static final int VALUE_BYTES = 400_000;

    @Test
    void eachTaskFillsItsStoreBeforeOneCommitMakesRoomInAll() {
        try (TaskEngine engine = start()) {
            engine.processTimeSlice();

            assertThat(engine.store("s")).extracting(RawStore::dirtyCount).containsExactly(3, 3, 3);
            assertThat(engine.committer().pressure()).isEqualTo(CommitSchedule.Pressure.COMMIT);
            engine.commit();
            assertThat(engine.committer().pressure()).isEqualTo(CommitSchedule.Pressure.NONE);
        }
    }

    @Test
    void aBusyTaskUsesTheRoomOfIdleOnesBeforeItNeedsACommit() {
        try (TaskEngine engine = start(1)) {
            while (engine.hasNext()) {
                engine.processTimeSlice();
                assertThat(engine.committer().pressure()).isEqualTo(CommitSchedule.Pressure.NONE);
            }

            assertThat(engine.store("s")).extracting(RawStore::dirtyCount).containsExactlyInAnyOrder(5, 0, 0);
        }
    }

    @Test
    void changesWithoutAChangelogAreFlushedToo() {
        try (TaskEngine engine = start()) {
            int records = engine.processTimeSlice();
            engine.commit();

            assertThat(engine.unflushedChanges()).isEqualTo(records);
        }
    }

    @Test
    void aWriteInStepsTakesEachTaskOnceAndLeavesLaterChangesToTheNextFlush() {
        try (TaskEngine engine = start()) {
            engine.store("s").forEach(store -> store.put(new byte[] {9}, new byte[9]));
            engine.commit();

            assertThat(engine.writeStores(1)).isFalse();
            engine.store("s").forEach(store -> store.put(new byte[] {8}, new byte[9]));
            engine.commit();
            assertThat(engine.writeStores(1)).isFalse();
            assertThat(engine.writeStores(1)).isTrue();

            assertThat(engine.running().tasks().values())
                    .extracting(task -> task.stores().unwrittenBytes() > 0)
                    .containsExactlyInAnyOrder(true, false, false);
            assertThat(engine.unflushedChanges()).isEqualTo(TASKS);
        }
    }

    private static TaskEngine start() {
        return start(TASKS);
    }

    private static TaskEngine start(int busyTasks) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .toTable(Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("s")
                        .withLoggingDisabled());
        ProcessorTopology topology = builder.build().unwrap(ProcessorTopology.class);
        MemoryLog log = new MemoryLog(TASKS);
        var serdes = new DefaultSerdes(Serdes.String(), Serdes.String());
        var config = new EngineConfig("test", serdes, OffsetReset.EARLIEST, TASKS << 20, Long.MAX_VALUE);
        TaskPlan plan = TaskPlan.of(topology, log::partitionCount);
        TaskEngine engine =
                new TaskEngine(topology, plan, config, log, (task, specs) -> new MemoryBackend(specs.size()));
        engine.start(plan.groups().get(0)).keySet().stream()
                .limit(busyTasks)
                .forEach(partition -> engine.add(backlog(partition)));
        return engine;
    }

    private static SourceBatch backlog(TopicPartition partition) {
        SourceBatch batch = new SourceBatch();
        RecordBatch rows = batch.begin(partition, 0);
        for (byte key = 0; key < 5; key++) {
            rows.keys().addBytes(new byte[] {key}, 0, 1);
            rows.values().addBytes(new byte[VALUE_BYTES], 0, VALUE_BYTES);
            rows.endRow(0, key);
        }
        batch.end(rows.count(), 1);
        return batch;
    }
}
