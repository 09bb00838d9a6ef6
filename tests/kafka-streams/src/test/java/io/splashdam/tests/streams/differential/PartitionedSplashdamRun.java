package io.splashdam.tests.streams.differential;

import io.splashdam.streams.ArrivalDriver;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.testing.PartitionedDriver;
import io.splashdam.streams.engine.testing.PartitionedDriver.Piped;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/** Runs a case with Splashdam and several partitions. */
final class PartitionedSplashdamRun implements AutoCloseable {
    private final PartitionedDriver driver;
    private final int partitions;
    private final Map<String, List<String>> written = new TreeMap<>();

    /** The number of records seen in each partition. */
    private final Map<String, Integer> seen = new HashMap<>();

    private long nowMs;

    PartitionedSplashdamRun(SplashdamRun of, int partitions, ExchangeMode exchange, Random chance) {
        this.partitions = partitions;
        this.driver =
                new PartitionedDriver(of.topology(), ArrivalDriver.SERDES, partitions, exchange, of.handlers(), chance);
    }

    void pipe(Partitioned.Turn turn) {
        List<Piped> records = new ArrayList<>();
        for (Inputs.Step step : turn.steps()) {
            List<Header> headers = new ArrayList<>();
            for (String header : step.headers()) {
                String[] parts = header.split("=");
                headers.add(new RecordHeader(parts[0], parts[1].getBytes(StandardCharsets.UTF_8)));
            }
            records.add(new Piped(bytes(step.key()), bytes(step.value()), step.timestampMs(), headers));
        }
        for (int i = 0; i < partitions; i++) {
            // Collects the records that the topology wrote to this partition before.
            collect(turn.topic(), i, false);
        }
        driver.pipe(turn.topic(), turn.partition(), records);
        seen.merge(turn.topic() + "/" + turn.partition(), records.size(), Integer::sum);
        collect();
        if (turn.wallClockMs() > 0) {
            nowMs += turn.wallClockMs();
            driver.advanceWallClock(nowMs);
            collect();
        }
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private void collect() {
        for (String topic : driver.producedTopics()) {
            for (int i = 0; i < partitions && !Oracle.isInternal(topic); i++) {
                collect(topic, i, true);
            }
        }
    }

    private void collect(String topic, int partition, boolean isOutput) {
        int from = seen.getOrDefault(topic + "/" + partition, 0);
        List<Piped> records = driver.records(topic, partition, from);
        seen.put(topic + "/" + partition, from + records.size());
        for (Piped record : records) {
            List<String> headers = new ArrayList<>();
            record.headers().forEach(header -> Partitioned.addHeader(headers, header.key(), header.value()));
            if (isOutput) {
                written.computeIfAbsent(Partitioned.place(topic, partition, record.key()), any -> new ArrayList<>())
                        .add(Oracle.line(record.key(), record.value(), record.timestampMs(), headers));
            }
        }
    }

    long dropped() {
        return driver.droppedRecords();
    }

    Map<String, List<String>> written() {
        return written;
    }

    @Override
    public void close() {
        driver.close();
    }
}
