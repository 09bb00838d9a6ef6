package io.splashdam.app.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that old events survive retention as results and as restored records, and that their readers continue. */
@Timeout(120)
class RestoredTopicIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final long OLD_MS = Instant.parse("2024-03-01T00:00:00Z").toEpochMilli();

    private Splashdam broker;
    private String bootstrap;

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        broker = Splashdam.open(directory.resolve("data"), Map.of("log.retention.check.interval.ms", "20"));
        bootstrap = broker.listen(0);
        broker.client().createTopic("in", 1, Map.of("retention.ms", "-1"));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void resultsOfOldEventsDoNotExpireAtOnce() throws Exception {
        write(broker, "in", "a", "b");
        copy();

        awaitRetention();

        assertThat(read("copy")).containsExactly("a", "b");
    }

    @Test
    void resultsExpireAWeekAfterTheyWereWritten() throws Exception {
        write(broker, "in", "a", "b");
        copy();
        Path segment = directory.resolve("data/logs/copy-0/00000000000000000000.log");

        Files.setLastModifiedTime(segment, FileTime.from(Instant.now().minus(Duration.ofDays(8))));

        await().atMost(Duration.ofSeconds(20))
                .until(() -> Broker.of(broker).client().beginningOffset("copy", 0) >= 2);
    }

    @Test
    void restoredRecordsDoNotExpireAtOnce() throws Exception {
        try (Splashdam lost = Splashdam.open(directory.resolve("lost"))) {
            lost.client().createTopic("plain", 1, Map.of());
            write(lost, "plain", "a", "b");
            succeed("backup -b " + lost.listen(0) + " ~/1");
        }

        succeed("restore -b @ --topic plain ~/1");
        awaitRetention();

        assertThat(read("plain")).containsExactly("a", "b");
    }

    @Test
    void anApplicationContinuesOnARestoredInput() throws Exception {
        write(broker, "in", "a", "b");
        concatenate();
        succeed("backup -b @ ~/1");
        write(broker, "in", "c");
        concatenate();
        deleteAndRestoreInput();
        write(broker, "in", "d");

        assertThat(concatenate()).isEqualTo("abcd");
        assertThat(read("copy")).containsExactly("a", "b", "c", "d");
    }

    @Test
    void anApplicationThatWasBehindTheBackupNeedsItsOffset() throws Exception {
        write(broker, "in", "a", "b");
        copy();
        write(broker, "in", "c");
        Broker.of(broker).client().deleteRecordsBefore("in", 0, 1).join();
        succeed("backup -b @ ~/1");

        assertThat(deleteAndRestoreInput()).contains("p-app", "--topic in:0 --to-offset 1");
        assertThatThrownBy(this::copy).hasMessageContaining("which it has read before");

        succeed("groups -b @ --reset-offsets --group p-app --topic in:0 --to-offset 1 --execute");
        copy();
        assertThat(read("copy")).containsExactly("a", "b", "c");
    }

    private String deleteAndRestoreInput() {
        succeed("topics -b @ --delete --topic in");
        return succeed("restore -b @ --topic in ~/1");
    }

    /** Writes no transaction markers, whose present time would keep the segment that they happen to be in. */
    private void copy() throws InterruptedException {
        try (Pipeline pipeline = Pipeline.builder("p")
                .set("state.dir", directory.resolve("state"))
                .set("app.app.processing.guarantee", "at_least_once")
                .application(
                        "app",
                        builder ->
                                builder.stream("in", Consumed.with(TEXT, TEXT)).to("copy", Produced.with(TEXT, TEXT)))
                .build(Embedded.on(broker))) {
            pipeline.run(new RunOptions().closeWindows());
        }
    }

    private String concatenate() throws InterruptedException {
        try (Pipeline pipeline = Pipeline.builder("p")
                .set("state.dir", directory.resolve("state"))
                .application("app", builder -> {
                    var in = builder.stream("in", Consumed.with(TEXT, TEXT));
                    in.to("copy", Produced.with(TEXT, TEXT));
                    in.groupByKey().reduce(String::concat).toStream().to("all", Produced.with(TEXT, TEXT));
                })
                .build(Embedded.on(broker))) {
            pipeline.run(new RunOptions().closeWindows());
        }
        return TopicReader.latest(broker, "all", TEXT, TEXT).get("key");
    }

    /** Waits until a topic with the default settings has lost an old record, as in Kafka. */
    private void awaitRetention() {
        broker.client().createTopic("control", 1, Map.of());
        for (long end = 1; end <= 2; end++) {
            write(broker, "control", "old");
            long expected = end;
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Broker.of(broker).client().beginningOffset("control", 0) == expected);
        }
    }

    private static void write(Splashdam node, String topic, String... values) {
        try (var writer = TopicWriter.of(node, topic, TEXT, TEXT)) {
            List.of(values).forEach(value -> writer.write("key", value, OLD_MS).join());
        }
    }

    private List<String> read(String topic) {
        List<String> values = new ArrayList<>();
        TopicReader.forEach(broker, topic, TEXT, TEXT, (key, value) -> values.add(value));
        return values;
    }

    /** Returns the notes of a command, in which @ stands for the broker and ~ for the directory. */
    private String succeed(String line) {
        CommandRun run = CommandRun.of(
                line.replace("@", bootstrap).replace("~", directory.toString()).split(" "));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.err();
    }
}
