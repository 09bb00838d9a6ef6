package org.example.dropin.random;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeSet;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.test.TestRecord;

/** Generates a topology and its input from a seed, runs them in the test driver, and writes a transcript. */
public final class RandomProgram {
    /**
     * Ends the transcript if the optimizer of Kafka Streams fails, which it does for two repartitionings behind the same
     * child of a change of keys. Splashdam runs such a topology.
     */
    public static final String OPTIMIZER_FAILED = "the optimizer has failed";

    private static final int RECORDS = 40;
    private static final List<String> KEYS = List.of("k0", "k1", "k2");

    private final Choices choices;
    private final Parts parts;
    private final Properties settings;
    private final List<String> transcript = new ArrayList<>();

    private RandomProgram(long seed, String stateDirectory) {
        choices = new Choices(seed);
        parts = new Parts(choices, KEYS, false);
        parts.calls.recordIn(transcript);
        settings = parts.settings();
        settings.put(StreamsConfig.STATE_DIR_CONFIG, stateDirectory);
    }

    /** Returns the transcript of a seed. Its first entry lists the steps, and the second one describes the topology. */
    public static List<String> transcript(long seed, String stateDirectory) {
        RandomProgram program = new RandomProgram(seed, stateDirectory);
        try {
            program.run(program.topology());
        } catch (RuntimeException e) {
            boolean isOfOptimizer = String.valueOf(e.getMessage()).startsWith("Found a null keyChangingChild");
            program.transcript.add(isOfOptimizer ? OPTIMIZER_FAILED : "throws " + describe(e));
            if (Boolean.getBoolean("random.trace")) {
                e.printStackTrace();
            }
        }
        return program.transcript;
    }

    /** Returns the public type of an exception, and its cause if that comes from the application. */
    private static String describe(RuntimeException thrown) {
        Class<?> type = thrown.getClass();
        while (!type.getName().matches("java\\..*|org\\.apache\\.kafka\\.(streams|common)\\.errors\\.\\w+")) {
            type = type.getSuperclass();
        }

        boolean isOwn = thrown instanceof StreamsException && thrown.getCause() instanceof ArithmeticException;
        // Kafka Streams throws this subclass if the exception occurs while a cache is flushed.
        return type.getSimpleName().replace("ProcessorStateException", "StreamsException")
                + (isOwn ? " caused by " + thrown.getCause() : "");
    }

    private Topology topology() {
        try {
            Topology topology = parts.topology(parts.settings());
            transcript.add(topology.describe().toString());
            return topology;
        } finally {
            transcript.add(0, String.join(" ", choices.notes()));
        }
    }

    private void run(Topology topology) {
        try (TopologyTestDriver driver = new TopologyTestDriver(topology, settings, Instant.EPOCH)) {
            boolean hasPoison = choices.oneIn(20);
            long timeMs = choices.oneIn(2) ? 0 : 100;
            for (int i = 0; i < RECORDS; i++) {
                timeMs += choices.below(5);
                String topic = choices.of(parts.inputs);
                TestRecord<String, String> record =
                        record(hasPoison && i == RECORDS - 5 ? Functions.POISON : "v" + i, timeMs);
                transcript.add(topic + " <- " + describe(record));
                driver.createInputTopic(topic, new StringSerializer(), new StringSerializer())
                        .pipeInput(record);
                readOutputs(driver);
                if (choices.oneIn(5)) {
                    transcript.add("the clock advances");
                    driver.advanceWallClockTime(Duration.ofMillis(choices.below(20)));
                    readOutputs(driver);
                }
            }
            transcript.add("topics " + topicsWithValues(driver));
            Map<String, StateStore> stores = driver.getAllStateStores();
            transcript.add("stores " + new TreeSet<>(stores.keySet()));
            parts.stores.forEach(name -> transcript.add(name + " contains " + contents(stores.get(name))));
        }
    }

    /**
     * Returns the topics that have received values. Splashdam logs only the last change of a key in each commit, even if
     * it deletes an absent key. It therefore logs no record that a join or a processor has buffered and removed in one commit.
     */
    private static List<String> topicsWithValues(TopologyTestDriver driver) {
        return driver.producedTopicNames().stream()
                .filter(topic -> !topic.matches(".*(OUTERSHARED|shared-join|Buffer|collected).*"))
                .filter(topic -> driver
                        .createOutputTopic(topic, new StringDeserializer(), new StringDeserializer())
                        .readValuesToList()
                        .stream()
                        .anyMatch(Objects::nonNull))
                .sorted()
                .toList();
    }

    private TestRecord<String, String> record(String value, long timeMs) {
        Headers headers = new RecordHeaders();
        if (choices.oneIn(3)) {
            headers.add("h", value.getBytes(StandardCharsets.UTF_8));
        }
        return new TestRecord<>(
                choices.oneIn(12) ? null : choices.of(KEYS),
                choices.oneIn(8) ? null : value,
                headers,
                choices.oneIn(4) ? Math.max(0, timeMs - choices.below(30)) : timeMs);
    }

    private void readOutputs(TopologyTestDriver driver) {
        for (String topic : parts.outputs.keySet()) {
            driver.createOutputTopic(topic, new StringDeserializer(), new StringDeserializer())
                    .readRecordsToList()
                    .forEach(record -> transcript.add("    " + topic + " -> " + describe(record)));
        }
    }

    private static String describe(TestRecord<String, String> record) {
        return record.key() + " " + record.value() + " @" + record.timestamp() + " "
                + Arrays.stream(record.headers().toArray())
                        .map(header -> header.key() + "=" + new String(header.value(), StandardCharsets.UTF_8))
                        .toList();
    }

    @SuppressWarnings("unchecked")
    private static List<String> contents(StateStore store) {
        if (store instanceof VersionedKeyValueStore<?, ?> versions) {
            return KEYS.stream()
                    .map(key -> String.valueOf(((VersionedKeyValueStore<String, ?>) versions).get(key)))
                    .toList();
        }
        return Contents.of(store);
    }
}
