package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Writes and checks a share group in the middle of its work. What it writes must not change, because the checks also apply
 * to the data of earlier releases.
 *
 * <pre>
 *  offset  0 1 2 3 4 5 6 7 8 9 10 11      a: accepted   r: released
 *  state   a a r x a r a r - - -  -       x: rejected   -: unread
 * </pre>
 */
record ReleasedShareGroup(ReleasedLog log) {
    static final TopicPartition JOBS = new TopicPartition("jobs", 0);
    static final String GROUP = "workers";

    private static final int READ = 8;
    private static final int COUNT = 12;
    private static final Set<Long> RELEASED = Set.of(2L, 5L, 7L);
    private static final long REJECTED = 3;

    /** Creates the topic with the jobs that {@link #work} reads. */
    void writeJobs(int replicas) throws Exception {
        log.admin
                .createTopics(List.of(new NewTopic(JOBS.topic(), 1, (short) replicas)))
                .all()
                .get();
        send(0, READ);
    }

    /** Reads and acknowledges the jobs, and adds the unread ones. */
    void work() throws Exception {
        Eventually.holds(
                "the group starts at the first job",
                () -> log.admin
                        .alterShareGroupOffsets(GROUP, Map.of(JOBS, 0L))
                        .all()
                        .get());
        receive(
                READ,
                offset -> RELEASED.contains(offset)
                        ? AcknowledgeType.RELEASE
                        : offset == REJECTED ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
        send(READ, COUNT);
    }

    void verify() {
        awaitStartOffset(2);

        assertThat(receive(RELEASED.size() + COUNT - READ, _ -> AcknowledgeType.ACCEPT))
                .containsExactlyInAnyOrder(
                        "job 2, delivery 2",
                        "job 5, delivery 2",
                        "job 7, delivery 2",
                        "job 8, delivery 1",
                        "job 9, delivery 1",
                        "job 10, delivery 1",
                        "job 11, delivery 1");

        awaitStartOffset(COUNT);
    }

    private void send(int from, int to) throws Exception {
        try (var producer = log.producer(Map.of())) {
            for (int job = from; job < to; job++) {
                ReleasedLog.send(producer, JOBS, job, null, "job " + job);
            }
        }
    }

    /** Acknowledges jobs until it has at least {@code count}, and returns them with their delivery counts. */
    private List<String> receive(int count, LongFunction<AcknowledgeType> outcome) {
        var config = log.clientConfig(Map.of("group.id", GROUP, "share.acknowledgement.mode", "explicit"));
        List<String> received = new ArrayList<>();
        try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(JOBS.topic()));
            Eventually.holds(count + " jobs have arrived", () -> {
                for (var job : consumer.poll(Duration.ofMillis(500))) {
                    received.add(
                            job.value() + ", delivery " + job.deliveryCount().orElseThrow());
                    consumer.acknowledge(job, outcome.apply(job.offset()));
                }
                assertThat(received).hasSizeGreaterThanOrEqualTo(count);
            });
            assertThat(consumer.commitSync().values()).containsExactly(Optional.empty());
        }
        return received;
    }

    private void awaitStartOffset(long offset) {
        Eventually.holds(
                "the group starts at " + offset,
                () -> assertThat(log.admin
                                .listShareGroupOffsets(Map.of(GROUP, new ListShareGroupOffsetsSpec()))
                                .partitionsToOffsetInfo(GROUP)
                                .get()
                                .get(JOBS))
                        .isNotNull()
                        .satisfies(stored -> assertThat(stored.startOffset()).isEqualTo(offset)));
    }
}
