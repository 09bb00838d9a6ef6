package io.splashdam.streams.corpus;

import static io.splashdam.streams.corpus.Functions.KEYS;
import static io.splashdam.streams.corpus.Functions.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.streams.ApacheLoader;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.InstanceReporter;
import io.splashdam.streams.engine.app.Lifecycle;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;

/** Runs one program in Apache's test driver, and on two instances. */
final class Comparison {
    /** Begins the name of results of which some may be left out. */
    static final String MERGED = "updates in topic ";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ApacheLoader APACHE =
            new ApacheLoader(Graph.class, Functions.class, ProductionPrograms.class, ExamplePrograms.class);
    private static final int PARTITIONS = 3;
    private static final int INPUT_RECORDS = 360;
    private static final long START_MS = 1_700_000_000_000L;
    private static final long STEP_MS = 1000;

    private final String program;
    private final Path directory;
    private final Graph graph;
    private final List<Message> input = new ArrayList<>();

    private record Message(String topic, String key, String value, long timestampMs) {}

    /** The lines of each output and store, and whether both instances had tasks. */
    record Outcome(Map<String, List<String>> results, boolean isShared) {}

    enum Producer {
        JAVA,
        LIBRDKAFKA;

        int partition(byte[] key) {
            CRC32 crc = new CRC32();
            crc.update(key);
            return (int) ((this == JAVA ? Utils.toPositive(Utils.murmur2(key)) : crc.getValue()) % PARTITIONS);
        }
    }

    Comparison(String program, Path directory) throws ReflectiveOperationException {
        this.program = program;
        this.directory = directory;
        this.graph = new Graph(program, false);
        List<String> topics = new ArrayList<>();
        graph.inputs.forEach((topic, kind) -> {
            if (kind == Graph.Input.GLOBAL) {
                IntStream.range(1, KEYS).forEach(key -> addInput(topic, key, false));
            } else {
                topics.add(topic);
            }
        });
        Random random = new Random(program.hashCode());
        while (input.size() < INPUT_RECORDS) {
            String topic = topics.get(random.nextInt(topics.size()));
            addInput(
                    topic,
                    random.nextInt(KEYS),
                    graph.inputs.get(topic) == Graph.Input.TABLE && random.nextInt(8) == 0);
        }
    }

    private void addInput(String topic, int key, boolean isDeletion) {
        String value = isDeletion ? null : "k" + key + "." + input.size();
        input.add(new Message(topic, "k" + key, value, START_MS + input.size() * STEP_MS));
    }

