package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.partition.CommitCallback;
import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DeleteRecords (key 21), versions 0 to 2: advances the log start offset of partitions. The offset -1 stands for the
 * high watermark.
 *
 * <p>The response is sent after the new log start offsets have been flushed to disk. A crash therefore does not bring
 * back records whose deletion was acknowledged. In a cluster it also waits until the followers that are online have
 * advanced their log start offsets (KIP-107).
 *
 * <p>Version 2 is flexible. As in Kafka, requests for internal topics and for topics with {@code
 * cleanup.policy=compact} alone are rejected.
 *
 * <p>Requires DELETE on each topic.
 */
record DeleteRecords(
        PartitionLookup lookup,
        Ring ring,
        LogDirectory directory,
        Executor maintenance,
        DynamicBrokerConfig brokerConfig)
        implements RequestHandler<DeleteRecordsRequestData> {
    private static final long HIGH_WATERMARK = -1;
    private static final long NO_OFFSET = -1;

    private static final RepeatLog log = RepeatLog.of(DeleteRecords.class);

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DeleteRecordsRequestData request, RequestContext requestContext) {
        List<CompletionStage<DeleteRecordsTopicResult>> topics = new ArrayList<>();
        Queue<Moved> moved = new ConcurrentLinkedQueue<>();
        for (DeleteRecordsTopic topic : request.topics()) {
            if (!topic.partitions().isEmpty()) {
                topics.add(
                        requestContext.permissions().authorizeTopic(AclOperation.DELETE, topic.name())
                                ? delete(topic, moved)
                                : Futures.completed(unauthorized(topic)));
            }
        }
        CompletionStage<DeleteRecordsResponseData> combined = Futures.combine(topics, results -> {
            DeleteRecordsResponseData response = new DeleteRecordsResponseData();
            response.topics().addAll(results);
            for (Moved each : moved) {
                String target = each.partition() + " below " + each.result().lowWatermark();
                requestContext.permissions().audit(AuditEvents.ofRequest("DeleteRecords", target));
            }
            return response;
        });
        return combined.thenCompose(response -> whenForced(response, moved))
                .thenCompose(response -> Futures.combine(
                        moved.stream()
                                .map(each -> whenFollowed(each, request.timeoutMs()))
                                .toList(),
                        all -> response));
    }

    private static CompletionStage<Moved> whenFollowed(Moved moved, int timeoutMs) {
        Leadership leadership = moved.partition().leadership();
        if (leadership == null) {
            return Futures.completed(moved);
        }
        CompletableFuture<Moved> future = new CompletableFuture<>();
        leadership.awaitLowWatermark(moved.result().lowWatermark(), timeoutMs, new CommitCallback() {
            @Override
            public void onCommitted() {
                future.complete(moved);
            }

            @Override
            public void onNotCommitted(ErrorCode error, String message) {
                moved.result().setLowWatermark(NO_OFFSET).setErrorCode(error.code());
                future.complete(moved);
            }
        });
        return future;
    }

    /** A partition whose log start offset was advanced, and its part of the response. */
    private record Moved(Partition partition, DeleteRecordsPartitionResult result) {}

    private CompletionStage<DeleteRecordsResponseData> whenForced(
            DeleteRecordsResponseData response, Queue<Moved> moved) {
        if (moved.isEmpty()) {
            return Futures.completed(response);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    force(moved);
                    return response;
                },
                maintenance);
    }

    private void force(Queue<Moved> moved) {
        Set<PartitionLog> logs = new LinkedHashSet<>();
        moved.forEach(each -> logs.add(each.partition().log()));
        Set<PartitionLog> behind = logs;
        try {
            behind = directory.persistStartOffsets(logs);
        } catch (IOException | RuntimeException e) {
            log.error("Cannot flush the log start offsets of {} after a deletion of records", logs, e);
        }
        for (Moved each : moved) {
            if (behind.contains(each.partition().log())) {
                each.result().setLowWatermark(NO_OFFSET).setErrorCode(ErrorCode.KAFKA_STORAGE_ERROR.code());
            }
        }
    }

    private CompletionStage<DeleteRecordsTopicResult> delete(DeleteRecordsTopic topic, Queue<Moved> moved) {
        ErrorCode refusal = check(topic.name());
        List<CompletionStage<DeleteRecordsPartitionResult>> partitions = new ArrayList<>();
        for (DeleteRecordsPartition wanted : topic.partitions()) {
            Partition partition = lookup.partition(topic.name(), wanted.partitionIndex());
            ErrorCode error =
                    partition == null ? lookup.errorOfMissing(topic.name(), wanted.partitionIndex()) : refusal;
            partitions.add(
                    partition != null && error.isNone()
                            ? delete(partition, wanted, moved)
                            : Futures.completed(refused(wanted, error)));
        }
        return Futures.combine(partitions, results -> {
            DeleteRecordsTopicResult result = new DeleteRecordsTopicResult().setName(topic.name());
            result.partitions().addAll(results);
            return result;
        });
    }

    private static DeleteRecordsTopicResult unauthorized(DeleteRecordsTopic topic) {
        var result = new DeleteRecordsTopicResult().setName(topic.name());
        topic.partitions()
                .forEach(wanted -> result.partitions().add(refused(wanted, ErrorCode.TOPIC_AUTHORIZATION_FAILED)));
        return result;
    }

    private ErrorCode check(String name) {
        TopicImage topic = lookup.topic(name);
        if (topic == null) {
            return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (topic.isInternal()) {
            return ErrorCode.INVALID_TOPIC_EXCEPTION;
        }
        TopicConfig config = TopicConfig.ofExisting(brokerConfig.current(), topic);
        return config.isCompacted() && !config.isDeleted() ? ErrorCode.POLICY_VIOLATION : ErrorCode.NONE;
    }

    private CompletionStage<DeleteRecordsPartitionResult> delete(
            Partition partition, DeleteRecordsPartition wanted, Queue<Moved> moved) {
        CompletableFuture<DeleteRecordsPartitionResult> future = new CompletableFuture<>();
        ring.run(nowMs -> {
            DeleteRecordsPartitionResult result = advance(partition, wanted);
            if (result.errorCode() == ErrorCode.NONE.code()) {
                moved.add(new Moved(partition, result));
            }
            future.complete(result);
        });
        return future;
    }

    /** Advances the log start offset. Runs on the append thread. */
    private static DeleteRecordsPartitionResult advance(Partition partition, DeleteRecordsPartition wanted) {
        if (partition.isClosed()) {
            return refused(wanted, partition.errorWhenClosed());
        }
        long highWatermark = partition.highWatermark();
        long offset = wanted.offset() == HIGH_WATERMARK ? highWatermark : wanted.offset();
        if (offset < 0 || offset > highWatermark) {
            return refused(wanted, ErrorCode.OFFSET_OUT_OF_RANGE);
        }
        try {
            partition.advanceStartOffset(offset);
        } catch (RuntimeException e) {
            log.error("Cannot delete the records of {} below {}", partition, offset, e);
            return refused(wanted, ErrorCode.KAFKA_STORAGE_ERROR);
        }
        return new DeleteRecordsPartitionResult()
                .setPartitionIndex(wanted.partitionIndex())
                .setLowWatermark(partition.startOffset());
    }

    private static DeleteRecordsPartitionResult refused(DeleteRecordsPartition wanted, ErrorCode error) {
        return new DeleteRecordsPartitionResult()
                .setPartitionIndex(wanted.partitionIndex())
                .setLowWatermark(NO_OFFSET)
                .setErrorCode(error.code());
    }
}
