package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the results of random years with SQL on a model that remembers everything. See docs/internals/testing.md. */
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

    @Test
    @Tag("soak")
    void manyYears() throws Throwable {
        assertThat(run(Long.getLong("years.first", 100), Integer.getInteger("years.count", Soak.size(300))))
                .isNotEmpty();
    }

    private Map<String, Integer> run(long firstSeed, int count) throws Throwable {
        Map<String, Integer> outcomes = new TreeMap<>();
        List<String> failures = new ArrayList<>();
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            try (Year year = new Year(seed, directory.resolve("year" + seed), outcomes)) {
                try {
                    year.run();
                } catch (AssertionError | RuntimeException e) {
                    System.out.println("Year " + seed + " has failed:\n" + String.join("\n", year.diary));
                    e.printStackTrace(System.out);
                    failures.add("mvn -pl connectors -am verify -Psoak -Dtest=RandomYearsIT#manyYears -Dyears.count=1"
                            + " -Dyears.first=" + seed);
                }
            }
        }
        System.out.println(count + " years from " + firstSeed + ": " + outcomes);
        assertThat(failures).isEmpty();
        return outcomes;
    }
}
