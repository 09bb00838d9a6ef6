package io.splashdam.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.storage.Location;
import io.splashdam.s3.Relay;
import io.splashdam.s3.S3Server;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class BucketBackupIT {
    private static final Serde<String> TEXT = Serdes.String();

    private final S3Server server = S3Server.shared();
    private final Location bucket = server.newBucket();
    private Splashdam source;
    private String bootstrap;

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        source = Splashdam.open(directory.resolve("data"));
        bootstrap = source.listen(0);
        source.client().createTopic("t", 1, Map.of());
        write("a");
    }

    @AfterEach
    void stop() {
        source.close();
    }

    @Test
    void aLaterBackupReusesTheNewestOneInTheBucket() throws Exception {
        succeed("backup -b @ --base ~ ~/1");
        write("b");
        assertThat(succeed("backup -b @ --base ~ ~/2")).contains("reused", "to " + bucket + "/2");
        assertThat(run("backup -b @ ~/2").exitCode()).isEqualTo(5);
        for (Location each : S3Server.objects(bucket, "1/.*").values()) {
            each.delete();
        }

        succeed("backup --verify ~/2");
        assertThat(restored("2")).containsExactly("a", "b");
        succeed("restore -b @ --topic t --as copy ~/2");
        assertThat(read(source, "copy")).containsExactly("a", "b");
    }

    @Test
    void anInterruptedBackupOfADirectoryIsRefusedUntilItIsRepeated() throws Exception {
        String backup = "backup --data " + directory.resolve("data") + " ~/1";
        server.relay().setGate(request -> request.matches("PUT .*/manifest") ? 503 : Relay.Gate.PASS);
        assertThat(run(backup).exitCode()).isEqualTo(4);
        server.relay().setAvailable(true);
        assertThat(run("backup --verify ~/1").err()).contains("is not a complete backup");

        succeed(backup);

        assertThat(restored("1")).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backup -b @ gs://b/x",
                "backup -b @ --base gs://b/x ~/1",
                "restore gs://b/x",
                "restore --data gs://b/x ~/1",
                "broker --data gs://b/x",
                "savepoint --application-id a gs://b/x --bootstrap @",
                "rollback --application-id a gs://b/x --bootstrap @",
                "reset --application-id a --embedded gs://b/x"
            })
    void anotherSchemeIsRefusedOnTheCommandLine(String line) {
        expectRefusal(run(line));
    }

    @ParameterizedTest
    @ValueSource(strings = {"source.in.path", "source.in.move.to", "sink.out.directory", "embedded", "state.dir"})
    void anotherSchemeIsRefusedInAPipelineFile(String key) throws IOException {
        Path file = Files.writeString(directory.resolve("copy.properties"), """
        embedded=%1$s/log
        source.in.type=files
        source.in.mode=feed
        source.in.path=%1$s/in
        source.in.topic=lines
        sink.out.type=file
        sink.out.topics=lines
        sink.out.directory=%1$s/out
        """.formatted(directory));

        expectRefusal(run("run " + file + " --set " + key + "=gs://b/x"));
    }

    private static void expectRefusal(CommandRun run) {
        assertThat(run.err()).contains("gs://b/x: the scheme gs is not supported");
        assertThat(run.exitCode()).as("%s", run).isEqualTo(2);
        assertThat(Path.of("gs:")).doesNotExist();
    }

    private List<String> restored(String backup) throws IOException {
        Path data = Files.createTempDirectory(directory, "restored");
        succeed("restore --data " + data + " ~/" + backup);
        try (Splashdam node = Splashdam.open(data)) {
            return read(node, "t");
        }
    }

    private void write(String value) {
        try (var writer = TopicWriter.of(source, "t", TEXT, TEXT)) {
            writer.write("key", value).join();
        }
    }

    private static List<String> read(Splashdam node, String topic) {
        List<String> values = new ArrayList<>();
        TopicReader.forEach(node, topic, TEXT, TEXT, (key, value) -> values.add(value));
        return values;
    }

    /** In the line, {@code @} is the broker and {@code ~} the bucket. */
    private CommandRun run(String line) {
        return CommandRun.of(
                line.replace("@", bootstrap).replace("~", bucket.toString()).split(" "));
    }

    private String succeed(String line) {
        CommandRun run = run(line);
        assertThat(run.exitCode()).as("%s: %s", line, run).isZero();
        return run.out();
    }
}
