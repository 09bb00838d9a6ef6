package io.splashdam.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.backup.DurableFiles;
import io.splashdam.broker.backup.Progress;
import io.splashdam.broker.backup.remote.Brokers;
import io.splashdam.broker.backup.remote.RemoteBackup;
import io.splashdam.broker.storage.Location;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups through the listener of one broker. {@code BackupRoundsIT} has those of a cluster. */
@Timeout(120)
class RemoteBackupIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final String SEGMENT = "logs/t-0/00000000000000000000.log";
    private static final int BEFORE_RESUME = 3;
    private static final int AFTER_LINK = 5;

    private final List<String> notes = new ArrayList<>();
    private Splashdam source;
    private String bootstrap;

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        source = Splashdam.open(at("data"), Map.of("log.cleaner.backoff.ms", "50"));
        bootstrap = source.listen(0);
        source.client().createTopic("t", 1, Map.of("retention.ms", "123456789"));
        write(source, "t", "a", "b");
    }

    @AfterEach
    void stop() {
        source.close();
    }

    @Test
    void laterBackupSharesWhatIsOldAndOutlivesItsBase() throws Exception {
        succeed("backup -b @ ~/1");
        write(source, "t", "c");
        assertThat(succeed("backup -b @ --base ~ ~/2")).contains("reused");

        assertThat(Files.isSameFile(at("1/" + SEGMENT), at("2/" + SEGMENT))).isTrue();
        assertThat(Files.readString(at("2/manifest"))).startsWith("splashdam-backup 2");
        try (Stream<Path> files = Files.walk(at("2"))) {
            for (Path file : files.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .endsWith("------");
            }
        }
        assertThat(at("data/splashdam-backup-links")).isEmptyDirectory();
        assertThat(restored("1", "t")).containsExactly("a", "b");
        DurableFiles.deleteTree(at("1"));
        assertThat(restored("2", "t")).containsExactly("a", "b", "c");
    }

    @Test
    void recreatedTopicIsNotContinuedFromItsPredecessor() throws Exception {
        succeed("backup -b @ ~/1");
        succeed("topics -b @ --delete --topic t");
        source.client().createTopic("t", 1, Map.of());
        write(source, "t", "x", "y", "z");
        succeed("backup -b @ --base ~/1 ~/2");

        assertThat(restored("1", "t")).containsExactly("a", "b");
        assertThat(restored("2", "t")).containsExactly("x", "y", "z");
    }

    @Test
    void timeInTheFutureIsRestored() {
        try (var writer = TopicWriter.of(source, "t", TEXT, TEXT)) {
            writer.write("key", "future", System.currentTimeMillis() + 7_200_000)
                    .join();
        }
        succeed("backup -b @ ~/1");

        succeed("restore -b @ --topic t --as copy ~/1");

        assertThat(read(source, "copy")).containsExactly("a", "b", "future");
    }

    @Test
    void recordThatFitsOnlyWithZstdIsRestored() {
        // With lz4, random hexadecimal digits keep their size.
        byte[] random = new byte[750_000];
        new Random(1).nextBytes(random);
        String large = HexFormat.of().formatHex(random);
        Map<String, Object> config =
                Map.of("bootstrap.servers", bootstrap, "compression.type", "zstd", "max.request.size", 2 << 20);
        try (var producer = new KafkaProducer<>(config, TEXT.serializer(), TEXT.serializer())) {
            assertThat(producer.send(new ProducerRecord<>("t", "key", large))).succeedsWithin(Duration.ofMinutes(1));
        }
        succeed("backup -b @ ~/1");

        succeed("restore -b @ --topic t --as copy ~/1");

        assertThat(read(source, "copy")).containsExactly("a", "b", large);
        assertThat(succeed("topics -b @ --describe --topic copy"))
                .contains("retention.ms")
                .doesNotContain("max.message.bytes");
    }

    @Test
    void damageIsRefusedAndNotInherited() throws Exception {
        succeed("backup -b @ ~/1");
        byte[] bytes = Files.readAllBytes(at("1/" + SEGMENT));
        bytes[bytes.length - 2] ^= 1;
        Files.write(at("1/" + SEGMENT), bytes);

        for (String line : List.of("backup --verify ~/1", "restore -b @ --topic t --as copy ~/1")) {
            assertThat(run(line).err()).contains(SEGMENT + " is damaged");
        }
        assertThat(succeed("topics -b @ --list")).doesNotContain("copy");
        succeed("backup -b @ --base ~/1 ~/2");
        assertThat(restored("2", "t")).containsExactly("a", "b");
    }

    @Test
    void compactionAndDeletionDuringTheCopyRemoveNothing() throws Exception {
        source.client()
                .createTopic(
                        "table",
                        1,
                        Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
        write(source, "table", "old");
        backUp("1", AFTER_LINK, () -> {
            succeed("topics -b @ --delete --topic t");
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
                write(source, "table", "new");
                return !read(source, "table").contains("old");
            });
        });

        assertThat(restored("1", "table")).containsExactly("old");
        assertThat(restored("1", "t")).containsExactly("a", "b");
    }

    @Test
    void writeWaitsUntilThePauseExpiresAndThatCutIsDiscarded() throws Exception {
        backUp("1", BEFORE_RESUME, () -> write(source, "t", "c"));

        assertThat(notes.get(0)).contains("trying again", "did not pause");
        assertThat(restored("1", "t")).containsExactly("a", "b", "c");
    }

    @Test
    void backupContinuesAfterAFailureAtEachRequest() throws Exception {
        succeed("backup -b @ ~/1");
        for (int request = 1; !Files.exists(at("2")); request++) {
            write(source, "t", "v" + request);
            try {
                backUp("2", request, () -> {
                    throw new CancellationException();
                });
            } catch (CancellationException e) {
                assertThat(run("backup --verify ~/2.incomplete").exitCode()).isEqualTo(3);
                succeed("backup --verify ~/1");
            }
        }
        assertThat(restored("2", "t")).isEqualTo(read(source, "t"));
    }

    @Test
    void topicIsRestoredOnceWithItsSettingsAndWithoutDeletedRecords() throws Exception {
        succeed("delete-records -b @ --offset-json-file "
                + Files.writeString(
                        at("offsets.json"),
                        "{\"version\":1,\"partitions\":[{\"topic\":\"t\",\"partition\":0,\"offset\":1}]}"));
        succeed("backup -b @ ~/1");
        write(source, "t", "c", "d");
        succeed("backup -b @ --base ~ ~/2");
        assertThat(run("restore -b @ --topic t ~/2").exitCode()).isEqualTo(5);
        assertThat(run("restore -b @ --topic other ~/2").exitCode()).isEqualTo(3);
        succeed("topics -b @ --delete --topic t");

        // The first backup leaves what an interrupted restore of the second would.
        for (String backup : List.of("1", "2", "2")) {
            succeed("restore -b @ --topic t ~/" + backup);
        }

        assertThat(read(source, "t")).containsExactly("b", "c", "d");
        assertThat(Broker.of(source).image().topic("t").configs())
                .isEqualTo(Map.of("retention.ms", "123456789", "message.timestamp.after.max.ms", "" + Long.MAX_VALUE));
    }

    @Test
    void sourceOfARestoredTopicDoesNotRepeatItsRecords() throws Exception {
        copyLines("1\n2\n");
        succeed("backup -b @ ~/1");
        succeed("topics -b @ --delete --topic lines");

        succeed("restore -b @ --topic lines ~/1");
        copyLines("3\n");

        assertThat(read(source, "lines")).containsExactly("1", "2", "3");
    }

    private void copyLines(String added) throws Exception {
        Path file = Files.writeString(at("lines.txt"), added, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        try (var pipeline =
                Pipeline.builder("copy").source("lines", LogFiles.of(file)).build(Embedded.on(source))) {
            pipeline.run(new RunOptions().closeWindows());
        }
    }

    @Test
    void settingsOfAnExistingEmptyTopicDoNotApplyToTheCopy() {
        succeed("backup -b @ ~/1");
        source.client().createTopic("empty", 1, Map.of("message.timestamp.before.max.ms", "0"));

        succeed("restore -b @ --topic t --as empty ~/1");

        assertThat(read(source, "empty")).containsExactly("a", "b");
    }

    @Test
    void storesOfTheLostHistoryAreDiscardedEvenIfTheChangelogHasPassedThem() throws Exception {
        concatenate(source, "state");
        succeed("backup -b @ ~/1");
        write(source, "t", "lost");
        concatenate(source, "state");
        succeed("restore --data ~/restored ~/1");

        try (Splashdam restored = Splashdam.open(at("restored"))) {
            write(restored, "t", "c");
            concatenate(restored, "other-state");
            write(restored, "t", "d");
            assertThat(concatenate(restored, "state")).isEqualTo("abcd");
        }
    }

    private String concatenate(Splashdam node, String state) throws InterruptedException {
        var builder = new StreamsBuilder();
        builder.stream("t", Consumed.with(TEXT, TEXT))
                .groupByKey()
                .reduce(String::concat)
                .toStream()
                .to("all", Produced.with(TEXT, TEXT));
        var config = StreamsConfig.of("app").with("state.dir", at(state)).with("create.missing.topics", true);
        try (var app = new KafkaStreams(builder.build(), config, Embedded.on(node))) {
            app.start();
            assertThat(app.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }
        return TopicReader.latest(node, "all", TEXT, TEXT).get("key");
    }

    /** Runs an action before the request with a number, which counts from 1. */
    private void backUp(String name, int number, Runnable action) throws IOException {
        try (var network = new NetworkBrokers(ConnectOptions.to(bootstrap, Map.of()), new TimeoutOption())) {
            var disturbed = new Brokers() {
                private int requests;

                @Override
                public Set<Integer> online() {
                    return network.online();
                }

                @Override
                public byte[] call(int broker, byte[] request) throws Brokers.RetriableException {
                    if (++requests == number) {
                        action.run();
                    }
                    return network.call(broker, request);
                }
            };
            RemoteBackup.take(disturbed, Location.of(at(name)), Location.of(directory), new Progress() {
                @Override
                public void copied(long bytes, long totalBytes) {}

                @Override
                public void note(String line) {
                    notes.add(line);
                }
            });
        }
    }

    private List<String> restored(String backup, String topic) throws IOException {
        Path data = Files.createTempDirectory(directory, "restored");
        succeed("restore --data " + data + " ~/" + backup);
        try (Splashdam node = Splashdam.open(data)) {
            return read(node, topic);
        }
    }

    private static void write(Splashdam node, String topic, String... values) {
        try (var writer = TopicWriter.of(node, topic, TEXT, TEXT)) {
            for (String value : values) {
                var _ = writer.write("key", value);
                writer.flush();
            }
        }
    }

    private static List<String> read(Splashdam node, String topic) {
        List<String> values = new ArrayList<>();
        TopicReader.forEach(node, topic, TEXT, TEXT, (key, value) -> values.add(value));
        return values;
    }

    /** In the line, {@code @} is the broker and {@code ~} the directory of the test. */
    private CommandRun run(String line) {
        return CommandRun.of(
                line.replace("@", bootstrap).replace("~", directory.toString()).split(" "));
    }

    private String succeed(String line) {
        CommandRun run = run(line);
        assertThat(run.exitCode()).as("%s: %s", line, run).isZero();
        return run.out();
    }

    private Path at(String name) {
        return directory.resolve(name);
    }
}
