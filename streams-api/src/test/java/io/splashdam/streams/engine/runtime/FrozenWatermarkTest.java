package io.splashdam.streams.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.input.WorkLimit;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.plan.Catalog;
import io.splashdam.streams.engine.plan.Draft;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.Planner;
import io.splashdam.streams.engine.plan.Semantics;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.testing.MemoryLog;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs a task whose watermark follows the wall clock, on a quiet partition. */
class FrozenWatermarkTest implements RecordSource {
    private static final long POLL_MS = 100;

    private long nowMs = 1_000_000;
    private long eventTimeMs;

    @Test
    void theTimeOfAFreezeCountsOnlyWhenTheInputHasBeenReadAgain() {
        TaskEngine engine = start();
        addRecord(engine);
        run(engine, 5_000);
        long frozenMs = nowMs;
        assertThat(eventTimeMs).isBetween(frozenMs - 2 * POLL_MS, frozenMs);

        nowMs += 60_000;
        run(engine, 1_000);
        assertThat(eventTimeMs).isLessThanOrEqualTo(frozenMs);

        run(engine, 2_000);
        assertThat(eventTimeMs).isBetween(nowMs - 2 * POLL_MS, nowMs);
    }

    private TaskEngine start() {
        Watermarks watermarks =
                Watermarks.ascending().idleAfter(Duration.ofSeconds(1)).thenByWallClock();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()).withWatermarks(watermarks))
                .process(TimeReader::new);
        ProcessorTopology topology = builder.build().unwrap(ProcessorTopology.class);
        var serdes = new DefaultSerdes(Serdes.String(), Serdes.String(), Map.of());
        var config = new EngineConfig("test", serdes, OffsetReset.EARLIEST, 0, Long.MAX_VALUE);
        MemoryLog log = new MemoryLog(1);
        Semantics semantics = Semantics.embedded("test", null, serdes);
        Draft draft = Planner.layOut(topology, semantics, Catalog.ofNewApplication(log::partitionCount));
        TaskPlan plan = Planner.plan(draft, List.of()).tasks();
        TaskEngine engine = new TaskEngine(topology, plan, config, log, (task, specs) -> {
            throw new AssertionError("The topology has no stores");
        });
        engine.attach(this, new WorkLimit(1_000, 1_000, 1_000), Runnable::run);
        engine.punctuate(nowMs);
        engine.start(plan.groups().getFirst());
        return engine;
    }

    private final class TimeReader implements Processor<String, String, Void, Void> {
        @Override
        public void init(ProcessorContext<Void, Void> context) {
            context.schedule(Duration.ofMillis(1), PunctuationType.STREAM_TIME, timeMs -> eventTimeMs = timeMs);
        }

        @Override
        public void process(Record<String, String> record) {}
    }

    private void addRecord(TaskEngine engine) {
        SourceBatch batch = new SourceBatch();
        RecordBatch rows = batch.begin(new TopicPartition("in", 0), 0);
        rows.keys().addBytes(new byte[1], 0, 1);
        rows.values().addBytes(new byte[1], 0, 1);
        rows.endRow(nowMs, rows.count());
        batch.end(1, 1);
        engine.add(batch);
    }

    private void run(TaskEngine engine, long durationMs) {
        for (long left = durationMs; left > 0; left -= POLL_MS) {
            nowMs += POLL_MS;
            engine.punctuate(nowMs);
            engine.processTimeSlice();
        }
    }

    @Override
    public boolean isReadToEnd(TopicPartition partition) {
        return true;
    }

    @Override
    public void assign(TopicPartition partition, long offset) {}

    @Override
    public void seek(TopicPartition partition, long offset) {
        throw new AssertionError("The partition has one lane");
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
