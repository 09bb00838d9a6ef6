package io.splashdam.kraft.lifecycle;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.replication.IsrChange;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.metadata.LeaderRecoveryState;

/** Converts changes of the in-sync replicas to and from AlterPartition (KIP-497). Pure. */
public final class IsrMessages {
    private IsrMessages() {}

    /** Returns the request for changes of different partitions. */
    public static AlterPartitionRequestData request(int brokerId, long brokerEpoch, Collection<IsrChange> changes) {
        Map<Uuid, AlterPartitionRequestData.TopicData> topics = new LinkedHashMap<>();
        for (IsrChange change : changes) {
            // After an unclean election, the first proposal ends the recovery (KIP-704).
            var partition = new AlterPartitionRequestData.PartitionData()
                    .setPartitionIndex(change.partition())
                    .setLeaderEpoch(change.leaderEpoch())
                    .setPartitionEpoch(change.partitionEpoch())
                    .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED.value());
            change.isr()
                    .forEach((id, epoch) -> partition
                            .newIsrWithEpochs()
                            .add(new AlterPartitionRequestData.BrokerState()
                                    .setBrokerId(id)
                                    .setBrokerEpoch(epoch)));
            topics.computeIfAbsent(topicId(change), id -> new AlterPartitionRequestData.TopicData().setTopicId(id))
                    .partitions()
                    .add(partition);
        }
        return new AlterPartitionRequestData()
                .setBrokerId(brokerId)
                .setBrokerEpoch(brokerEpoch)
                .setTopics(List.copyOf(topics.values()));
    }

    /**
     * Returns the result of each change. An error for the whole request counts as REQUEST_TIMED_OUT, because the controller
     * may have failed after it appended the changes.
     */
    public static Function<IsrChange, IsrChange.Result> results(AlterPartitionResponseData response) {
        Map<Key, IsrChange.Result> results = new HashMap<>();
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                results.put(
                        new Key(topic.topicId(), partition.partitionIndex()),
                        new IsrChange.Result(
                                ErrorCode.of(partition.errorCode()),
                                partition.leaderEpoch(),
                                partition.partitionEpoch(),
                                List.copyOf(partition.isr())));
            }
        }
        return change -> results.getOrDefault(Key.of(change), IsrChange.Result.failed(ErrorCode.REQUEST_TIMED_OUT));
    }

    private static Uuid topicId(IsrChange change) {
        return new Uuid(
                change.topicId().getMostSignificantBits(), change.topicId().getLeastSignificantBits());
    }

    /** Identifies a partition. */
    record Key(Uuid topicId, int partition) {
        static Key of(IsrChange change) {
            return new Key(IsrMessages.topicId(change), change.partition());
        }
    }
}
