package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.task.PartitionHash;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes the input of a wave to a cluster, and reads the results. Equal seeds give equal input. */
final class WatermarkTopics implements AutoCloseable {
    /** The records of one chunk may become readable in any order, so their times differ by less than this. */
    private static final long CHUNK_MS = WatermarkTopology.OUT_OF_ORDER.toMillis();

    private final KafkaProducer<String, Long> producer;
    private final KafkaConsumer<String, Long> consumer;
    private final Map<String, List<String>> results = new TreeMap<>();
    private final Random random;
    private long timeMs = 1_700_000_000_000L;

    WatermarkTopics(String bootstrap, int replicas, List<Long> seeds) throws Exception {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                bootstrap,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                20);
        List<NewTopic> topics = new ArrayList<>();
        inputs().forEach(topic -> topics.add(new NewTopic(topic, WatermarkTopology.PARTITIONS, (short) replicas)));
        seeds.forEach(seed -> results.put(WatermarkTopology.output(seed), new ArrayList<>()));
        results.keySet().forEach(topic -> topics.add(new NewTopic(topic, 1, (short) replicas)));
        topics.forEach(topic -> topic.configs(Map.of("retention.ms", "-1")));
        try (Admin admin = Admin.create(config)) {
            admin.createTopics(topics).all().get();
        }
        random = new Random(seeds.get(0));
        producer = new KafkaProducer<>(config, new StringSerializer(), new LongSerializer());
        consumer = new KafkaConsumer<>(config, new StringDeserializer(), new LongDeserializer());
        consumer.assign(results.keySet().stream()
                .map(topic -> new TopicPartition(topic, 0))
                .toList());
    }

    private static List<String> inputs() {
        return Stream.concat(WatermarkTopology.BURSTY.stream(), Stream.of(WatermarkTopology.STEADY))
                .toList();
    }

    /** Writes some seconds of event time. Two of three partitions of the bursty topics get records. */
    void write(int chunks) throws Exception {
        int silent = random.nextInt(3);
        for (int chunk = 0; chunk < chunks; chunk++, timeMs += CHUNK_MS) {
            List<Future<?>> sent = new ArrayList<>();
            for (String topic : inputs()) {
                for (int i = 0; i < 40; i++) {
                    String key = "k" + random.nextInt(20);
                    int partition = PartitionHash.partition(
                            key.getBytes(StandardCharsets.UTF_8), 0, key.length(), WatermarkTopology.PARTITIONS);
                    if (topic.equals(WatermarkTopology.STEADY) || partition % 3 != silent) {
                        sent.add(producer.send(new ProducerRecord<>(
                                topic, partition, timeMs + random.nextLong(CHUNK_MS), key, random.nextLong(1000))));
                    }
                }
            }
            for (Future<?> each : sent) {
                each.get();
            }
        }
    }

    /** Returns the sorted results that have been committed so far, by topic. */
    Map<String, List<String>> results() {
        Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
        while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
            consumer.poll(Duration.ofMillis(20))
                    .forEach(record -> results.get(record.topic()).add(record.key() + "=" + record.value()));
        }
        results.values().forEach(Collections::sort);
        return results;
    }

    /** Fails with the first difference. */
    void expectResultsOf(WatermarkTopics expected) {
        Map<String, List<String>> found = results();
        expected.results().forEach((topic, wanted) -> {
            int at = Math.max(0, Arrays.mismatch(found.get(topic).toArray(), wanted.toArray()));
            assertThat(found.get(topic).stream().skip(at).limit(3))
                    .as("%s, with %d of %d results", topic, found.get(topic).size(), wanted.size())
                    .isEqualTo(wanted.stream().skip(at).limit(3).toList());
        });
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        consumer.close();
    }
}
