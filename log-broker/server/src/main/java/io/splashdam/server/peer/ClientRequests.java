package io.splashdam.server.peer;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.BrokerRequests;
import io.splashdam.broker.local.FetchedBatches;
import io.splashdam.broker.local.GroupOffsets.Committed;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.log.segment.AbortedTransaction;
import io.splashdam.broker.partition.IsolationLevel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Converts the requests of the in-process client to Kafka's messages, in versions that name topics. Thread-safe. */
final class ClientRequests implements BrokerRequests {
    private static final short PRODUCE_VERSION = 9;
    private static final short FETCH_VERSION = 12;
    private static final short LIST_OFFSETS_VERSION = 7;
    private static final short DELETE_RECORDS_VERSION = 2;
    private static final short FIND_COORDINATOR_VERSION = 3;
    private static final short OFFSET_FETCH_VERSION = 7;
    private static final short OFFSET_COMMIT_VERSION = 8;
    private static final short ACKS_ALL = -1;
    private static final int CONSUMER = -1;
    private static final byte READ_UNCOMMITTED = 0;
    private static final byte READ_COMMITTED = 1;
    private static final int REPLICATION_TIMEOUT_MS = 10_000;

    private final NetworkPeers peers;
    private final Map<String, String> clientSettings;

    ClientRequests(NetworkPeers peers, Map<String, String> clientSettings) {
        this.peers = peers;
        this.clientSettings = Map.copyOf(clientSettings);
    }

    @Override
    public Map<String, String> clientSettings() {
        return clientSettings;
    }

    @Override
    public String bootstrapServers() {
        return peers.addresses().stream()
                .map(node -> (node.host().contains(":") ? "[" + node.host() + "]" : node.host()) + ":" + node.port())
                .collect(Collectors.joining(","));
    }

