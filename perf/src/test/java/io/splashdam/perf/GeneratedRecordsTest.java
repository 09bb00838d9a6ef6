package io.splashdam.perf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs {@code perf produce}, and checks the records that it has left in the topic. */
class GeneratedRecordsTest {
    private static Splashdam broker;
    private static String bootstrap;

    @TempDir
    Path directory;

    /** A record in the topic, and the properties of its batch. */
    private record Stored(
            int partition,
            String key,
            String value,
            Compression compression,
            boolean isTransactional,
            int batchRecords) {}

    @BeforeAll
    static void start() {
        broker = Splashdam.inMemory();
        bootstrap = " --bootstrap " + broker.listen(0);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void bothClientsSendTheSameRecordsToTheSamePartitions() throws Exception {
        String load = "produce --topic same --keep --records 900 --keys zipf --record-size 10-50 --producers 2"
                + " --compression-type gzip";

        run(load + bootstrap);
        run(load + " --embedded " + directory);

        try (var embedded = Splashdam.open(directory, Map.of())) {
            List<Stored> records = stored(embedded, "same");
            assertThat(records).hasSize(900).allMatch(record -> record.compression() == Compression.GZIP);
            assertThat(records.stream().map(record -> record.value().length()))
                    .contains(10, 50)
                    .allMatch(bytes -> bytes >= 10 && bytes <= 50);
            assertThat(placed(stored(broker, "same"))).isEqualTo(placed(records));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void requestsHaveTheRequestedNumberOfRecords(int count) throws Exception {
        JsonNode figures = run("produce --keep --record-size 200 --acks 1 --records-per-request " + count
                + " --records " + 200 * count + " --topic by-" + count + bootstrap);

        assertThat(figures.get("records_per_request").asDouble()).isCloseTo(count, withinPercentage(5));
        assertThat(stored(broker, "by-" + count)).allMatch(record -> record.batchRecords() == count);
    }

    @Test
    void payloadsAreSentInTransactionsAndConsumedWithoutTheMarkers() throws Exception {
        Path payloads = Files.writeString(directory.resolve("payloads"), "first\r\n\nsecond");

        run("produce --topic lines --keep --records 300 --transaction-ms 5 --payload-file " + payloads + bootstrap);

        List<Stored> records = stored(broker, "lines");
        assertThat(records).hasSize(300).allMatch(Stored::isTransactional);
        assertThat(records.stream().map(Stored::value)).containsOnly("first", "second");
        JsonNode consumed =
                run("consume --topic lines --max-poll-records 7 --set isolation.level=read_committed" + bootstrap);
        assertThat(consumed.get("records").asLong()).isEqualTo(300);
    }

    @Test
    void aClosedLoopWaitsForEachAcknowledgement() throws Exception {
        run("produce --topic closed --keep --records 50 --in-flight 1 --linger-ms 1" + bootstrap);

        assertThat(stored(broker, "closed")).hasSize(50).allMatch(record -> record.batchRecords() == 1);
    }

    @Test
    void recordsWithoutAcksAreAwaitedAndThePercentilesCoverAllRuns() throws Exception {
        Path percentiles = directory.resolve("latency.hgrm");

        run("produce --topic unacked --keep --records 400 --acks 0 --runs 2 --hgrm " + percentiles + bootstrap);

        assertThat(stored(broker, "unacked")).hasSize(800);
        assertThat(percentiles).content().contains("Percentile").containsPattern("Total count += +800]");
    }

    private static JsonNode run(String commandLine) throws Exception {
        return LoadsIT.lastLine((commandLine + " --warmup 0 -o json").split(" "));
    }

    private static List<String> placed(List<Stored> records) {
        return records.stream()
                .map(record -> record.partition() + " " + record.key() + " " + record.value())
                .sorted()
                .toList();
    }

    private static List<Stored> stored(Splashdam from, String topic) {
        List<Stored> records = new ArrayList<>();
        for (int partition = 0; partition < from.client().partitionCount(topic); partition++) {
            try (LocalReader reader = Broker.of(from).client().reader(topic, partition, 0)) {
                while (!reader.isAtEnd()) {
                    addAll(partition, reader.poll(1 << 20, 0), records);
                }
            }
        }
        return records;
    }

    private static void addAll(int partition, ByteBuffer batches, List<Stored> records) {
        var batch = new BatchView();
        var cursor = new RecordCursor();
        for (int at = 0; batch.wrap(batches, at).isComplete(); at += batch.sizeBytes()) {
            cursor.open(batch);
            while (!batch.isControl() && cursor.next()) {
                RecordView record = cursor.record();
                records.add(new Stored(
                        partition,
                        text(record.buffer(), record.keyPosition(), record.keyBytes()),
                        text(record.buffer(), record.valuePosition(), record.valueBytes()),
                        Compression.of(batch.compressionId()),
                        batch.isTransactional(),
                        batch.count()));
            }
        }
    }

    private static String text(ByteBuffer buffer, int position, int bytes) {
        return bytes < 0
                ? ""
                : StandardCharsets.UTF_8.decode(buffer.slice(position, bytes)).toString();
    }
}
