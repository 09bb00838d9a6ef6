package io.splashdam.streams.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs public programs with default settings on two instances over TCP, and compares their outputs and stores with
 * those of Apache's test driver. {@code -Dcorpus.programs=REGEX} selects programs for the long form, and
 * {@code -Dcorpus.producers=JAVA} one partitioner.
 */
class PublicProgramsIT {
    /** A run mostly waits for rebalances and commits. */
    private static final int PROGRAMS_IN_FLIGHT = 4;

    private static final int MAX_WITH_ONE_INSTANCE = 2;

    private final ExecutorService threads = Executors.newFixedThreadPool(PROGRAMS_IN_FLIGHT);
    private final Set<String> withOneInstance = new ConcurrentSkipListSet<>();

    @TempDir
    Path state;

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @TestFactory
    List<DynamicTest> somePrograms() {
        return compare("patientAlerts", 0);
    }

    @TestFactory
    @Tag("soak")
    List<DynamicTest> allPrograms() {
        assertThat(Graph.programs()).hasSize(40);
        return compare(System.getProperty("corpus.programs", ".*"), MAX_WITH_ONE_INSTANCE);
    }

    private List<DynamicTest> compare(String pattern, int maxWithOneInstance) {
        List<DynamicTest> tests = new ArrayList<>();
        for (String program : new TreeSet<>(Graph.programs().keySet())) {
            if (program.matches(pattern)) {
                Future<List<String>> differences = threads.submit(() -> differences(program));
                tests.add(DynamicTest.dynamicTest(
                        program, () -> assertThat(differences.get()).as(program).isEmpty()));
            }
        }
        tests.add(DynamicTest.dynamicTest("instances share their tasks", () -> {
            System.out.println("Programs with one active instance: " + withOneInstance);
            assertThat(withOneInstance).hasSizeLessThanOrEqualTo(maxWithOneInstance);
        }));
        return tests;
    }

    private List<String> differences(String program) throws Exception {
        Comparison comparison = new Comparison(program, state.resolve(program));
        Map<String, List<String>> expected = comparison.runApache();
        assertThat(expected).as("results of Kafka Streams").isNotEmpty().doesNotContainValue(List.of());
        List<String> differences = new ArrayList<>();
        for (String producer :
                System.getProperty("corpus.producers", "JAVA,LIBRDKAFKA").split(",", -1)) {
            try {
                Comparison.Outcome outcome = comparison.run(Comparison.Producer.valueOf(producer));
                if (!outcome.isShared()) {
                    withOneInstance.add(program);
                }
                expected.forEach((name, lines) -> {
                    List<String> found = outcome.results().get(name);
                    if (!name.startsWith(Comparison.MERGED)) {
                        addSurplus(producer + ", " + name + ", missing", lines, found, differences);
                    }
                    addSurplus(producer + ", " + name + ", unexpected", found, lines, differences);
                });
            } catch (RuntimeException | AssertionError e) {
                e.printStackTrace();
                differences.add(producer + ": " + e);
            }
        }
        return differences;
    }

    private static void addSurplus(String what, List<String> lines, List<String> others, List<String> differences) {
        List<String> surplus = new ArrayList<>(lines);
        others.forEach(surplus::remove);
        if (!surplus.isEmpty()) {
            differences.add("%n%s: %d of %d, such as %s"
                    .formatted(
                            what,
                            surplus.size(),
                            lines.size(),
                            surplus.stream().sorted().limit(3).toList()));
        }
    }
}
