package io.splashdam.tests.streams.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Compares Splashdam with Kafka Streams. Both run a topology with the same random input. Their output must be equal for
 * each topic, including timestamps and headers. Caches are disabled. The topology is then run again with several
 * partitions, whose output is compared as far as its order is known ({@link Case.Order}).
 *
 * <p>A failure message contains the seed. {@code -Doracle.seed=N} runs only this seed. {@code -Doracle.runs=N} sets the
 * number of runs.
 */
public final class Oracle {
    /** Every third run is repeated with several partitions. */
    private static final int PARTITIONED_EVERY = 3;

    private Oracle() {}

    /** Compares descriptions and outputs. */
    public static void compare(Case of) {
        expectSame(
                "description",
                List.of(new KafkaStreamsRun(of).description().split("\n")),
                List.of(new SplashdamRun(of).topology().describe().toString().split("\n")),
                of.name());
        compareOutputs(of);
    }

    /** Compares outputs only. */
    public static void compareOutputs(Case of) {
        Long chosen = Long.getLong("oracle.seed");
        if (chosen != null) {
            compareOutputs(of, chosen);
            comparePartitions(of, chosen);
            return;
        }
        Random seeds = new Random(of.name().hashCode());
        for (int i = 0; i < Integer.getInteger("oracle.runs", Soak.size(30)); i++) {
            long seed = seeds.nextLong();
            compareOutputs(of, seed);
            if (i % PARTITIONED_EVERY == 0) {
                comparePartitions(of, seed);
            }
        }
    }

    /** Compares the outputs with several partitions, partition by partition. */
    private static void comparePartitions(Case of, long seed) {
        ProcessorTopology topology = new SplashdamRun(of).topology().unwrap(ProcessorTopology.class);
        if (!of.matched().isEmpty()) {
            // The driver of Kafka Streams treats several topics as one in this case.
            return;
        }
        boolean isApart =
                topology.repartitions().isEmpty() && topology.globals().isEmpty();
        comparePartitions(of, seed, ExchangeMode.LOCAL, isApart);
        if (!topology.repartitions().isEmpty()) {
            comparePartitions(of, seed, ExchangeMode.TOPIC, false);
        }
    }

    private static void comparePartitions(Case of, long seed, ExchangeMode exchange, boolean isInterleaved) {
        SplashdamRun splashdamRun = new SplashdamRun(of);
        List<String> topics = new ArrayList<>(
                splashdamRun.topology().unwrap(ProcessorTopology.class).sourceTopics());
        topics.sort(null);
        Random random = new Random(seed);
        List<Inputs.Step> steps = of.inputs().steps(topics, random);
        List<Partitioned.Turn> turns =
                isInterleaved ? Partitioned.interleaved(steps, random) : Partitioned.oneByOne(steps, random);
        String repeat = "%s, %d partitions, exchange=%s, seed %d; repeat with -Doracle.seed=%d"
                .formatted(of, Partitioned.PARTITIONS, exchange.name().toLowerCase(Locale.ROOT), seed, seed);
        withDirectory(directory -> {
            try (PartitionedKafkaStreamsRun expected =
                            new PartitionedKafkaStreamsRun(new KafkaStreamsRun(of), Partitioned.PARTITIONS, directory);
                    PartitionedSplashdamRun found =
                            new PartitionedSplashdamRun(splashdamRun, Partitioned.PARTITIONS, exchange, random)) {
                for (Partitioned.Turn turn : turns) {
                    expected.pipe(turn);
                    found.pipe(turn);
                }
                assertThat(expected.written())
                        .as("nothing comes out of %s: it tests nothing", repeat)
                        .isNotEmpty();
                expected.written()
                        .forEach((place, records) -> expectSame(
                                place,
                                Partitioned.comparable(of.order(), place, records),
                                Partitioned.comparable(
                                        of.order(), place, found.written().getOrDefault(place, List.of())),
                                repeat));
                assertThat(found.written().keySet())
                        .as(repeat)
                        .isEqualTo(expected.written().keySet());
                assertThat(found.dropped() > 0 || expected.dropped() == 0)
                        .as(repeat)
                        .isTrue();
            }
            return Map.of();
        });
    }

