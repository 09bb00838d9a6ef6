package io.splashdam.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.WholeFiles;
import io.splashdam.connect.topic.TopicSource;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests records that a topic refuses. See https://github.com/jcustenborder/kafka-connect-spooldir/issues/119. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class RefusedRecordsIT {
    private static final ConnectSettings TOLERANT = ConnectSettings.parse(Map.of(
            "errors.tolerance", "all",
            "errors.dead.letter.queue.topic.name", "dead",
            "topic.partitions", "1",
            "topic.config.max.message.bytes", "2000"));

    @Parameter
    boolean isRemote;

    @TempDir
    Path temp;

    private Splashdam splashdam;
    private LogConnection connection;
    private ConnectRunner runner;

    @BeforeEach
    void start() {
        splashdam = Splashdam.open(temp.resolve("data"));
        connection = isRemote ? KafkaCluster.at(splashdam.listen(0), Map.of()) : Embedded.on(splashdam);
        runner = new ConnectRunner("app", connection);
    }

    @AfterEach
    void stop() {
        runner.close();
        connection.close();
        splashdam.close();
    }

    @Test
    void aRowThatOutgrowsTheTopicAsJsonIsABadLine() throws Exception {
        Path file = Files.writeString(temp.resolve("in.csv"), "a\n1\n" + "\0".repeat(200_000) + "\n2\n");
        LogFiles source = LogFiles.of(file).as(CsvLines.of(null));

        runner.source("strict", "others", source, ConnectSettings.defaults());
        runner.source("in", "rows", source, TOLERANT);

        assertThat(awaitRecords("in", 2)).isNullOrEmpty();
        assertThat(awaitRecords("strict", 2))
                .contains("in.csv line 3", "max.message.bytes", "errors.tolerance")
                .doesNotContain("production.exception.handler");
        assertThat(deadLetters(1)).singleElement().asString().startsWith("{\"a\":");
    }

    @Test
    void aRefusedFileIsKept() throws Exception {
        Path inbox = Files.createDirectory(temp.resolve("inbox"));
        Files.writeString(inbox.resolve("a"), "x".repeat(3000));
        Files.writeString(inbox.resolve("b"), "small");
        DataFiles source = DataFiles.feed(inbox)
                .movingTo(inbox.resolve("done"))
                .as(new WholeFiles())
                .withSettleMs(0);

        runner.source("in", "rows", source, TOLERANT);

        assertThat(awaitRecords("in", 1)).isNullOrEmpty();
        await().until(() -> Files.exists(inbox.resolve("done/a")));
    }

    @Test
    void copiesAndSinksContinueAfterRecordsThatNoTopicAccepts() {
        splashdam.client().createTopicIfAbsent("from", 1, Map.of("message.timestamp.after.max.ms", "9000000000000"));
        splashdam.client().createTopicIfAbsent("rows", 1, Map.of("cleanup.policy", "compact"));
        try (var writer = TopicWriter.of(splashdam, "from", Serdes.String(), Serdes.String())) {
            writer.write(new ProducerRecord<>("from", 0, 8_000_000_000_000L, null, "future"))
                    .join();
            writer.write("k".repeat(3000), "two\nlines").join();
        }

        runner.source("in", "rows", new TopicSource(() -> Embedded.on(splashdam), "from"), TOLERANT);
        runner.sink("out", List.of("from"), new FileSink(temp.resolve("out"), "txt", 1000, 0), TOLERANT);

        assertThat(awaitRecords("in", 1)).isNullOrEmpty();
        assertThat(awaitRecords("out", 1)).isNullOrEmpty();
        assertThat(deadLetters(2)).containsExactlyInAnyOrder("future", "two\nlines");
    }

    @Test
    void topicsOfConnectorsAcceptTimesInTheFuture() {
        splashdam.client().createTopicIfAbsent("from", 1, Map.of());
        try (var writer = TopicWriter.of(splashdam, "from", Serdes.String(), Serdes.String())) {
            writer.write("key", "future", 8_000_000_000_000L).join();
        }

        runner.source("in", "rows", new TopicSource(() -> Embedded.on(splashdam), "from"), TOLERANT);

        assertThat(awaitRecords("in", 1)).isNullOrEmpty();
        LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
        assertThat(log.topicSettings("dead")).containsEntry("message.timestamp.after.max.ms", "" + Long.MAX_VALUE);
        assertThat(TopicRecords.values(log, "rows", 1)).containsExactly("future");
    }

    /** Waits until a connector has committed its records or has failed, and returns its error. */
    private String awaitRecords(String name, int count) {
        return await().atMost(Duration.ofSeconds(30))
                .until(() -> runner.status(name), now -> now.records() >= count || now.state() == ConnectorState.FAILED)
                .error();
    }

    private List<String> deadLetters(int count) {
        return TopicRecords.values(Embedded.on(splashdam).unwrap(LogClient.class), "dead", count);
    }
}
