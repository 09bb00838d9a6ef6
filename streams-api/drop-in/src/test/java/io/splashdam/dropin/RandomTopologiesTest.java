package io.splashdam.dropin;

import static org.assertj.core.api.Assertions.fail;

import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.example.dropin.random.RandomProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random topologies with random input on both libraries, and compares descriptions, internal topics, output
 * records, store contents and exceptions.
 *
 * <p>{@code -Drandom.first=N} sets the first seed and {@code -Drandom.seeds=N} their number. {@code
 * -Drandom.trace=true} prints the exceptions of the topologies.
 */
class RandomTopologiesTest {
    private static final int LINES_BEFORE = 20;
    private static final int LINES_AFTER = 6;

    @TempDir
    Path state;

    @Test
    void aFewSeedsHaveTheSameTranscripts() throws Exception {
        compare(25);
    }

    @Test
    @Tag("soak")
    void thousandsOfSeedsHaveTheSameTranscripts() throws Exception {
        compare(3000);
    }

    @SuppressWarnings("unchecked")
    private void compare(int defaultCount) throws Exception {
        long first = Long.getLong("random.first", 0);
        try (URLClassLoader loader = Library.SPLASHDAM.loader()) {
            Method ours =
                    loader.loadClass(RandomProgram.class.getName()).getMethod("transcript", long.class, String.class);
            for (long seed = first; seed < first + Integer.getInteger("random.seeds", defaultCount); seed++) {
                List<String> expected = RandomProgram.transcript(seed, state.toString());
                var found = (List<String>) Library.invoke(loader, ours, seed, state.toString());
                if (!found.equals(expected) && !expected.contains(RandomProgram.OPTIMIZER_FAILED)) {
                    fail(report(seed, expected, found));
                }
            }
        }
    }

    private static String report(long seed, List<String> expected, List<String> found) {
        int line = 0;
        while (line < Math.min(expected.size(), found.size())
                && expected.get(line).equals(found.get(line))) {
            line++;
        }
        return String.join(
                "\n",
                "Seed " + seed + " differs. Repeat it with: mvn -Dfast -pl streams-api/drop-in -am verify"
                        + " -Dtest=RandomTopologiesTest -Dsurefire.failIfNoSpecifiedTests=false -Drandom.seeds=1"
                        + " -Drandom.first=" + seed,
                lines(expected, 0, Math.min(2, line)),
                "Both libraries:",
                lines(expected, Math.max(2, line - LINES_BEFORE), line),
                "Then Kafka Streams:",
                lines(expected, line, line + LINES_AFTER),
                "But Splashdam:",
                lines(found, line, line + LINES_AFTER));
    }

    private static String lines(List<String> transcript, int from, int to) {
        int end = Math.min(to, transcript.size());
        return String.join("\n", transcript.subList(Math.min(from, end), end));
    }
}