    private static void compareOutputs(Case of, long seed) {
        SplashdamRun splashdamRun = new SplashdamRun(of);
        List<String> topics = new ArrayList<>(
                splashdamRun.topology().unwrap(ProcessorTopology.class).sourceTopics());
        topics.addAll(of.matched());
        topics.sort(null);
        List<Inputs.Step> steps = of.inputs().steps(topics, new Random(seed));
        KafkaStreamsRun kafkaStreamsRun = new KafkaStreamsRun(of);
        Map<String, List<String>> expected = withDirectory(directory -> kafkaStreamsRun.run(steps, topics, directory));
        String repeat = "%s, seed %d; repeat with -Doracle.seed=%d".formatted(of, seed, seed);
        Map<String, List<String>> found = splashdamRun.run(steps, topics);
        assertThat(expected)
                .as("nothing comes out of %s: it tests nothing", repeat)
                .isNotEmpty();
        expected.forEach((topic, records) ->
                expectSame("topic " + topic, records, found.getOrDefault(topic, List.of()), repeat));
        assertThat(new TreeMap<>(found).keySet()).as(repeat).isEqualTo(expected.keySet());
        // The exact numbers may differ: each store of a join can count the same record, and Splashdam counts more of
        // them.
        assertThat(splashdamRun.dropped() > 0 || kafkaStreamsRun.dropped() == 0)
                .as(
                        "theirs counts %d records that were dropped, and none is counted here; %s",
                        kafkaStreamsRun.dropped(), repeat)
                .isTrue();
    }

    /** Compares two lists. The message shows the records around the first difference. */
    private static void expectSame(String what, List<String> expected, List<String> found, String repeat) {
        int same = 0;
        while (same < Math.min(expected.size(), found.size())
                && expected.get(same).equals(found.get(same))) {
            same++;
        }
        int from = Math.max(0, same - 3);
        assertThat(found.subList(from, Math.min(found.size(), same + 4)))
                .as("%s from line %d of %d on; %s", what, from, expected.size(), repeat)
                .isEqualTo(expected.subList(from, Math.min(expected.size(), same + 4)));
    }

    private interface Run {
        Map<String, List<String>> in(Path directory);
    }

    private static Map<String, List<String>> withDirectory(Run run) {
        try {
            Path directory = Files.createTempDirectory("oracle");
            try {
                return run.in(directory);
            } finally {
                try (var files = Files.walk(directory)) {
                    for (Path file :
                            files.sorted(java.util.Comparator.reverseOrder()).toList()) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean isInternal(String topic) {
        return topic.endsWith("-changelog")
                || topic.endsWith("-repartition")
                || (topic.startsWith("test-") && topic.endsWith("-topic")); // of a foreign-key join
    }

    /**
     * Adds a header for the comparison. Stack traces and the offsets of internal topics are ignored, because they
     * differ.
     */
    static void addHeader(List<String> headers, String key, byte[] value) {
        boolean isOffsetBetween = key.equals("__streams.errors.offset")
                && headers.stream().anyMatch(header -> header.endsWith("-repartition"));
        if (!key.equals("__streams.errors.stacktrace") && !isOffsetBetween) {
            headers.add(key + "=" + printed(value));
        }
    }

    static String line(byte[] key, byte[] value, long timestampMs, List<String> headers) {
        return printed(key) + " -> " + printed(value) + " @" + timestampMs + " " + headers;
    }

    /** Returns printable bytes as text, and others in hexadecimal. */
    static String printed(byte[] bytes) {
        if (bytes == null) {
            return "null";
        }
        StringBuilder text = new StringBuilder();
        for (byte b : bytes) {
            text.append(b > 32 && b < 127 ? String.valueOf((char) b) : "\\%02x".formatted(b));
        }
        return text.toString();
    }
}
