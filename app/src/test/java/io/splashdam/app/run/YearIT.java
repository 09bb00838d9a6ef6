package io.splashdam.app.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.TimeLapse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the tutorial's pipeline once a month. Between two runs, a broker with a moved clock applies all expiry, retention and
 * compaction. In every other month, only one network reports, so most partitions are quiet.
 */
class YearIT {
    private static final Duration MONTH = Duration.ofDays(30);
    private static final String RUN = "run quakes.properties --console 127.0.0.1:0 --set state.dir=state ";

    /** The pipeline runs with the real clock, so the week after which a segment is rolled is scaled down. */
    private static final String ROLL_MS = "2000";

    @TempDir
    Path project;

    /** @param logBytes the segments of all topics, except those that gain keys or keep everything */
    private record Use(long logBytes, long stateBytes) {}

    @ParameterizedTest
    @ValueSource(booleans = {true})
    void sumsAreExactAfterAMonth(boolean isEmbedded) throws Exception {
        run(isEmbedded, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false})
    @Tag("soak")
    void sumsAreExactAfterAMonthOverTcp(boolean isEmbedded) throws Exception {
        sumsAreExactAfterAMonth(isEmbedded);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("soak")
    void sumsAreExactForAYearAndDiskUseLevelsOff(boolean isEmbedded) throws Exception {
        List<Use> months = run(isEmbedded, 12);

        // Steady growth would double the size from the months 3 to 6 to the months 9 to 12.
        for (ToLongFunction<Use> size : List.<ToLongFunction<Use>>of(Use::logBytes, Use::stateBytes)) {
            assertThat(months.subList(9, 13).stream().mapToLong(size).sum())
                    .as("%s", months)
                    .isLessThan(months.subList(3, 7).stream().mapToLong(size).sum() * 3 / 2);
        }
    }

    private List<Use> run(boolean isEmbedded, int months) throws Exception {
        Tutorial tutorial = new Tutorial(project);
        tutorial.writeReportsUpTo(Tutorial.LINES);
        List<Use> uses = new ArrayList<>();
        for (int month = 0; month <= months; month++) {
            if (month > 0) {
                TimeLapse.pass(project.resolve("data"), MONTH.multipliedBy(month));
                tutorial.repeatReports(MONTH.multipliedBy(month), month % 2 == 0 ? any -> true : "ak"::equals);
            }
            String output = runBounded(tutorial, isEmbedded);
            tutorial.expectSums(Duration.ofHours(24));
            assertThat(output).doesNotContain("after restoring");
            uses.add(new Use(bytes("data/logs", "(?!reports-|periods-).*\\.log"), bytes("state", ".*")));
            System.out.printf(
                    "year, embedded=%s, month %d: %s, start in %s ms%n",
                    isEmbedded,
                    month,
                    uses.get(month),
                    output.replaceAll("(?s).*running application[^\n]* ms=(\\d+).*", "$1"));
        }
        return uses;
    }

    private String runBounded(Tutorial tutorial, boolean isEmbedded) throws Exception {
        if (isEmbedded) {
            return tutorial.awaitExit(
                    tutorial.startAny(RUN + "--embedded data --set broker.log.roll.ms=" + ROLL_MS), 0);
        }
        try (Splashdam broker = Splashdam.open(project.resolve("data"), Map.of("log.roll.ms", ROLL_MS))) {
            return tutorial.awaitExit(tutorial.startAny(RUN + "--bootstrap " + broker.listen(0)), 0);
        }
    }

    private long bytes(String directory, String names) throws IOException {
        Path root = project.resolve(directory);
        return Tutorial.files(root).stream()
                .filter(file -> root.relativize(file).toString().matches(names))
                .mapToLong(file -> file.toFile().length())
                .sum();
    }
}
