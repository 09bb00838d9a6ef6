package io.splashdam.streams.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.commit.CommitSchedule;
import io.splashdam.streams.engine.log.MinimumCommit;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.metrics.AppMetrics;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.testing.MemoryLog;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A thread replaces its engine, as at the beginning of a bypass. */
class ReplacedEngineTest {
    private static final long LONG_MS = 60_000;

    private final MemoryLog log = new MemoryLog(1);
    private final ProcessorTopology topology = topology();
    private final TaskPlan plan = TaskPlan.of(topology, log::partitionCount);

    private static ProcessorTopology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .to("out", Produced.with(Serdes.String(), Serdes.String()));
        return builder.build().unwrap(ProcessorTopology.class);
    }

    private TaskEngine newEngine() {
        var config = new EngineConfig("app", new DefaultSerdes(null, null), OffsetReset.EARLIEST, 0, 1 << 20);
        return new TaskEngine(topology, plan, config, log, (task, stores) -> new MemoryBackend(stores.size()));
    }

    /** Replaces the first engine at once. The task of the second one starts when the test allows it. */
    private final class SlowRestore implements ThreadTasks, RecordSource {
        final AtomicInteger pollsWithoutTasks = new AtomicInteger();
        volatile boolean isRestored = true;
        private TaskEngine engine = newEngine();
        private boolean isReplaced;

        @Override
        public TaskEngine engine() {
            return engine;
        }

        @Override
        public RecordSource source() {
            return this;
        }

        @Override
        public void start() {}

        @Override
        public boolean startReadyTasks() {
            if (isRestored && !hasTasks()) {
                engine.start(plan.groups().getFirst());
            }
            return hasTasks();
        }

        private boolean hasTasks() {
            return !engine.running().ids().isEmpty();
        }

        @Override
        public boolean needsOtherEngine() {
            return !isReplaced && hasTasks();
        }

        @Override
        public void replaceEngine() {
            engine.close();
            engine = newEngine();
            isReplaced = true;
            isRestored = false;
        }

        @Override
        public @Nullable SourceBatch poll(long timeoutMs) {
            pollsWithoutTasks.addAndGet(hasTasks() ? 0 : 1);
            return null;
        }

        @Override
        public void assign(TopicPartition partition, long offset) {}

        @Override
        public void seek(TopicPartition partition, long offset) {}

        @Override
        public void pause(Set<TopicPartition> partitions) {}

        @Override
        public boolean isReadToEnd(TopicPartition partition) {
            return true;
        }

        @Override
        public void wakeup() {}

        @Override
        public void close() {}
    }

    private static final class Unobserved implements ThreadListener {
        @Override
        public void running() {}

        @Override
        public void ended(@Nullable Throwable failure) {}
    }

    /** The end of a run would otherwise not wait for the last windows. */
    @Test
    void requestWaitsForTheTasksOfTheNewEngine() throws InterruptedException {
        SlowRestore tasks = new SlowRestore();
        var intervals = new CommitSchedule.Intervals(10, 100, 100, MinimumCommit.NONE);
        var thread = new StreamThread(
                "thread",
                "app",
                () -> tasks,
                intervals,
                InstantSource.system(),
                AppMetrics.unreported(false),
                new Unobserved());
        thread.start();
        try {
            await().until(() -> tasks.pollsWithoutTasks.get() > 0);
            CountDownLatch followed = thread.latches().endWaits();
            int polls = tasks.pollsWithoutTasks.get();
            await().until(() -> tasks.pollsWithoutTasks.get() > polls + 10);
            assertThat(followed.getCount()).isOne();

            tasks.isRestored = true;
            assertThat(followed.await(LONG_MS, TimeUnit.MILLISECONDS)).isTrue();
        } finally {
            thread.close();
            assertThat(thread.awaitEnd(LONG_MS)).isTrue();
        }
    }
}
