package io.splashdam.tests.kafka.differential;

import static io.splashdam.tests.kafka.differential.Script.versions;

import java.util.List;
import java.util.function.BiConsumer;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Requests for the members and the offsets of share groups (KIP-932). */
final class ShareGroupSteps {
    private static final String GROUP = "sharing";
    private static final String CONSUMERS = "not-sharing";
    private static final String TOPIC = "shared";

    private ShareGroupSteps() {}

    static void add(Script script) {
        script.coordinated(GROUP, CONSUMERS)
                .ask("create a topic for a share group", 7, side -> TopicSteps.create(TopicSteps.topic(TOPIC, 1, 1)))
                .known(TOPIC)
                .ask(
                        "produce for a share group",
                        9,
                        side -> RecordSteps.produce(TOPIC, 0, RecordSteps.plain("a", "b", "c")));
        refusals(script);
        otherKinds(script);
        members(script);
        offsets(script);
    }

    private static void refusals(Script script) {
        script.ask("share without a group", 1, side -> joining("a").setGroupId(""))
                .ask("share without a member id", 1, side -> joining(""))
                .ask("share with an empty rack", 1, side -> joining("a").setRackId(""))
                .ask("share without topics", 1, side -> joining("a").setSubscribedTopicNames(null))
                .ask("share an empty list of topics", 1, side -> joining("a").setSubscribedTopicNames(List.of()))
                .ask("share with epoch -2", 1, side -> beat("a", -2))
                .ask("beat in no share group", 1, side -> beat("a", 5))
                .ask("leave no share group", 1, side -> beat("a", -1))
                .ask("describe no share group", 1, side -> describe(GROUP))
                .ask("describe a share group without a name", 1, side -> describe(""))
                .ask("describe all offsets of no share group", versions(0, 1), side -> allOffsets(GROUP))
                .ask("describe an offset of no share group", versions(0, 1), side -> offsets(GROUP, TOPIC, 0))
                .ask("describe share offsets without a group", 1, side -> offsets("", TOPIC, 0))
                .ask("alter share offsets without a group", 0, side -> alter("", TOPIC, 0, 0))
                .ask("delete share offsets without a group", 0, side -> deleteOffsets("", TOPIC))
                .ask("delete the offsets of no share group", 0, side -> deleteOffsets(GROUP, TOPIC));
    }

    private static void otherKinds(Script script) {
        script.ask("join a group that does not share", 1, side -> joiningConsumers(CONSUMERS))
                .ask("share in a consumer group", 1, side -> joining("a").setGroupId(CONSUMERS))
                .ask("describe a consumer group as a share group", 1, side -> describe(CONSUMERS))
                .ask("describe the share offsets of a consumer group", 1, side -> allOffsets(CONSUMERS))
                .ask("alter the share offsets of a consumer group", 0, side -> alter(CONSUMERS, TOPIC, 0, 0))
                .ask("delete the share offsets of a consumer group", 0, side -> deleteOffsets(CONSUMERS, TOPIC));
    }

    private static void members(Script script) {
        script.ask("join a share group", 1, side -> joining("a"), learn("a"))
                .until(
                        "the first member has its partition",
                        1,
                        side -> beatAndDescribe(side, "a"),
                        ShareGroupDescribeResponseData.class,
                        ShareGroupSteps::areAllAssigned)
                .ask("beat in a share group", 1, side -> beat(side, "a", 0))
                .ask("beat in a later epoch of a share group", 1, side -> beat(side, "a", 1))
                .ask("beat as nobody in a share group", 1, side -> beat("nobody", 1))
                .ask("leave a share group as nobody", 1, side -> beat("nobody", -1))
                .ask("join a share group as the second", 1, side -> joining("b").setRackId("rack"), learn("b"))
                .ask("beat after the second has joined", 1, side -> beat(side, "a", 0), learn("a"))
                .ask("beat in the previous epoch of a share group", 1, side -> beat(side, "a", -1))
                .ask(
                        "share a missing topic too",
                        1,
                        side -> beat(side, "b", 0).setSubscribedTopicNames(List.of(TOPIC, "missing")),
                        learn("b"))
                .ask("join a share group again", 1, side -> joining("a"), learn("a"))
                .ask("describe a share group", 1, side -> describe(GROUP).setIncludeAuthorizedOperations(true))
                .ask("list the share groups", 5, side -> new ListGroupsRequestData().setTypesFilter(List.of("share")))
                .ask("consume in a share group", 1, side -> joiningConsumers(GROUP))
                .ask("join a share group with the classic protocol", 9, side -> GroupSteps.joining(GROUP, "", 30_000))
                .ask(
                        "describe a share group as a classic one",
                        versions(5, 6),
                        side -> new DescribeGroupsRequestData().setGroups(List.of(GROUP)))
                .ask(
                        "describe a share group as a consumer group",
                        1,
                        side -> new ConsumerGroupDescribeRequestData().setGroupIds(List.of(GROUP)))
                .ask(
                        "fetch the committed offsets of a share group",
                        8,
                        side -> TransactionRequests.offsets(GROUP, false))
                .ask("alter the offsets of a share group with members", 0, side -> alter(GROUP, TOPIC, 0, 1))
                .ask("delete the offsets of a share group with members", 0, side -> deleteOffsets(GROUP, TOPIC))
                .ask("delete a share group with members", 2, side -> deleteGroup())
                .ask("leave a share group", 1, side -> beat("a", -1))
                .ask("leave a share group as the last", 1, side -> beat("b", -1))
                .ask("describe an empty share group", 1, side -> describe(GROUP));
    }

