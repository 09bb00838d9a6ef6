package io.splashdam.tests.streams.dropin;

import static io.splashdam.tests.streams.dropin.Library.APACHE;
import static io.splashdam.tests.streams.dropin.Library.SPLASHDAM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.assertj.core.api.SoftAssertions;
import org.example.dropin.ContinuedApplication;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Stops an application and continues it with the other library, under the same {@code application.id} and with the
 * same {@code state.dir}. The results must be those of one uninterrupted run of Kafka Streams.
 */
@Tag("soak")
class TakeoverIT {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int RECORDS = 300;
    private static final String NEW_STATE_DIRECTORIES = "state.dir=new";

    /** After a restoration, Kafka Streams 4.4.0 forwards the records of these operators at other times, or loses some. */
    private static final Set<String> NOT_RESTORED_BY_APACHE = Set.of("grace", "limit");

    @TempDir
    static Path temp;

    private static List<ProducerRecord<String, String>> input;
    private static Map<String, List<String>> expected;

    @BeforeAll
    static void runWithoutInterruption() throws Exception {
        input = input();
        expected = results(List.of(APACHE), "reference");
        assertThat(expected).hasSize(15);
    }

    /** Returns records that are slightly out of order, but never late. Their times are recent, because of retention. */
    private static List<ProducerRecord<String, String>> input() {
        Random random = new Random(SEED);
        long startMs = System.currentTimeMillis() / 1000 * 1000;
        List<ProducerRecord<String, String>> records = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            String value = (random.nextBoolean() ? "L" : "R") + random.nextInt(4) + "-" + i;
            // After a restart, suppress continues with the time of its next record in both libraries.
            long timeMs = startMs + 10L * i + (value.startsWith("L") ? random.nextInt(35) : 0);
            var record = new ProducerRecord<>(
                    "in",
                    0,
                    timeMs,
                    Integer.toString(random.nextInt(4)),
                    value.startsWith("R") && random.nextInt(8) == 0 ? null : value);
            records.add(record);
        }
        return records;
    }

    static Stream<Arguments> runs() {
        return Stream.of(
                Arguments.of(List.of(APACHE, SPLASHDAM, SPLASHDAM), NEW_STATE_DIRECTORIES),
                Arguments.of(List.of(APACHE, SPLASHDAM, APACHE, SPLASHDAM), "processing.guarantee=at_least_once"),
                Arguments.of(List.of(SPLASHDAM, APACHE, SPLASHDAM), "processing.guarantee=exactly_once_v2"),
                Arguments.of(List.of(APACHE, SPLASHDAM, APACHE), "default.dsl.store=in_memory"));
    }

    @ParameterizedTest
    @MethodSource("runs")
    void resultsContinueWithoutAGap(List<Library> libraries, String setting) throws Exception {
        Map<String, List<String>> found = results(libraries, libraries + setting, setting);

        SoftAssertions.assertSoftly(softly -> expected.forEach((operator, results) -> {
            if (libraries.lastIndexOf(APACHE) == 0 || !NOT_RESTORED_BY_APACHE.contains(operator)) {
                softly.assertThat(found.get(operator))
                        .as("%s, with -Dseed=%d", operator, SEED)
                        .containsExactlyInAnyOrderElementsOf(results);
            }
        }));
    }

    /**
     * Shows that the exceptions are necessary without Splashdam too. Kafka Streams restores a suppressed key with its
     * first time since a tombstone, and writes one only if a commit finds the key absent. The commits are therefore fixed.
     */
    @Test
    void kafkaStreamsDoesNotRestoreItsOwnBuffersExactly() throws Exception {
        Map<String, List<String>> found = results(
                List.of(APACHE, APACHE, APACHE),
                "restored",
                NEW_STATE_DIRECTORIES,
                "commit.after.records=" + RECORDS / 3);

        assertThat(expected.keySet().stream()
                        .filter(operator ->
                                !Set.copyOf(found.get(operator)).equals(Set.copyOf(expected.get(operator)))))
                .containsExactlyInAnyOrderElementsOf(NOT_RESTORED_BY_APACHE);
    }

    /** Lets each library process its share of the input, and returns the results of each operator. */
    private static Map<String, List<String>> results(List<Library> libraries, String name, String... settings)
            throws Exception {
        Path directory = temp.resolve(name.replaceAll("\\W", ""));
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
            Topics topics = new Topics(splashdam.listen(0));
            topics.create(List.of("in", "out"));
            List<String> arguments = new ArrayList<>(List.of(settings));
            arguments.add("bootstrap.servers=" + topics.bootstrap());
            boolean isStateKept = !arguments.remove(NEW_STATE_DIRECTORIES);
            List<String> lines = List.of();
            int share = RECORDS / libraries.size();
            for (int run = 0; run < libraries.size(); run++) {
                topics.write(input.subList(run * share, (run + 1) * share));
                arguments.add("state.dir=" + directory.resolve(isStateKept ? "state" : "state" + run));
                try (Program program = new Program(
                        libraries.get(run).classPath(),
                        directory.resolve("run" + run),
                        ContinuedApplication.class.getName(),
                        arguments.toArray(String[]::new))) {
                    await().atMost(Duration.ofMinutes(3))
                            .during(Duration.ofSeconds(1))
                            .until(() -> !program.isAlive() || topics.areConsumed("app"));
                    assertThat(program.isAlive()).as(program.output()).isTrue();
                    program.stop();
                    lines = topics.read("out", Integer.MAX_VALUE, program);
                }
            }
            return byOperator(lines);
        }
    }

    private static Map<String, List<String>> byOperator(List<String> lines) {
        Map<String, List<String>> results = new TreeMap<>();
        // The intermediate results of a foreign-key join depend on the order of its partitions.
        Map<String, String> lastForeign = new HashMap<>();
        for (String line : lines) {
            String operator = line.substring(0, line.indexOf(':'));
            String[] words = line.substring(operator.length() + 1).split(" ", -1);
            if (operator.equals("last foreign")) {
                lastForeign.put(words[0], words[0] + " " + words[1]);
            } else {
                results.computeIfAbsent(operator, any -> new ArrayList<>()).add(String.join(" ", words));
            }
        }
        results.put("last foreign", List.copyOf(lastForeign.values()));
        return results;
    }
}
