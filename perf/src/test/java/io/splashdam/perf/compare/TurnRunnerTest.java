package io.splashdam.perf.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.shell.ConnectOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TurnRunnerTest {
    private final List<String> events = new ArrayList<>();

    @TempDir
    Path directory;

    @Test
    void bothSidesAreWarmedUpAndThenTakeTurns() throws IOException {
        Result result = run(new Counting(Integer.MAX_VALUE));

        assertThat(String.join(" ", events))
                .isEqualTo("warm:A warm:B" + " pause measure:A close:A pause measure:B close:B".repeat(2) + " end");
        assertThat(result.figures()).containsExactly(new Figure(Metric.RATE, List.of(1.0, 3.0), List.of(2.0, 4.0)));
        assertThat(result.other()).isEqualTo(new Result.Setup("settings of B", "os", 7));
    }

    @Test
    void failedTurnIsClosedAndEndsOnlyItsWorkload() throws IOException {
        Result result = run(new Counting(3));

        assertThat(result.failure()).isEqualTo("A: a record was lost");
        assertThat(result.figures()).isEmpty();
        assertThat(events).endsWith("measure:A", "close:A", "end");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The paths are those of Unix.")
    void commandLinesDoNotShowLocalPaths() {
        List<String> words = List.of("/usr/bin/java", "-XX:File=/home/me/a", "-cp", "/home/me/a.jar:/b.jar", "Main");

        assertThat(LocalContender.withoutLocalPaths(words)).isEqualTo("…/java -XX:File=…/a -cp <2 jars> Main");
    }

    private Result run(ComparedWorkload workload) throws IOException {
        try (var workspace = Workspace.in(directory)) {
            var bench = new Bench(true, 1, 1, workspace, null, new PrintStream(OutputStream.nullOutputStream()));
            return new TurnRunner(bench, running -> events.add("pause"))
                    .runWarm(workload, List.of(side("A", true), side("B", false)), 2);
        }
    }

    private static Side side(String name, boolean isSplashdam) {
        return new Side(name, isSplashdam, ConnectOptions.to("unused:1", Map.of()), 1, null, List.of(), "prefix");
    }

    /** A workload whose figure is the number of its turn. */
    private final class Counting implements ComparedWorkload {
        private final int failingTurn;
        private int turns;

        Counting(int failingTurn) {
            this.failingTurn = failingTurn;
        }

        @Override
        public String name() {
            return "counting";
        }

        @Override
        public String title() {
            return "Counting";
        }

        @Override
        public long diskBytes() {
            return 0;
        }

        @Override
        public long warmUp(Side side) {
            events.add("warm:" + side.name());
            return 7;
        }

        @Override
        public Turn prepare(Side side) {
            return new Turn() {
                @Override
                public String settings() {
                    return "settings of " + side.name();
                }

                @Override
                public String durability() {
                    return "os";
                }

                @Override
                public Map<Metric, Double> measure() throws LoadFailure {
                    events.add("measure:" + side.name());
                    if (++turns == failingTurn) {
                        throw new LoadFailure("a record was lost", null);
                    }
                    return Map.of(Metric.RATE, (double) turns);
                }

                @Override
                public void close() {
                    events.add("close:" + side.name());
                }
            };
        }

        @Override
        public void close() {
            events.add("end");
        }
    }
}
