package io.splashdam.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.coordinator.group.share.OurShareAssignorInKafka;
import io.splashdam.broker.coordinator.group.share.ShareHeartbeatRequest;
import io.splashdam.broker.coordinator.group.share.ShareHeartbeatResponse;
import io.splashdam.broker.coordinator.group.share.StateChange;
import io.splashdam.broker.coordinator.group.share.StateChanges;
import io.splashdam.broker.process.Soak;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMemberValue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends random heartbeats to our coordinator and to Kafka's, with the same clock, topics and assignor. Compares the
 * responses, and the bytes of the records. Now and then, each coordinator takes over the log of the other one.
 */
class ShareProtocolAgainstKafkaTest {
    private static final String GROUP = "g";
    private static final List<String> TOPICS = List.of("a", "b", "c");

    @Test
    @Tag("scaled")
    void responsesAndRecordsAreThoseOfKafka() {
        for (long seed = 1; seed <= Soak.size(3_000, 30); seed++) {
            try {
                new Run(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private static final class Run {
        private final SplittableRandom random;
        private final Map<String, Object> kafkasSettings;
        private final GroupConfig config;
        private final Map<String, Integer> epochs = new HashMap<>();
        private List<CoordinatorRecord> log;
        private GroupShard ours;
        private KafkaGroupCoordinator kafka;
        private ClusterImage image = ClusterImage.empty("cluster", 1);
        private long nowMs = 1_000_000;
        private int topicIds;

        Run(long seed) {
            random = new SplittableRandom(seed);
            Map<String, String> settings = Map.of(
                    "group.share.max.size", "5", "group.share.assignment.interval.ms", seed % 3 == 0 ? "1000" : "0");
            config = BrokerConfig.of(settings).group();
            kafkasSettings = new HashMap<>(settings);
            kafkasSettings.put("group.share.assignors", OurShareAssignorInKafka.class.getName());
            load(List.of(), List.of());
        }

        void run() {
            for (int step = 0; step < 150; step++) {
                switch (random.nextInt(30)) {
                    case 0, 1 -> changeTopic(TOPICS.get(random.nextInt(TOPICS.size())));
                    case 2, 3, 4 -> advance(random.nextInt(random.nextBoolean() ? 2_000 : 30_000));
                    case 5 -> load(kafka.log(), log);
                    case 6 -> load(KafkaGroupCoordinator.compacted(kafka.log()), KafkaGroupCoordinator.compacted(log));
                    default -> heartbeat(randomRequest("m" + random.nextInt(6)));
                }
                Map<String, String> actual = contents(log);
                Map<String, String> expected = contents(kafka.log());
                assertThat(actual.keySet()).isEqualTo(expected.keySet());
                actual.forEach((key, value) -> assertThat(value).as(key).isEqualTo(expected.get(key)));
            }
            advance(60_000);
            StateChange deletion = ask(builder ->
                            ours.shares().begin(GROUP, false, StateChanges::beginGroupDeletion, builder))
                    .change();
            ask(builder -> ours.shares().complete(deletion, Set.of(), builder));
            assertThat(ours.store().contents()).isEmpty();
            assertThat(ours.memory().members().total()).isZero();
            KafkaGroupCoordinator.checkLoads(log);
        }

        private void load(List<CoordinatorRecord> forUs, List<CoordinatorRecord> forKafka) {
            kafka = new KafkaGroupCoordinator(kafkasSettings, nowMs, image, forKafka);
            ours = new GroupShard(
                    config,
                    1_000_000,
                    random,
                    GroupListener.NONE,
                    () -> image,
                    GroupMemory.unlimited(),
                    GroupCoordinatorFixture.noSwap());
            log = new ArrayList<>(forUs);
            log.forEach(record -> ours.replay(record, now()));
            apply(ours.onLoaded(now()));
        }

        /** Creates a topic, adds a partition, or replaces the topic by one with another id. */
        private void changeTopic(String name) {
            TopicImage former = image.topic(name);
            if (former != null && random.nextBoolean()) {
                image = image.withPartitions(former.id(), former.partitions() + 1);
            } else {
                if (former != null) {
                    image = image.withoutTopic(former.id());
                    kafka.forgetShareState(former.id());
                    apply(ours.topicDeleted(name, new PendingRequest<>(0, error -> error), now()));
                }
                image = image.withTopic(
                        new TopicImage(new UUID(1, ++topicIds), name, 1 + random.nextInt(4), Map.of(), 0));
            }
            kafka.updateTopics(image);
        }

        /** Members that expire at the same time may be removed in any order, which gives the same records. */
        private void advance(long ms) {
            nowMs += ms;
            kafka.moveTo(nowMs);
            while (ours.nextDeadlineMs() <= nowMs) {
                apply(ours.onTime(now()));
            }
        }

        private ShareHeartbeatRequest randomRequest(String memberId) {
            int epoch = switch (random.nextInt(20)) {
                case 0 -> -1;
                case 1 -> 0;
                case 2 -> 1 + random.nextInt(20);
                default -> epochs.getOrDefault(memberId, 0);
            };
            List<String> topics = epoch == 0 || random.nextInt(10) == 0
                    ? TOPICS.subList(random.nextInt(2), 2 + random.nextInt(2))
                    : null;
            String rackId = random.nextInt(10) == 0 ? "rack" + random.nextInt(2) : null;
            return new ShareHeartbeatRequest(
                    GROUP,
                    memberId,
                    epoch,
                    rackId,
                    topics,
                    "client",
                    InetAddress.getLoopbackAddress().toString());
        }

        private void heartbeat(ShareHeartbeatRequest request) {
            ShareGroups.Answer answer = ask(builder -> ours.shares().heartbeat(request, builder));
            if (answer.change() != null) {
                ask(builder -> ours.shares().complete(answer.change(), Set.of(), builder));
            }
            ShareHeartbeatResponse own = answer.response();
            ShareGroupHeartbeatResponseData theirs = kafka.heartbeat(new ShareGroupHeartbeatRequestData()
                    .setGroupId(GROUP)
                    .setMemberId(request.memberId())
                    .setMemberEpoch(request.memberEpoch())
                    .setRackId(request.rackId())
                    .setSubscribedTopicNames(request.topicNames()));
            if (own.error() == ErrorCode.UNKNOWN_MEMBER_ID
                    && theirs.errorCode() == ErrorCode.GROUP_MAX_SIZE_REACHED.code()) {
                // Kafka checks the size of the group first.
                return;
            }
            assertThat(own.error()).isEqualTo(ErrorCode.of(theirs.errorCode()));
            assertThat(own.memberEpoch()).isEqualTo(theirs.memberEpoch());
            assertThat(own.heartbeatIntervalMs()).isLessThanOrEqualTo(theirs.heartbeatIntervalMs());
            epochs.put(request.memberId(), Math.max(0, own.memberEpoch()));
            if (theirs.assignment() != null) {
                Map<Uuid, List<Integer>> partitions = new HashMap<>();
                theirs.assignment()
                        .topicPartitions()
                        .forEach(topic -> partitions.put(topic.topicId(), topic.partitions()));
                assertThat(own.assignment()).isEqualTo(OurShareAssignorInKafka.ours(partitions));
            }
        }

        private <R> R ask(Function<DecisionBuilder, R> request) {
            DecisionBuilder builder = new DecisionBuilder(now());
            R response = request.apply(builder);
            apply(builder.decision());
            return response;
        }

        private void apply(Decision decision) {
            log.addAll(decision.records());
            decision.records().forEach(record -> ours.replay(record, now()));
        }

        private ClockReading now() {
            return new ClockReading(nowMs, nowMs);
        }
    }

    /** Returns the last value of each key, after Kafka's classes have read and written it. */
    private static Map<String, String> contents(List<CoordinatorRecord> log) {
        var serde = new GroupCoordinatorRecordSerde();
        Map<String, String> contents = new TreeMap<>();
        for (CoordinatorRecord record : KafkaGroupCoordinator.compacted(log)) {
            if (!record.isTombstone()) {
                var read = serde.deserialize(ByteBuffer.wrap(record.key()), ByteBuffer.wrap(record.value()));
                assertThat(serde.serializeKey(read)).isEqualTo(record.key());
                assertThat(serde.serializeValue(read)).isEqualTo(record.value());
                normalize(read.value().message());
                contents.put(read.key().toString(), HexFormat.of().formatHex(serde.serializeValue(read)));
            }
        }
        return contents;
    }

    /** Removes the hash of the topics, for which Kafka has another function, and sorts what Kafka keeps in hash maps. */
    private static void normalize(Object value) {
        if (value instanceof ShareGroupMetadataValue group) {
            group.setMetadataHash(0);
        } else if (value instanceof ShareGroupTargetAssignmentMemberValue target) {
            sort(target.topicPartitions(), topic -> topic.topicId(), topic -> topic.partitions());
        } else if (value instanceof ShareGroupCurrentMemberAssignmentValue current) {
            sort(current.assignedPartitions(), topic -> topic.topicId(), topic -> topic.partitions());
        } else if (value instanceof ShareGroupStatePartitionMetadataValue state) {
            sort(state.initializedTopics(), topic -> topic.topicId(), topic -> topic.partitions());
        }
    }

    private static <T> void sort(List<T> topics, Function<T, Uuid> id, Function<T, List<Integer>> partitions) {
        topics.sort(Comparator.comparing(id));
        topics.forEach(topic -> Collections.sort(partitions.apply(topic)));
    }
}
