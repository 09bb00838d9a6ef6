package io.splashdam.tests.kafka.differential;

import static io.splashdam.tests.kafka.differential.Script.versions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Requests of groups that use the streams protocol (KIP-1071). The topology has only one task, so that both assignors have
 * the same result.
 */
final class StreamsGroupSteps {
    private static final String GROUP = "app";
    private static final String SOURCE = "app-in";
    private static final String CHANGELOG = "app-changelog";

    private StreamsGroupSteps() {}

    static void add(Script script) {
        script.coordinated(GROUP, "app2");
        invalidRequests(script);
        topics(script);
        invalidTopologies(script);
        members(script);
        otherRequests(script);
        changesOfType(script);
    }

    private static void invalidRequests(Script script) {
        script.ask("streams: no group id", versions(0, 1), side -> joining("a").setGroupId(""))
                .ask("streams: no member id", 1, side -> joining("a").setMemberId(" "))
                .ask("streams: empty instance id", 1, side -> joining("a").setInstanceId(""))
                .ask("streams: empty rack", 1, side -> joining("a").setRackId(""))
                .ask("streams: no timeout", 1, side -> joining("a").setRebalanceTimeoutMs(-1))
                .ask("streams: join without tasks", 1, side -> joining("a").setStandbyTasks(null))
                .ask("streams: join with tasks", 1, side -> joining("a").setActiveTasks(task(0)))
                .ask("streams: join without a topology", 1, side -> joining("a").setTopology(null))
                .ask("streams: topology after the join", 1, side -> joining("a").setMemberEpoch(1))
                .ask("streams: only one kind of tasks", 1, side -> beat("a", 1).setActiveTasks(List.of()))
                .ask("streams: epoch -3", 1, side -> beat("a", -3))
                .ask("streams: epoch -2 without an instance", 1, side -> beat("a", -2))
                .ask("streams: beat in no group", 1, side -> beat("a", 1))
                .ask("streams: leave no group", 1, side -> beat("a", -1))
                .ask("streams: describe no group", versions(0, 1), side -> describe(GROUP))
                .ask("streams: describe without a name", 1, side -> describe(""));
    }

    private static void topics(Script script) {
        script.ask("streams: join without the source topic", versions(0, 1), side -> joining("a"))
                .ask("streams: describe a group that is not ready", 1, side -> describe(GROUP))
                .ask(
                        "streams: list by state",
                        5,
                        side -> new ListGroupsRequestData().setStatesFilter(List.of("not_ready")))
                .ask(
                        "streams: list by the name of the state",
                        5,
                        side -> new ListGroupsRequestData().setStatesFilter(List.of("NotReady")))
                .ask("streams: create the source topics", 4, side -> creation())
                .known(SOURCE, "app-wide")
                .ask("streams: join without the changelog", 1, side -> joining("a"))
                .known(CHANGELOG)
                .ask("streams: describe the changelog", 4, side -> AdminSteps.describe(2, CHANGELOG, "cleanup.policy"))
                .ask("streams: join and get the task", 1, side -> joining("a").setUserEndpoint(endpoint()), learn("a"));
    }

    private static void invalidTopologies(Script script) {
        Map<String, Consumer<Subtopology>> changes = new LinkedHashMap<>();
        changes.put("a pattern", each -> each.setSourceTopicRegex(List.of("a.*")));
        changes.put("a topic of the broker", each -> each.setSourceTopics(List.of("__consumer_offsets")));
        changes.put("an invalid name", each -> each.setRepartitionSinkTopics(List.of("a b")));
        changes.put(
                "partitions of a changelog",
                each -> each.stateChangelogTopics().get(0).setPartitions(1));
        changes.put("no source", each -> each.setSourceTopics(List.of()));
        changes.put(
                "an unwritten repartition topic",
                each -> each.setRepartitionSourceTopics(List.of(new TopicInfo().setName("r"))));
        changes.put("a changelog that is too small", each -> each.setSourceTopics(List.of("app-wide")));
        changes.put(
                "different partition counts",
                each -> each.setSourceTopics(List.of(SOURCE, "app-wide"))
                        .setCopartitionGroups(
                                List.of(new CopartitionGroup().setSourceTopics(List.of((short) 0, (short) 1)))));
        changes.forEach((name, change) -> script.coordinated(name).ask("streams: join with " + name, 1, side -> {
            StreamsGroupHeartbeatRequestData request = joining("a").setGroupId(name);
            change.accept(request.topology().subtopologies().get(0));
            return request;
        }));
    }

