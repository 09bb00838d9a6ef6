package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.internal.graph.PipelineConnectors;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PipelineConnectorsIT {
    @TempDir
    Path temp;

    private static void start(ConnectRunner runner, String... lines) {
        for (var each : PipelineConnectors.parse(definitions(lines))) {
            if (each.isSource()) {
                runner.source(each.name(), each.topic(), each.source(), each.settings());
            } else {
                runner.sink(each.name(), each.topics(), each.sink(), each.settings());
            }
        }
    }

    private static Map<String, String> definitions(String... lines) {
        Map<String, String> definitions = new LinkedHashMap<>();
        for (String line : lines) {
            definitions.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
        }
        return definitions;
    }

    @Test
    void aFileIsCopiedByDefinitions() throws Exception {
        Path input = Files.writeString(temp.resolve("in.csv"), "id,name\n1,Ann\n2,Bob\n");
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                ConnectRunner runner = new ConnectRunner("app", Embedded.on(splashdam))) {
            splashdam.client().createTopic("people", 1, Map.of());
            start(
                    runner,
                    "sink.out.type=file",
                    "sink.out.topics=people",
                    "sink.out.directory=" + temp.resolve("out"),
                    "source.in.type=log",
                    "source.in.path=" + input,
                    "source.in.format=csv",
                    "source.in.key=id",
                    "source.in.topic=people",
                    "source.in.topic.partitions=1");
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> runner.status("out").records() == 2);
        }
        try (var files = Files.list(temp.resolve("out"))) {
            List<String> lines = new ArrayList<>();
            for (Path file : files.filter(each -> each.toString().endsWith(".txt"))
                    .sorted()
                    .toList()) {
                lines.addAll(Files.readAllLines(file));
            }
            assertThat(lines).containsExactly("{\"id\":\"1\",\"name\":\"Ann\"}", "{\"id\":\"2\",\"name\":\"Bob\"}");
        }
    }

    @Test
    void failureIsReportedInOneLine() {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                ConnectRunner runner = new ConnectRunner("app", Embedded.on(splashdam))) {
            start(
                    runner,
                    "source.in.type=log",
                    "source.in.path=" + temp.resolve("none"),
                    "source.in.once=true",
                    "source.in.topic=t");
            await().atMost(Duration.ofSeconds(20))
                    .untilAsserted(() -> assertThat(runner.failure())
                            .hasMessage(
                                    "in: there is no file " + temp.resolve("none") + "; name one that can be read"));
            assertThat(runner.status()).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "source.in=x | source.in: expected source.NAME.KEY",
                "source.in.topic=t | source.in.type is missing",
                "source.in.type=log;source.in.topic=t | source.in.path is missing",
                "source.in.type=file;source.in.topic=t | source.in.type=file: expected files or log. Use files for data"
                        + " files, which may be corrected or replaced. Use log for a log file, which only grows and is rotated",
                "source.in.type=fil;source.in.topic=t | source.in.type=fil: expected files, log, jdbc, topic or http",
                "source.in.type=log;source.in.topic=t;source.in.path=p;source.in.paht=q | source.in.paht is not a"
                        + " known setting; expected one of charset, csv.escape.formulas, csv.locale, csv.locale.columns, csv.names,"
                        + " csv.null.padding, csv.nullstr, csv.separator, csv.skip, format, key, max.record.bytes, path,"
                        + " rotated.files, rotation.wait.ms, topic, type",
                "source.in.type=log;source.in.topic=t;source.in.path=p;source.in.once=yes | source.in.once=yes:"
                        + " expected true or false",
                "source.in.type=log;source.in.topic=t;source.in.path=p;source.in.errors.tolerance=some |"
                        + " source.in.errors.tolerance=some: expected none or all",
                "source.in.type=log;source.in.topic=t;source.in.path=${env:SPLASHDAM_NOT_SET} | source.in.path: the"
                        + " environment variable SPLASHDAM_NOT_SET is not set",
                "source.in.type=jdbc;source.in.topic=t;source.in.url=jdbc:h2:mem:x;source.in.table=t;source.in.incrementing=i;source.in.db.timezone=Mars"
                        + " | source.in.db.timezone=Mars: expected a time zone such as Europe/Berlin, UTC or +02:00",
                "sink.out.type=file;sink.out.directory=d | sink.out.topics is missing",
                "sink.out.type=http;sink.out.topics=t;sink.out.url=x | sink.out.url=x: expected http://host/… or"
                        + " https://host/…",
                "sink.out.type=jdbc;sink.out.topics=t;sink.out.url=jdbc:h2:mem:x;sink.out.table=t;sink.out.columns=a;"
                        + "sink.out.key.columns=b | sink.out.key.columns=[b]: expected only columns of [a]"
            })
    void whatMakesNoSenseIsOneLine(String lines, String message) {
        try (Splashdam splashdam = Splashdam.inMemory();
                ConnectRunner runner = new ConnectRunner("app", Embedded.on(splashdam))) {
            assertThatThrownBy(() -> start(runner, lines.split(";")))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage(message);
        }
    }
}
