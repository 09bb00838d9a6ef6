package io.splashdam.perf.compare.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.perf.compare.Figure;
import io.splashdam.perf.compare.Machine;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import io.splashdam.perf.compare.Result.Setup;
import io.splashdam.shell.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportsTest {
    private static final Setup OURS = new Setup("acks=all", "fsync", 1_000);
    private static final Setup THEIRS = new Setup("acks=all", "os", 1_000);
    private static final List<Figure> FIGURES = List.of(
            new Figure(Metric.RATE, List.of(100.0, 100.0), List.of(200.0, 400.0)),
            new Figure(Metric.BROKER_CPU, List.of(3.0, 3.0), List.of(4.0, 2.0)),
            new Figure(Metric.P999, List.of(1.0, 1.0), List.of()));
    private static final Report REPORT = new Report(
            Report.FORMAT,
            new Report.Run(
                    "bin/splashdam perf compare --quick",
                    "2026-12-26T02:00:00Z",
                    true,
                    2,
                    1,
                    10_000_000,
                    new Machine("a processor", 2, 1L << 33, "Linux", "tmpfs", "Java 25")),
            true,
            300,
            0.5,
            new Report.Program("Splashdam", "java -Xmx160m", Map.of()),
            new Report.Program("Kafka", "java -Xmx1G", Map.of("a", "b")),
            List.of(
                    new Result("produce-100b", "Produce", "records", false, false, OURS, THEIRS, FIGURES, null, null),
                    new Result(
                            "map", "Map", "records", true, false, OURS, THEIRS, List.of(), "Kafka: <script>", null)));

    @TempDir
    Path directory;

    @Test
    void savedReportIsReadUnchanged() throws IOException {
        Path file = Files.writeString(directory.resolve("report.json"), Json.line(REPORT));

        assertThat(Report.read(file)).isEqualTo(REPORT);
        assertThat(file)
                .content()
                .contains("\"ratio\":{\"median\":0.375", "\"verdict\":\"WORSE\"", "\"is_cold\":false");
    }

    @Test
    void otherJsonIsRejected() throws IOException {
        Path file = Files.writeString(directory.resolve("other.json"), "{\"name\": \"produce\"}");

        assertThatThrownBy(() -> Report.read(file)).hasMessageContaining("--from expects");
    }

    @Test
    void everyFormShowsLossesDoubtsAndFailures() {
        var text = new ByteArrayOutputStream();
        TextReport.print(REPORT, new PrintStream(text, true, StandardCharsets.UTF_8));

        assertThat(List.of(
                        text.toString(StandardCharsets.UTF_8),
                        MarkdownReport.render(REPORT),
                        HtmlReport.render(REPORT)))
                .allSatisfy(form -> assertThat(form)
                        .contains("Splashdam is ahead in 0 of 2 figures, and Kafka in 1")
                        .contains("0.38", "unclear: the range includes 1", "unknown", "Failed on Kafka")
                        .contains("Durability: Splashdam: fsync. Kafka: os.", "Settings of both: acks=all.")
                        .contains("only partly warm", "Kafka fell by more than a fifth during produce-100b")
                        .contains("50 % busy", "forcing costs nothing"));
    }

    @Test
    void everyFormOfAComparisonOfPipelinesSaysWhatDiffersAndNothingAboutBrokers() {
        Report pipelines = Report.read(Path.of("../docs/performance/pipelines.json"));
        var text = new ByteArrayOutputStream();
        TextReport.print(pipelines, new PrintStream(text, true, StandardCharsets.UTF_8));
        String page = HtmlReport.render(pipelines);

        assertThat(List.of(text.toString(StandardCharsets.UTF_8), MarkdownReport.render(pipelines), page))
                .allSatisfy(form -> assertThat(form)
                        .contains("whole pipelines in new JVMs", "without a log", "CPU time, s", "left on disk, MB")
                        .doesNotContain("Kafka", "(cold)", "fsync", "already running"));
        assertThat(page).contains("<svg", "Peak memory (MB)", "plain calculation");
    }

    @Test
    void aComparisonOnASharedBrokerNamesItsOwnDifferences() {
        Report flink = Report.read(Path.of("../docs/performance/pipelines.json"));
        var kafkaStreams = new Report.Program("Kafka Streams", "java kafka.Kafka", Map.of());
        var shared = new Report(Report.FORMAT, flink.run(), true, 1, 0, flink.splashdam(), kafkaStreams, List.of());

        assertThat(HtmlReport.render(shared))
                .contains("a plain producer", "one broker of Apache Kafka", "The broker of both sides")
                .doesNotContain("Flink", "partly warm");
    }

    @Test
    void pageHasPlotsAndNoOutsideReferences() {
        String page = HtmlReport.render(REPORT).replace("xmlns=\"http://www.w3.org/2000/svg\"", "");

        assertThat(page)
                .contains("<svg", "&lt;script&gt;", "java -Xmx1G\na=b")
                .doesNotContain("<script", "href", "src=", "url(", "@import", "http:", "https:", "NaN");
    }
}
