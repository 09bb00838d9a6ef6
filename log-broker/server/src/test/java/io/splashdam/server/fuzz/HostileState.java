package io.splashdam.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.server.RawClient;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Creates state as eve until the broker refuses it. Each method returns how much was accepted. */
final class HostileState implements AutoCloseable {
    /** Eve may do anything with the names that begin with this. */
    static final String PREFIX = "state-";

    private static final int PARTITIONS = 100;
    private static final int PRODUCERS_PER_REQUEST = 200;
    private static final int RETAINED_BATCHES = 5;
    private static final int GROWING_GROUPS = 100;

    private final RawClient eve;

    HostileState(HostileRun run) {
        eve = new RawClient(run.bootstrap()).as("eve");
        assertThat(createTopic(PREFIX)).isZero();
    }

    /** Takes the share of each kind, and then the room that is left for existing state to grow. */
    void fillAll() {
        IntStream.range(0, GROWING_GROUPS).forEach(group -> commit(group, ""));
        fillProducers();
        fill("members", Errors.GROUP_MAX_SIZE_REACHED, this::join);
        fill("topics", Errors.POLICY_VIOLATION, topic -> createTopic(PREFIX + topic));
        fill(
                "transactional ids",
                Errors.POLICY_VIOLATION,
                id -> init(lastingName(id)).errorCode());
        fill("groups with metadata", Errors.INVALID_COMMIT_OFFSET_SIZE, group -> commit(group, "€".repeat(2_000)));
    }

    int fillProducers() {
        return PRODUCERS_PER_REQUEST * fill("requests of new producers", Errors.POLICY_VIOLATION, any -> produce());
    }

    /** Creates several times as many groups as the heap holds. */
    void createGroupsWithOffsets() {
        IntStream.range(0, 10_000)
                .forEach(group -> assertThat(commit(group, "")).isZero());
    }

    private static int fill(String kind, Errors refusal, IntUnaryOperator create) {
        for (int count = 0; ; count++) {
            int error = create.applyAsInt(count);
            if (error != 0) {
                assertThat(Errors.forCode((short) error)).as(kind).isEqualTo(refusal);
                System.out.println("state: " + count + " " + kind);
                return count;
            }
        }
    }

    /** Returns a name that is in no series, because each word has few values. It never expires early. */
    private static String lastingName(int number) {
        return PREFIX + String.join(".", Integer.toString(number).split(""));
    }

    private int produce() {
        List<PartitionProduceData> batches = newProducerIds().stream()
                .flatMap(id -> IntStream.range(0, RETAINED_BATCHES).mapToObj(sequence -> batch(id, sequence)))
                .toList();
        var request = HostileClient.produce(PREFIX, MemoryRecords.EMPTY, 0);
        request.topicData().iterator().next().setPartitionData(batches);
        var response = eve.ask(request, 9, ProduceResponseData.class);
        return response.responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(batches.size() - RETAINED_BATCHES)
                .errorCode();
    }

    private List<Long> newProducerIds() {
        for (int i = 0; i < PRODUCERS_PER_REQUEST; i++) {
            eve.send(new InitProducerIdRequestData().setTransactionalId(null), 4);
        }
        return IntStream.range(0, PRODUCERS_PER_REQUEST)
                .mapToObj(any ->
                        eve.receiveAny(InitProducerIdResponseData.class, 4).producerId())
                .toList();
    }

    private static PartitionProduceData batch(long producerId, int sequence) {
        var record = new SimpleRecord(System.currentTimeMillis(), new byte[1]);
        return new PartitionProduceData()
                .setRecords(
                        MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, (short) 0, sequence, record));
    }

    private InitProducerIdResponseData init(String transactionalId) {
        var request = new InitProducerIdRequestData()
                .setTransactionalId(transactionalId)
                .setTransactionTimeoutMs(60_000);
        return eve.ask(request, 4, InitProducerIdResponseData.class);
    }

    private int join(int group) {
        var request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(PREFIX + "members-" + group)
                .setMemberId("member")
                .setRackId("€".repeat(10_000))
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of(PREFIX))
                .setTopicPartitions(List.of());
        return eve.ask(request, 1, ConsumerGroupHeartbeatResponseData.class).errorCode();
    }

    private int createTopic(String name) {
        var request = new CreateTopicsRequestData();
        request.topics()
                .add(new CreateTopicsRequestData.CreatableTopic()
                        .setName(name)
                        .setNumPartitions(PARTITIONS)
                        .setReplicationFactor((short) 1));
        return eve.ask(request, 7, CreateTopicsResponseData.class)
                .topics()
                .find(name)
                .errorCode();
    }

    private int commit(int group, String metadata) {
        var offsets = new OffsetCommitRequestTopic()
                .setName(PREFIX)
                .setPartitions(IntStream.range(0, PARTITIONS)
                        .mapToObj(index -> new OffsetCommitRequestPartition()
                                .setPartitionIndex(index)
                                .setCommittedMetadata(metadata))
                        .toList());
        var request =
                new OffsetCommitRequestData().setGroupId(lastingName(group)).setTopics(List.of(offsets));
        return eve.ask(request, 8, OffsetCommitResponseData.class)
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .errorCode();
    }

    @Override
    public void close() {
        eve.close();
    }
}
