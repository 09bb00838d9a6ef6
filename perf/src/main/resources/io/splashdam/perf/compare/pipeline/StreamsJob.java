package io.splashdam.perf.compare.pipeline;

import io.splashdam.connect.format.CsvLines;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KTable;

/**
 * Runs one instance of a compared program of Kafka Streams, in the working directory. Each instance runs the topologies. The
 * first one also creates the topics, loads the files and writes the results.
 *
 * <p>The programs are compiled on demand, because the build does not include Kafka Streams.
 */
public abstract class StreamsJob {
    private static final int BATCH_BYTES = 128 << 10;
    private static final String COMPRESSION = "lz4";

    /** The first instance creates these empty topics to tell the others when to start and when to stop. */
    private static final String READY = "ready";

    private static final String FINISHED = "finished";
    private static final long SIGNAL_POLL_MS = 100;

    /** The number of partitions of each topic but that of the results, which has one. */
    protected final int partitions;

    private final String bootstrap;
    private final String id;
    private final int instance;
    private final int instances;
    private final List<KafkaStreams> applications = new ArrayList<>();
    private KafkaProducer<byte[], byte[]> producer;

    /** The arguments are the broker, the id of the pipeline, the partitions, the number of this instance from 1, and the instances. */
    protected StreamsJob(String[] args) {
        bootstrap = args[0];
        id = args[1];
        partitions = Integer.parseInt(args[2]);
        instance = Integer.parseInt(args[3]);
        instances = Integer.parseInt(args[4]);
    }

    protected abstract List<NewTopic> topics();

    protected abstract void loadTable() throws Exception;

    /** Calls {@link #start} for each topology. */
    protected abstract void startApplications();

    protected abstract void loadEvents() throws Exception;

    /** Returns when the results of all loaded events have been written. */
    protected abstract void writeResults() throws Exception;

    /** Runs the instance until the results are complete. Any failure ends the process. */
    protected final void run() {
        try (Admin admin = Admin.create(settings(Map.of()))) {
            if (instance == 1) {
                runFirst(admin);
            } else {
                await(admin, READY);
                startApplications();
                await(admin, FINISHED);
            }
            applications.forEach(KafkaStreams::close);
        } catch (Exception e) {
            exitIfFailed(e);
        }
    }

    private void runFirst(Admin admin) throws Exception {
        admin.createTopics(topics()).all().get();
        producer = new KafkaProducer<>(
                settings(Map.of("batch.size", BATCH_BYTES, "linger.ms", 100, "compression.type", COMPRESSION)),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        // A join drops an event if the row of the table is not yet in its topic.
        loadTable();
        producer.flush();
        signal(admin, READY);
        startApplications();
        loadEvents();
        producer.close();
        writeResults();
        signal(admin, FINISHED);
    }

    private void signal(Admin admin, String signal) throws Exception {
        if (instances > 1) {
            admin.createTopics(List.of(topic(signal, 1))).all().get();
        }
    }

    private static void await(Admin admin, String signal) throws Exception {
        while (!admin.listTopics().names().get().contains(signal)) {
            Thread.sleep(SIGNAL_POLL_MS);
        }
    }

    /** Returns a topic that keeps its records, whose event times can be years old. */
    protected static NewTopic topic(String name, int partitions) {
        return new NewTopic(name, partitions, (short) 1).configs(Map.of("retention.ms", "-1"));
    }

    /** Returns a table whose rows are processed before any event. */
    protected static <V> KTable<String, V> lookupTable(StreamsBuilder builder, String topic, Serde<V> rows) {
        return builder.table(topic, Consumed.with(Serdes.String(), rows).withTimestampExtractor((row, time) -> 0));
    }

    protected final void start(String name, Consumer<StreamsBuilder> topology) {
        var builder = new StreamsBuilder();
        topology.accept(builder);
        var config = new StreamsConfig(settings(Map.of(
                "application.id", id + "-" + name,
                "state.dir", "state-" + instance,
                "processing.guarantee", "exactly_once_v2",
                // The default of 100 ms suits low latency, but not a backlog.
                "commit.interval.ms", 1_000,
                "producer.batch.size", BATCH_BYTES,
                "producer.compression.type", COMPRESSION,
                "producer.transaction.timeout.ms", 60_000,
                // Otherwise an instance that joins a moment later can wait ten minutes for its tasks.
                "acceptable.recovery.lag", Long.MAX_VALUE)));
        var application = new KafkaStreams(builder.build(), config);
        application.setUncaughtExceptionHandler(failure -> {
            exitIfFailed(failure);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        application.start();
        applications.add(application);
    }

    /**
     * Sends the lines of the file {@code TOPIC.csv} as JSON, with the parser of Splashdam's source.
     *
     * @param listener receives each line before it is sent
     */
    protected final void load(String topic, String keyColumn, Consumer<String> listener) throws Exception {
        try (BufferedReader lines = Files.newBufferedReader(Path.of(topic + ".csv"))) {
            var csv = CsvLines.of(keyColumn);
            List<String> columns = csv.columns(lines.readLine().getBytes(StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                listener.accept(line);
                var row = csv.parse(line.getBytes(StandardCharsets.UTF_8), columns);
                send(new ProducerRecord<>(topic, row.key(), row.value()));
            }
        }
    }

    protected final void send(ProducerRecord<byte[], byte[]> record) {
        producer.send(record, (metadata, failure) -> exitIfFailed(failure));
    }

    /** Returns a consumer of the committed records of a topic with one partition. */
    protected final <V> KafkaConsumer<byte[], V> results(String topic, Deserializer<V> values) {
        var consumer = new KafkaConsumer<>(
                settings(Map.of("isolation.level", "read_committed", "max.poll.records", 10_000)),
                new ByteArrayDeserializer(),
                values);
        consumer.assign(List.of(new TopicPartition(topic, 0)));
        consumer.seekToBeginning(consumer.assignment());
        return consumer;
    }

    private Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.put("bootstrap.servers", bootstrap);
        return all;
    }

    private static void exitIfFailed(Throwable failure) {
        if (failure != null) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }
}
