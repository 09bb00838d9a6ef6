package io.splashdam.tests.kafka.differential;

import static io.splashdam.tests.kafka.differential.Script.versions;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;

/** Requests that acquire and acknowledge records. The queue has four batches of three records. */
final class ShareFetchSteps {
    private static final String GROUP = "fetching";
    private static final String TOPIC = "queue";
    private static final String MEMBER = new Uuid(7, 1).toString();
    private static final String OTHER = new Uuid(7, 2).toString();
    private static final int OPEN = 0;
    private static final int CLOSE = -1;
    private static final int GAP = 0;
    private static final int ACCEPT = 1;
    private static final int RELEASE = 2;
    private static final int REJECT = 3;
    private static final int RENEW = 4;
    private static final byte RECORD_LIMIT = 1;
    private static final int LONG_WAIT_MS = 10_000;

    private ShareFetchSteps() {}

    static void add(Script script) {
        script.coordinated(GROUP)
                .ask("create a queue", 7, side -> TopicSteps.create(TopicSteps.topic(TOPIC, 1, 1)))
                .known(TOPIC);
        for (int i = 0; i < 4; i++) {
            script.ask(
                    "produce to the queue", 9, side -> RecordSteps.produce(TOPIC, 0, RecordSteps.plain("a", "b", "c")));
        }
        script.ask("start the queue at its beginning", 0, side -> ShareGroupSteps.alter(GROUP, TOPIC, 0, 0));
        refusals(script);
        acknowledgements(script);
        renewals(script);
        closing(script);
        unknownPartitions(script);
    }

    private static void refusals(Script script) {
        script.ask(
                        "acquire without a group",
                        versions(1, 2),
                        side -> fetch(side, OPEN, 1).setGroupId(null))
                .ask("acquire without a member", 2, side -> fetch(side, OPEN, 1).setMemberId(""))
                .ask("acquire without a session", versions(1, 2), side -> fetch(side, 5, 1))
                .ask("close no share session", 2, side -> fetch(side, CLOSE, 0))
                .ask("open a share session and acknowledge", 2, side -> with(fetch(side, OPEN, 1), 0, 0, ACCEPT))
                .ask(
                        "acknowledge without a group",
                        2,
                        side -> acknowledge(side, 1, 0, 0, ACCEPT).setGroupId(null))
                .ask("acknowledge without a session", versions(1, 2), side -> acknowledge(side, 1, 0, 0, ACCEPT))
                .ask("acknowledge in the first epoch", 2, side -> acknowledge(side, OPEN, 0, 0, ACCEPT));
    }

    private static void acknowledgements(Script script) {
        script.ask("acquire a whole batch for one record", 1, side -> fetch(side, OPEN, 1))
                .ask("acquire in a later epoch", 2, side -> fetch(side, 9, 1))
                .ask("acknowledge in a later epoch", 2, side -> acknowledge(side, 9, 0, 2, ACCEPT))
                .ask("accept, release and reject", 1, side -> acknowledge(side, 1, 0, 2, ACCEPT, RELEASE, REJECT))
                .ask("describe the lag of the queue", versions(0, 1), side -> ShareGroupSteps.allOffsets(GROUP))
                .ask("accept a released record", 2, side -> acknowledge(side, 2, 1, 1, ACCEPT))
                .ask("accept a record below the start offset", 2, side -> acknowledge(side, 3, 0, 0, ACCEPT))
                .ask("accept records that were never delivered", 2, side -> acknowledge(side, 4, 9, 11, ACCEPT))
                .ask("acknowledge a reversed range", 2, side -> acknowledge(side, 5, 2, 1, ACCEPT))
                .ask("acknowledge with an unknown type", 2, side -> acknowledge(side, 6, 1, 1, 9))
                .ask("acknowledge without a type", 2, side -> acknowledge(side, 7, 1, 1))
                .ask("acknowledge with too few types", 2, side -> acknowledge(side, 8, 0, 2, ACCEPT, ACCEPT))
                .ask("acquire the released record", 2, side -> fetch(side, 9, 1))
                .ask(
                        "accept and acquire two records",
                        2,
                        side -> with(fetch(side, 10, 2), 1, 1, ACCEPT).setShareAcquireMode(RECORD_LIMIT))
                .ask(
                        "acquire as another member",
                        2,
                        side -> fetch(side, OPEN, 4).setMemberId(OTHER))
                .ask(
                        "accept the records of another member",
                        2,
                        side -> acknowledge(side, 1, 3, 4, ACCEPT).setMemberId(OTHER));
    }

