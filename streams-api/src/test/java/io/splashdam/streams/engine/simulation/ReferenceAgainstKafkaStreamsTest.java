package io.splashdam.streams.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.Soak;
import io.splashdam.broker.simulation.QuietLogging;
import io.splashdam.streams.ApacheLoader;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Checks the {@link Reference} against the test driver of Apache's Kafka Streams, with one partition and without caches. */
@ExtendWith(QuietLogging.class)
class ReferenceAgainstKafkaStreamsTest {
    private static final int FIRST = Integer.getInteger("reference.first", 0);

    private final ApacheLoader apache = new ApacheLoader(OperatorTree.class, Values.class, PauseDetector.class);
    private final ApacheLoader apacheItems = new ApacheLoader(ItemChain.class, Item.class, Values.class);

    @TempDir
    Path state;

    @Test
    void someTopologiesHaveTheSameResults() throws Exception {
        compare(10);
        compareItems(8);
        compareDiamonds(14);
    }

    @Test
    @Tag("soak")
    void manyTopologiesHaveTheSameResults() throws Exception {
        compare(Soak.size(2_000));
        compareItems(Soak.size(1_000));
        compareDiamonds(Soak.size(1_000));
    }

    private void compare(int defaultCount) throws Exception {
        List<String> failures = new ArrayList<>();
        int records = 0;
        for (int seed = FIRST; seed < FIRST + Integer.getInteger("reference.seeds", defaultCount); seed++) {
            Pipeline pipeline = pipeline(OperatorTree.topology(random(seed))
                    .unwrap(ProcessorTopology.class)
                    .immutableCopy());
            List<SourceRecord> input = input(pipeline, seed);
            List<Message> expected = withoutFalseNulls(
                    runKafkaStreams(apache.topology(random(seed)), input).apply("out"));
            records += expected.size();
            try {
                Reference.run(pipeline, input).expectEqualTo(Results.of(pipeline, topic -> expected));
            } catch (AssertionError e) {
                failures.add("%n-Dreference.seeds=1 -Dreference.first=%d: %s".formatted(seed, e.getMessage()));
            }
        }
        System.out.println("compared " + records + " records with those of Kafka Streams");
        assertThat(failures).isEmpty();
        assertThat(records).isPositive();
    }

    private void compareItems(int defaultCount) throws Exception {
        for (int seed = FIRST; seed < FIRST + Integer.getInteger("reference.seeds", defaultCount); seed++) {
            Item.Kind kind = Item.Kind.number(seed);
            Pipeline pipeline = RandomItems.pipeline(random(seed), kind, 1);
            List<SourceRecord> input = RandomItems.input(pipeline, random(~seed), kind);
            Results expected =
                    Results.of(pipeline, runKafkaStreams(apacheItems.topology(random(seed), kind.name()), input));
            Results found;
            try {
                found = Reference.run(pipeline, input);
            } catch (OperatorFailure e) {
                // Kafka Streams loses that part of the value without a report.
                assertThat(kind.isRefusedAsState())
                        .as("%s, seed %d: %s", kind, seed, e)
                        .isTrue();
                assertThat(e).hasMessageContaining("cannot be stored: at /");
                continue;
            }

            assertThatCode(() -> found.expectEqualTo(expected))
                    .as("%s, -Dreference.seeds=1 -Dreference.first=%d", kind, seed)
                    .doesNotThrowAnyException();
        }
    }

    private void compareDiamonds(int defaultCount) throws Exception {
        ApacheLoader loader = new ApacheLoader(Diamonds.class, Values.class);
        for (int seed = FIRST; seed < FIRST + Integer.getInteger("reference.seeds", defaultCount); seed++) {
            Pipeline pipeline = DiamondsTest.pipeline(Diamonds.topology(random(seed)), 1);
            List<SourceRecord> input = DiamondsTest.input(pipeline, random(~seed));
            assertThat(Reference.run(pipeline, input))
                    .as("-Dreference.seeds=1 -Dreference.first=%d%n%s", seed, pipeline.description())
                    .isEqualTo(Results.of(pipeline, runKafkaStreams(loader.topology(random(seed)), input)));
        }
    }

    /** An outer join of Kafka Streams reports some records as unmatched within the grace period, and then matches them. See {@code grace} in OrderDifferencesIT. */
    private static List<Message> withoutFalseNulls(List<Message> results) {
        List<Message> kept = new ArrayList<>(results);
        for (Message each : results) {
            String[] pair = String.valueOf(each.valueText()).split("\\+", -1);
            if (!each.keyText().startsWith("operator")
                    && String.valueOf(each.valueText()).matches("v\\d+\\+v\\d+")) {
                kept.removeIf(
                        other -> List.of(pair[0] + "+null", "null+" + pair[1]).contains(other.valueText()));
            }
        }
        return kept;
    }

    private static Random random(int seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    private static Pipeline pipeline(ProcessorTopology topology) {
        Pipeline pipeline = new Pipeline();
        pipeline.applications().put("app", topology);
        pipeline.partitions().put("out", 1);
        pipeline.outputs().put("out", Pipeline.Kind.STREAM);
        for (String topic : topology.sourceTopics()) {
            pipeline.partitions().put(topic, 1);
            if (!topic.startsWith("own")) {
                pipeline.inputs().put(topic, topic.startsWith("table") ? Pipeline.Kind.TABLE : Pipeline.Kind.STREAM);
            }
        }
        return pipeline;
    }

    /** Returns random records, and a last one for each topic that closes the windows. */
    private static List<SourceRecord> input(Pipeline pipeline, int seed) {
        List<SourceRecord> input = new ArrayList<>(
                RandomInput.of(pipeline, random(~seed), false, seed % 4 * OperatorTree.MAX_DISORDER_MS / 3));
        long timeMs = 1_000_000;
        for (String topic : pipeline.inputs().keySet()) {
            timeMs += RandomInput.TICK_MS;
            input.add(new SourceRecord(new TopicPartition(topic, 0), timeMs, Message.of(timeMs, "k0", "last")));
        }
        return input;
    }

    /** Returns the records of each output topic. */
    private Function<String, List<Message>> runKafkaStreams(Topology topology, List<SourceRecord> input) {
        Properties settings = new Properties();
        settings.put("application.id", "app");
        settings.put("state.dir", state.toString());
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("statestore.cache.max.bytes", 0);
        settings.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        settings.put(StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION, 0L);
        try (var driver = new TopologyTestDriver(topology, settings)) {
            for (SourceRecord record : input) {
                Message message = record.message();
                driver.createInputTopic(record.partition().topic(), new StringSerializer(), new StringSerializer())
                        .pipeInput(message.keyText(), message.valueText(), message.timestampMs());
            }
            Map<String, List<Message>> outputs = new HashMap<>();
            for (String topic : List.of(ItemChain.RECORDS, ItemChain.ROWS)) {
                var records = driver
                        .createOutputTopic(topic, new StringDeserializer(), new StringDeserializer())
                        .readRecordsToList()
                        .stream()
                        .map(record -> Message.of(record.timestamp(), record.key(), record.value()));
                outputs.put(topic, records.toList());
            }
            return outputs::get;
        }
    }
}
