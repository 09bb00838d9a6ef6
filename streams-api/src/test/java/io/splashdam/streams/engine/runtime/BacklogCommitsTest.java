package io.splashdam.streams.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.testing.MemoryLog;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs a real engine behind an endless backlog, of which each poll fills the queue. A batch takes a millisecond of a simulated clock. */
class BacklogCommitsTest implements RecordSource {
    private static final int INTERVAL_MS = 10;
    private static final byte[] VALUE = new byte[300_000];

    private final MemoryLog log = new MemoryLog(1);
    private TopicPartition input = new TopicPartition("", 0);
    private boolean isPaused;
    private long nowMs;
    private long offset;

    @Test
    void aThreadThatHasEmptiedAFullQueueIsStillBehind() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in").foreach((_, _) -> {});
        var application = new SimulatedThread.Application(
                "app",
                builder.build().unwrap(ProcessorTopology.class),
                ExchangeMode.LOCAL,
                new DefaultSerdes(Serdes.ByteArray(), Serdes.ByteArray()),
                1 << 20,
                1 << 20,
                INTERVAL_MS);
        var ports = new SimulatedThread.Ports(
                log,
                this,
                log.transaction("app", "0", ProcessingGuarantee.EXACTLY_ONCE),
                (_, _) -> new MemoryBackend(0),
                Runnable::run,
                () -> Instant.ofEpochMilli(nowMs),
                () -> {});
        SimulatedThread thread = new SimulatedThread(application, application.plan(log), ports);
        thread.startGroup(0);

        Set<Long> committed = new HashSet<>();
        int cycles = 0;
        for (; nowMs < 400; cycles++) {
            thread.runCycle(true);
            committed.add(log.committedOffsets("app").getOrDefault(input, 0L));
        }
        thread.close();

        assertThat(cycles).as("each poll takes four batches").isEqualTo(100);
        assertThat(committed).as("the interval grows to four times its length").hasSizeBetween(5, 15);
    }

    @Override
    public void assign(TopicPartition partition, long from) {
        input = partition;
    }

    @Override
    public @Nullable SourceBatch poll(long timeoutMs) {
        if (isPaused) {
            return null;
        }
        SourceBatch batch = new SourceBatch();
        RecordBatch rows = batch.begin(input, offset);
        rows.keys().addNull();
        rows.values().addBytes(VALUE, 0, VALUE.length);
        rows.endRow(nowMs++, 0);
        batch.end(++offset, VALUE.length);
        return batch;
    }

    @Override
    public boolean hasUndecoded() {
        return !isPaused;
    }

    @Override
    public boolean hasBacklog() {
        return !isPaused;
    }

    @Override
    public void seek(TopicPartition partition, long offset) {}

    @Override
    public boolean isReadToEnd(TopicPartition partition) {
        return false;
    }

    @Override
    public void pause(Set<TopicPartition> partitions) {
        isPaused = partitions.contains(input);
    }

    @Override
    public void wakeup() {}

    @Override
    public void close() {}
}
