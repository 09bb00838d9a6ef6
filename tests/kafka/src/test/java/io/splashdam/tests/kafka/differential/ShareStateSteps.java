package io.splashdam.tests.kafka.differential;

import static io.splashdam.tests.kafka.differential.Script.versions;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.StateBatch;

/** Requests that brokers send to the share coordinator. */
final class ShareStateSteps {
    private static final String GROUP = "stored";
    private static final String TOPIC = "states";
    private static final String KEY = "a:group:" + new Uuid(1, 2) + ":0";
    private static final int PARTITIONS = 2;
    private static final int AVAILABLE = 0;
    private static final int ACKNOWLEDGED = 2;
    private static final int ARCHIVED = 4;

    private ShareStateSteps() {}

    static void add(Script script) {
        script.ask(
                        "create a topic for share state",
                        7,
                        side -> TopicSteps.create(TopicSteps.topic(TOPIC, PARTITIONS, 1)))
                .known(TOPIC);
        find(script);
        refusals(script);
        changes(script);
        fences(script);
    }

    private static void find(Script script) {
        script.ask("find a share coordinator", 6, side -> awaitCoordinators(side, side.idOf(TOPIC)))
                .ask("find the share coordinator of a bad key", 6, side -> findRequest("a:b"))
                .ask("find a share coordinator too early", 5, side -> findRequest(KEY));
    }

    /** Waits until the state topic exists and its partitions are loaded. Returns a request that finds a coordinator. */
    static FindCoordinatorRequestData awaitCoordinators(Side side, Uuid topicId) {
        side.await(
                "a share coordinator",
                6,
                any -> findRequest(KEY),
                FindCoordinatorResponseData.class,
                found -> found.coordinators().get(0).errorCode() == 0);
        // These groups cover all four partitions in nearly all runs.
        for (int i = 0; i < 16; i++) {
            String group = "group-" + i;
            side.await(
                    "a loaded share coordinator",
                    1,
                    any -> summary(topicId, 0).setGroupId(group),
                    ReadShareGroupStateSummaryResponseData.class,
                    response -> response.results().get(0).partitions().get(0).errorCode() == 0);
        }
        return findRequest(KEY);
    }

    private static void refusals(Script script) {
        for (int partition : List.of(-1, 0, PARTITIONS)) {
            String which = " of the uninitialized partition " + partition;
            script.ask("read the state" + which, 0, side -> read(side, partition, 0))
                    .ask("write the state" + which, versions(0, 1), side -> write(side, partition, 0, 0, 0))
                    .ask("read the summary" + which, versions(0, 1), side -> summary(side.idOf(TOPIC), partition))
                    .ask("delete the state" + which, 0, side -> delete(side, partition));
        }
        script.ask("initialize a negative partition", 0, side -> initialize(side, -1, 1, 0))
                .ask("initialize a missing partition", 0, side -> initialize(side, PARTITIONS, 1, 0))
                .ask("initialize with a negative epoch", 0, side -> initialize(side, 0, -1, 0))
                .ask(
                        "initialize without a group",
                        0,
                        side -> initialize(side, 0, 1, 0).setGroupId(""))
                .ask(
                        "initialize without topics",
                        0,
                        side -> initialize(side, 0, 1, 0).setTopics(List.of()));
    }

    private static void changes(Script script) {
        script.ask("initialize without a start offset", 0, side -> initialize(side, 0, 2, -1))
                .ask("initialize with a start offset", 0, side -> initialize(side, 1, 2, 7))
                .ask("read a new summary", versions(0, 1), side -> summary(side.idOf(TOPIC), 1))
                .ask("read a new state", 0, side -> read(side, 0, 3))
                .ask(
                        "write batches",
                        versions(0, 1),
                        side -> write(side, 0, 3, 2, 5, batch(5, 20, AVAILABLE, 1), batch(30, 40, ACKNOWLEDGED, 1)))
                .ask(
                        "write overlapping batches",
                        1,
                        side -> write(side, 0, 3, 2, 8, batch(15, 35, AVAILABLE, 2), batch(0, 9, ARCHIVED, 1)))
                .ask("write an earlier start offset", 1, side -> write(side, 0, 3, 2, 1))
                .ask("read the written state", 0, side -> read(side, 0, 3))
                .ask("read the written summary", versions(0, 1), side -> summary(side.idOf(TOPIC), 0));
    }

