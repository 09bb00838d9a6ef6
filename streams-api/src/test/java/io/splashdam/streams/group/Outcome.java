package io.splashdam.streams.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Follows the committed records of the input and output topics. */
final class Outcome implements AutoCloseable {
    private final KafkaConsumer<String, Long> consumer;
    private final Map<String, Map<String, List<Long>>> byTopic = new HashMap<>();
    private final Map<String, Long> windowed = new HashMap<>();
    private final Map<String, Long> counts = new HashMap<>();

    Outcome(String bootstrap) {
        consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed", "max.poll.records", 20_000),
                new StringDeserializer(),
                new LongDeserializer());
        List<TopicPartition> partitions = Shared.TOPICS.stream()
                .flatMap(topic ->
                        IntStream.range(0, Shared.PARTITIONS).mapToObj(number -> new TopicPartition(topic, number)))
                .toList();
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        Shared.TOPICS.forEach(topic -> byTopic.put(topic, new HashMap<>()));
    }

    /** Reads further records, and returns their oldest timestamp, or {@link Long#MAX_VALUE} if there are none. */
    long look(Duration atMost) {
        long oldestMs = Long.MAX_VALUE;
        for (ConsumerRecord<String, Long> record : consumer.poll(atMost)) {
            byTopic.get(record.topic())
                    .computeIfAbsent(record.key(), any -> new ArrayList<>())
                    .add(record.value());
            oldestMs = Math.min(oldestMs, record.timestamp());
            counts.merge(record.topic(), 1L, Long::sum);
            if (record.topic().equals("in")) {
                windowed.merge(Shared.windowed(record.key(), record.timestamp()), 1L, Long::sum);
            }
        }
        return oldestMs;
    }

    /** Returns whether the output of all input records has been seen. */
    boolean hasSeenInput() {
        List<TopicPartition> in = consumer.assignment().stream()
                .filter(partition -> partition.topic().equals("in"))
                .toList();
        return consumer.endOffsets(in).entrySet().stream()
                .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
    }

    /** Returns the number of input records whose results have arrived in all outputs. */
    long completed() {
        return Shared.TOPICS.stream().mapToLong(this::count).min().orElseThrow();
    }

    long count(String topic) {
        return counts.getOrDefault(topic, 0L);
    }

    /** Key of a record in {@code in} whose value nobody else uses, per partition: when they are folded, each partition's task has worked. */
    boolean hasFolded(List<String> keys) {
        return keys.stream().allMatch(byTopic.get("folded")::containsKey);
    }

    /** Checks that each result appears exactly once and in order. */
    void check(String run) {
        Map<String, List<Long>> folded = new HashMap<>();
        Map<String, Long> sizes = new HashMap<>();
        byTopic.get("in").forEach((key, values) -> {
            List<Long> results = new ArrayList<>();
            long fold = 0;
            for (long value : values) {
                fold = Shared.fold(fold, value);
                results.add(fold);
                sizes.merge(Shared.group(value), 1L, Long::sum);
            }
            folded.put(key, results);
        });
        assertThat(folded).as(run).isNotEmpty();
        assertThat(byTopic.get("folded")).as("%s: every fold once", run).isEqualTo(folded);
        assertThat(byTopic.get("counted")).as("%s: every count once", run).isEqualTo(ascending(sizes));
        assertThat(byTopic.get("windowed"))
                .as("%s: every window's count once", run)
                .isEqualTo(ascending(windowed));
    }

    /** Checks that the counts of each key are 1, 2, 3 and so on. */
    private static Map<String, List<Long>> ascending(Map<String, Long> sizes) {
        Map<String, List<Long>> all = new HashMap<>();
        sizes.forEach((key, size) ->
                all.put(key, LongStream.rangeClosed(1, size).boxed().toList()));
        return all;
    }

    @Override
    public String toString() {
        return "committed records " + counts;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
