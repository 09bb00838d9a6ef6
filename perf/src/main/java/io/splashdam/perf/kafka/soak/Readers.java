package io.splashdam.perf.kafka.soak;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Starts consumers that pass the records of a topic to a {@link Check}. */
record Readers(Clients clients, Workers workers) {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
    private static final Duration COMMIT_INTERVAL = Duration.ofSeconds(1);

    /** The lifetimes of the members of a group. They differ, so that the members leave at varying distances. */
    private static final List<Duration> LIFETIMES = List.of(Duration.ofSeconds(17), Duration.ofSeconds(29));

    /** Starts a consumer without a group, which reports the timestamp of each record as soon as it has it. */
    void startConsumer(String topic, Check check, LongConsumer timestamps) {
        workers.start("the consumer of " + topic, () -> {
            try (var consumer = clients.consumer(Map.of())) {
                consumer.assign(IntStream.range(0, Flow.PARTITIONS)
                        .mapToObj(partition -> new TopicPartition(topic, partition))
                        .toList());
                while (workers.isRunning()) {
                    for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL_TIMEOUT)) {
                        timestamps.accept(record.timestamp());
                        check.accept(record);
                    }
                }
            }
        });
    }

    /**
     * Starts a group whose members are replaced continually. They commit before they give up a partition, so the group
     * must receive each record once.
     *
     * @param protocol {@code classic} or {@code consumer}
     */
    void startGroup(String topic, String protocol, Check check) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "group.id",
                topic + "-" + protocol,
                "group.protocol",
                protocol,
                "fetch.min.bytes",
                1 << 20,
                "fetch.max.wait.ms",
                250));
        if (protocol.equals("classic")) {
            settings.put("session.timeout.ms", MixedLoad.TIMEOUT_MS);
        }
        for (Duration lifetime : LIFETIMES) {
            workers.start("a member of the " + protocol + " group of " + topic, () -> {
                while (workers.isRunning()) {
                    runMember(settings, topic, lifetime, check);
                }
            });
        }
    }

    private void runMember(Map<String, Object> settings, String topic, Duration lifetime, Check check) {
        try (var consumer = clients.consumer(settings)) {
            consumer.subscribe(List.of(topic), new CommitOnRevocation(consumer));
            long startNs = System.nanoTime();
            long committedNs = startNs;
            while (workers.isRunning() && System.nanoTime() - startNs < lifetime.toNanos()) {
                consumer.poll(POLL_TIMEOUT).forEach(check::accept);
                if (System.nanoTime() - committedNs > COMMIT_INTERVAL.toNanos()) {
                    // A rebalance can reject this commit. The commit on revocation is the one that must succeed.
                    consumer.commitAsync((offsets, failure) -> {});
                    committedNs = System.nanoTime();
                }
            }
        }
    }

    private record CommitOnRevocation(Consumer<?, ?> consumer) implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            consumer.commitSync();
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            // The consumer continues at the committed offsets.
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            throw new IllegalStateException("Expected to stay in the group, but lost " + partitions);
        }
    }
}
