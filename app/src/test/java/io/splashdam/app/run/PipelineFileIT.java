package io.splashdam.app.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.TimeLapse;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs pipeline files with an embedded broker. */
class PipelineFileIT {
    @TempDir
    Path temp;

    private CommandRun run(String lines) throws IOException {
        String file = TestPipelines.file(temp, lines.split(" "));
        return CommandRun.of("run", file, "--embedded", temp.resolve("data").toString(), "--close-windows");
    }

    private void succeed(String lines) throws IOException {
        CommandRun run = run(lines);
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).containsPattern("(?m)^source.in: (\\d+ read|nothing new)");
    }

    private void inspect(Consumer<LogClient> assertions) {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            assertions.accept(Embedded.on(splashdam).unwrap(LogClient.class));
        }
    }

    /** The names and steps are in the wrong order. In the second case, the applications form a cycle. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a>hours:per.minute:result b>minutes:raw:per.minute",
                "a>hours:copied:result,minutes:raw:per.minute b>copy:per.minute:copied",
                "a>hours:copied:result b>copy:per.minute:copied c>delay:raw:per.minute"
            })
    void windowsAreClosedStageByStage(String applications) throws IOException {
        TestPipelines.appendMinutes(temp, 0, 90);
        String lines = applications + " topic.raw.partitions=3 topic.per.minute.retention.ms=7d";

        succeed(lines);
        succeed(lines);

        assertThat(TestPipelines.results(temp)).containsExactlyInAnyOrderElementsOf(TestPipelines.sumsOfHours(90));
    }

    @Test
    void anAppendedRecordOfTheLastWindowIsCountedByTheNextRun() throws IOException {
        String file = TestPipelines.file(temp, "a>minutes:raw:result");
        String data = temp.resolve("data").toString();
        TestPipelines.append(temp, List.of(TestPipelines.json("k", 1_000, 3)));
        CommandRun first = CommandRun.of("run", file, "--embedded", data);
        assertThat(first.exitCode()).as(first.err()).isZero();
        assertThat(first.err()).contains("write them now with --close-windows");

        TestPipelines.append(temp, List.of(TestPipelines.json("k", 2_000, 4)));
        CommandRun second = CommandRun.of("run", file, "--embedded", data);

        assertThat(second.exitCode()).as(second.err()).isZero();
        assertThat(second.out()).contains("app.a: 1 read\n");
        succeed("a>minutes:raw:result");
        assertThat(TestPipelines.results(temp)).containsExactly(TestPipelines.json("k", 0, 7));
    }

    /** Appends one record for each of 50 days, the latest first. */
    private List<String> appendSnapshot() throws IOException {
        List<String> rows = IntStream.range(0, 50)
                .mapToObj(day -> TestPipelines.json("k", (50 - day) * 86_400_000L, 1))
                .toList();
        TestPipelines.append(temp, rows);
        return rows;
    }

    @Test
    void runThatDropsManyLateRecordsFailsAndNamesTheRemedy() throws IOException {
        List<String> rows = appendSnapshot();
        String file = TestPipelines.file(temp, "a>minutes:raw:result");
        String data = temp.resolve("data").toString();

        CommandRun run =
                CommandRun.of("run", file, "--embedded", data, "--close-windows", "--set", "late.records.wait.ms=0");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).contains("app.a: 50 read, 1 written, 49 dropped\n");
        assertThat(run.err())
                .contains(
                        "49 of 50",
                        "A grace period of 90 days would have kept them",
                        "To calculate the results again, use `splashdam recalculate FILE`");

        CommandRun again = CommandRun.of("recalculate", file, "--embedded", data, "--close-windows");
        assertThat(again.exitCode()).as(again.err()).isZero();
        assertThat(TestPipelines.results(temp)).containsExactlyInAnyOrderElementsOf(rows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raw", "result"})
    void runFailsUntilTheUserAcceptsThatRetentionHasDeletedUnreadInput(String topic) throws IOException {
        TestPipelines.append(temp, List.of());
        succeed("a>copy:raw:result keep.input=7d");
        writeAndWaitAMonth(topic);

        CommandRun run = run("a>copy:raw:result");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("incomplete", "deleted before they were read", "retention.ms");
        assertThat(run("a>copy:raw:result").err()).contains("In an earlier run", "splashdam accept");
        String file = TestPipelines.file(temp, "a>copy:raw:result");
        assertThat(CommandRun.of(
                                "accept",
                                file,
                                "--embedded",
                                temp.resolve("data").toString())
                        .exitCode())
                .isZero();
        succeed("a>copy:raw:result");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " keep.input=60d", " topic.raw.retention.ms=60d"})
    void unreadInputIsKept(String limit) throws IOException {
        TestPipelines.append(temp, List.of());
        succeed("a>copy:raw:result" + limit);
        writeAndWaitAMonth("raw");

        succeed("a>copy:raw:result");

        assertThat(TestPipelines.results(temp)).containsExactly(TestPipelines.json("k", 0, 1));
    }

    private void writeAndWaitAMonth(String topic) throws IOException {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                var writer = TopicWriter.of(splashdam, topic, Serdes.String(), Serdes.String())) {
            writer.write("k", TestPipelines.json("k", 0, 1), System.currentTimeMillis());
        }
        TimeLapse.pass(temp.resolve("data"), Duration.ofDays(30));
    }

    @Test
    void settingAllowsMoreLateRecords() throws IOException {
        appendSnapshot();

        succeed("a>minutes:raw:result late.records.max.percent=98");
    }

    @Test
    void backfillPassesHistoryThroughTwoApplications() throws IOException {
        List<String> rows = appendSnapshot();
        String file = TestPipelines.file(temp, "a>minutes:raw:per.minute", "b>hours:per.minute:result");

        CommandRun run = CommandRun.of(
                "run", file, "--embedded", temp.resolve("data").toString(), "--backfill", "--close-windows");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(TestPipelines.results(temp)).containsExactlyInAnyOrderElementsOf(rows);
    }

    private CommandRun plan(String lines, String format) throws IOException {
        String file = TestPipelines.file(temp, lines.split(" "));
        return CommandRun.of("plan", file, "--embedded", temp.resolve("data").toString(), "-o", format);
    }

    @Test
    void planShowsWhatBecomesOfTheState() throws IOException {
        TestPipelines.appendMinutes(temp, 0, 2);
        String original = "a>minutes:raw:result";
        assertThat(plan(original, "table").out()).containsPattern("sums-a +store .* new ");
        assertThat(temp.resolve("data")).doesNotExist();
        succeed(original);

        CommandRun changed = plan("a>hours:raw:result", "json");
        CommandRun unchanged = plan(original, "table");

        assertThat(changed.exitCode()).isEqualTo(5);
        assertThat(changed.out()).contains("\"conflict\":true");
        assertThat(changed.err()).contains("does not match its state:\n  the store ");
        assertThat(unchanged.exitCode()).isZero();
        assertThat(unchanged.out())
                .contains(" kept ", "Application sums-a has ", "    reads   raw\n", "    writes  result\n");
        assertThat(changed.out())
                .contains("\"max_instances\":1,\"threads\":1,\"working_threads\":1", "\"reads\":[\"raw\"]");
    }

    @Test
    void planAsJsonSaysHowManyThreadsCanWork() throws IOException {
        TestPipelines.appendMinutes(temp, 0, 2);
        String file = TestPipelines.file(temp, "a>minutes:raw:result");
        String data = temp.resolve("data").toString();

        CommandRun plan =
                CommandRun.of("plan", file, "--embedded", data, "--set", "num.stream.threads=4", "-o", "json");

        assertThat(plan.out()).contains("\"threads\":4,\"working_threads\":1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"join", "lookup"})
    void aStreamFindsAllRowsOfATableFromAFile(String kind) throws IOException {
        List<String> rows = IntStream.range(0, 20_000)
                .mapToObj(i -> TestPipelines.json("k" + i, 0, i))
                .toList();
        TestPipelines.append(temp, rows.subList(19_990, 20_000));

        succeed("a>" + kind + ":raw:rows sink.out.topics=joined source.rows.type=log source.rows.format=json"
                + " source.rows.key=key source.rows.topic=rows source.rows.path="
                + Files.write(temp.resolve("rows.json"), rows));

        assertThat(TestPipelines.results(temp)).hasSize(10);
    }

    @Test
    void nothingIsLeftInACycle() throws IOException {
        TestPipelines.append(temp, List.of(TestPipelines.json("k", 0, 25)));

        succeed("a>countdown:raw:back b>copy:back:raw");

        assertThat(TestPipelines.results(temp)).containsExactly(TestPipelines.json("k", 0, 0));
    }

    @Test
    void missingTopicsFitTheirUse() throws IOException {
        TestPipelines.append(temp, List.of());
        String lines = "a>copy:raw:result b>join:result:a.delete,global:codes:- broker.num.partitions=2"
                + " topic.a.delete.partitions=5 topic.a.delete.retention.ms=1h topic.codes.segment.ms=1d"
                + " app.a.errors.dead.letter.queue.topic.name=bad";

        succeed(lines);

        inspect(log -> {
            assertThat(Stream.of("result", "joined", "raw", "codes", "bad").map(log::partitionCount))
                    .containsExactly(5, 5, 2, 2, 2);
            assertThat(log.topicSettings("a.delete")).containsEntry("retention.ms", "3600000");
            assertThat(log.topicSettings("codes")).containsEntry("cleanup.policy", "compact,delete");
        });
        CommandRun changed = run(lines + " topic.raw.partitions=3 topic.codes.cleanup.policy=delete");
        assertThat(changed.err())
                .contains(
                        "topic codes has cleanup.policy=compact,delete instead of delete; topic raw has partitions=2 instead of 3");
        assertThat(changed.exitCode()).isEqualTo(1);
    }

    @Test
    void aFailedCheckLeavesTheLogUnchanged() throws IOException {
        TestPipelines.appendMinutes(temp, 0, 1);

        CommandRun misspelled = run("a>copy:rav:out b>copy:else:out");
        CommandRun unequal = run(
                "a>copy:raw:result z>join:raw:t topic.raw.partitions=2 topic.t.partitions=3 processing.order=arrival");

        assertThat(misspelled.err())
                .contains("Topic else, which app.b reads", "(did you mean raw?)", "Topic result, which sink.out reads")
                .hasLineCount(1);
        assertThat(misspelled.exitCode()).isEqualTo(3);
        assertThat(unequal.err()).contains("give both topics the same number of partitions");
        inspect(log -> assertThat(log.topics()).isEmpty());
    }

    @Test
    void nothingIsReadIfAConnectorCannotBeOpened() throws IOException {
        TestPipelines.appendMinutes(temp, 0, 1);
        Files.createFile(temp.resolve("out"));

        CommandRun run = run("a>copy:raw:result");

        assertThat(run.err()).startsWith("splashdam run: out: ");
        assertThat(run.out()).isEmpty();
        inspect(log -> assertThat(new EndOffsetCheck("nobody", List.of("raw"), log).isCommitted())
                .isTrue());
    }

    @Test
    void aFailedApplicationStopsAll() throws IOException {
        TestPipelines.appendMinutes(temp, 0, 1);

        CommandRun run = run("a>copy:raw:next b>fail:next:result");

        assertThat(run.err()).startsWith("splashdam run: app.b: ").contains("NumberFormatException");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void anApplicationThatGetsANameDoesNotStartAgain() throws IOException {
        TestPipelines.appendMinutes(temp, 0, 1);
        succeed("app=" + TestPipelines.Steps.class.getName() + " custom.steps=copy:raw:result");

        assertThat(run("a>copy:raw:result code.version=2").err()).contains("app.a.application.id=sums");
        succeed("a>copy:raw:result");
        succeed("app=" + TestPipelines.Steps.class.getName() + " custom.steps=copy:raw:result");

        assertThat(TestPipelines.results(temp)).hasSize(10);
    }

    @Test
    void aRenamedApplicationDoesNotWriteItsResultsTwice() throws IOException {
        TestPipelines.appendMinutes(temp, 0, 1);
        succeed("a>copy:raw:result");

        assertThat(run("b>copy:raw:result code.version=2").err()).contains("app.b.application.id=sums-a");
        assertThat(run("a>copy:raw:result application.id=other").err())
                .contains("keep its id with application.id=sums.");
        succeed("c>copy:raw:result");
        succeed("b>copy:raw:elsewhere topic.result.partitions=1");

        assertThat(TestPipelines.results(temp)).hasSize(10);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "console=9644 | --console 9644: expected auto, off or HOST:PORT",
                "console.listener=:0 | console.listener is a setting of brokers; write broker.console.listener",
                "app.a.num.partitions=2 | app.a.num.partitions is a setting of brokers",
                "broker.num.partitons=2 | did you mean num.partitions?",
                "app.b.num.stream.threads=2 | there is no application b",
                "app.a.topic.raw.partitions=2 | applies to the whole pipeline; write topic.raw.partitions",
                "app=X | app.a.class cannot be combined with app",
                "topic.rav.partitions=2 | a topic that the pipeline reads or writes: raw, result",
                "topic.raw.partitions=0 | topic.raw.partitions=0: expected a number from 1",
                "topic.raw.retension.ms=1 | did you mean retention.ms?",
                "source.im.key=k | source.im.topic is missing",
                "sink.out.errors.deadletterqueue.topic.name=d | write errors.dead.letter.queue.topic.name",
                "errors.deadletterqueue.topic.name=d | errors.dead.letter.queue.topic.name",
                "app.a.application.id=sums-out | app.a and sink.out have the same consumer group, sums-out"
            })
    void aKeyWithoutEffectIsRefused(String line, String message) throws IOException {
        CommandRun run = run("a>copy:raw:result " + line);

        assertThat(run.err()).contains(message).hasLineCount(1);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(temp.resolve("data")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "mermaid", "svg"})
    void thePictureShowsAllParts(String format) throws IOException {
        String file = TestPipelines.file(
                temp,
                "a>minutes:raw:next",
                "b>copy:next:result",
                "topic.next.partitions=4",
                "sink.out.directory=${env:SPLASHDAM_NOT_SET}");

        CommandRun run = CommandRun.of("print", file, format);

        assertThat(run.out())
                .as(run.err())
                .contains("source.in", "file in.json", "app.a", "sums-1", "partitions=4", "app.b", "sink.out");
    }

    @Test
    @Timeout(60)
    void endsAlthoughEachCatchUpOutlastsAStep() throws IOException {
        TestPipelines.appendMinutes(temp, 0, 2);

        succeed("a>hours:raw:t1,copy:t1:t2,copy:t2:t3,copy:t3:t4,copy:t4:result,slow:result:none");

        assertThat(TestPipelines.results(temp)).containsExactlyInAnyOrderElementsOf(TestPipelines.sumsOfHours(2));
    }
}
