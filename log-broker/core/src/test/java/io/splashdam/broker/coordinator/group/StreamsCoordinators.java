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
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitRequest.PartitionCommit;
import io.splashdam.broker.coordinator.group.offset.CommitResponse;
import io.splashdam.broker.coordinator.group.offset.GroupStore;
import io.splashdam.broker.coordinator.group.streams.EndpointPartitions;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import io.splashdam.broker.coordinator.group.streams.StreamsGroup;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupRecords;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatRequest;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatResponse;
import io.splashdam.broker.coordinator.group.streams.StreamsRequestCheck;
import io.splashdam.broker.coordinator.group.streams.StreamsStatus;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.coordinator.group.streams.StreamsGroupHeartbeatResult;
import org.jspecify.annotations.Nullable;

/**
 * Sends each request of one streams group to our coordinator and to Kafka's, with the same clock, topics and assignor.
 * Compares the responses, and the bytes of the records in both logs.
 */
final class StreamsCoordinators {
    /** Matches numbers, the numbered names of members and topics, the client tag, and the two reasons for a delay. */
    private static final Pattern VALUE = Pattern.compile("[\\w-]*\\d[\\w-]*|zone|initial|interval");

    static final String GROUP = "g";

    private static final short GROUP_RECORD = 17;
    private static final short TARGET_RECORD = 20;

    /** The length of the version and the epoch, with which both of these records begin. */
    private static final int EPOCH_END = 6;

    private final Map<String, Object> kafkasSettings = new HashMap<>();
    private final GroupConfig config;
    private final SplittableRandom random = new SplittableRandom(1);
    private List<CoordinatorRecord> log = new ArrayList<>();
    private GroupShard ours;
    private KafkaGroupCoordinator kafka;
    private ClusterImage image = ClusterImage.empty("cluster", 1);
    private long nowMs = 1_000_000;
    private int topicIds;

