package io.splashdam.connect.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.oracle.Input.Row;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.serde.JsonSerde;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;

/** The checks of one seed. Each of them needs an empty directory, and returns a line that says what has happened. */
final class Checks {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int MAX_KILLS = 3;
    private static final int PORTIONS = 30;
    private static final int MAX_LIVE_ROWS = 1_000;

    private final long seed;
    private final Path directory;
    private String description = "";

    Checks(long seed, Path directory) {
        this.seed = seed;
        this.directory = directory;
    }

    String inThisProcess() throws Exception {
        Scenario scenario = prepare(new RandomScenarios(seed).anyPipeline());
        try (var log = openLog()) {
            scenario.runWithoutReports(scenario.pipeline(directory), Embedded.on(log));
            return requireResultsOfSql(scenario, log);
        }
    }

    String killedWithItsBroker() throws Exception {
        Scenario scenario = prepare(new RandomScenarios(seed).anyPipeline());
        int kills = runProcesses(PipelineProcesses.EMBEDDED, 1, MAX_KILLS);
        try (var log = openLog()) {
            return requireResultsOfSql(scenario, log) + ", " + kills + " kills";
        }
    }

    String inTwoProcesses() throws Exception {
        Scenario scenario = prepare(new RandomScenarios(seed).anyPipeline());
        try (var log = openLog()) {
            int kills = runProcesses(log.listen(0), 2, Math.floorMod(seed, MAX_KILLS + 1));
            return requireResultsOfSql(scenario, log) + ", " + kills + " kills";
        }
    }

    private int runProcesses(String bootstrap, int count, int maxKills) throws Exception {
        try (var processes = new PipelineProcesses(seed, directory, bootstrap)) {
            processes.start(count);
            int kills = 0;
            while (kills < maxKills && processes.killOne()) {
                kills++;
            }
            processes.awaitSuccess();
            return kills;
        }
    }

    /** Requires a report for each order that did not get the row of its time. The report of a row can stand for several orders. */
    String withUnversionedTable() throws Exception {
        Scenario scenario = prepare(new RandomScenarios(seed).unversionedJoin());
        try (var log = openLog()) {
            List<DroppedRecords> reports = runBounded(scenario, log);
            var difference =
                    Difference.between(Sql.results(scenario), scenario.output().read(log));

            assertThat(reports).allMatch(report -> report.cause() == DroppedRecords.Cause.LATE_FOR_TABLE);
            assertThat(difference.unexpected().size())
                    .isEqualTo(difference.missing().size());
            boolean namesRow =
                    reports.stream().anyMatch(report -> report.firstExample().contains("a row that came after"));
            assertThat(count(reports))
                    .as("the reports, when of the results %s", difference)
                    .isGreaterThanOrEqualTo(namesRow ? 1 : difference.missing().size());
            return difference.missing().size() + " other rows, " + count(reports) + " reported";
        }
    }

    /** Appends the orders to the file of a service, and requires that each of them is counted or reported. */
    String live() throws Exception {
        var random = new RandomScenarios(seed);
        Windowing windows = random.disjointWindows();
        Scenario full = random.counting(windows);
        List<Row> rows = full.orders().rows().stream().limit(MAX_LIVE_ROWS).toList();
        Scenario scenario = prepare(full.withOrders(List.of()));
        try (var log = openLog()) {
            List<DroppedRecords> reports = new ArrayList<>(serve(scenario, rows, log));
            reports.addAll(runBounded(scenario, log));
            long dropped = count(reports.stream()
                    .filter(report -> report.cause() != DroppedRecords.Cause.LATE_FOR_RESULT)
                    .toList());
            List<String> saved = windows.savesLateRecords() ? savedIds(log) : List.of();
            long counted = scenario.output().read(log).stream()
                    .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                    .sum();

            String outcome = counted + " counted, " + saved.size() + " saved, " + dropped + " dropped";
            assertThat(counted + saved.size() + dropped).as(outcome).isEqualTo(rows.size());
            if (reports.isEmpty()) {
                requireResultsOfSql(scenario.withOrders(without(rows, saved)), log);
            }
            return outcome;
        }
    }

    /** Waits once until the service has caught up, which closes windows if it has final results. */
    private List<DroppedRecords> serve(Scenario scenario, List<Row> rows, Splashdam log) throws Exception {
        var dice = new Dice(~seed);
        int pauseAt = dice.below(rows.size());
        try (Pipeline pipeline = scenario.pipeline(directory).build(Embedded.on(log))) {
            pipeline.serve();
            int from = 0;
            while (from < rows.size()) {
                int to = Math.min(rows.size(), from + 1 + dice.below(2 * rows.size() / PORTIONS));
                append(scenario, rows.subList(from, to));
                awaitRead(pipeline, to);
                if (from <= pauseAt && pauseAt < to) {
                    assertThat(pipeline.awaitCaughtUp(LIMIT)).isTrue();
                }
                from = to;
            }
            pipeline.close();
            return scenario.reports(pipeline);
        }
    }

    private void append(Scenario scenario, List<Row> rows) throws IOException {
        Files.writeString(scenario.orders().file(directory, 0), Input.csv(rows), StandardOpenOption.APPEND);
    }

    private static void awaitRead(Pipeline pipeline, int rows) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(10))
                .atMost(LIMIT)
                .until(() -> pipeline.status().get(0).records() >= rows);
    }

    private static List<String> savedIds(Splashdam log) {
        List<String> ids = new ArrayList<>();
        TopicReader.forEach(
                log,
                Windowing.LATE_TOPIC,
                Serdes.String(),
                JsonSerde.of(Event.class),
                (shop, event) -> ids.add(event.id()));
        return ids;
    }

    private static List<Row> without(List<Row> rows, List<String> ids) {
        List<String> remaining = new ArrayList<>(ids);
        return rows.stream().filter(row -> !remaining.remove(row.id())).toList();
    }

    /** Runs a pipeline that may fail at its end because of late records, and returns its reports. */
    private List<DroppedRecords> runBounded(Scenario scenario, Splashdam log) throws InterruptedException {
        try (Pipeline pipeline = scenario.pipeline(directory).build(Embedded.on(log))) {
            try {
                pipeline.run(new RunOptions().closeWindows());
            } catch (PipelineException e) {
                if (e.reason() != PipelineException.Reason.INCOMPLETE) {
                    throw e;
                }
            }
            return scenario.reports(pipeline);
        }
    }

    private static long count(List<DroppedRecords> reports) {
        return reports.stream().mapToLong(DroppedRecords::count).sum();
    }

    private Scenario prepare(Scenario scenario) throws IOException {
        description = scenario.toString();
        scenario.writeFiles(directory);
        return scenario;
    }

    private Splashdam openLog() throws IOException {
        return Splashdam.open(directory.resolve("data"));
    }

    private static String requireResultsOfSql(Scenario scenario, Splashdam log) throws Exception {
        List<String> expected = Sql.results(scenario);
        Difference.between(expected, scenario.output().read(log)).requireNone();
        return expected.size() + " results";
    }

    /** Describes the scenario that has been checked. */
    @Override
    public String toString() {
        return description;
    }
}
