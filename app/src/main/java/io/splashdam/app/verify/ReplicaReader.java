package io.splashdam.app.verify;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.shell.BrokerRequests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.jspecify.annotations.Nullable;

/**
 * Reads the replicas of one broker during one pass. It uses the replica id -2, which followers serve too. Failures are passed
 * to the checks as obstacles.
 */
final class ReplicaReader {
    /** The first version with topic ids (Kafka 3.1), so that a topic is never compared with an earlier one of the same name. */
    private static final short FETCH_VERSION = 13;

    private static final short LIST_OFFSETS_VERSION = 6;
    private static final int MAX_PARTITION_BYTES = 1 << 20;

    private final BrokerRequests requests;
    private final int id;
    private @Nullable Node broker;
    private String failure = "the broker is offline";

    /** @param broker null if it is not registered */
    ReplicaReader(BrokerRequests requests, int id, @Nullable Node broker) {
        this.requests = requests;
        this.id = id;
        this.broker = broker == null || broker.isFenced() ? null : broker;
    }

    /** Lets the checks start at a timestamp of ListOffsets, or at the end if all records are older. */
    void seek(List<PartitionCheck> checks, long timestamp) {
        if (checks.isEmpty()) {
            return;
        }
        Map<TopicPartition, ListOffsetsPartition> wanted = new HashMap<>();
        checks.forEach(check -> wanted.put(
                check.state().id(),
                new ListOffsetsPartition()
                        .setPartitionIndex(check.state().partition())
                        .setTimestamp(timestamp)));
        var request = ListOffsetsRequest.Builder.forReplica(
                        LIST_OFFSETS_VERSION, ListOffsetsRequest.DEBUGGING_REPLICA_ID)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(wanted))
                .build(LIST_OFFSETS_VERSION);
        Map<TopicPartition, PartitionCheck> byId =
                checks.stream().collect(Collectors.toMap(check -> check.state().id(), check -> check));
        List<PartitionCheck> older = new ArrayList<>();
        if (send(request, checks) instanceof ListOffsetsResponse response) {
            response.topics()
                    .forEach(topic -> topic.partitions().forEach(found -> {
                        PartitionCheck check = Objects.requireNonNull(
                                byId.get(new TopicPartition(topic.name(), found.partitionIndex())));
                        if (found.errorCode() != Errors.NONE.code()) {
                            onError(check, found.errorCode());
                        } else if (found.offset() >= 0) {
                            check.onStart(id, found.offset());
                        } else if (timestamp >= 0) {
                            older.add(check);
                        }
                    }));
        }
        seek(older, ListOffsetsRequest.LATEST_TIMESTAMP);
    }

    /** Fetches from the given offsets, in their order. The result lacks the partitions with an obstacle. */
    Map<PartitionCheck, Window> fetch(Map<PartitionCheck, Long> offsets) {
        Map<PartitionCheck, Window> windows = new HashMap<>();
        if (send(fetchRequest(offsets), offsets.keySet()) instanceof FetchResponse response) {
            offsets.forEach((check, offset) -> {
                PartitionData found = find(response, check);
                if (found == null) {
                    check.onObstacle(id, "the response was empty, possibly because of a quota");
                } else if (found.errorCode() != Errors.NONE.code()) {
                    onError(check, found.errorCode());
                } else {
                    windows.put(
                            check, Window.of(id, offset, FetchResponse.recordsOrFail(found), found.highWatermark()));
                }
            });
        }
        return windows;
    }

    private static FetchRequest fetchRequest(Map<PartitionCheck, Long> offsets) {
        var request = new FetchRequestData().setReplicaId(FetchRequest.DEBUGGING_CONSUMER_ID);
        offsets.forEach((check, offset) -> request.topics()
                .add(new FetchTopic()
                        .setTopicId(check.topicId)
                        .setPartitions(List.of(new FetchPartition()
                                .setPartition(check.state().partition())
                                .setFetchOffset(offset)
                                .setPartitionMaxBytes(MAX_PARTITION_BYTES)))));
        return new FetchRequest(request, FETCH_VERSION);
    }

    private static @Nullable PartitionData find(FetchResponse response, PartitionCheck check) {
        return response.data().responses().stream()
                .filter(topic -> topic.topicId().equals(check.topicId))
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.partitionIndex() == check.state().partition())
                .findFirst()
                .orElse(null);
    }

    private void onError(PartitionCheck check, short code) {
        if (code == Errors.OFFSET_OUT_OF_RANGE.code()) {
            check.onOutOfRange(id);
        } else {
            check.onObstacle(id, "the broker responds with " + Errors.forCode(code));
        }
    }

    /** Returns null after a failure. The broker is not tried again, because each attempt can take the whole timeout. */
    private @Nullable AbstractResponse send(AbstractRequest request, Collection<PartitionCheck> checks) {
        try {
            if (broker != null) {
                return requests.send(broker, request);
            }
        } catch (IOException e) {
            broker = null;
            failure = FailureText.of(e);
        }
        checks.forEach(check -> check.onObstacle(id, failure));
        return null;
    }
}
