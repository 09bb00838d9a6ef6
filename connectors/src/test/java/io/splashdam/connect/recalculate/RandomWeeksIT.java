package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the results after random edits with those of a plain loop. See docs/internals/testing.md. */
class RandomWeeksIT {
    @TempDir
    Path directory;

    @Test
    void eachRunHasTheResultsOfAFreshRunOrSaysWhyNot() throws Exception {
        assertThat(run(0, 4)).containsKeys("continued", "recalculated");
    }

    /** In this week, late orders follow the deletion of a file whose records have expired. */
    @Test
    void aRunThatCannotRecalculateForLateRecordsNamesTheObstacle() throws Exception {
        assertThat(run(2018, 1)).containsKey("history missing");
    }

    @Test
    @Tag("soak")
    void manyWeeks() throws Exception {
        assertThat(run(Long.getLong("weeks.first", 100), Integer.getInteger("weeks.count", Soak.size(300))))
                .isNotEmpty();
    }

    private Map<String, Integer> run(long firstSeed, int count) throws Exception {
        Map<String, Integer> outcomes = new TreeMap<>();
        List<String> failures = new ArrayList<>();
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            try (Splashdam splashdam = Splashdam.inMemory()) {
                Week week = new Week(seed, splashdam, directory.resolve("week" + seed), outcomes);
                try {
                    week.run();
                } catch (AssertionError | RuntimeException e) {
                    System.out.println("Week " + seed + " has failed:\n" + String.join("\n", week.diary));
                    e.printStackTrace(System.out);
                    failures.add("mvn -pl connectors -am verify -Psoak -Dtest=RandomWeeksIT#manyWeeks -Dweeks.count=1"
                            + " -Dweeks.first=" + seed);
                }
            }
        }
        System.out.println(count + " weeks from " + firstSeed + ": " + outcomes);
        assertThat(failures).isEmpty();
        return outcomes;
    }
}
