package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.example.dropin.random.RandomProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random topologies with random input on both libraries, and compares descriptions, internal topics, the calls
 * of functions, output records, store contents and exceptions.
 *
 * <p>{@code -Drandom.first=N} sets the first seed and {@code -Drandom.seeds=N} their number. {@code
 * -Drandom.trace=true} prints the exceptions of the topologies.
 */
class RandomTopologiesIT {
    @TempDir
    Path state;

    @Test
    void aFewSeedsHaveTheSameTranscripts() throws Exception {
        compare(20);
    }

    @Test
    @Tag("soak")
    void thousandsOfSeedsHaveTheSameTranscripts() throws Exception {
        compare(Soak.size(3000));
    }

    @SuppressWarnings("unchecked")
    private void compare(int defaultCount) throws Exception {
        long first = Long.getLong("random.first", 0);
        List<Long> failed = new ArrayList<>();
        try (URLClassLoader loader = Library.SPLASHDAM.loader()) {
            Method ours =
                    loader.loadClass(RandomProgram.class.getName()).getMethod("transcript", long.class, String.class);
            for (long seed = first; seed < first + Integer.getInteger("random.seeds", defaultCount); seed++) {
                List<String> expected = RandomProgram.transcript(seed, state.toString());
                var found = (List<String>) Library.invoke(loader, ours, seed, state.toString());
                // The lists of steps differ if one library rejects a step earlier than the other.
                if (!withoutSteps(found).equals(withoutSteps(expected))
                        && !expected.contains(RandomProgram.OPTIMIZER_FAILED)) {
                    System.out.println(report(seed, expected, found));
                    failed.add(seed);
                }
            }
        }
        assertThat(failed)
                .as("the seeds that differ; their reports have been printed")
                .isEmpty();
    }

    private static List<String> withoutSteps(List<String> transcript) {
        return transcript.subList(1, transcript.size());
    }

    private static String report(long seed, List<String> expected, List<String> found) {
        return String.join(
                "\n",
                "Seed " + seed + " differs. Repeat it with: mvn -Dfast -pl tests/kafka-streams -am verify"
                        + " -Dtest=RandomTopologiesIT -Drandom.seeds=1"
                        + " -Drandom.first=" + seed,
                expected.get(0),
                expected.get(1),
                Transcripts.difference(withoutSteps(expected), withoutSteps(found)));
    }
}
