package io.splashdam.tests.streams.differential;

import io.splashdam.streams.ArrivalDriver;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TestInputTopic;
import io.splashdam.streams.TestOutputTopic;
import io.splashdam.streams.Topology;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.LogAndContinueExceptionHandler;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.errors.LogAndContinueProductionExceptionHandler;
import io.splashdam.streams.test.TestRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.Serdes;

/** Runs a case with Splashdam. */
final class SplashdamRun {
    private final Topology topology;
    private long dropped;
    private final ExceptionHandlers handlers;

    SplashdamRun(Case of) {
        handlers = of.isContinuing()
                ? new ExceptionHandlers(
                        new LogAndContinueExceptionHandler(),
                        new LogAndContinueProcessingExceptionHandler(),
                        new LogAndContinueProductionExceptionHandler(),
                        Case.DEAD_LETTERS)
                : ExceptionHandlers.failing();
        topology = of.splashdam().apply(new StreamsBuilder());
    }

    long dropped() {
        return dropped;
    }

    ExceptionHandlers handlers() {
        return handlers;
    }

    Topology topology() {
        return topology;
    }

    Map<String, List<String>> run(List<Inputs.Step> steps, Collection<String> inputTopics) {
        try (TopologyTestDriver driver = ArrivalDriver.of(topology, handlers)) {
            Map<String, TestInputTopic<String, String>> inputs = new TreeMap<>();
            inputTopics.forEach(
                    topic -> inputs.put(topic, driver.createInputTopic(topic, Serdes.String(), Serdes.String())));
            for (Inputs.Step step : steps) {
                List<Header> headers = new ArrayList<>();
                for (String header : step.headers()) {
                    String[] parts = header.split("=");
                    headers.add(new RecordHeader(parts[0], parts[1].getBytes(StandardCharsets.UTF_8)));
                }
                inputs.get(step.topic()).pipeInput(step.key(), step.value(), step.timestampMs(), headers);
                if (step.wallClockMs() > 0) {
                    driver.advanceWallClockTime(Duration.ofMillis(step.wallClockMs()));
                }
            }
            dropped = driver.droppedRecords();
            Map<String, List<String>> written = new TreeMap<>();
            for (String topic : driver.producedTopicNames()) {
                if (!Oracle.isInternal(topic)) {
                    written.put(topic, records(driver, topic));
                }
            }
            return written;
        }
    }

    private static List<String> records(TopologyTestDriver driver, String topic) {
        TestOutputTopic<byte[], byte[]> output =
                driver.createOutputTopic(topic, Serdes.ByteArray(), Serdes.ByteArray());
        List<String> records = new ArrayList<>();
        while (!output.isEmpty()) {
            TestRecord<byte[], byte[]> record = output.readRecord();
            List<String> headers = new ArrayList<>();
            record.headers().forEach(header -> Oracle.addHeader(headers, header.key(), header.value()));
            records.add(Oracle.line(record.key(), record.value(), record.timestamp(), headers));
        }
        return records;
    }
}
