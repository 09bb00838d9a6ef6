package io.splashdam.pipeline.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a pipeline with one thread keeps its state in one task, and spreads it when it gets more threads
 * (docs/internals/design/exchange.md).
 */
@Timeout(120)
class TasksFollowThreadsIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final int GROUPS = 50;

    private final Splashdam splashdam;
    private final Set<String> cleaningThreads = ConcurrentHashMap.newKeySet();
    private final Set<String> countingThreads = ConcurrentHashMap.newKeySet();

    private final AtomicInteger read = new AtomicInteger();
    private volatile long delayNs;

    TasksFollowThreadsIT(@TempDir Path temp) {
        splashdam = Splashdam.open(temp);
        splashdam.client().createTopic("events", 8, Map.of());
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void aPipelineThatHasRunWithOneThreadLetsFourThreadsWork() throws Exception {
        write(0, 1_000);
        run(pipeline());
        assertThat(partitions("inner")).isEqualTo(1);
        assertThat(partitions("p-clean-ids-store-changelog")).isEqualTo(1);
        assertThat(partitions("p-count-counts-changelog")).isEqualTo(1);
        assertCounts(1_000);

        // Half of these ids are known from the first run.
        write(500, 2_000);
        run(pipeline().set("num.stream.threads", 4));
        assertThat(partitions("p-clean-ids-store-changelog")).isEqualTo(8);
        assertThat(cleaningThreads).hasSize(4);
        assertThat(countingThreads).hasSize(4);
        assertCounts(2_000);

        write(0, 2_500);
        run(pipeline());
        assertCounts(2_500);
    }

    @Test
    void thePlanShowsTheTasksAfterTheRescale() throws Exception {
        write(0, 100);
        run(pipeline());
        PipelineBuilder wider = pipeline().set("num.stream.threads", 4);

        List<PipelinePlan.Tasks> announced = plan(wider);

        assertThat(partitions("p-count-counts-changelog")).isEqualTo(1);
        assertThat(announced).allSatisfy(tasks -> {
            assertThat(tasks.workingThreads()).isEqualTo(4);
            assertThat(tasks.text()).contains("The next start first spreads its state over 8 tasks");
        });
        run(wider);
        List<PipelinePlan.Tasks> later = plan(wider);
        assertThat(later).allSatisfy(tasks -> assertThat(tasks.text()).doesNotContain("spreads"));
        assertThat(later.stream().map(PipelinePlan.Tasks::stages))
                .isEqualTo(announced.stream().map(PipelinePlan.Tasks::stages).toList());
    }

    @Test
    void theNewTasksAreAMultipleOfThoseOfOtherStores() throws Exception {
        splashdam.client().createTopic("notes", 3, Map.of());
        PipelineBuilder pipeline = Pipeline.builder("p")
                .application("clean", builder -> {
                    clean(builder);
                    builder.stream("notes", Consumed.with(TEXT, TEXT))
                            .groupByKey()
                            .count(Materialized.as("notes"));
                })
                .application("count", this::count);
        write(0, 100);
        run(pipeline);
        write(0, 200);
        run(pipeline.set("num.stream.threads", 4));
        assertThat(partitions("p-clean-ids-store-changelog")).isEqualTo(6);
        assertCounts(200);
    }

    @Test
    void theTasksOfAnExplicitRescaleStay() throws Exception {
        write(0, 100);
        run(pipeline());
        try (Pipeline pipeline = pipeline().build(Embedded.on(splashdam))) {
            pipeline.rescale(4);
        }
        write(0, 200);
        run(pipeline().set("num.stream.threads", 4));
        assertThat(partitions("p-clean-ids-store-changelog")).isEqualTo(4);
        assertCounts(200);
    }

    @Test
    void theSettingKeepsTheTasksOfTheInput() throws Exception {
        write(0, 100);
        run(pipeline().set("tasks.follow.threads", false));
        assertThat(partitions("inner")).isEqualTo(8);
        assertThat(partitions("p-clean-ids-store-changelog")).isEqualTo(8);
        assertCounts(100);
    }

    @Test
    void stateKeepsItsTaskIfOnlyOtherSettingsChange() throws Exception {
        write(0, 100);
        run(pipeline());
        write(0, 200);
        run(pipeline().set("processing.order", "arrival"));
        assertThat(partitions("p-clean-ids-store-changelog")).isEqualTo(1);
        assertCounts(200);
    }

    @Test
    void aPipelineThatHasAlwaysHadSeveralThreadsIsNotRescaled() throws Exception {
        for (int ids = 100; ids <= 200; ids += 100) {
            write(0, ids);
            run(pipeline().topic("inner", 1).set("num.stream.threads", 2));
            assertThat(partitions("p-count-counts-changelog")).isEqualTo(1);
            assertCounts(ids);
        }
    }

    @Test
    void aRescaleSendsUnreadRecordsToTheTasksOfTheirIds() throws Exception {
        write(0, 3_000);
        write(0, 3_001);
        try (Pipeline stopped = pipeline().set("exchange", "packed").build(Embedded.on(splashdam))) {
            delayNs = 500_000;
            stopped.serve();
            await().until(() -> read.get() >= 2_000);
        }
        delayNs = 0;
        try (Pipeline rescaled = pipeline().set("exchange", "packed").build(Embedded.on(splashdam))) {
            rescaled.rescale(16);
        }
        write(3_001, 3_050);
        run(pipeline().set("exchange", "packed"));
        assertCounts(3_050);
    }

    /** Makes the first stage slow, so that a stop leaves unread records in the exchange behind it. */
    private void onRead() {
        read.incrementAndGet();
        LockSupport.parkNanos(delayNs);
    }

    private PipelineBuilder pipeline() {
        return Pipeline.builder("p").application("clean", this::clean).application("count", this::count);
    }

    private void clean(StreamsBuilder builder) {
        builder.stream("events", Consumed.with(TEXT, TEXT))
                .peek((key, id) -> onRead())
                .deduplicate(
                        (key, id) -> id,
                        Duration.ofDays(1),
                        Held.with(TEXT, TEXT).withName("ids"))
                .peek((key, id) -> cleaningThreads.add(Thread.currentThread().getName()))
                .to("inner", Produced.with(TEXT, TEXT));
    }

    private void count(StreamsBuilder builder) {
        builder.stream("inner", Consumed.with(TEXT, TEXT))
                .groupBy((key, id) -> "g" + Integer.parseInt(id) % GROUPS, Grouped.with(TEXT, TEXT))
                .count(Materialized.as("counts"))
                .toStream()
                .peek((group, count) ->
                        countingThreads.add(Thread.currentThread().getName()))
                .to("counts", Produced.with(TEXT, Serdes.Long()));
    }

    private void write(int from, int to) {
        try (var writer = TopicWriter.of(splashdam, "events", TEXT, TEXT)) {
            for (int id = from; id < to; id++) {
                writer.write("k" + (id + to) % 97, String.valueOf(id));
            }
        }
    }

    private void run(PipelineBuilder builder) throws InterruptedException {
        cleaningThreads.clear();
        countingThreads.clear();
        try (Pipeline pipeline = builder.build(Embedded.on(splashdam))) {
            assertThat(pipeline.run().losses()).isEmpty();
        }
    }

    private List<PipelinePlan.Tasks> plan(PipelineBuilder builder) {
        try (Pipeline pipeline = builder.build(Embedded.on(splashdam))) {
            return pipeline.plan().applications();
        }
    }

    private int partitions(String topic) {
        return splashdam.client().partitionCount(topic);
    }

    private void assertCounts(long ids) {
        assertThat(TopicReader.latest(splashdam, "counts", TEXT, Serdes.Long()).values())
                .hasSize(GROUPS)
                .containsOnly(ids / GROUPS);
    }
}