    private static void members(Script script) {
        var offsets = List.of(new TaskOffset().setSubtopologyId("0").setOffset(17));
        script.ask(
                        "streams: beat",
                        versions(0, 1),
                        side -> owning(side, "a", task(0))
                                .setTaskOffsets(offsets)
                                .setTaskEndOffsets(offsets))
                .ask("streams: own a task that does not exist", 1, side -> owning(side, "a", task(1)))
                .ask("streams: beat in a later epoch", 1, side -> beat("a", 99))
                .ask("streams: beat as nobody", 1, side -> beat("nobody", 1))
                .ask(
                        "streams: join with another topology",
                        1,
                        side -> joining("b").setTopology(topology().setEpoch(2)))
                .ask(
                        "streams: join with a stale topology",
                        1,
                        side -> joining("b").setTopology(topology().setEpoch(0)))
                .ask("streams: leave", 1, side -> beat("b", -1))
                .ask(
                        "streams: set standbys",
                        1,
                        side -> AdminSteps.change(32, GROUP, 0, "streams.num.standby.replicas", "1"))
                .ask(
                        "streams: set too many standbys",
                        1,
                        side -> AdminSteps.change(32, GROUP, 0, "streams.num.standby.replicas", "3"))
                .ask(
                        "streams: require a tag",
                        1,
                        side -> AdminSteps.change(32, GROUP, 0, "streams.rack.aware.assignment.tags", "zone"))
                .ask(
                        "streams: until the settings are known",
                        4,
                        side -> side.awaitSetting(
                                AdminSteps.describe(32, GROUP, "streams.rack.aware.assignment.tags"), "zone"))
                .ask(
                        "streams: join as a static standby",
                        1,
                        side -> joining("s1")
                                .setInstanceId("i")
                                .setProcessId("other")
                                .setClientTags(List.of(pair("zone", "z"))))
                .ask("streams: beat without the tag", 1, side -> owning(side, "a", task(0)), learn("a"))
                .ask("streams: beat without the tag", 0, side -> owning(side, "a", task(0)))
                .ask(
                        "streams: join under a taken instance",
                        1,
                        side -> joining("streams-s2").setInstanceId("i"))
                .ask("streams: leave for a while", 1, side -> beat("s1", -2).setInstanceId("i"))
                .ask("streams: join under a left instance", 1, side -> {
                    // Kafka lists members in another order, so this one needs a name in comparisons.
                    side.remember("static streams member", "streams-s2");
                    return joining("streams-s2").setInstanceId("i").setProcessId("other");
                })
                .ask("streams: beat as the one before", 1, side -> beat("s1", 1).setInstanceId("i"))
                .ask(
                        "streams: describe",
                        versions(0, 1),
                        side -> describe(GROUP).setIncludeAuthorizedOperations(true))
                .ask(
                        "streams: describe with processors",
                        1,
                        side -> describe(GROUP).setIncludeTopologyDescription(true))
                .ask(
                        "streams: leave and shut down",
                        1,
                        side -> beat("streams-s2", -1).setInstanceId("i").setShutdownApplication(true))
                .ask("streams: beat and be shut down", 1, side -> owning(side, "a", task(0)), learn("a"));
    }

    private static void otherRequests(Script script) {
        for (int later : new int[] {0, -1, 1, -99}) {
            script.ask(
                            "streams: commit with epoch + " + later,
                            versions(8, 9),
                            side -> commit("a", epoch(side, "a") + later))
                    .ask("streams: fetch with epoch + " + later, 9, side -> fetch("a", epoch(side, "a") + later));
        }
        script.ask("streams: commit from outside", 9, side -> commit("", -1))
                .ask("streams: delete the offset of a source", 0, side -> deleteOffset())
                .ask("streams: delete a group with members", 2, side -> deletion(GROUP))
                .ask("streams: list by type", 5, side -> new ListGroupsRequestData().setTypesFilter(List.of("Streams")))
                .ask(
                        "streams: describe as classic",
                        versions(5, 6),
                        side -> new DescribeGroupsRequestData().setGroups(List.of(GROUP)))
                .ask(
                        "streams: describe as consumers",
                        1,
                        side -> new ConsumerGroupDescribeRequestData().setGroupIds(List.of(GROUP)))
                .ask("streams: join as classic", 9, side -> classic(GROUP))
                .ask(
                        "streams: beat as classic",
                        4,
                        side -> new HeartbeatRequestData().setGroupId(GROUP).setMemberId("a"))
                .ask("streams: join as a consumer", 1, side -> consumer(GROUP));
    }

    private static void changesOfType(Script script) {
        script.ask("streams: leave as the last", 1, side -> beat("a", -1))
                .ask("streams: describe an empty group", 1, side -> describe(GROUP))
                .ask("streams: join the empty group as a consumer", 1, side -> consumer(GROUP))
                .ask("streams: commit to the empty group", 9, side -> commit("", -1))
                .ask("streams: join the empty group as classic", 3, side -> classic(GROUP))
                .ask("streams: describe a classic group", 1, side -> describe(GROUP))
                .ask("streams: join a classic group", 1, side -> joining("a"))
                .ask("streams: fetch after the change", 9, side -> fetch(null, -1))
                .ask("streams: commit to no group", 9, side -> commit("", -1).setGroupId("app2"))
                .ask(
                        "streams: join a group with offsets",
                        1,
                        side -> joining("a").setGroupId("app2"))
                .ask("streams: leave it", 1, side -> beat("a", -1).setGroupId("app2"))
                .ask("streams: delete an offset", 0, side -> deleteOffset().setGroupId("app2"))
                .ask("streams: delete the group", 2, side -> deletion("app2"))
                .ask("streams: describe a deleted group", 1, side -> describe("app2"));
    }

