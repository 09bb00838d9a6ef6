package io.splashdam.perf.compare.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.perf.cluster.Peer;
import io.splashdam.perf.compare.Figure;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the published figures from the files that {@code perf/measure} has saved. */
class PerformancePageTest {
    private static final Path RESULTS = Path.of("../docs/performance");
    private static final Pattern BLOCK = Pattern.compile("(?s)(<!-- measured: (\\w+) -->\n).*?(?=<!-- end -->)");

    @Test
    void pagesHaveTheFiguresOfOneCommit() throws IOException {
        Set<String> commits = new HashSet<>();
        for (String part : List.of("streams", "variations", "flink", "report")) {
            commits.add(Files.readString(RESULTS.resolve(part + ".commit")).strip());
        }
        assertThat(commits).hasSize(1);
        Report streams = read("streams");
        Report pipelines = read("pipelines");
        Map<String, String> blocks = Map.of(
                "pipelines",
                        pipelines(pipelines, "time", "cpu_time", "peak_memory", "disk_written", "disk_left") + "\n"
                                + origin(pipelines, "pipelines"),
                "lead", lead(pipelines),
                "kafka", onKafka(),
                "commit",
                        "`perf/measure` has produced the following figures at commit %s on %.10s. Machine: %s.\n"
                                .formatted(
                                        commits.iterator().next(),
                                        streams.run().startedAt(),
                                        new Wording(streams).machine()),
                "streams", newAndWarm(streams),
                "flink", newAndWarm(read("flink")),
                "variations", variations(read("variations")),
                "report", brokers(read("report")),
                "summary", summary(read("report")));

        for (Path page : List.of(Path.of("../docs/reference/performance.md"), Path.of("../README.md"))) {
            Matcher found = BLOCK.matcher(Files.readString(page));
            assertThat(found.find()).as("a block of figures in %s", page).isTrue();
            expect(
                    page,
                    found.replaceAll(block -> "$1\n" + Matcher.quoteReplacement(blocks.get(block.group(2))) + "\n"));
        }
        String picture = new Plots(streams).pictures().get(0).toSvg();
        expect(RESULTS.resolve("streams.svg"), picture.replace(Peer.KAFKA.title(), Peer.KAFKA_STREAMS.title()));
    }

    private static void expect(Path file, String text) throws IOException {
        if (Boolean.getBoolean("splashdam.write")) {
            Files.writeString(file, text);
        }
        assertThat(Files.readString(file))
                .as("generate %s again: perf/measure pages", file)
                .isEqualTo(text);
    }

    private static Report read(String part) {
        Report report = Report.read(RESULTS.resolve(part + ".json"));
        assertThat(report.isComplete()).as(part).isTrue();
        assertThat(report.results()).allMatch(result -> result.failure() == null);
        return report;
    }

    /** Returns a table with all three sides, and the ratios of the times. */
    private static String pipelines(Report report, String... keys) {
        String flink = report.other().name();
        var table = table(report, "pipeline", "figure", "Splashdam", flink + ", heap", flink + ", RocksDB");
        for (String job : List.of("sums", "revenue", "delays")) {
            Result heap = result(report, "pipeline-" + job + "-heap");
            Result rocksDb = result(report, "pipeline-" + job + "-rocksdb");
            String title = heap.title().replaceFirst(",.*", "");
            String name = title + ", " + heap.splashdam().settings().replace(", default settings", "");
            for (String key : keys) {
                Figure figure = figure(heap, key);
                table.append(row(
                        key.equals(keys[0]) ? name : "",
                        Wording.figure(heap, figure),
                        Wording.median(figure.splashdam()),
                        Wording.median(figure.other()),
                        Wording.median(figure(rocksDb, key).other())));
            }
            table.append(row("", "**ratio of times**", "", ratio(heap, "time"), ratio(rocksDb, "time")));
        }
        return table + "\nA ratio is Splashdam's time divided by Flink's, as the median over pairs of runs.\n";
    }

    /** Returns the table of the pipelines on Apache Kafka, or only its command if no report has been saved. */
    private static String onKafka() throws IOException {
        if (Files.notExists(RESULTS.resolve("kafka.json"))) {
            return "    bin/splashdam perf compare --quick --workloads kafka\n";
        }
        Report report = read("kafka");
        var table =
                table(report, "pipeline", "figure", "Splashdam", report.other().name(), "ratio");
        for (Result result : report.results()) {
            String title = result.title();
            for (String key : List.of("time", "cpu_time", "broker_cpu_time", "peak_memory", "broker_left")) {
                Figure figure = figure(result, key);
                table.append(row(title, Wording.figure(result, figure), both(figure)));
                title = "";
            }
        }
        return table + "\n" + origin(report, "kafka");
    }

