package io.splashdam.server.api.transaction;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.transaction.MarkerWriter;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * WriteTxnMarkers (key 27), versions 1 and 2: writes the markers that commit or abort a transaction. Sent by brokers,
 * and by administrators to end a hanging transaction.
 *
 * <p>Version 1 is flexible. Version 2 adds the transaction version (KIP-1228).
 *
 * <p>Requires CLUSTER_ACTION or ALTER on the cluster.
 */
record WriteTxnMarkers(MarkerWriter markers) implements RequestHandler<WriteTxnMarkersRequestData> {
    private static final int VERSION_2 = 2;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            WriteTxnMarkersRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        boolean isAllowed = permissions.allowsCluster(AclOperation.ALTER)
                || permissions.authorizeCluster(AclOperation.CLUSTER_ACTION);
        List<CompletionStage<WritableTxnMarkerResult>> results = new ArrayList<>();
        for (WritableTxnMarker marker : request.markers()) {
            results.add(write(marker, isAllowed));
        }
        return Futures.combine(results, all -> new WriteTxnMarkersResponseData().setMarkers(all));
    }

    private CompletionStage<WritableTxnMarkerResult> write(WritableTxnMarker marker, boolean isAllowed) {
        TransactionWrite.EndMarker endMarker = new TransactionWrite.EndMarker(
                marker.producerId(),
                marker.producerEpoch(),
                marker.transactionResult(),
                marker.coordinatorEpoch(),
                marker.transactionVersion() >= VERSION_2);
        List<CompletionStage<WritableTxnMarkerTopicResult>> topics = new ArrayList<>();
        for (WritableTxnMarkerTopic topic : marker.topics()) {
            topics.add(write(topic, endMarker, isAllowed));
        }
        return Futures.combine(
                topics,
                all -> new WritableTxnMarkerResult()
                        .setProducerId(marker.producerId())
                        .setTopics(all));
    }

    private CompletionStage<WritableTxnMarkerTopicResult> write(
            WritableTxnMarkerTopic topic, TransactionWrite.EndMarker endMarker, boolean isAllowed) {
        List<CompletionStage<WritableTxnMarkerPartitionResult>> partitions = new ArrayList<>();
        for (int partition : topic.partitionIndexes()) {
            CompletionStage<ErrorCode> written = !isAllowed
                    ? Futures.completed(ErrorCode.CLUSTER_AUTHORIZATION_FAILED)
                    : markers.write(new TopicPartition(topic.name(), partition), endMarker);
            partitions.add(written.thenApply(error -> new WritableTxnMarkerPartitionResult()
                    .setPartitionIndex(partition)
                    .setErrorCode(error.code())));
        }
        return Futures.combine(
                partitions,
                all -> new WritableTxnMarkerTopicResult().setName(topic.name()).setPartitions(all));
    }
}