    Map<String, List<String>> runApache() throws ReflectiveOperationException {
        Properties settings = settings("apache");
        settings.put("statestore.cache.max.bytes", 0);
        settings.put(
                "dsl.store.suppliers.class",
                org.apache.kafka.streams.state.BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        settings.put("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L);
        Map<String, List<String>> results = new TreeMap<>();
        try (var driver = new org.apache.kafka.streams.TopologyTestDriver(APACHE.topology(program), settings)) {
            input.forEach(each -> driver.createInputTopic(each.topic(), TEXT.serializer(), TEXT.serializer())
                    .pipeInput(each.key(), each.value(), each.timestampMs()));
            Deserializer<String> raw = (topic, bytes) -> text(bytes);
            for (String topic : graph.outputs.keySet()) {
                addLines(
                        topic,
                        driver.createOutputTopic(topic, raw, raw).readRecordsToList().stream()
                                .map(each -> new Message(topic, each.key(), each.value(), each.timestamp())),
                        results);
            }
            for (String store : graph.comparedStores) {
                List<String> lines = results.computeIfAbsent("store " + store, any -> new ArrayList<>());
                try (var rows = driver.getKeyValueStore(store).all()) {
                    rows.forEachRemaining(row -> lines.add(row.key + "=" + row.value));
                }
            }
        }
        return results;
    }

    /** Starts two instances behind half of the input, and writes the rest when they have shared their tasks. */
    Outcome run(Producer producer) throws Exception {
        try (Splashdam broker = Splashdam.inMemory(Map.of())) {
            LocalClient client = Broker.of(broker).client();
            Stream.concat(graph.inputs.keySet().stream(), graph.outputs.keySet().stream())
                    .forEach(topic -> client.createTopicIfAbsent(topic, PARTITIONS, Map.of()));
            input.subList(0, INPUT_RECORDS / 2).forEach(each -> write(client, producer, each));
            String bootstrap = broker.listen(0);
            try (KafkaStreams one = start(bootstrap, producer + "-1");
                    KafkaStreams two = start(bootstrap, producer + "-2")) {
                List<KafkaStreams> both = List.of(one, two);
                boolean isShared = awaitTasks(both);
                both.forEach(KafkaStreams::resume);
                input.subList(INPUT_RECORDS / 2, INPUT_RECORDS).forEach(each -> write(client, producer, each));
                List<KafkaStreams> active = isShared
                        ? both
                        : both.stream().filter(Comparison::hasTasks).toList();
                for (KafkaStreams instance : active) {
                    assertThat(instance.awaitCaughtUp(TIMEOUT))
                            .as("has caught up")
                            .isTrue();
                }
                return new Outcome(results(client, active), isShared);
            }
        }
    }

    private KafkaStreams start(String bootstrap, String name) throws ReflectiveOperationException {
        Properties settings = settings(name);
        settings.put("bootstrap.servers", bootstrap);
        KafkaStreams instance = new KafkaStreams(new Graph(program, false).topology, settings);
        if (graph.hasStoreWithoutChangelog) {
            instance.pause();
        }
        instance.start();
        return instance;
    }

    private Properties settings(String instance) {
        Properties settings = new Properties();
        settings.put("application.id", program);
        settings.put("state.dir", directory.resolve(instance).toString());
        if (graph.hasDefaultSerdes) {
            settings.put("default.key.serde", Serdes.StringSerde.class);
            settings.put("default.value.serde", Serdes.StringSerde.class);
        }
        return settings;
    }

    /** Returns true when both instances have tasks, or false when one has all and the other one stands by. */
    private static boolean awaitTasks(List<KafkaStreams> both) {
        await().dontCatchUncaughtExceptions().atMost(TIMEOUT).until(() -> {
            for (KafkaStreams instance : both) {
                if (instance.failure() != null) {
                    throw new IllegalStateException(instance.failure());
                }
            }
            long active = both.stream().filter(Comparison::hasTasks).count();
            return active == 2 || (active == 1 && both.stream().anyMatch(Comparison::standsBy));
        });
        return both.stream().noneMatch(Comparison::standsBy);
    }

    private static boolean standsBy(KafkaStreams instance) {
        return new InstanceReporter(instance.unwrap(Lifecycle.class)).state().equals("STANDBY");
    }

    private static boolean hasTasks(KafkaStreams instance) {
        return instance.state() == KafkaStreams.State.RUNNING
                && instance.metadataForLocalThreads().stream()
                        .anyMatch(thread -> !thread.activeTasks().isEmpty());
    }

    private Map<String, List<String>> results(LocalClient client, List<KafkaStreams> instances) {
        Map<String, List<String>> results = new TreeMap<>();
        for (String topic : graph.outputs.keySet()) {
            List<Message> written = read(client, topic);
            input.forEach(written::remove);
            addLines(topic, written.stream(), results);
        }
        for (String store : graph.comparedStores) {
            List<String> lines = results.computeIfAbsent("store " + store, any -> new ArrayList<>());
            for (KafkaStreams instance : instances) {
                try (var rows = instance.store(store).all()) {
                    rows.forEachRemaining(row -> lines.add(row.key + "=" + row.value));
                }
            }
        }
        return results;
    }

    private void addLines(String topic, Stream<Message> written, Map<String, List<String>> results) {
        List<Message> all = written.toList();
        Stream<Message> messages = all.stream();
        Function<Message, String> row = each -> each.key() + "=" + each.value();
        Function<Message, String> timed = each -> row.apply(each) + " at " + (each.timestampMs() - START_MS);
        Stream<String> lines = switch (graph.outputs.get(topic)) {
            case RECORDS -> messages.map(timed);
            case CLOSED ->
                messages.filter(each -> each.timestampMs() < START_MS + INPUT_RECORDS / 2 * STEP_MS)
                        .map(timed);
            case DISTINCT -> messages.map(row).distinct();
            case ROWS, UPDATES ->
                messages
                        .collect(Collectors.toMap(Message::key, each -> each, (earlier, later) -> later))
                        .values()
                        .stream()
                        .filter(each -> each.value() != null)
                        .map(row);
            case LOOP -> messages.limit(1).map(each -> "some records");
        };
        results.put("topic " + topic, lines.toList());
        if (graph.outputs.get(topic) == Graph.Output.UPDATES) {
            results.put(MERGED + topic, all.stream().map(timed).toList());
        }
    }

    private static void write(LocalClient client, Producer producer, Message message) {
        byte[] key = message.key().getBytes(StandardCharsets.UTF_8);
        ByteBuffer value = message.value() == null ? null : StandardCharsets.UTF_8.encode(message.value());
        BatchBuilder batch = new BatchBuilder(1024);
        batch.begin(ByteBuffer.allocate(1024));
        batch.append(message.timestampMs(), ByteBuffer.wrap(key), value, List.of());
        client.append(message.topic(), producer.partition(key), batch.build());
    }

    private static List<Message> read(LocalClient client, String topic) {
        List<Message> messages = new ArrayList<>();
        BatchView batch = new BatchView();
        RecordCursor cursor = new RecordCursor();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            try (LocalReader reader = client.reader(topic, partition, 0)) {
                while (!reader.isAtEnd()) {
                    ByteBuffer batches = reader.poll(1 << 20, 0);
                    for (int at = batches.position(); at < batches.limit(); at += batch.sizeBytes()) {
                        cursor.open(batch.wrap(batches, at));
                        while (cursor.next()) {
                            var record = cursor.record();
                            messages.add(new Message(
                                    topic, text(record.keyCopy()), text(record.valueCopy()), record.timestampMs()));
                        }
                    }
                }
            }
        }
        return messages;
    }

    /** Keeps all bytes, also those of numbers and windows. */
    private static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
