package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.internal.benchmark.BenchmarkResult;
import io.splashdam.pipeline.internal.benchmark.BusyStep;
import io.splashdam.pipeline.internal.benchmark.Trial;
import io.splashdam.shell.Json;
import io.splashdam.shell.Table;
import io.splashdam.shell.plot.Axis;
import io.splashdam.shell.plot.HtmlPage;
import io.splashdam.shell.plot.LineChart;
import io.splashdam.shell.plot.Numbers;
import io.splashdam.shell.plot.Picture;
import io.splashdam.shell.plot.Series;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the result of a benchmark as text, JSON and HTML. */
record BenchmarkReport(BenchmarkResult result) {
    private static final int MAX_BUSY_STEPS = 5;
    private static final double SATURATED_SHARE = 0.85;

    private static final List<String> METHOD = List.of(
            "A latency lasts from when a record was due until all applications and sinks have committed what follows from it."
                    + " It omits the polling of real sources, and the wait for open windows.",
            "Busy times come from 25 samples each second, so small ones are rough.",
            "The figures omit the first third of each rate. CPU time and memory include the broker and the generator.");

    void print(PrintStream out, boolean isJson) {
        if (isJson) {
            out.println(Json.line(result));
        } else {
            print(out, rates());
            print(out, busySteps());
            out.println(totals());
            verdict().forEach(out::println);
        }
        out.flush();
    }

    private static void print(PrintStream out, List<List<String>> rows) {
        var table = new Table(
                rows.get(0).stream().map(each -> each.toUpperCase(Locale.ROOT)).toArray(String[]::new));
        rows.stream().skip(1).forEach(row -> table.row(row.toArray()));
        if (!table.isEmpty()) {
            table.print(out);
            out.println();
        }
    }

    String html() {
        var page = new HtmlPage("Benchmark of the pipeline " + result.pipeline());
        verdict().forEach(sentence -> page.add("<p class=\"summary\">%s</p>", sentence));
        page.addFigure(Picture.of(latencies()));
        page.addTable("Rates", rates());
        page.addTable("Busiest steps at " + number(result.highest().rate()) + " records/s", busySteps());
        page.add("<h2>Totals of the whole run</h2>\n<pre>%s</pre>\n<h2>Method</h2>", totals());
        page.addList(
                "method",
                Stream.concat(result.notes().stream(), METHOD.stream()).toList());
        return page.toString();
    }

    private LineChart latencies() {
        return new LineChart(
                "Latency against rate",
                Axis.linear("records per second"),
                Axis.logarithmic("latency (ms), less is better"),
                List.of(
                        Series.of("median", result.trials(), Trial::rate, Trial::p50Ms),
                        Series.of("99th percentile", result.trials(), Trial::rate, Trial::p99Ms)),
                result.steadyRate() > 0
                        ? List.of(new LineChart.Mark(result.steadyRate(), "highest steady rate"))
                        : List.of());
    }

    private List<String> verdict() {
        List<String> sentences = new ArrayList<>(List.of(rateSentence()));
        BusyStep step = result.busiestStep();
        String busiest = step == null
                ? ""
                : step.step() + ", which is " + number(step.busyPercent()) + " % busy at " + milliseconds(step)
                        + " ms for each record.";
        if (!result.limit().isEmpty()) {
            sentences.add("The limit is " + result.limit() + (step == null ? "." : ". Its busiest step is " + busiest));
        } else if (step != null) {
            sentences.add("The busiest step is " + busiest);
        }
        int cores = Runtime.getRuntime().availableProcessors();
        if (result.highest().cpuCores() > SATURATED_SHARE * cores) {
            sentences.add(
                    "The process has used " + number(result.highest().cpuCores()) + " of " + cores + " CPU cores.");
        } else if (!result.limit().isEmpty() && step != null) {
            sentences.add(remedy(step));
        }
        sinks().filter(sink -> sink.records() == 0)
                .forEach(sink -> sentences.add(
                        "No record has reached sink." + sink.name() + "; the totals of the steps say why."));
        return sentences;
    }

    /** Applies if an application is the limit, and CPU time is left. */
    private static String remedy(BusyStep step) {
        String inputs = step.inputPartitions().entrySet().stream()
                .map(input -> "topic " + input.getKey() + " has " + input.getValue())
                .collect(Collectors.joining(", and "));
        return "For a higher rate, raise num.stream.threads. The step needs a partition for each thread"
                + (inputs.isEmpty() ? "" : ": " + inputs)
                + ". If the step waits for another system, use mapAsync, or allow it more calls at a time.";
    }

    private String rateSentence() {
        if (result.steadyRate() == 0) {
            return "The lag grows at " + number(result.trials().get(0).rate()) + " records/s.";
        }
        String steady = "The lag is steady at " + number(result.steadyRate()) + " records/s";
        return steady
                + result.trials().stream()
                        .filter(trial -> trial.rate() > result.steadyRate())
                        .map(trial -> ", and grows at " + number(trial.rate()) + ".")
                        .findFirst()
                        .orElse(", and no higher rate has been tried.");
    }

    private List<List<String>> rates() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "Lag",
                "Rate/s",
                "Passed/s",
                "p50 ms",
                "p99 ms",
                "Max ms",
                "Cores",
                "RSS MB",
                "State MB",
                "Entries/s",
                "Disk MB/s"));
        for (Trial it : result.trials()) {
            Stream<String> figures = Stream.of(
                            it.rate(),
                            it.recordsPerS(),
                            it.p50Ms(),
                            it.p99Ms(),
                            it.maxMs(),
                            it.cpuCores(),
                            it.rssMb(),
                            it.stateMb(),
                            it.stateEntriesPerS(),
                            it.diskMbPerS())
                    .map(BenchmarkReport::number);
            rows.add(Stream.concat(Stream.of(it.steady() ? "steady" : "grows"), figures)
                    .toList());
        }
        return rows;
    }

    private List<List<String>> busySteps() {
        boolean namesApplications = result.totals().applications().size() > 1;
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Step", "Busy %", "ms/record", "Code"));
        result.highest().busySteps().stream()
                .limit(MAX_BUSY_STEPS)
                .forEach(it -> rows.add(List.of(
                        (namesApplications ? it.part() + ": " : "") + it.step(),
                        number(it.busyPercent()),
                        milliseconds(it),
                        it.frame())));
        return rows;
    }

    private String totals() {
        return result.totals().connectors().stream()
                        .map(each -> (each.isSource() ? "source." : "sink.") + each.name() + ": " + each.records()
                                + " records, " + each.rejected() + " rejected\n")
                        .collect(Collectors.joining())
                + result.totals().stepTable();
    }

    private Stream<ConnectorStatus> sinks() {
        return result.totals().connectors().stream().filter(each -> !each.isSource());
    }

    private static String milliseconds(BusyStep step) {
        return step.msPerRecord() < 10 ? Numbers.brief(step.msPerRecord()) : number(step.msPerRecord());
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, Math.abs(value) < 10 && value != 0 ? "%.2f" : "%,.0f", value);
    }
}
