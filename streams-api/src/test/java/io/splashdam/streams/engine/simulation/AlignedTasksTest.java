package io.splashdam.streams.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.runtime.SimulatedThread;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One thread regroups two partitions that cover the same time. The first has ten times as many records as the second. */
class AlignedTasksTest {
    private static final TopicPartition DENSE = new TopicPartition("in", 0);
    private static final TopicPartition SPARSE = new TopicPartition("in", 1);
    private static final int END_MS = 10_000;
    private static final int SPARSE_STEP_MS = 10;

    private final SimulatedLog log = new SimulatedLog(new Random(1), true);
    private final SimulatedSource source = log.source(ProcessingGuarantee.EXACTLY_ONCE);
    private final SimulatedTransaction transaction = log.transaction("app", "0", ProcessingGuarantee.EXACTLY_ONCE);
    private final long[] reachedMs = {-1, -1};
    private final List<Long> mergedMs = new ArrayList<>();
    private long maxLeadMs;
    private long nowMs = 1_800_000_000_000L;
    private SimulatedThread thread;

    @AfterEach
    void close() {
        thread.close();
    }

    @Test
    void aTaskWithABacklogLeadsByAtMostOneRun() {
        start();

        runUntil(() -> mergedMs.size() == END_MS + END_MS / SPARSE_STEP_MS);

        assertThat(maxLeadMs).isLessThanOrEqualTo(512 * SPARSE_STEP_MS);
        assertThat(mergedMs).isSorted();
    }

    @Test
    void aPartitionThatCannotBeFetchedDoesNotStopTheOthers() {
        start();
        source.setOffline(SPARSE);

        runUntil(() -> reachedMs[0] == END_MS - 1);

        assertThat(reachedMs[1]).isNegative();
    }

    private void runUntil(BooleanSupplier isDone) {
        for (int step = 0; step < 100_000 && !isDone.getAsBoolean(); step++) {
            nowMs++;
            transaction.send();
            transaction.decide(true);
            log.writeMarkers(any -> true);
            thread.runCycle(true);
        }
        assertThat(isDone.getAsBoolean()).isTrue();
    }

    private void start() {
        Pipeline pipeline = new Pipeline();
        pipeline.partitions().put("in", 2);
        pipeline.applications().put("app", topology());
        log.createTopicIfAbsent("in", 2, Map.of());
        for (int timeMs = 0; timeMs < END_MS; timeMs++) {
            log.partition(DENSE).append(Message.of(timeMs, "0", "" + timeMs));
            if (timeMs % SPARSE_STEP_MS == 0) {
                log.partition(SPARSE).append(Message.of(timeMs, "1", "" + timeMs));
            }
        }
        ExecutionPlan plan = pipeline.plan("app", Map.of());
        plan.tasks()
                .repartitionPartitionCounts()
                .forEach((topic, count) ->
                        log.createTopicIfAbsent(ExchangeMode.physical("app", topic), count, Map.of()));
        thread = new SimulatedThread(
                new SimulatedThread.Application(
                        "app",
                        plan.topology(),
                        ExchangeMode.PACKED,
                        Pipeline.serdes(Serdes.String(), Map.of()),
                        0,
                        1 << 20,
                        100),
                plan.tasks(),
                new SimulatedThread.Ports(
                        log,
                        source,
                        transaction,
                        (task, specs) -> new MemoryBackend(specs.size()),
                        Runnable::run,
                        () -> Instant.ofEpochMilli(nowMs),
                        () -> {}));
        thread.startMember();
        GroupLayout layout = new GroupLayout(plan.topology(), plan.tasks(), "app", log::partitionCount);
        layout.tasks().forEach(task -> thread.add(task, layout));
    }

    private ProcessorTopology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupBy((partition, time) -> {
                    reachedMs[Integer.parseInt(partition)] = Long.parseLong(time);
                    if (!source.isReadToEnd(SPARSE)) {
                        maxLeadMs = Math.max(maxLeadMs, reachedMs[1] - reachedMs[0]);
                    }
                    return "all";
                })
                .aggregate(() -> "", (key, time, last) -> {
                    mergedMs.add(Long.parseLong(time));
                    return time;
                });
        return builder.build().unwrap(ProcessorTopology.class).immutableCopy();
    }
}