    @Override
    public CompletableFuture<Long> produce(int brokerId, TopicPartition partition, ByteBuffer batch) {
        var records = new ProduceRequestData.PartitionProduceData()
                .setIndex(partition.partition())
                .setRecords(MemoryRecords.readableRecords(batch));
        var request = new ProduceRequestData().setAcks(ACKS_ALL).setTimeoutMs(REPLICATION_TIMEOUT_MS);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(partition.topic())
                        .setPartitionData(List.of(records)));
        return peers.send(brokerId, request, PRODUCE_VERSION, response -> {
            var result = ((ProduceResponseData) response)
                    .responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .get(0);
            check(
                    result.errorCode(),
                    "append to " + partition
                            + (result.errorMessage() == null ? "" : " (" + result.errorMessage() + ")"));
            return result.baseOffset();
        });
    }

    @Override
    public CompletableFuture<FetchedBatches> fetch(
            int brokerId, TopicPartition partition, long offset, int maxBytes, IsolationLevel isolation) {
        var position = new FetchRequestData.FetchPartition()
                .setPartition(partition.partition())
                .setFetchOffset(offset)
                .setPartitionMaxBytes(maxBytes);
        var request = new FetchRequestData()
                .setIsolationLevel(isolation == IsolationLevel.READ_COMMITTED ? READ_COMMITTED : READ_UNCOMMITTED);
        request.topics()
                .add(new FetchRequestData.FetchTopic()
                        .setTopic(partition.topic())
                        .setPartitions(List.of(position)));
        return peers.send(brokerId, request, FETCH_VERSION, response -> {
            var result = ((FetchResponseData) response)
                    .responses()
                    .get(0)
                    .partitions()
                    .get(0);
            check(result.errorCode(), "read " + partition + " at offset " + offset);
            return copy(result);
        });
    }

    private static FetchedBatches copy(FetchResponseData.PartitionData result) {
        ByteBuffer batches =
                result.records() instanceof MemoryRecords records ? records.buffer() : ByteBuffer.allocate(0);
        List<AbortedTransaction> aborted = new ArrayList<>();
        if (result.abortedTransactions() != null) {
            result.abortedTransactions()
                    .forEach(
                            each -> aborted.add(new AbortedTransaction(each.producerId(), each.firstOffset(), -1, -1)));
        }
        return new FetchedBatches(
                ByteBuffer.allocate(batches.remaining()).put(batches).flip(), aborted);
    }

    @Override
    public CompletableFuture<Long> listOffset(
            int brokerId, TopicPartition partition, long timestampMs, IsolationLevel isolation) {
        var wanted = new ListOffsetsRequestData.ListOffsetsPartition()
                .setPartitionIndex(partition.partition())
                .setTimestamp(timestampMs);
        var request = new ListOffsetsRequestData()
                .setReplicaId(CONSUMER)
                .setIsolationLevel(isolation == IsolationLevel.READ_COMMITTED ? READ_COMMITTED : READ_UNCOMMITTED);
        request.topics()
                .add(new ListOffsetsRequestData.ListOffsetsTopic()
                        .setName(partition.topic())
                        .setPartitions(List.of(wanted)));
        return peers.send(brokerId, request, LIST_OFFSETS_VERSION, response -> {
            var result = ((ListOffsetsResponseData) response)
                    .topics()
                    .get(0)
                    .partitions()
                    .get(0);
            check(result.errorCode(), "look up an offset of " + partition);
            return result.offset();
        });
    }

    @Override
    public CompletableFuture<Long> deleteRecords(int brokerId, TopicPartition partition, long offset) {
        var wanted = new DeleteRecordsRequestData.DeleteRecordsPartition()
                .setPartitionIndex(partition.partition())
                .setOffset(offset);
        var request = new DeleteRecordsRequestData().setTimeoutMs(REPLICATION_TIMEOUT_MS);
        request.topics()
                .add(new DeleteRecordsRequestData.DeleteRecordsTopic()
                        .setName(partition.topic())
                        .setPartitions(List.of(wanted)));
        return peers.send(brokerId, request, DELETE_RECORDS_VERSION, response -> {
            var result = ((DeleteRecordsResponseData) response)
                    .topics()
                    .iterator()
                    .next()
                    .partitions()
                    .iterator()
                    .next();
            check(result.errorCode(), "delete the records of " + partition + " before offset " + offset);
            return result.lowWatermark();
        });
    }

    @Override
    public CompletableFuture<Integer> findCoordinator(int brokerId, String group) {
        return peers.send(
                brokerId, new FindCoordinatorRequestData().setKey(group), FIND_COORDINATOR_VERSION, response -> {
                    var result = (FindCoordinatorResponseData) response;
                    check(result.errorCode(), "find the coordinator of group '" + group + "'");
                    return result.nodeId();
                });
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Committed>> fetchOffsets(int brokerId, String group) {
        return peers.send(
                brokerId,
                new OffsetFetchRequestData().setGroupId(group).setTopics(null),
                OFFSET_FETCH_VERSION,
                response -> {
                    var result = (OffsetFetchResponseData) response;
                    check(result.errorCode(), "read the offsets of group '" + group + "'");
                    Map<TopicPartition, Committed> offsets = new HashMap<>();
                    for (var topic : result.topics()) {
                        for (var each : topic.partitions()) {
                            offsets.put(
                                    new TopicPartition(topic.name(), each.partitionIndex()),
                                    new Committed(
                                            each.committedOffset(), Objects.requireNonNullElse(each.metadata(), "")));
                        }
                    }
                    offsets.values().removeIf(committed -> committed.offset() < 0);
                    return offsets;
                });
    }

    @Override
    public CompletableFuture<Void> commitOffsets(int brokerId, String group, Map<TopicPartition, Committed> offsets) {
        Map<String, OffsetCommitRequestTopic> topics = new HashMap<>();
        offsets.forEach((partition, next) -> topics.computeIfAbsent(
                        partition.topic(), name -> new OffsetCommitRequestTopic().setName(name))
                .partitions()
                .add(new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition.partition())
                        .setCommittedOffset(next.offset())
                        .setCommittedMetadata(next.metadata())));
        var request = new OffsetCommitRequestData().setGroupId(group).setTopics(List.copyOf(topics.values()));
        return peers.send(brokerId, request, OFFSET_COMMIT_VERSION).thenAccept(response -> {
            for (var topic : ((OffsetCommitResponseData) response).topics()) {
                topic.partitions()
                        .forEach(each -> check(each.errorCode(), "commit an offset of group '" + group + "'"));
            }
        });
    }

    private static void check(short errorCode, String action) {
        if (errorCode != ErrorCode.NONE.code()) {
            throw new LocalException(ErrorCode.of(errorCode), "Could not " + action + ".");
        }
    }
}
