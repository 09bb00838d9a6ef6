package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequestCollection;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKeyCollection;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the order of validations for requests that the broker handles itself. See {@link OrderOfChecksIT}. */
@Timeout(60)
class OrderOfBrokerChecksIT {
    private static Splashdam splashdam;
    private static RawClient client;

    @BeforeAll
    static void open() {
        splashdam = Splashdam.inMemory();
        client = new RawClient(splashdam.listen(0));
        splashdam.client().createTopicIfAbsent("there", 2, Map.of());
        splashdam.client().createTopicIfAbsent("__consumer_offsets", 4, Map.of());
    }

    @AfterAll
    static void close() {
        client.close();
        splashdam.close();
    }

    @Test
    void listOffsetsChecksDuplicatesThenTheVersionThenThePartition() {
        assertThat(listOffsets(wanted(0, -1), wanted(0, -2), wanted(1, -1)))
                .containsExactly(Errors.INVALID_REQUEST, Errors.NONE);
        assertThat(listOffsets(wanted(99, -3))).containsExactly(Errors.UNSUPPORTED_VERSION);
        assertThat(listOffsets(wanted(99, -1).setCurrentLeaderEpoch(77)))
                .containsExactly(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(listOffsets(wanted(0, -1).setCurrentLeaderEpoch(-2))).containsExactly(Errors.FENCED_LEADER_EPOCH);
    }

    @Test
    void produceChecksThePartitionBeforeTheAcks() {
        assertThat(produce("there", 99)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(produce("there", 0)).isEqualTo(Errors.INVALID_REQUIRED_ACKS);
        assertThat(produce("__consumer_offsets", 0)).isEqualTo(Errors.INVALID_REQUIRED_ACKS);
    }

    @Test
    void deleteRecordsChecksThePartitionBeforeInternalTopics() {
        assertThat(deleteRecords(99)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(deleteRecords(0)).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
    }

    @Test
    void negativeLeaderEpochIsFenced() {
        OffsetForLeaderTopicCollection topics = new OffsetForLeaderTopicCollection();
        topics.add(new OffsetForLeaderTopic()
                .setTopic("there")
                .setPartitions(List.of(new OffsetForLeaderPartition()
                        .setPartition(0)
                        .setCurrentLeaderEpoch(-2)
                        .setLeaderEpoch(0))));
        var answer = client.ask(
                new OffsetForLeaderEpochRequestData().setTopics(topics), 4, OffsetForLeaderEpochResponseData.class);

        assertThat(answer.topics().find("there").partitions().get(0).errorCode())
                .isEqualTo(Errors.FENCED_LEADER_EPOCH.code());
    }

    @Test
    void metadataByIdIsRejectedBeforeVersion12() {
        MetadataRequestData request = new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestTopic().setName("there").setTopicId(new Uuid(1, 2))));

        MetadataResponseData answer = client.ask(request, 11, MetadataResponseData.class);

        assertThat(answer.topics().find("there").errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
    }

    /** Versions 10 and 11 allow a null name in requests, but not in responses. */
    @Test
    void metadataWithoutANameIsRejectedBeforeVersion12() {
        MetadataRequestData request =
                new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(null)));
        MetadataResponseData answer = client.ask(request, 10, MetadataResponseData.class);
        assertThat(answer.topics().iterator().next().errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
    }

    @Test
    void describeProducersChecksTheTopicName() {
        TopicRequestCollection topics = new TopicRequestCollection();
        topics.add(new TopicRequest().setName("a/b").setPartitionIndexes(List.of(0)));
        var answer = client.ask(
                new DescribeProducersRequestData().setTopics(topics), 0, DescribeProducersResponseData.class);

        assertThat(answer.topics().get(0).partitions().get(0).errorCode())
                .isEqualTo(Errors.INVALID_TOPIC_EXCEPTION.code());
    }

    @Test
    void metadataQuorumMustBeTheOnlyPartition() {
        var metadata = quorumOf("__cluster_metadata");
        DescribeQuorumRequestData alone = new DescribeQuorumRequestData().setTopics(List.of(metadata));
        DescribeQuorumRequestData together =
                new DescribeQuorumRequestData().setTopics(List.of(metadata, quorumOf("there")));

        assertThat(describeQuorum(alone)).containsExactly(Errors.NONE);
        assertThat(describeQuorum(together))
                .containsExactly(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private static DescribeQuorumRequestData.TopicData quorumOf(String topic) {
        return new DescribeQuorumRequestData.TopicData()
                .setTopicName(topic)
                .setPartitions(List.of(new DescribeQuorumRequestData.PartitionData().setPartitionIndex(0)));
    }

    private static Stream<Errors> describeQuorum(DescribeQuorumRequestData request) {
        return client.ask(request, 2, DescribeQuorumResponseData.class).topics().stream()
                .map(each -> Errors.forCode(each.partitions().get(0).errorCode()));
    }

    @Test
    void cursorMustBeAtARequestedTopic() {
        DescribeTopicPartitionsRequestData request = new DescribeTopicPartitionsRequestData()
                .setResponsePartitionLimit(10)
                .setTopics(List.of(new DescribeTopicPartitionsRequestData.TopicRequest().setName("there")))
                .setCursor(new DescribeTopicPartitionsRequestData.Cursor().setTopicName("other"));

        assertThat(client.ask(request, 0, DescribeTopicPartitionsResponseData.class)
                        .topics()
                        .find("there")
                        .errorCode())
                .isEqualTo(Errors.INVALID_REQUEST.code());
    }

    @Test
    void electionForAllPartitionsReturnsTheTopics() {
        ElectLeadersRequestData request = new ElectLeadersRequestData().setTopicPartitions(null);

        assertThat(client.ask(request, 2, ElectLeadersResponseData.class).replicaElectionResults())
                .extracting(each -> each.topic())
                .contains("there");
        assertThat(client.ask(request.setElectionType((byte) 9), 2, ElectLeadersResponseData.class)
                        .errorCode())
                .isEqualTo(Errors.INVALID_REQUEST.code());
    }

    @Test
    void updateFeaturesVersion0CannotDowngrade() {
        FeatureUpdateKeyCollection updates = new FeatureUpdateKeyCollection();
        updates.add(new FeatureUpdateKey()
                .setFeature("transaction.version")
                .setMaxVersionLevel((short) 1)
                .setAllowDowngrade(true));
        UpdateFeaturesRequestData request = new UpdateFeaturesRequestData().setFeatureUpdates(updates);

        assertThat(client.ask(request, 0, UpdateFeaturesResponseData.class).errorCode())
                .isEqualTo(Errors.INVALID_UPDATE_VERSION.code());
    }

    @Test
    void assignorIsCheckedBeforeTheGroup() {
        ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId("nobody's")
                .setMemberId("m")
                .setMemberEpoch(77)
                .setServerAssignor("none");

        assertThat(client.ask(request, 1, ConsumerGroupHeartbeatResponseData.class)
                        .errorCode())
                .isEqualTo(Errors.UNSUPPORTED_ASSIGNOR.code());
    }

    private static ListOffsetsPartition wanted(int partition, long timestamp) {
        return new ListOffsetsPartition().setPartitionIndex(partition).setTimestamp(timestamp);
    }

    private static Stream<Errors> listOffsets(ListOffsetsPartition... partitions) {
        ListOffsetsRequestData request = new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsTopic().setName("there").setPartitions(List.of(partitions))));
        return client.ask(request, 6, ListOffsetsResponseData.class).topics().get(0).partitions().stream()
                .map(each -> Errors.forCode(each.errorCode()));
    }

    private static Errors produce(String name, int partition) {
        TopicProduceDataCollection topics = new TopicProduceDataCollection();
        topics.add(new TopicProduceData()
                .setName(name)
                .setPartitionData(
                        List.of(new PartitionProduceData().setIndex(partition).setRecords(RawClient.records("a")))));
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) 5).setTimeoutMs(1_000).setTopicData(topics);
        return Errors.forCode(client.ask(request, 9, ProduceResponseData.class)
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .errorCode());
    }

    private static Errors deleteRecords(int partition) {
        DeleteRecordsRequestData request = new DeleteRecordsRequestData()
                .setTimeoutMs(1_000)
                .setTopics(List.of(new DeleteRecordsTopic()
                        .setName("__consumer_offsets")
                        .setPartitions(List.of(new DeleteRecordsPartition().setPartitionIndex(partition)))));
        return Errors.forCode(client.ask(request, 2, DeleteRecordsResponseData.class)
                .topics()
                .find("__consumer_offsets")
                .partitions()
                .find(partition)
                .errorCode());
    }
}
