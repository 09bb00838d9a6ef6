package io.splashdam.server.peer;

import io.netty.buffer.ByteBuf;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.ReplicationConfig;
import io.splashdam.broker.follower.LeaderConnection;
import io.splashdam.broker.log.Deletions;
import io.splashdam.broker.log.EpochEnd;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.peer.Peers;
import io.splashdam.server.wire.TaggedFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Fetches from a leader in an incremental fetch session (KIP-227), so that requests and responses only contain partitions
 * that have changed. Used by one thread at a time, because a request is only sent after the previous response.
 */
final class FetchConnection implements LeaderConnection {
    static final short FETCH_VERSION = 18;
    private static final short LIST_OFFSETS_VERSION = 7;
    private static final int NO_SESSION = 0;
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;

    private final PeerConnection connection;
    private final int nodeId;
    private final long brokerEpoch;
    private final ReplicationConfig config;
    private final Map<Key, Position> session = new HashMap<>();
    private int sessionId = NO_SESSION;
    private int sessionEpoch;

    record Key(Uuid topicId, int partition) {
        static Key of(TopicIdPartition id) {
            return new Key(
                    new Uuid(id.topicId().getMostSignificantBits(), id.topicId().getLeastSignificantBits()),
                    id.partition());
        }
    }

    FetchConnection(PeerConnection connection, int nodeId, long brokerEpoch, ReplicationConfig config) {
        this.connection = connection;
        this.nodeId = nodeId;
        this.brokerEpoch = brokerEpoch;
        this.config = config;
    }

    @Override
    public void fetch(
            Map<TopicIdPartition, Position> positions,
            Set<TopicIdPartition> changed,
            int maxWaitMs,
            Callback callback) {
        FetchRequestData request = new FetchRequestData()
                .setReplicaState(
                        new FetchRequestData.ReplicaState().setReplicaId(nodeId).setReplicaEpoch(brokerEpoch))
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setMaxBytes(config.responseMaxBytes())
                .setSessionId(sessionId)
                .setSessionEpoch(sessionEpoch);
        if (sessionId == NO_SESSION) {
            session.clear();
        }
        for (TopicIdPartition id : sessionId == NO_SESSION ? positions.keySet() : changed) {
            Key key = Key.of(id);
            Position position = positions.get(id);
            if (position != null && !position.equals(session.put(key, position))) {
                add(request.topics(), key, position);
            } else if (position == null && session.remove(key) != null) {
                request.forgottenTopicsData()
                        .add(new FetchRequestData.ForgottenTopic()
                                .setTopicId(key.topicId())
                                .setPartitions(List.of(key.partition())));
            }
        }
        connection.send(new PeerConnection.Request(
                request,
                FETCH_VERSION,
                (response, frame) -> onResponse((FetchResponseData) response, frame, callback),
                reason -> onFailure(reason, callback)));
    }

    private void onFailure(String reason, Callback callback) {
        ByteBuffer head = connection.refusedHead();
        Position cause = head == null ? null : session.get(FetchResponseHead.lastPartition(head));
        if (cause == null) {
            callback.onFailure(reason);
        } else {
            callback.onTooLarge(cause.id(), reason);
        }
    }

    private void add(List<FetchRequestData.FetchTopic> topics, Key key, Position position) {
        if (topics.isEmpty() || !topics.getLast().topicId().equals(key.topicId())) {
            topics.add(new FetchRequestData.FetchTopic().setTopicId(key.topicId()));
        }
        topics.getLast()
                .partitions()
                .add(new FetchRequestData.FetchPartition()
                        .setPartition(key.partition())
                        .setCurrentLeaderEpoch(position.leaderEpoch())
                        .setFetchOffset(position.offset())
                        .setLastFetchedEpoch(position.lastFetchedEpoch())
                        .setLogStartOffset(position.logStartOffset())
                        .setHighWatermark(position.highWatermark())
                        .setPartitionMaxBytes(Math.min(position.maxBytes(), config.partitionMaxBytes())));
    }

    private void onResponse(FetchResponseData response, ByteBuf frame, Callback callback) {
        if (response.errorCode() != ErrorCode.NONE.code()) {
            callback.onFailure(ErrorCode.nameOf(response.errorCode()));
            return;
        }
        sessionId = response.sessionId();
        sessionEpoch = sessionId == NO_SESSION ? 0 : Math.max(1, sessionEpoch + 1);
        Map<TopicIdPartition, Fetched> fetched = new LinkedHashMap<>();
        List<CompletableFuture<?>> lookups = new ArrayList<>();
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponseData.PartitionData partition : topic.partitions()) {
                Position position = session.get(new Key(topic.topicId(), partition.partitionIndex()));
                if (position != null && partition.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
                    lookups.add(lookUpRange(position).thenAccept(range -> fetched.put(position.id(), range)));
                } else if (position != null) {
                    fetched.put(position.id(), convert(partition));
                }
            }
        }
        frame.retain();
        CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new))
                .thenRun(() -> callback.onResponse(fetched, frame::release))
                .exceptionally(e -> {
                    callback.onFailure(e.toString());
                    return null;
                });
    }

    private static Fetched convert(FetchResponseData.PartitionData partition) {
        if (partition.errorCode() != ErrorCode.NONE.code()) {
            return new Refused(ErrorCode.of(partition.errorCode()));
        }
        FetchResponseData.EpochEndOffset diverging = partition.divergingEpoch();
        if (diverging.epoch() >= 0) {
            return new Diverged(new EpochEnd(diverging.epoch(), diverging.endOffset()));
        }
        ByteBuffer batches =
                partition.records() instanceof MemoryRecords records ? records.buffer() : ByteBuffer.allocate(0);
        Deletions deletions = TaggedFields.find(partition, Peers.DELETIONS_TAG)
                .map(ByteBuffer::wrap)
                .map(field -> new Deletions(field.getLong(), field.getLong()))
                .orElse(Deletions.UNKNOWN);
        return new Records(batches, partition.highWatermark(), partition.logStartOffset(), deletions);
    }

    /** A fetch response with an error does not contain the leader's offsets. */
    private CompletableFuture<Fetched> lookUpRange(Position position) {
        return listOffset(position, EARLIEST)
                .thenCombine(
                        listOffset(position, LATEST),
                        (start, end) -> start < 0 || end < 0
                                ? new Refused(ErrorCode.OFFSET_OUT_OF_RANGE)
                                : new OutOfRange(start, end));
    }

    /** Completes on the event loop, with -1 after an error. */
    private CompletableFuture<Long> listOffset(Position position, long timestamp) {
        var partition = new ListOffsetsPartition()
                .setPartitionIndex(position.id().partition())
                .setCurrentLeaderEpoch(position.leaderEpoch())
                .setTimestamp(timestamp);
        var request = new ListOffsetsRequestData()
                .setReplicaId(nodeId)
                .setTopics(List.of(
                        new ListOffsetsTopic().setName(position.id().topic()).setPartitions(List.of(partition))));
        CompletableFuture<Long> offset = new CompletableFuture<>();
        connection.send(new PeerConnection.Request(
                request,
                LIST_OFFSETS_VERSION,
                (response, frame) -> offset.complete(((ListOffsetsResponseData) response)
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .offset()),
                reason -> offset.complete(-1L)));
        return offset;
    }

    @Override
    public void close() {
        connection.close("the follower has closed the connection");
    }
}
