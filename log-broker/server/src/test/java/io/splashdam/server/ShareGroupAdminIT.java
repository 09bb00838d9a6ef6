package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.ShareState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the administration of share groups with Kafka's clients. */
@Timeout(60)
class ShareGroupAdminIT {
    private static final String GROUP = "workers";
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    @TempDir
    Path directory;

    private Splashdam splashdam;
    private String bootstrap;
    private Admin admin;

    @BeforeEach
    void openWithTenJobs() throws Exception {
        open();
        admin.createTopics(List.of(new NewTopic("jobs", 1, (short) 1))).all().get();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            IntStream.range(0, 10).forEach(number -> producer.send(new ProducerRecord<>("jobs", "job " + number)));
        }
    }

    private void open() {
        splashdam = Splashdam.open(directory);
        bootstrap = splashdam.listen(0);
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    @AfterEach
    void close() {
        admin.close();
        splashdam.close();
    }

    @Test
    void groupIsDescribedWithItsMembersAndItsLag() throws Exception {
        reset(2);
        try (var worker = worker()) {
            // Offset 5 is released, so it remains the start offset and the only lag.
            for (ConsumerRecord<String, String> job : poll(worker)) {
                worker.acknowledge(job, job.offset() == 5 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
            }
            worker.commitSync();

            ShareGroupDescription group =
                    admin.describeShareGroups(List.of(GROUP)).all().get().get(GROUP);
            assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
            assertThat(group.members())
                    .singleElement()
                    .satisfies(member ->
                            assertThat(member.assignment().topicPartitions()).containsExactly(JOBS));
            assertThat(admin.listGroups().all().get())
                    .singleElement()
                    .satisfies(listed -> assertThat(listed.type()).contains(GroupType.SHARE));
            assertThat(offsets().get(JOBS).startOffset()).isEqualTo(5);
            assertThat(offsets().get(JOBS).lag()).contains(1L);
            assertThatThrownBy(() -> reset(0)).hasCauseInstanceOf(GroupNotEmptyException.class);
            assertThatThrownBy(
                            () -> admin.deleteShareGroups(List.of(GROUP)).all().get())
                    .hasCauseInstanceOf(GroupNotEmptyException.class);
        }
    }

    @Test
    void resetRepeatsRecordsAndSurvivesARestart() throws Exception {
        reset(8);
        assertThat(acceptOneBatch()).containsExactly(8L, 9L);

        reset(7);
        close();
        open();

        assertThat(offsets().get(JOBS).lag()).contains(3L);
        assertThat(acceptOneBatch()).containsExactly(7L, 8L, 9L);
    }

    @Test
    void deletionsRemoveTheState() throws Exception {
        reset(3);
        admin.deleteShareGroupOffsets(GROUP, Set.of("jobs")).all().get();
        assertThat(offsets()).isEmpty();
        assertThatThrownBy(() -> admin.deleteShareGroupOffsets(GROUP, Set.of("jobs"))
                        .all()
                        .get())
                .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);

        reset(3);
        admin.deleteShareGroups(List.of(GROUP)).all().get();

        assertThat(admin.listGroups().all().get()).isEmpty();
        Broker broker = Broker.of(splashdam);
        var key = new SharePartitionKey(GROUP, broker.image().topic("jobs").id(), 0);
        assertThat(broker.sharePersister()
                        .readSummary(key)
                        .toCompletableFuture()
                        .get()
                        .state()
                        .startOffset())
                .isEqualTo(ShareState.UNKNOWN);
    }

    private void reset(long offset) throws Exception {
        admin.alterShareGroupOffsets(GROUP, Map.of(JOBS, offset)).all().get();
    }

    private Map<TopicPartition, SharePartitionOffsetInfo> offsets() throws Exception {
        return admin.listShareGroupOffsets(Map.of(GROUP, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(GROUP)
                .get();
    }

    private List<Long> acceptOneBatch() {
        try (var worker = worker()) {
            List<ConsumerRecord<String, String>> jobs = poll(worker);
            jobs.forEach(worker::acknowledge);
            worker.commitSync();
            return jobs.stream().map(ConsumerRecord::offset).toList();
        }
    }

    private KafkaShareConsumer<String, String> worker() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                GROUP,
                "share.acknowledgement.mode",
                "explicit",
                "fetch.max.wait.ms",
                50);
        var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of("jobs"));
        return worker;
    }

    private static List<ConsumerRecord<String, String>> poll(KafkaShareConsumer<String, String> worker) {
        List<ConsumerRecord<String, String>> jobs = new ArrayList<>();
        while (jobs.isEmpty()) {
            worker.poll(Duration.ofMillis(100)).forEach(jobs::add);
        }
        return jobs;
    }
}