    /** Returns a table with one row for each job. */
    private static String lead(Report report) {
        String flink = "÷ " + report.other().name() + ", heap";
        var table = table(report, "pipeline", "time, s", flink, "÷ Flink, RocksDB", "memory ÷ Flink, heap");
        for (String job : List.of("sums", "revenue", "delays")) {
            Result heap = result(report, "pipeline-" + job + "-heap");
            table.append(row(
                    heap.title().replaceFirst(",.*", ""),
                    Wording.median(figure(heap, "time").splashdam()),
                    ratio(heap, "time"),
                    ratio(result(report, "pipeline-" + job + "-rocksdb"), "time"),
                    ratio(heap, "peak_memory")));
        }
        return table + "\nThe ratios are medians over pairs of runs. Below 1, Splashdam needs less.\n";
    }

    private static String origin(Report report, String part) throws IOException {
        int pairs = report.run().pairs();
        return "%s at commit %s on %.10s. Machine: %s.\n"
                .formatted(
                        pairs == 1
                                ? "These figures are from single pairs of runs"
                                : "`perf/measure` has produced these medians of %d runs".formatted(pairs),
                        Files.readString(RESULTS.resolve(part + ".commit")).strip(),
                        report.run().startedAt(),
                        new Wording(report).machine());
    }

    private static String newAndWarm(Report report) {
        // The settings begin with the version that was measured, which can be older than that of the build.
        String peer = report.results().getFirst().other().settings().replaceFirst(",.*", "");
        var table = table(report, "workload", "JVM", "Splashdam, orders/s", peer, "ratio", "CPU time", "memory");
        for (Result result : report.results()) {
            String state = Notes.isStillWarming(result) ? "not yet warm" : "warm";
            table.append(row(
                    result.title(),
                    "new",
                    both(figure(result, "cold_rate")),
                    ratio(result, "cold_application_cpu"),
                    ratio(result, "cold_application_memory")));
            table.append(row(
                    "",
                    state,
                    both(figure(result, "rate")),
                    ratio(result, "application_cpu"),
                    ratio(result, "application_memory")));
        }
        return table.toString();
    }

    private static String variations(Report report) {
        var table = table(report, "variation", "rate, first run", "rate, second run", "CPU time, second run");
        for (Result result : report.results()) {
            table.append(row(
                    result.title(),
                    ratio(result, "cold_rate"),
                    ratio(result, "rate"),
                    ratio(result, "application_cpu")));
        }
        return table.toString();
    }

    private static String brokers(Report report) {
        var table =
                table(report, "workload", "figure", "Splashdam", report.other().name(), "ratio");
        for (Result result : report.results()) {
            String title = Wording.title(result);
            String shown = result.workload().startsWith("latency")
                    ? "p50|p99"
                    : result.isCold() ? "start" : "rate|broker_cpu|broker_memory";
            for (Figure figure : result.figures()) {
                if (figure.metric().key().matches(shown)) {
                    table.append(row(title, Wording.figure(result, figure), both(figure)));
                    title = "";
                }
            }
        }
        return table.toString();
    }

    private static String summary(Report report) {
        Figure start = figure(result(report, "startup"), "start");
        Figure memory = figure(result(report, "memory"), "broker_memory");
        return """
                A broker of Splashdam starts in %s ms instead of Kafka's %s ms, and needs %s MB instead of %s MB. It forces each write to disk (`fsync`) before confirming it.
                With records of 1 KB, it has %s times the rate of a Kafka broker without `fsync`, and %s times the rate of one with it.
                """.formatted(
                        Wording.median(start.splashdam()),
                        Wording.median(start.other()),
                        Wording.median(memory.splashdam()),
                        Wording.median(memory.other()),
                        ratio(result(report, "produce-1kb"), "rate"),
                        ratio(result(report, "produce-durable"), "rate"));
    }

    private static StringBuilder table(Report report, String... columns) {
        String command = report.run().command().replaceAll(" --(json|report) \\S+", "");
        return new StringBuilder(
                "    " + command + "\n\n" + row(columns) + "|---" + "|---:".repeat(columns.length - 1) + "|\n");
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String both(Figure figure) {
        String ratio = Wording.ratio(figure).replace("×", Wording.range(figure)).strip();
        return String.join(" | ", Wording.median(figure.splashdam()), Wording.median(figure.other()), ratio);
    }

    private static String ratio(Result result, String key) {
        return Wording.ratio(figure(result, key)).replace(" ×", "");
    }

    private static Result result(Report report, String workload) {
        return report.results().stream()
                .filter(each -> each.workload().equals(workload))
                .findFirst()
                .orElseThrow();
    }

    private static Figure figure(Result result, String key) {
        return result.figures().stream()
                .filter(each -> each.metric().key().equals(key))
                .findFirst()
                .orElseThrow();
    }
}
