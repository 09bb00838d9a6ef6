package io.splashdam.tests.kafka.differential;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;

/**
 * Whole share sessions on a topic with three partitions, as clients use them: a request names only the partitions that
 * it adds, forgets or acknowledges. Each session runs in both versions, with a topic and a group of its own.
 */
final class ShareSessionSteps {
    private static final String MEMBER = new Uuid(8, 1).toString();
    private static final String OTHER = new Uuid(8, 2).toString();
    private static final int PARTITIONS = 3;
    private static final int MISSING = 7;
    private static final int OPEN = 0;
    private static final int CLOSE = -1;
    private static final byte ACCEPT = 1;
    private static final byte RELEASE = 2;

    /** The wait of a fetch that finds no records. */
    private static final int SHORT_WAIT_MS = 100;

    private static final int LONG_WAIT_MS = 10_000;

    private final Script script;
    private final int version;

    /** The name of the topic and of the group. */
    private final String name;

    private ShareSessionSteps(Script script, int version) {
        this.script = script;
        this.version = version;
        name = "sessions-" + version;
    }

    static void add(Script script) {
        for (int version = 1; version <= 2; version++) {
            var steps = new ShareSessionSteps(script, version);
            steps.create();
            steps.emptyResponses();
            steps.changingPartitions();
            steps.errorsOfPartitions();
            steps.fetchesWithoutDemand();
            steps.epochs();
            steps.reopening();
            steps.closing();
        }
    }

    private void create() {
        script.coordinated(name)
                .ask("create " + name, 7, side -> TopicSteps.create(TopicSteps.topic(name, PARTITIONS, 1)))
                .known(name);
        for (int i = 0; i < PARTITIONS; i++) {
            int partition = i;
            script.ask("start " + name, 0, side -> ShareGroupSteps.alter(name, name, partition, 0));
        }
    }

    private void emptyResponses() {
        fetch("open with two empty partitions", new Fetch(OPEN).adding(0, 1));
        fetch("continue without records", new Fetch(1));
        fetch("name an empty partition again", new Fetch(2).adding(0));
        produce(0);
        fetch("acquire from one of two partitions", new Fetch(3).waiting());
        fetch("continue while all records are locked", new Fetch(4));
        fetch("accept without acquiring", new Fetch(5).acknowledging(0, 0, 2, ACCEPT));
        fetch("continue after the acknowledgement", new Fetch(6));
    }

    private void changingPartitions() {
        fetch("add an empty partition", new Fetch(7).adding(2));
        fetch("continue with three partitions", new Fetch(8));
        produce(1);
        produce(2);
        fetch("acquire from two of three partitions", new Fetch(9).waiting());
        produce(1);
        fetch("forget a partition with records", new Fetch(10).forgetting(1));
        acknowledge("release in a forgotten partition", 11, 1, 0, 2, RELEASE);
        fetch("add it again", new Fetch(12).adding(1).waiting());
        fetch("accept and forget", new Fetch(13).acknowledging(1, 0, 5, ACCEPT).forgetting(1));
        fetch("forget a partition twice", new Fetch(14).forgetting(1));
        fetch("forget all partitions", new Fetch(15).forgetting(0, 2));
        produce(0);
        fetch(
                "add an empty partition and one with records",
                new Fetch(16).adding(0, 1).waiting());
        fetch("continue after both were added", new Fetch(17));
    }

    private void errorsOfPartitions() {
        fetch("add a missing partition", new Fetch(18).adding(MISSING));
        fetch("continue with a missing partition", new Fetch(19));
        produce(1);
        fetch("acquire beside a missing partition", new Fetch(20).waiting());
        fetch("acknowledge in a missing partition", new Fetch(21).acknowledging(MISSING, 0, 2, ACCEPT));
        fetch("forget the missing partition", new Fetch(22).forgetting(MISSING));
        fetch("accept records that were not acquired", new Fetch(23).acknowledging(0, 50, 52, ACCEPT));
        fetch("continue after the refusal", new Fetch(24));
    }

    private void fetchesWithoutDemand() {
        fetch("add a partition and ask for no records", new Fetch(25).adding(2).atMost(0));
        fetch("continue after no records were asked for", new Fetch(26));
        fetch(
                "accept and ask for no records",
                new Fetch(27).acknowledging(2, 0, 2, ACCEPT).atMost(0));
    }

    private void epochs() {
        fetch("repeat an epoch", new Fetch(27).forgetting(0));
        fetch("skip an epoch", new Fetch(29));
        fetch("use a negative epoch", new Fetch(-2));
        acknowledge("acknowledge in a repeated epoch", 27, 0, 3, 5, ACCEPT);
        produce(0);
        fetch("continue after wrong epochs", new Fetch(28).waiting());
        acknowledge("accept two batches", 29, 0, 3, 8, ACCEPT);
        fetch("continue in the epoch of the acknowledgement", new Fetch(29));
        fetch("continue in the epoch after it", new Fetch(30));
    }