    private static void offsets(Script script) {
        script.ask("describe share offsets before the first fetch", versions(0, 1), side -> allOffsets(GROUP))
                .ask("alter a share offset", 0, side -> alter(GROUP, TOPIC, 0, 1))
                .ask("alter the share offset of a missing partition", 0, side -> alter(GROUP, TOPIC, 5, 1))
                .ask("alter the share offset of a missing topic", 0, side -> alter(GROUP, "missing", 0, 1))
                .ask("describe altered share offsets", versions(0, 1), side -> allOffsets(GROUP))
                .ask("describe the share offset of a missing topic", 1, side -> offsets(GROUP, "missing", 0))
                .ask("describe the share offset of another topic", 1, side -> offsets(GROUP, "states", 0))
                .ask("delete the share offsets of a missing topic", 0, side -> deleteOffsets(GROUP, "missing"))
                .ask("delete the share offsets of another topic", 0, side -> deleteOffsets(GROUP, "states"))
                .ask("delete share offsets", 0, side -> deleteOffsets(GROUP, TOPIC))
                .ask("describe all deleted share offsets", 1, side -> allOffsets(GROUP))
                .ask("describe a deleted share offset", 1, side -> offsets(GROUP, TOPIC, 0))
                .ask("alter a deleted share offset", 0, side -> alter(GROUP, TOPIC, 0, 2))
                .ask("delete a share group", 2, side -> deleteGroup())
                .ask("describe a deleted share group", 1, side -> describe(GROUP))
                .ask("describe an offset of a deleted share group", 1, side -> offsets(GROUP, TOPIC, 0));
    }

    /** A member gets a partition with the first heartbeat after the partition was initialized. */
    private static ShareGroupDescribeRequestData beatAndDescribe(Side side, String member) {
        learn(member).accept(side, side.send(beat(side, member, 0), 1, ShareGroupHeartbeatResponseData.class));
        return describe(GROUP);
    }

    private static boolean areAllAssigned(ShareGroupDescribeResponseData response) {
        return response.groups().get(0).members().stream()
                .noneMatch(member -> member.assignment().topicPartitions().isEmpty());
    }

    private static BiConsumer<Side, ApiMessage> learn(String member) {
        return (side, response) -> {
            side.remember("sharing member " + member, idOf(member));
            side.note("share epoch of " + member, ((ShareGroupHeartbeatResponseData) response).memberEpoch());
        };
    }

    private static String idOf(String member) {
        return member.isEmpty() ? "" : "sharing-" + member;
    }

    private static ShareGroupHeartbeatRequestData joining(String member) {
        return beat(member, 0).setSubscribedTopicNames(List.of(TOPIC));
    }

    private static ShareGroupHeartbeatRequestData beat(Side side, String member, int epochsAhead) {
        return beat(member, side.<Integer>recall("share epoch of " + member) + epochsAhead);
    }

    private static ShareGroupHeartbeatRequestData beat(String member, int epoch) {
        return new ShareGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId(idOf(member))
                .setMemberEpoch(epoch);
    }

    private static ConsumerGroupHeartbeatRequestData joiningConsumers(String group) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId("consumer")
                .setRebalanceTimeoutMs(30_000)
                .setSubscribedTopicNames(List.of(TOPIC))
                .setTopicPartitions(List.of());
    }

    private static ShareGroupDescribeRequestData describe(String group) {
        return new ShareGroupDescribeRequestData().setGroupIds(List.of(group));
    }

    private static DeleteGroupsRequestData deleteGroup() {
        return new DeleteGroupsRequestData().setGroupsNames(List.of(GROUP));
    }

    static DescribeShareGroupOffsetsRequestData allOffsets(String group) {
        return new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(group)
                        .setTopics(null)));
    }

    private static DescribeShareGroupOffsetsRequestData offsets(String group, String topic, int partition) {
        DescribeShareGroupOffsetsRequestData request = allOffsets(group);
        request.groups()
                .get(0)
                .setTopics(List.of(new DescribeShareGroupOffsetsRequestTopic()
                        .setTopicName(topic)
                        .setPartitions(List.of(partition))));
        return request;
    }

    static AlterShareGroupOffsetsRequestData alter(String group, String topic, int partition, long startOffset) {
        var offset = new AlterShareGroupOffsetsRequestPartition()
                .setPartitionIndex(partition)
                .setStartOffset(startOffset);
        var request = new AlterShareGroupOffsetsRequestData().setGroupId(group);
        request.topics()
                .add(new AlterShareGroupOffsetsRequestTopic()
                        .setTopicName(topic)
                        .setPartitions(List.of(offset)));
        return request;
    }

    private static DeleteShareGroupOffsetsRequestData deleteOffsets(String group, String topic) {
        return new DeleteShareGroupOffsetsRequestData()
                .setGroupId(group)
                .setTopics(List.of(new DeleteShareGroupOffsetsRequestTopic().setTopicName(topic)));
    }
}
