package io.splashdam.streams.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.InstanceReport.Waiting;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.input.RecordDispatcher;
import io.splashdam.streams.engine.input.WorkLimit;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.testing.MemoryLog;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** Runs a task with three inputs, whose records and ends the test controls. */
class InputOrderTest implements RecordSource {
    private static final List<String> TOPICS = List.of("a", "b", "c");

    private final Set<String> ended = new HashSet<>();

    /** The timestamps by topic. The index in the list is the offset. */
    private final Map<String, List<Long>> written = new HashMap<>();

    private final Map<String, Integer> processed = new HashMap<>();
    private final List<Long> timestamps = new ArrayList<>();
    private final MemoryLog log = new MemoryLog(1);
    private boolean isChecking;
    private AppMeter meter;

    private TaskEngine start(long maxIdleMs) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(TOPICS)
                .processValues(() -> record -> onRecord(record.key(), record.timestamp()));
        ProcessorTopology topology = builder.build().unwrap(ProcessorTopology.class);
        var serdes = new DefaultSerdes(Serdes.String(), Serdes.String(), Map.of("max.task.idle.ms", maxIdleMs));
        var config = new EngineConfig("test", serdes, OffsetReset.EARLIEST, 0, Long.MAX_VALUE);
        meter = config.metrics().meter();
        TaskPlan plan = TaskPlan.of(topology, log::partitionCount);
        TaskEngine engine = new TaskEngine(topology, plan, config, log, (task, specs) -> {
            throw new AssertionError("The topology has no stores");
        });
        engine.attach(this, new WorkLimit(1_000, 1_000, 1_000), Runnable::run);
        engine.start(plan.groups().get(0));
        TOPICS.forEach(topic -> written.put(topic, new ArrayList<>()));
        return engine;
    }

    private void onRecord(String topic, long timestampMs) {
        int offset = processed.merge(topic, 1, Integer::sum) - 1;
        assertThat(timestampMs).isEqualTo(written.get(topic).get(offset));
        timestamps.add(timestampMs);
        for (String other : isChecking ? TOPICS : List.<String>of()) {
            int next = processed.getOrDefault(other, 0);
            if (!other.equals(topic) && next < written.get(other).size()) {
                assertThat(timestampMs).isLessThanOrEqualTo(written.get(other).get(next));
            } else if (!other.equals(topic)) {
                assertThat(ended).contains(other);
            }
        }
    }

    private void add(TaskEngine engine, String topic, int valueBytes, long... timestampsMs) {
        List<Long> times = written.get(topic);
        SourceBatch batch = new SourceBatch();
        RecordBatch rows = batch.begin(new TopicPartition(topic, 0), times.size());
        for (long timestampMs : timestampsMs) {
            rows.keys().addBytes(topic.getBytes(StandardCharsets.UTF_8), 0, 1);
            rows.values().addBytes(new byte[valueBytes], 0, valueBytes);
            rows.endRow(timestampMs, rows.count());
            times.add(timestampMs);
        }
        batch.end(times.size(), 1);
        engine.add(batch);
    }

    private static void process(TaskEngine engine, long nowMs) {
        engine.punctuate(nowMs);
        do {
            engine.processTimeSlice();
        } while (engine.hasNext());
    }

    @Test
    void taskWaitsUntilAPartitionHasBeenEmptyForTheIdleTime() {
        ended.addAll(TOPICS);
        TaskEngine engine = start(100);
        process(engine, 900);
        add(engine, "a", 1, 7);
        process(engine, 999);
        add(engine, "b", 1, 5);

        process(engine, 1_000);
        process(engine, 1_099);
        assertThat(timestamps).containsExactly(5L);
        assertThat(engine.idlingSinceMs()).containsValue(999L);
        process(engine, 1_100);
        assertThat(timestamps).containsExactly(5L, 7L);
        assertThat(engine.idlingSinceMs()).isEmpty();
    }

    @Test
    void fullPartitionIsPausedWhileAnotherOneLags() {
        TaskEngine engine = start(0);
        add(engine, "a", 5 << 20, 7);

        process(engine, 1_000);

        assertThat(timestamps).isEmpty();
        assertThat(engine.dispatcher().prepareRead()).containsExactly(new TopicPartition("a", 0));
    }

    @Test
    void aWaitIsPublishedAfterASecondAndRestartsWithProgress() {
        ended.add("c");
        TaskEngine engine = start(0);
        add(engine, "a", 1, 7);

        assertThat(waitingAt(engine, 1_000)).isEqualTo(Waiting.NONE);
        assertThat(waitingAt(engine, 1_999)).isEqualTo(Waiting.NONE);
        assertThat(waitingAt(engine, 2_000).describeInputs()).isEqualTo("b-0");
        assertThat(waitingAt(engine, 5_000).durationMs()).isEqualTo(4_000);
        add(engine, "b", 1, 5);
        assertThat(waitingAt(engine, 6_000)).isEqualTo(Waiting.NONE);
        assertThat(waitingAt(engine, 8_000).durationMs()).isEqualTo(2_000);
    }

    @Test
    void aWaitIsLoggedAfter30SecondsAndThenEveryMinute() {
        var logger = (Logger) LoggerFactory.getLogger(RecordDispatcher.class.getPackageName() + ".InputWaits");
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        logger.addAppender(logged);
        TaskEngine engine = start(0);
        add(engine, "a", 1, 7);

        for (long nowMs = 0; nowMs <= 100_000; nowMs += 500) {
            waitingAt(engine, nowMs);
        }

        logger.detachAppender(logged);
        assertThat(logged.list)
                .map(ILoggingEvent::getFormattedMessage)
                .satisfiesExactly(
                        first -> assertThat(first).contains("task 0_0 has waited 30 s for ", "b-0", "c-0"),
                        second -> assertThat(second).contains("has waited 90 s"));
    }

    private Waiting waitingAt(TaskEngine engine, long nowMs) {
        process(engine, nowMs);
        engine.dispatcher().prepareRead();
        return meter.tasks().get(0).waiting();
    }

    @Test
    void withoutIdlingALaggingPartitionIsNotAwaited() {
        TaskEngine engine = start(-1);
        add(engine, "a", 1, 7);
        add(engine, "b", 1, 5);

        process(engine, 1_000);

        assertThat(timestamps).containsExactly(5L, 7L);
    }

    static long[] seeds() {
        return new Random(11).longs(200).toArray();
    }

    /** The name of each test contains its seed. To repeat all: {@code mvn -pl streams-api -am test -Dtest=InputOrderTest}. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void oldestRecordComesNextAndOffsetsHaveNoGap(long seed) {
        Random random = new Random(seed);
        TaskEngine engine = start(0);
        isChecking = true;
        for (int step = 0; step < 60; step++) {
            ended.clear();
            TOPICS.stream().filter(topic -> random.nextInt(3) == 0).forEach(ended::add);
            String topic = TOPICS.get(random.nextInt(3));
            long fromMs = written.get(topic).size() * 10L;
            add(
                    engine,
                    topic,
                    1,
                    random.longs(random.nextInt(6), fromMs, fromMs + 50).toArray());
            process(engine, 0);
            engine.commit();
            log.committedOffsets("test")
                    .forEach((partition, offset) ->
                            assertThat(offset).isEqualTo((long) processed.getOrDefault(partition.topic(), 0)));
        }
        ended.addAll(TOPICS);
        process(engine, 0);

        TOPICS.forEach(topic -> assertThat(written.get(topic)).hasSize(processed.getOrDefault(topic, 0)));
    }

    @Override
    public boolean isReadToEnd(TopicPartition partition) {
        return ended.contains(partition.topic());
    }

    @Override
    public void assign(TopicPartition partition, long offset) {}

    @Override
    public void seek(TopicPartition partition, long offset) {
        throw new AssertionError("The partitions have one lane each");
    }

    @Override
    public @Nullable SourceBatch poll(long timeoutMs) {
        return null;
    }

    @Override
    public void pause(Set<TopicPartition> partitions) {}

    @Override
    public void wakeup() {}

    @Override
    public void close() {}
}