    private static BiConsumer<Side, ApiMessage> learn(String member) {
        return (side, response) ->
                side.note("streams epoch of " + member, ((StreamsGroupHeartbeatResponseData) response).memberEpoch());
    }

    private static int epoch(Side side, String member) {
        return side.<Integer>recall("streams epoch of " + member);
    }

    /** No endpoint epoch is -1, so each response contains the endpoints. */
    private static StreamsGroupHeartbeatRequestData beat(String member, int epoch) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId(member)
                .setMemberEpoch(epoch)
                .setEndpointInformationEpoch(-1);
    }

    private static StreamsGroupHeartbeatRequestData owning(Side side, String member, List<TaskIds> active) {
        return withTasks(beat(member, epoch(side, member)), active);
    }

    private static StreamsGroupHeartbeatRequestData withTasks(
            StreamsGroupHeartbeatRequestData request, List<TaskIds> active) {
        return request.setActiveTasks(active).setStandbyTasks(List.of()).setWarmupTasks(List.of());
    }

    private static StreamsGroupHeartbeatRequestData joining(String member) {
        return withTasks(beat(member, 0), List.of())
                .setRebalanceTimeoutMs(60_000)
                .setProcessId("process")
                .setTopology(topology());
    }

    private static Topology topology() {
        var changelog = new TopicInfo().setName(CHANGELOG).setTopicConfigs(List.of(pair("cleanup.policy", "compact")));
        return new Topology()
                .setEpoch(1)
                .setSubtopologies(List.of(new Subtopology()
                        .setSubtopologyId("0")
                        .setSourceTopics(List.of(SOURCE))
                        .setStateChangelogTopics(List.of(changelog))));
    }

    private static KeyValue pair(String key, String value) {
        return new KeyValue().setKey(key).setValue(value);
    }

    private static Endpoint endpoint() {
        return new Endpoint().setHost("instance").setPort(50_000);
    }

    private static List<TaskIds> task(int partition) {
        return List.of(new TaskIds().setSubtopologyId("0").setPartitions(List.of(partition)));
    }

    private static StreamsGroupDescribeRequestData describe(String group) {
        return new StreamsGroupDescribeRequestData().setGroupIds(List.of(group));
    }

    private static CreateTopicsRequestData creation() {
        var request = new CreateTopicsRequestData();
        request.topics()
                .add(new CreatableTopic().setName(SOURCE).setNumPartitions(1).setReplicationFactor((short) 1));
        request.topics()
                .add(new CreatableTopic()
                        .setName("app-wide")
                        .setNumPartitions(2)
                        .setReplicationFactor((short) 1));
        return request;
    }

    private static OffsetCommitRequestData commit(String member, int epoch) {
        var topic = new OffsetCommitRequestTopic()
                .setName(SOURCE)
                .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(3)));
        return new OffsetCommitRequestData()
                .setGroupId(GROUP)
                .setMemberId(member)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(topic));
    }

    private static OffsetFetchRequestData fetch(String member, int epoch) {
        var group = new OffsetFetchRequestGroup()
                .setGroupId(GROUP)
                .setMemberId(member)
                .setMemberEpoch(epoch);
        return new OffsetFetchRequestData().setGroups(List.of(group.setTopics(null)));
    }

    private static OffsetDeleteRequestData deleteOffset() {
        var request = new OffsetDeleteRequestData().setGroupId(GROUP);
        request.topics()
                .add(new OffsetDeleteRequestTopic()
                        .setName(SOURCE)
                        .setPartitions(List.of(new OffsetDeleteRequestPartition())));
        return request;
    }

    private static DeleteGroupsRequestData deletion(String group) {
        return new DeleteGroupsRequestData().setGroupsNames(List.of(group));
    }

    private static JoinGroupRequestData classic(String group) {
        var request = new JoinGroupRequestData()
                .setGroupId(group)
                .setSessionTimeoutMs(60_000)
                .setRebalanceTimeoutMs(60_000)
                .setProtocolType("consumer");
        request.protocols().add(new JoinGroupRequestProtocol().setName("stream"));
        return request;
    }

    private static ConsumerGroupHeartbeatRequestData consumer(String group) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId("c")
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of(SOURCE))
                .setTopicPartitions(List.of());
    }
}
