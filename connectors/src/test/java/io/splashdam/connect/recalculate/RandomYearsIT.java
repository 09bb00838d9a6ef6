package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the results of random years with SQL on a model that remembers everything. See docs/internals/testing.md.
 *
 * <p>The options are {@code -Dyears.count}, {@code -Dyears.first} and {@code -Dyears.threads}.
 */
class RandomYearsIT {

    @TempDir
    Path directory;

    @Test
    void noRunLosesOrRepeatsAnything() throws Throwable {
        assertThat(run(0, 2)).containsKeys("continued", "recalculated");
    }

    /** In this year, another application takes over the orders while their topic is rewritten. */
    @Test
    void rewriteKeepsTheProgressOfAFormerReader() throws Throwable {
        assertThat(run(243, 1)).containsKey("killed");
    }

    /** In this year, a rewrite is killed during its new reading, and again while its next attempt marks the history. */
    @Test
    void correctedEventsKeepTheirPlacesAfterTwoKills() throws Throwable {
        assertThat(run(1012, 1)).containsKey("killed");
    }

    @Test
    @Tag("soak")
    void manyYears() throws Throwable {
        assertThat(run(Long.getLong("years.first", 100), Integer.getInteger("years.count", Soak.size(300))))
                .isNotEmpty();
    }

    /** A year mostly keeps one core busy with starting its pipelines, so several run at once. */
    private Map<String, Integer> run(long firstSeed, int count) throws Throwable {
        Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();
        List<Future<Optional<String>>> years = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(Integer.getInteger("years.threads", 2))) {
            LongStream.range(firstSeed, firstSeed + count)
                    .forEach(seed -> years.add(threads.submit(() -> run(seed, outcomes))));
        }
        System.out.println(count + " years from " + firstSeed + ": " + outcomes);
        assertThat(years).flatMap(year -> year.get().stream().toList()).isEmpty();
        return outcomes;
    }

    /** Returns the command that repeats the year if it has failed. */
    private Optional<String> run(long seed, Map<String, Integer> outcomes) throws Exception {
        try (Year year = new Year(seed, directory.resolve("year" + seed), outcomes)) {
            try {
                year.run();
                System.out.println("Year " + seed + " is right");
                return Optional.empty();
            } catch (Throwable e) {
                StringWriter trace = new StringWriter();
                e.printStackTrace(new PrintWriter(trace));
                System.out.println("Year " + seed + " has failed:\n" + String.join("\n", year.diary) + "\n" + trace);
                return Optional.of("mvn -pl connectors -am verify -Psoak -Dtest=RandomYearsIT#manyYears -Dyears.count=1"
                        + " -Dyears.first=" + seed);
            }
        }
    }
}