    StreamsCoordinators(Map<String, String> settings) {
        config = BrokerConfig.of(settings).group();
        kafkasSettings.put("group.streams.assignors", List.of(OurAssignorInKafka.class.getName()));
        kafkasSettings.put("group.streams.initial.rebalance.delay.ms", 0);
        kafkasSettings.put("group.streams.assignment.interval.ms", 0);
        // Kafka 4.4 assigns no warm-up tasks, but otherwise caches the targets of members that were removed.
        kafkasSettings.put("group.streams.num.warmup.replicas", 0);
        kafkasSettings.putAll(settings);
        load(List.of(), List.of());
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

    /** Restarts both coordinators. Each continues with the log of the other one. */
    void exchangeLogs(boolean isCompacted) {
        load(
                isCompacted ? KafkaGroupCoordinator.compacted(kafka.log()) : kafka.log(),
                isCompacted ? KafkaGroupCoordinator.compacted(log) : log);
    }

    private ClockReading now() {
        return new ClockReading(nowMs, nowMs);
    }

    private void apply(Decision decision) {
        log.addAll(decision.records());
        decision.records().forEach(record -> ours.replay(record, now()));
    }

    @SuppressWarnings("unchecked")
    private <R> R ask(Function<PendingRequest<R>, Decision> request) {
        Decision decision = request.apply(new PendingRequest<>(0, error -> {
            throw new AssertionError(error);
        }));
        apply(decision);
        return (R) decision.completions().get(0).response();
    }

    @Nullable
    StreamsGroup group() {
        return ours.store().streamsGroup(GROUP);
    }

    ClusterImage image() {
        return image;
    }

    /** Creates a topic, or replaces it by one with another id. */
    void createTopic(String name, int partitions) {
        TopicImage former = image.topic(name);
        image = former == null ? image : image.withoutTopic(former.id());
        image = image.withTopic(new TopicImage(new UUID(1, ++topicIds), name, partitions, Map.of(), 0));
        kafka.updateTopics(image);
    }

    void advance(long ms) {
        long endMs = nowMs + ms;
        while (nowMs < endMs) {
            nowMs = Math.min(endMs, Math.max(nowMs + 1, Math.min(kafka.nextDeadlineMs(), ours.nextDeadlineMs())));
            kafka.moveTo(nowMs);
            while (ours.nextDeadlineMs() <= nowMs) {
                apply(ours.onTime(now()));
            }
        }
    }

    /**
     * Sends a heartbeat.
     *
     * @param knownEndpoints the endpoint information that the member has
     */
    StreamsHeartbeatResponse heartbeat(StreamsHeartbeatRequest request, List<EndpointPartitions> knownEndpoints) {
        assertThat(StreamsRequestCheck.check(request)).isNull();
        StreamsHeartbeatResponse own = ask(pending -> ours.streamsHeartbeat(request, pending, now()));
        StreamsGroupHeartbeatResult result = kafka.heartbeat(KafkaStreamsMessages.kafkas(request));
        StreamsGroupHeartbeatResponseData theirs = result.data();
        assertThat(own.error())
                .as("%s / %s", own.message(), theirs.errorMessage())
                .isEqualTo(ErrorCode.of(theirs.errorCode()));
        if (!own.error().isNone()) {
            assertThat(values(own.message())).as(own.message()).containsAll(values(theirs.errorMessage()));
            return own;
        }
        assertThat(own.memberEpoch()).isEqualTo(theirs.memberEpoch());
        assertThat(own.heartbeatIntervalMs()).isEqualTo(theirs.heartbeatIntervalMs());
        assertThat(own.statuses().stream()
                        .map(status -> comparable(status.code().id(), status.detail())))
                .containsExactlyElementsOf(theirs.status().stream()
                        .map(status -> comparable(status.statusCode(), status.statusDetail()))
                        .toList());
        assertThat(own.missingTopics().stream()
                        .collect(Collectors.toMap(InternalTopic::name, InternalTopic::partitions)))
                .isEqualTo(result.creatableTopics().values().stream()
                        .collect(Collectors.toMap(topic -> topic.name(), topic -> topic.numPartitions())));
        if (theirs.activeTasks() != null) {
            assertThat(own.tasks()).isEqualTo(KafkaStreamsMessages.tasks(theirs));
        }
        if (!request.isLeaving()) {
            assertThat(own.endpoints() == null ? knownEndpoints : own.endpoints())
                    .containsExactlyInAnyOrderElementsOf(KafkaStreamsMessages.endpoints(theirs));
            assertThat(group().state().kafkaName()).isEqualTo(kafka.streamsState(GROUP));
            Map<String, String> expected = contents(kafka.log());
            Map<String, String> actual = contents(log);
            assertThat(actual.keySet()).isEqualTo(expected.keySet());
            actual.forEach((key, value) ->
                    assertThat(value).as("the record with the key %s", key).isEqualTo(expected.get(key)));
        }
        return own;
    }

    /** Two statuses name the first topics in the order of a hash map in Kafka, and in alphabetical order here. */
    private static String comparable(byte code, String detail) {
        boolean isUnordered = code == StreamsStatus.Code.MISSING_INTERNAL_TOPICS.id()
                || code == StreamsStatus.Code.INCORRECTLY_PARTITIONED_TOPICS.id();
        return isUnordered ? String.valueOf(code) : code + " " + values(detail);
    }

    /** Returns what a message must have in common with Kafka's, whose wording differs. */
    private static Set<String> values(String message) {
        return VALUE.matcher(message).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the last value of each key. Omits the hash of the topics, and the time of a delayed assignment. */
    private Map<String, String> contents(List<CoordinatorRecord> records) {
        Map<ByteBuffer, byte[]> last = new HashMap<>();
        records.forEach(record -> last.put(ByteBuffer.wrap(record.key()), record.value()));
        Map<String, String> contents = new HashMap<>();
        last.forEach((key, value) -> {
            if (value != null && StreamsGroupRecords.isOneOf(key.getShort(0))) {
                byte[] kept = value.clone();
                if (key.getShort(0) == GROUP_RECORD) {
                    Arrays.fill(kept, EPOCH_END, EPOCH_END + Long.BYTES, (byte) 0);
                } else if (key.getShort(0) == TARGET_RECORD && config.streams().initialRebalanceDelayMs() > 0) {
                    kept = Arrays.copyOf(kept, EPOCH_END);
                }
                contents.put(
                        HexFormat.of().formatHex(key.array()), HexFormat.of().formatHex(kept));
            }
        });
        return contents;
    }

    ErrorCode commit(String memberId, int epoch, String topic, int partition) {
        var offset = new PartitionCommit(topic, new UUID(0, 0), partition, 1, -1, "");
        var request = new CommitRequest(GROUP, epoch, memberId, null, -1, List.of(offset));
        ErrorCode own = this.<CommitResponse>ask(pending -> ours.commit(request, pending, now()))
                .errors()
                .get(0);
        var data = new OffsetCommitRequestData()
                .setGroupId(GROUP)
                .setMemberId(memberId)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName(topic)
                        .setPartitions(List.of(new OffsetCommitRequestPartition()
                                .setPartitionIndex(partition)
                                .setCommittedOffset(1)))));
        assertThat(own.name()).isEqualTo(kafka.commit(data).name());
        var inTransaction = ours.commitInTransaction(
                request, new TransactionWrite.Pending(7, (short) 0), new PendingRequest<>(0, error -> null), now());
        assertThat(inTransaction.records()).hasSize(own.isNone() ? 1 : 0);
        return own;
    }

    /** Checks that a replay gives the same state, and that Kafka accepts the deletion of the empty group. */
    void checkLogAndDelete() {
        for (List<CoordinatorRecord> records : List.of(log, KafkaGroupCoordinator.compacted(log))) {
            GroupStore store = new GroupStore();
            records.forEach(record -> store.replay(record, now()));
            assertThat(store.contents()).isEqualTo(ours.store().contents());
        }
        advance(2L * config.streams().sessionTimeoutMs().value());
        assertThat(this.<ErrorCode>ask(pending -> ours.delete(GROUP, pending, now())))
                .isEqualTo(ErrorCode.NONE);
        assertThat(ours.store().contents()).isEmpty();
        assertThat(ours.memory().members().total()).isZero();
        KafkaGroupCoordinator.checkLoads(log);
    }
}