    private static void renewals(Script script) {
        script.ask("renew without the flag", 2, side -> acknowledge(side, 11, 3, 4, RENEW))
                .ask("renew in version 1", 1, side -> acknowledge(side, 12, 3, 4, RENEW))
                .ask("renew", 2, side -> acknowledge(side, 13, 3, 4, RENEW).setIsRenewAck(true))
                .ask(
                        "renew in a fetch",
                        2,
                        side -> with(fetch(side, 14, 0), 3, 4, RENEW)
                                .setIsRenewAck(true)
                                .setMaxBytes(0)
                                .setMinBytes(0)
                                .setMaxWaitMs(0))
                .ask("acknowledge a gap", 2, side -> acknowledge(side, 15, 3, 3, GAP))
                .ask(
                        "renew and ask for records",
                        2,
                        side -> with(fetch(side, 16, 1), 4, 4, RENEW).setIsRenewAck(true));
    }

    private static void closing(Script script) {
        script.ask("accept and close the share session", 2, side -> acknowledge(side, CLOSE, 4, 4, ACCEPT))
                .ask("acquire in a closed session", 2, side -> fetch(side, 17, 1))
                .ask(
                        "accept and acquire the rest",
                        2,
                        side -> with(fetch(side, 2, 100), 5, 8, ACCEPT).setMemberId(OTHER))
                .ask(
                        "acquire from an empty queue",
                        2,
                        side -> fetch(side, 3, 100).setMemberId(OTHER).setMaxWaitMs(50))
                .ask(
                        "accept and close in a fetch",
                        2,
                        side -> with(fetch(side, CLOSE, 0), 9, 11, ACCEPT).setMemberId(OTHER))
                .ask("describe the end of the queue", 1, side -> ShareGroupSteps.allOffsets(GROUP));
    }

    private static void unknownPartitions(Script script) {
        script.ask("acquire from an unknown topic", 2, side -> fetch(new Uuid(4, 7), 0, OPEN, 1))
                .ask("acquire from an unknown partition", 2, side -> fetch(side.idOf(TOPIC), 5, OPEN, 1))
                .ask(
                        "acquire in a group without state",
                        2,
                        side -> fetch(side, OPEN, 1).setGroupId("stateless"));
    }

    private static ShareFetchRequestData fetch(Side side, int epoch, int maxRecords) {
        return fetch(side.idOf(TOPIC), 0, epoch, maxRecords);
    }

    private static ShareFetchRequestData fetch(Uuid topicId, int partition, int epoch, int maxRecords) {
        FetchTopic topic = new FetchTopic().setTopicId(topicId);
        topic.partitions().add(new FetchPartition().setPartitionIndex(partition));
        var request = new ShareFetchRequestData()
                .setGroupId(GROUP)
                .setMemberId(MEMBER)
                .setShareSessionEpoch(epoch)
                .setMaxWaitMs(LONG_WAIT_MS)
                .setMinBytes(1)
                .setMaxBytes(1 << 20)
                .setMaxRecords(maxRecords)
                .setBatchSize(maxRecords);
        request.topics().add(topic);
        return request;
    }

    private static ShareFetchRequestData with(ShareFetchRequestData request, long first, long last, int... types) {
        var batch = new ShareFetchRequestData.AcknowledgementBatch()
                .setFirstOffset(first)
                .setLastOffset(last)
                .setAcknowledgeTypes(bytes(types));
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(each -> each.acknowledgementBatches().add(batch)));
        return request;
    }

    private static ShareAcknowledgeRequestData acknowledge(Side side, int epoch, long first, long last, int... types) {
        var batch = new ShareAcknowledgeRequestData.AcknowledgementBatch()
                .setFirstOffset(first)
                .setLastOffset(last)
                .setAcknowledgeTypes(bytes(types));
        AcknowledgeTopic topic = new AcknowledgeTopic().setTopicId(side.idOf(TOPIC));
        topic.partitions().add(new AcknowledgePartition().setAcknowledgementBatches(List.of(batch)));
        var request = new ShareAcknowledgeRequestData()
                .setGroupId(GROUP)
                .setMemberId(MEMBER)
                .setShareSessionEpoch(epoch);
        request.topics().add(topic);
        return request;
    }

    private static List<Byte> bytes(int... values) {
        return IntStream.of(values).mapToObj(value -> (byte) value).toList();
    }
}
