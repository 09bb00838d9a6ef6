package io.splashdam.tests.streams.dropin;

import static java.time.Duration.ofMillis;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionTimeoutException;

/** Writes and reads topics with Kafka's clients. */
record Topics(String bootstrap) {
    private Map<String, Object> settings() {
        return Map.of("bootstrap.servers", bootstrap);
    }

    void create(List<String> names) throws Exception {
        try (Admin admin = Admin.create(settings())) {
            admin.createTopics(names.stream()
                            .map(name -> new NewTopic(name, 1, (short) 1).configs(Map.of("retention.ms", "-1")))
                            .toList())
                    .all()
                    .get();
        }
    }

    void delete(List<String> names) throws Exception {
        try (Admin admin = Admin.create(settings())) {
            admin.deleteTopics(names).all().get();
        }
    }

    Set<String> names() throws Exception {
        try (Admin admin = Admin.create(settings())) {
            return admin.listTopics().names().get();
        }
    }

    /** Returns true if no records follow the committed offsets of a group in "in" and its repartition topics. */
    boolean areConsumed(String group) throws Exception {
        List<TopicPartition> partitions = names().stream()
                .filter(name -> name.equals("in")
                        || (name.startsWith(group + "-") && !name.matches(".*-(changelog|store-definitions)")))
                .map(name -> new TopicPartition(name, 0))
                .toList();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                group,
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            // Markers of transactions may follow the committed offsets.
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                if (!consumer.poll(ofMillis(50)).isEmpty()) {
                    return false;
                }
            }
            return true;
        }
    }

    void write(List<ProducerRecord<String, String>> records) throws Exception {
        try (var producer = new KafkaProducer<>(settings(), new StringSerializer(), new StringSerializer())) {
            for (ProducerRecord<String, String> record : records) {
                producer.send(record).get();
            }
        }
    }

    /**
     * Reads a topic until it has {@code count} records or the program has ended. Each has the form "key value
     * timestamp headers".
     */
    List<String> read(String topic, int count, Program writer) {
        List<String> lines = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = List.of(new TopicPartition(topic, 0));
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            await().atMost(Duration.ofMinutes(2))
                    .pollInSameThread()
                    .pollInterval(ofMillis(1))
                    .until(() -> {
                        boolean hasEnded = !writer.isAlive();
                        consumer.poll(ofMillis(100)).forEach(record -> lines.add(line(record)));
                        return lines.size() >= count
                                || (hasEnded
                                        && consumer.endOffsets(partitions)
                                                .containsValue(consumer.position(partitions.get(0))));
                    });
        } catch (ConditionTimeoutException e) {
            lines.add("no more records within the timeout");
        }
        return lines;
    }

    private static String line(ConsumerRecord<byte[], byte[]> record) {
        StringBuilder line =
                new StringBuilder(text(record.key()) + " " + text(record.value()) + " " + record.timestamp());
        record.headers().forEach(header -> line.append(" " + header.key() + "=" + text(header.value())));
        return line.toString();
    }

    /** Returns printable bytes as text, and others in hexadecimal between angle brackets. */
    private static String text(byte[] bytes) {
        if (bytes == null) {
            return "null";
        }
        return Pattern.compile("[^ -~]+")
                .matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                .replaceAll(found ->
                        "<" + HexFormat.of().formatHex(found.group().getBytes(StandardCharsets.ISO_8859_1)) + ">");
    }
}
