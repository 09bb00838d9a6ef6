package io.splashdam.pipeline.internal.preview;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.internal.preview.Invoices.Rule;
import io.splashdam.shell.Json;
import io.splashdam.streams.embedded.Embedded;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Uses the command as a program has it, on a data directory whose service is running, and then stopped. */
@Timeout(120)
class PreviewCommandIT {
    @TempDir
    Path temp;

    private record Output(int exitCode, String out, String err) {}

    @Test
    void aProgramShowsAndProvesItsDifferences() throws Exception {
        Path directory = Files.createDirectory(temp.resolve("preview"));
        List<String> expected;
        try (Splashdam broker = Splashdam.open(temp.resolve("data"));
                var invoices = new Invoices(broker.listen(0));
                Pipeline live = Rule.LIVE.pipeline().build(Embedded.on(broker))) {
            live.serve();
            invoices.write(10);
            assertThat(live.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            expected = invoices.differences();

            Output same = preview(Rule.LIVE, "--expect-same", "-o", "json");

            assertThat(same.exitCode).as(same.err).isZero();
            assertThat(preview(Rule.LIVE, "--expect-same").err).contains("replaying");
            assertThat(same.err).contains("copying invoices", "replaying", "comparing scores");
            assertThat(Json.read(same.out).at("/topics/1/counts/same").asLong()).isEqualTo(invoices.count("live"));
        }

        Map<Path, FileTime> liveFiles = timesOf(temp.resolve("data"));

        // The preview of other code starts again, but it must keep the user's file.
        Path file = directory.resolve("differences.jsonl");
        Output changed = preview(Rule.CHANGED, "--expect-same", "--differences", file.toString());

        assertThat(timesOf(temp.resolve("data"))).isEqualTo(liveFiles);
        assertThat(changed.exitCode).as(changed.err).isOne();
        assertThat(changed.err).contains("expected the same results, but found " + expected.size() + " differences");
        assertThat(changed.out)
                .startsWith("TOPIC   COMPARED  LIVE  CANDIDATE  SAME  CHANGED  NEW  GONE\n")
                .contains("scores, changed fields: risk (")
                .containsPattern("scores, changed: c\\d+  .*risk \\d+ -> \\d+\n");
        assertThat(linesOf(file)).containsExactlyInAnyOrderElementsOf(expected);
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("replay"))))
                    .isEqualTo("rwx------");
        }

        assertThat(execute(
                                Rule.CHANGED,
                                "plan",
                                "--embedded",
                                temp.resolve("data").toString())
                        .out)
                .contains("To see first which results would change, use this program's `preview`.");
        assertThat(preview(Rule.CHANGED, "--key", "alarms=number").err)
                .contains(
                        "--key alarms=FIELD,...: expected one of the topics with results, which are [alerts, scores]");
        for (Path wrong : List.of(directory, directory.resolve("replay"))) {
            for (Output refused : List.of(
                    execute(Rule.CHANGED, "run", "--embedded", wrong.toString(), "--set", "console=off"),
                    execute(
                            Rule.LIVE,
                            "preview",
                            "--embedded",
                            wrong.toString(),
                            "--directory",
                            directory.toString()))) {
                assertThat(refused.exitCode).as(refused.err).isEqualTo(5);
                assertThat(refused.err).containsPattern("is the (log|directory) of a preview");
            }
        }
    }

    private static Map<Path, FileTime> timesOf(Path directory) throws IOException {
        Map<Path, FileTime> times = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                times.put(path, Files.getLastModifiedTime(path));
            }
        }
        return times;
    }

    private static List<String> linesOf(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            JsonNode change = Json.read(line);
            lines.add(String.join(
                    " ",
                    change.get("topic").asString(),
                    change.get("kind").asString(),
                    change.get("key").asString(),
                    risk(change.get("live")),
                    risk(change.get("candidate"))));
        }
        return lines;
    }

    private static String risk(JsonNode value) throws IOException {
        return value.isNull() ? "-" : Json.read(value.asString()).path("risk").asString("-");
    }

    private Output preview(Rule rule, String... options) {
        List<String> words = new ArrayList<>(List.of(
                "preview",
                "--embedded",
                temp.resolve("data").toString(),
                "--directory",
                temp.resolve("preview").toString()));
        words.addAll(List.of(options));
        return execute(rule, words.toArray(String[]::new));
    }

    private static Output execute(Rule rule, String... words) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int exitCode =
                rule.pipeline().execute(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), words);
        return new Output(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }
}
