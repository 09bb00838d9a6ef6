package io.splashdam.app.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import io.splashdam.shell.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The clock of broker 2 is an hour behind, and it has skipped some states. */
class StateChangesTest {
    @TempDir
    Path directory;

    @BeforeEach
    void writeLogs() throws IOException {
        Files.writeString(directory.resolve("0000000001.txt"), """
                2026-01-01T12:00:00Z 1 10 partition.created a-b-0 x leader=3
                2026-01-01T12:00:01Z 1 20 broker.changed 3 5 state=fenced
                2026-01-01T12:00:01Z 1 20 partition.changed a-b-0 x leader=1 isr=1,2
                2026-01-01T12:00:02Z 1 30 broker.changed 3 5 state=online
                2026-01-01T12:00:03Z 1 40 broker.changed 3 5 state=fenced
                """);
        Files.writeString(directory.resolve("0000000002.txt"), """
                2026-01-01T11:00:01Z 2 25 broker.changed 3 5 state=fenced
                2026-01-01T11:00:01Z 2 25 partition.changed a-b-0 x leader=1 isr=1,2
                2026-01-01T11:00:01Z 2 25 replica.truncated a-b-0 x from=9 to=7
                damaged
                2026-01-01T11:00:02Z 2 35 partition.deleted a-b-1 x\s
                2026-01-01T11:00:04Z 2 50 partition.changed a-b-0 x leader=2 isr=1""");
    }

    @Test
    void changesAreOrderedWithoutClocksAndShownOnce() throws IOException {
        JsonNode result = run("--logs", directory.toString());

        assertThat(result.findValuesAsString("metadata_offset"))
                .containsExactly("10", "20", "20", "25", "30", "35", "40");
        assertThat(result.at("/events/2/logged_by")).hasToString("[1,2]");
        assertThat(result.at("/events/2/details")).hasToString("{\"leader\":1,\"isr\":[1,2]}");
        assertThat(result.at("/warnings/0").asString()).contains("1 unreadable line");
    }

    @Test
    void changesAreFiltered() throws IOException {
        assertThat(run("--topic", "a.*").get("events")).hasSize(4);
        assertThat(run("--topic", "a-b", "--partition", "1").findValuesAsString("event"))
                .containsExactly("partition.deleted");
        assertThat(run("--since", "2026-01-01T12:00:01", "--until", "2026-01-01T12:00:02")
                        .get("events"))
                .hasSize(3);
    }

    private JsonNode run(String... options) throws IOException {
        var command = Stream.of("state-changes", "-o", "json", "--offline", "--logs", directory.toString());
        return Json.read(
                CommandRun.of(Stream.concat(command, Stream.of(options)).toArray(String[]::new))
                        .out());
    }
}
