package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.serialization.LongDeserializer;

/**
 * The program of a member of a share group. The value of each record is the number of its job. The worker appends one line
 * for each {@link Event} to a file, without a buffer, so that the lines survive SIGKILL.
 */
final class ShareWorker {
    /** Lists what can happen to a job. */
    enum Event {
        /** The worker is about to accept the job. */
        ACCEPTING,

        /** The broker has confirmed the acceptance. */
        CONFIRMED,

        /** The worker is about to release the job. */
        RELEASING
    }

    private final KafkaShareConsumer<Long, Long> consumer;
    private final Path file;

    private ShareWorker(KafkaShareConsumer<Long, Long> consumer, Path file) {
        this.consumer = consumer;
        this.file = file;
    }

    /** Takes the bootstrap servers and the file. Runs until it is killed, or its parent has ended. */
    public static void main(String[] arguments) throws IOException {
        ProcessHandle.current()
                .parent()
                .orElseThrow()
                .onExit()
                .thenRun(() -> Runtime.getRuntime().halt(1));
        Map<String, Object> settings = new HashMap<>(ProcessCluster.CLIENT_TIMES);
        settings.putAll(Map.of(
                "bootstrap.servers",
                arguments[0],
                "group.id",
                ShareJobs.GROUP,
                "share.acknowledgement.mode",
                "explicit",
                "max.poll.records",
                100,
                "enable.metrics.push",
                false));
        var consumer = new KafkaShareConsumer<>(settings, new LongDeserializer(), new LongDeserializer());
        consumer.subscribe(List.of(ShareJobs.TOPIC));
        ShareWorker worker = new ShareWorker(consumer, Path.of(arguments[1]));
        while (true) {
            worker.process(consumer.poll(Duration.ofSeconds(1)));
        }
    }

    /** Returns whether every attempt of a job fails. */
    static boolean isPoison(long job) {
        return job % 5_000 == 500;
    }

    private static boolean fails(ConsumerRecord<Long, Long> record) {
        boolean isFirstAttempt = record.deliveryCount().orElseThrow() == 1;
        return isPoison(record.value()) || (record.value() % 97 == 0 && isFirstAttempt);
    }

    private void process(ConsumerRecords<Long, Long> records) throws IOException {
        if (records.isEmpty()) {
            return;
        }
        List<ConsumerRecord<Long, Long>> accepted = new ArrayList<>();
        List<ConsumerRecord<Long, Long>> released = new ArrayList<>();
        for (ConsumerRecord<Long, Long> record : records) {
            consumer.acknowledge(record, fails(record) ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
            (fails(record) ? released : accepted).add(record);
        }
        write(Event.RELEASING, released);
        write(Event.ACCEPTING, accepted);
        Set<Integer> confirmed = new HashSet<>();
        Map<TopicIdPartition, Optional<KafkaException>> results = consumer.commitSync(Duration.ofSeconds(10));
        results.forEach((partition, failure) -> failure.ifPresentOrElse(
                cause -> System.out.println(partition + ": " + cause), () -> confirmed.add(partition.partition())));
        accepted.removeIf(record -> !confirmed.contains(record.partition()));
        write(Event.CONFIRMED, accepted);
    }

    private void write(Event event, List<ConsumerRecord<Long, Long>> records) throws IOException {
        StringBuilder lines = new StringBuilder();
        records.forEach(
                record -> lines.append(event).append(' ').append(record.value()).append('\n'));
        Files.writeString(file, lines, US_ASCII, StandardOpenOption.APPEND);
    }
}
