package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.example.dropin.SlowApplication;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs an application with a slow or blocked function. The soak runs it with both libraries, and prints the times.
 */
@Timeout(300)
class SlowFunctionsIT {
    private static final List<String> COLUMNS = List.of(
            "first commit",
            "longest gap",
            "second has work",
            "all committed",
            "longest query",
            "close",
            "has closed",
            "has failed");
    private static final List<String> ROWS = new ArrayList<>();

    @TempDir
    Path temp;

    @AfterAll
    static void printTimes() {
        if (!ROWS.isEmpty()) {
            System.out.println("| scenario (ms; Splashdam / Kafka Streams) | " + String.join(" | ", COLUMNS) + " |");
            ROWS.forEach(System.out::println);
        }
    }

    @Test
    @Tag("soak")
    void blockedFunctionDelaysOnlyItsThread() throws Exception {
        try (Run ours = new Run(Library.SPLASHDAM, "blocked", "exactly_once_v2", "0", "10")) {
            check("blocked", ours.result());
        }
    }

    /** In the scenario {@code cached}, the function is called for the records that a cache forwards. */
    @Tag("soak")
    @ParameterizedTest
    @CsvSource({
        "direct, at_least_once, 0, 40000",
        "direct, at_least_once, 5, 40000",
        "direct, at_least_once, 200, 40000",
        "direct, exactly_once_v2, 0, 40000",
        "direct, exactly_once_v2, 5, 40000",
        "direct, exactly_once_v2, 200, 40000",
        "cached, at_least_once, 5, 40000",
        "cached, exactly_once_v2, 5, 40000",
        "cached, exactly_once_v2, 200, 40000",
        "backlog, exactly_once_v2, 6, 5000",
        "blocked, at_least_once, 0, 10",
        "blocked, exactly_once_v2, 0, 10"
    })
    void workGoesOn(String scenario, String guarantee, String functionMs, String records) throws Exception {
        // Both mostly wait, so they can run at the same time.
        try (Run ours = new Run(Library.SPLASHDAM, scenario, guarantee, functionMs, records);
                Run apache = new Run(Library.APACHE, scenario, guarantee, functionMs, records)) {
            Properties result = ours.result();
            Properties other = apache.result();
            StringBuilder row = new StringBuilder("| " + scenario + ", " + guarantee + ", " + functionMs + " ms |");
            COLUMNS.forEach(name ->
                    row.append(" " + result.getProperty(name, "-") + " / " + other.getProperty(name, "-") + " |"));
            ROWS.add(row.toString());

            check(scenario, result);
        }
    }

    private static void check(String scenario, Properties result) {
        String goal = switch (scenario) {
            case "blocked" -> "other thread commits";
            case "backlog" -> "all committed";
            default -> "second has work";
        };
        assertThat(result)
                .containsKeys(goal, "longest query")
                .containsEntry("has failed", "false")
                .containsEntry("has closed", String.valueOf(!scenario.equals("blocked")));
        assertThat(Long.parseLong(result.getProperty("commits"))).isGreaterThanOrEqualTo(SlowApplication.MIN_COMMITS);
    }

    /** A run of the application on a broker of its own. */
    private final class Run implements AutoCloseable {
        private final Splashdam broker;
        private final Program program;
        private final Path file;

        Run(Library library, String scenario, String guarantee, String functionMs, String records) throws IOException {
            Path directory = temp.resolve(library.name());
            file = directory.resolve("result");
            broker = Splashdam.open(directory.resolve("broker"));
            program = new Program(
                    library.classPath(),
                    directory,
                    SlowApplication.class.getName(),
                    broker.listen(0),
                    file.toString(),
                    scenario,
                    guarantee,
                    functionMs,
                    records);
        }

        Properties result() throws Exception {
            assertThat(program.awaitEnd()).as(program.output()).isZero();
            Properties result = new Properties();
            try (var in = Files.newBufferedReader(file)) {
                result.load(in);
            }
            return result;
        }

        @Override
        public void close() {
            program.close();
            broker.close();
        }
    }
}