    private void reopening() {
        fetch("open again while records are locked", new Fetch(OPEN).adding(1, 2));
        fetch("continue the replaced session", new Fetch(31));
        acknowledge("accept a record of the replaced session", 1, 1, 6, 6, ACCEPT);
        produce(0);
        fetch("continue without the partitions of the replaced session", new Fetch(2));
        fetch(
                "open with records in one partition",
                new Fetch(OPEN).adding(0, 1, 2).waiting());
        fetch("continue the new session", new Fetch(1));
        fetch("open without partitions", new Fetch(OPEN).by(OTHER));
        fetch("continue without partitions", new Fetch(1).by(OTHER));
        fetch(
                "open and ask for no records",
                new Fetch(OPEN).by(OTHER).adding(0, 1).atMost(0));
        fetch("continue after opening without demand", new Fetch(1).by(OTHER));
        fetch("open and forget", new Fetch(OPEN).by(OTHER).adding(1, 2).forgetting(2));
    }

    private void closing() {
        fetch("close and name a partition", new Fetch(CLOSE).adding(2));
        fetch("close twice", new Fetch(CLOSE));
        fetch(
                "acquire what the closed session has released",
                new Fetch(1).by(OTHER).waiting());
        fetch(
                "acquire from its other partition",
                new Fetch(2).by(OTHER).adding(0).waiting());
        fetch("accept and close", new Fetch(CLOSE).by(OTHER).acknowledging(0, 9, 11, ACCEPT));
    }

    private void produce(int partition) {
        script.ask(
                "produce to " + name,
                9,
                side -> RecordSteps.produce(name, partition, RecordSteps.plain("a", "b", "c")));
    }

    private void fetch(String step, Fetch fetch) {
        script.ask("share session: " + step, version, side -> fetch.toRequest(name, side.idOf(name)));
    }

    private void acknowledge(String step, int epoch, int partition, long first, long last, byte type) {
        var batch = new ShareAcknowledgeRequestData.AcknowledgementBatch()
                .setFirstOffset(first)
                .setLastOffset(last)
                .setAcknowledgeTypes(List.of(type));
        script.ask("share session: " + step, version, side -> {
            AcknowledgeTopic topic = new AcknowledgeTopic().setTopicId(side.idOf(name));
            topic.partitions()
                    .add(new AcknowledgePartition()
                            .setPartitionIndex(partition)
                            .setAcknowledgementBatches(List.of(batch)));
            var request = new ShareAcknowledgeRequestData()
                    .setGroupId(name)
                    .setMemberId(MEMBER)
                    .setShareSessionEpoch(epoch);
            request.topics().add(topic);
            return request;
        });
    }

    /** Builds a ShareFetch request before the id of its topic is known. */
    private static final class Fetch {
        private final ShareFetchRequestData request = new ShareFetchRequestData();
        private final FetchTopic named = new FetchTopic();
        private List<Integer> forgotten = List.of();

        Fetch(int epoch) {
            request.setMemberId(MEMBER)
                    .setShareSessionEpoch(epoch)
                    .setMaxWaitMs(SHORT_WAIT_MS)
                    .setMinBytes(1)
                    .setMaxBytes(1 << 20)
                    .setMaxRecords(500)
                    .setBatchSize(500);
        }

        Fetch by(String member) {
            request.setMemberId(member);
            return this;
        }

        /** Lets a fetch that expects records wait long enough for a slow broker. */
        Fetch waiting() {
            request.setMaxWaitMs(LONG_WAIT_MS);
            return this;
        }

        Fetch atMost(int records) {
            request.setMaxRecords(records);
            return this;
        }

        Fetch adding(int... partitions) {
            for (int partition : partitions) {
                named.partitions().add(new FetchPartition().setPartitionIndex(partition));
            }
            return this;
        }

        Fetch forgetting(int... partitions) {
            forgotten = IntStream.of(partitions).boxed().toList();
            return this;
        }

        Fetch acknowledging(int partition, long first, long last, byte type) {
            var batch = new ShareFetchRequestData.AcknowledgementBatch()
                    .setFirstOffset(first)
                    .setLastOffset(last)
                    .setAcknowledgeTypes(List.of(type));
            named.partitions()
                    .add(new FetchPartition().setPartitionIndex(partition).setAcknowledgementBatches(List.of(batch)));
            return this;
        }

        ShareFetchRequestData toRequest(String group, Uuid topicId) {
            ShareFetchRequestData copy = request.duplicate().setGroupId(group);
            if (!named.partitions().isEmpty()) {
                copy.topics().add(named.duplicate().setTopicId(topicId));
            }
            if (!forgotten.isEmpty()) {
                copy.forgottenTopicsData()
                        .add(new ForgottenTopic().setTopicId(topicId).setPartitions(forgotten));
            }
            return copy;
        }
    }
}
