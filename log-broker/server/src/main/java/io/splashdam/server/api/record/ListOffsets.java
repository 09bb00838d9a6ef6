package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.MalformedBatchException;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.FetchRequest;
import io.splashdam.server.wire.RequestedTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ListOffsets (key 2), versions 1 to 11: finds the offset for a timestamp. Negative timestamps have a special meaning.
 *
 * <p>Version 2 adds the isolation level, version 4 leader epochs. Version 6 is flexible. Version 7 adds -3, the record
 * with the greatest timestamp (KIP-734), and version 8 adds -4, the earliest local offset. Version 9 adds -5, the last
 * tiered offset, and version 11 adds -6, the earliest offset that is not uploaded yet. Both return the offset -1,
 * because there is no tiered storage. The timeout of version 10 is ignored for the same reason.
 *
 * <p>With the replica id -2, followers answer too, and the latest offset is the log end offset.
 *
 * <p>Requires DESCRIBE on each topic.
 */
record ListOffsets(PartitionLookup lookup) implements RequestHandler<ListOffsetsRequestData> {
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;

    private static final Logger log = LoggerFactory.getLogger(ListOffsets.class);
    private static final RepeatLog errors = RepeatLog.of(ListOffsets.class);

    @Override
    public CompletionStage<? extends ApiMessage> handle(ListOffsetsRequestData request, RequestContext requestContext) {
        IsolationLevel isolation =
                request.isolationLevel() == 1 ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED;
        Map<String, ListOffsetsTopicResponse> topics = new LinkedHashMap<>();
        Map<TopicPartition, Long> counts = counts(request);
        List<Runnable> lookups = new ArrayList<>();
        for (ListOffsetsTopic topic : request.topics()) {
            boolean isAllowed = requestContext.permissions().authorizeTopic(AclOperation.DESCRIBE, topic.name());
            ErrorCode refusal = isAllowed ? ErrorCode.INVALID_REQUEST : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
            for (ListOffsetsPartition wanted : topic.partitions()) {
                Long count = counts.remove(new TopicPartition(topic.name(), wanted.partitionIndex()));
                if (count != null) {
                    var results = topics.computeIfAbsent(
                                    topic.name(), name -> new ListOffsetsTopicResponse().setName(name))
                            .partitions();
                    lookups.add(() -> results.add(
                            count > 1 || !isAllowed
                                    ? refused(wanted, refusal)
                                    : lookUp(
                                            topic.name(),
                                            wanted,
                                            isolation,
                                            request.replicaId(),
                                            requestContext.version())));
                }
            }
        }
        // A lookup by time may have to decompress a batch.
        return Futures.inTurns(requestContext.turns(), lookups, Runnable::run)
                .thenApply(done -> new ListOffsetsResponseData().setTopics(new ArrayList<>(topics.values())));
    }

    /** Counts how often the request names each partition. More than once is an error, as in Kafka. */
    private static Map<TopicPartition, Long> counts(ListOffsetsRequestData request) {
        Map<TopicPartition, Long> counts = new HashMap<>();
        for (ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsPartition wanted : topic.partitions()) {
                counts.merge(new TopicPartition(topic.name(), wanted.partitionIndex()), 1L, Long::sum);
            }
        }
        return counts;
    }

    private ListOffsetsPartitionResponse lookUp(
            String topic, ListOffsetsPartition wanted, IsolationLevel isolationLevel, int replicaId, short version) {
        boolean isConsumer = replicaId == FetchRequest.CONSUMER;
        if (!isKnown(wanted.timestamp(), version)) {
            return refused(wanted, ErrorCode.UNSUPPORTED_VERSION);
        }
        Partition partition = lookup.replica(RequestedTopic.named(topic), wanted.partitionIndex());
        if (partition == null || !(partition.isLeader() || replicaId == FetchRequest.DEBUGGING_CONSUMER)) {
            return refused(wanted, lookup.errorOfMissing(topic, wanted.partitionIndex()));
        }
        ErrorCode error = partition.checkLeaderEpoch(wanted.currentLeaderEpoch());
        if (!error.isNone()) {
            return refused(wanted, error);
        }
        if (isolationLevel == IsolationLevel.READ_COMMITTED
                && wanted.timestamp() == LATEST
                && lookup.mayBeReplaced(partition)) {
            return refused(wanted, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        try {
            boolean isCurrent = !isConsumer || partition.isHighWatermarkCurrent();
            TimestampedOffset found = find(partition, wanted.timestamp(), isolationLevel, isConsumer);
            if (partition.isClosed()) {
                return refused(wanted, partition.errorWhenClosed());
            }
            if (!isCurrent && (found == null || wanted.timestamp() == LATEST)) {
                // The previous leader may have returned a higher offset (KIP-207).
                return refused(wanted, version >= 5 ? ErrorCode.OFFSET_NOT_AVAILABLE : ErrorCode.LEADER_NOT_AVAILABLE);
            }
            return found(wanted, partition, found, version);
        } catch (MalformedBatchException e) {
            log.debug("Cannot look up time {} in {}: {}", wanted.timestamp(), partition, e.getMessage());
            return refused(wanted, ErrorCode.INVALID_RECORD);
        } catch (IOException e) {
            errors.error("Cannot look up time {} in {}", wanted.timestamp(), partition, e);
            return refused(wanted, ErrorCode.KAFKA_STORAGE_ERROR);
        }
    }

    private static boolean isKnown(long timestamp, short version) {
        return timestamp >= EARLIEST
                || timestamp == MAX_TIMESTAMP && version >= 7
                || timestamp == EARLIEST_LOCAL && version >= 8
                || timestamp == LATEST_TIERED && version >= 9
                || timestamp == EARLIEST_PENDING_UPLOAD && version >= 11;
    }

    private static @Nullable TimestampedOffset find(
            Partition partition, long timestamp, IsolationLevel isolationLevel, boolean isConsumer) throws IOException {
        if (timestamp >= 0) {
            return partition.offsetForTime(timestamp, isolationLevel);
        }
        if (timestamp == MAX_TIMESTAMP) {
            return partition.maxTimestamp(isolationLevel);
        }
        if (timestamp == LATEST) {
            long end = isConsumer ? partition.readableEnd(isolationLevel) : partition.endOffset();
            return new TimestampedOffset(-1, end, partition.leaderEpoch());
        }
        if (timestamp == EARLIEST || timestamp == EARLIEST_LOCAL) {
            return new TimestampedOffset(-1, partition.startOffset(), partition.earliestEpoch());
        }
        return null;
    }

    private static ListOffsetsPartitionResponse found(
            ListOffsetsPartition wanted, Partition partition, @Nullable TimestampedOffset found, short version) {
        ListOffsetsPartitionResponse response =
                new ListOffsetsPartitionResponse().setPartitionIndex(wanted.partitionIndex());
        if (found == null) {
            return response;
        }
        response.setTimestamp(found.timestampMs()).setOffset(found.offset());
        return version >= 4 ? response.setLeaderEpoch(found.leaderEpoch()) : response;
    }

    private static ListOffsetsPartitionResponse refused(ListOffsetsPartition wanted, ErrorCode error) {
        return new ListOffsetsPartitionResponse()
                .setPartitionIndex(wanted.partitionIndex())
                .setErrorCode(error.code());
    }
}