    private static void fences(Script script) {
        script.ask("read as an earlier leader", 0, side -> read(side, 0, 2))
                .ask("read without a leader epoch", 0, side -> read(side, 0, -1))
                .ask("write as an earlier leader", 1, side -> write(side, 0, 2, 2, 9))
                .ask("write in an earlier state epoch", 1, side -> write(side, 0, 3, 1, 9))
                .ask("initialize in an earlier state epoch", 0, side -> initialize(side, 0, 1, 0))
                .ask("initialize again", 0, side -> initialize(side, 0, 3, 0))
                .ask("read the summary after a reset", 1, side -> summary(side.idOf(TOPIC), 0))
                .ask("read the state after a reset", 0, side -> read(side, 0, 3))
                .ask("delete the state", 0, side -> delete(side, 0))
                .ask("read a deleted state", 0, side -> read(side, 0, 3));
    }

    private static FindCoordinatorRequestData findRequest(String key) {
        return new FindCoordinatorRequestData().setKeyType((byte) 2).setCoordinatorKeys(List.of(key));
    }

    private static InitializeShareGroupStateRequestData initialize(
            Side side, int partition, int epoch, long startOffset) {
        var part = new InitializeShareGroupStateRequestData.PartitionData()
                .setPartition(partition)
                .setStateEpoch(epoch)
                .setStartOffset(startOffset);
        var topic = new InitializeShareGroupStateRequestData.InitializeStateData()
                .setTopicId(side.idOf(TOPIC))
                .setPartitions(List.of(part));
        return new InitializeShareGroupStateRequestData().setGroupId(GROUP).setTopics(List.of(topic));
    }

    private static ReadShareGroupStateRequestData read(Side side, int partition, int leaderEpoch) {
        var part = new ReadShareGroupStateRequestData.PartitionData()
                .setPartition(partition)
                .setLeaderEpoch(leaderEpoch);
        var topic = new ReadShareGroupStateRequestData.ReadStateData()
                .setTopicId(side.idOf(TOPIC))
                .setPartitions(List.of(part));
        return new ReadShareGroupStateRequestData().setGroupId(GROUP).setTopics(List.of(topic));
    }

    private static WriteShareGroupStateRequestData write(
            Side side, int partition, int leaderEpoch, int stateEpoch, long startOffset, StateBatch... batches) {
        var part = new WriteShareGroupStateRequestData.PartitionData()
                .setPartition(partition)
                .setLeaderEpoch(leaderEpoch)
                .setStateEpoch(stateEpoch)
                .setStartOffset(startOffset)
                .setDeliveryCompleteCount(batches.length)
                .setStateBatches(List.of(batches));
        var topic = new WriteShareGroupStateRequestData.WriteStateData()
                .setTopicId(side.idOf(TOPIC))
                .setPartitions(List.of(part));
        return new WriteShareGroupStateRequestData().setGroupId(GROUP).setTopics(List.of(topic));
    }

    private static StateBatch batch(long first, long last, int state, int deliveryCount) {
        return new StateBatch()
                .setFirstOffset(first)
                .setLastOffset(last)
                .setDeliveryState((byte) state)
                .setDeliveryCount((short) deliveryCount);
    }

    private static ReadShareGroupStateSummaryRequestData summary(Uuid topicId, int partition) {
        var part = new ReadShareGroupStateSummaryRequestData.PartitionData().setPartition(partition);
        var topic = new ReadShareGroupStateSummaryRequestData.ReadStateSummaryData()
                .setTopicId(topicId)
                .setPartitions(List.of(part));
        return new ReadShareGroupStateSummaryRequestData().setGroupId(GROUP).setTopics(List.of(topic));
    }

    private static DeleteShareGroupStateRequestData delete(Side side, int partition) {
        var part = new DeleteShareGroupStateRequestData.PartitionData().setPartition(partition);
        var topic = new DeleteShareGroupStateRequestData.DeleteStateData()
                .setTopicId(side.idOf(TOPIC))
                .setPartitions(List.of(part));
        return new DeleteShareGroupStateRequestData().setGroupId(GROUP).setTopics(List.of(topic));
    }
}
