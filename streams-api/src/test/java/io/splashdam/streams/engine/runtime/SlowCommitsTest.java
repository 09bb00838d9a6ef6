package io.splashdam.streams.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.testing.MemoryLog;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a real engine behind an endless backlog. Each record takes a millisecond of a simulated clock. */
class SlowCommitsTest implements RecordSource {
    private static final int INTERVAL_MS = 100;
    private final MemoryLog log = new MemoryLog(1);
    private final List<Long> committed = new ArrayList<>();
    private TopicPartition input;
    private long nowMs;
    private long offset;

    /** Kafka Streams processes records for one interval between two commits, and none during a commit. */
    @ParameterizedTest
    @CsvSource({"50, 50", "500, 500", "50, 0", "500, 0", "500, 10", "5000, 500"})
    void eachCommitIsFollowedByAWholeIntervalOfProcessing(int delayMs, int overlapMs) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in").to("out");
        var serdes = new DefaultSerdes(Serdes.String(), Serdes.String());
        var application = new SimulatedThread.Application(
                "app",
                builder.build().unwrap(ProcessorTopology.class),
                ExchangeMode.LOCAL,
                serdes,
                1 << 20,
                1 << 20,
                INTERVAL_MS);
        var ports = new SimulatedThread.Ports(
                log,
                this,
                delayed(delayMs, overlapMs),
                (task, specs) -> new MemoryBackend(0),
                Runnable::run,
                () -> Instant.ofEpochMilli(nowMs),
                () -> {});
        SimulatedThread thread = new SimulatedThread(application, application.plan(log), ports);
        thread.startGroup(0);

        while (committed.size() < 5) {
            thread.runCycle(true);
        }
        thread.close();

        for (int i = 1; i < committed.size(); i++) {
            assertThat(committed.get(i) - committed.get(i - 1)).isGreaterThanOrEqualTo(INTERVAL_MS + overlapMs);
        }
    }

    /** @param overlapMs after this time the thread waits for the commit, as it does for a slow producer */
    private OutputTransaction delayed(int delayMs, int overlapMs) {
        OutputTransaction real = log.transaction("app", "0", ProcessingGuarantee.EXACTLY_ONCE);
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (!method.getName().equals("beginCommit")) {
                return method.invoke(real, arguments);
            }
            Map<TopicPartition, Long> written = real.commit();
            committed.add(log.committedOffsets("app").get(input));
            long begunMs = nowMs;
            return new OutputTransaction.PendingCommit() {
                @Override
                public boolean isComplete() {
                    return nowMs >= begunMs + overlapMs;
                }

                @Override
                public Map<TopicPartition, Long> await() {
                    nowMs = Math.max(nowMs, begunMs + delayMs);
                    return written;
                }
            };
        };
        return (OutputTransaction)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {OutputTransaction.class}, handler);
    }

    @Override
    public void assign(TopicPartition partition, long from) {
        input = partition;
    }

    @Override
    public SourceBatch poll(long timeoutMs) {
        SourceBatch batch = new SourceBatch();
        RecordBatch rows = batch.begin(input, offset);
        rows.keys().addBytes(new byte[1], 0, 1);
        rows.values().addBytes(new byte[1], 0, 1);
        rows.endRow(nowMs++, 0);
        batch.end(++offset, 1);
        return batch;
    }

    @Override
    public void seek(TopicPartition partition, long offset) {}

    @Override
    public boolean isReadToEnd(TopicPartition partition) {
        return false;
    }

    @Override
    public void pause(Set<TopicPartition> partitions) {}

    @Override
    public void wakeup() {}

    @Override
    public void close() {}
}
