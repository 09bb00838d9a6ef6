package io.splashdam.server.api.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.share.SharePartitions;
import io.splashdam.broker.share.ShareRequest;
import io.splashdam.broker.share.ShareResponse;
import io.splashdam.broker.share.delivery.Demand;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import io.splashdam.server.wire.NodeEndpoint;
import io.splashdam.server.wire.ShareFetchRecords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;

/**
 * ShareFetch (key 78), versions 1 and 2: acknowledges records of a share group, and acquires further ones (KIP-932).
 * Waits for records if there are none.
 *
 * <ul>
 * <li>2: the acquire mode {@code record_limit} (KIP-1206), and the renewal of locks (KIP-1222)
 * </ul>
 *
 * <p>A response lists the partitions with records, acknowledgements or errors. It also lists a partition without them
 * once after it has been added to the session, and once after an error.
 *
 * <p>A client above its quota receives its records, and is muted afterwards. Kafka withholds them although they are
 * locked, which costs each of them a delivery.
 *
 * <p>Requires READ on the group, and on each topic.
 */
final class ShareFetch implements RequestHandler<ShareFetchRequestData> {
    private static final byte RECORD_LIMIT = 1;

    private final SharePartitions shares;
    private final PartitionLookup lookup;
    private final AdvertisedListener listener;
    private final BooleanSupplier isListenerClosing;

    ShareFetch(
            SharePartitions shares,
            PartitionLookup lookup,
            AdvertisedListener listener,
            BooleanSupplier isListenerClosing) {
        this.shares = shares;
        this.lookup = lookup;
        this.listener = listener;
        this.isListenerClosing = isListenerClosing;
    }

    @Override
    public CompletionStage<ShareFetchResponseData> handle(ShareFetchRequestData request, RequestContext context) {
        var call = new ShareCall(lookup, context, request.groupId(), request.memberId(), request.isRenewAck());
        ErrorCode refusal = call.check();
        if (!refusal.isNone()) {
            return Futures.completed(failed(refusal));
        }

        List<SharePartitionKey> added = new ArrayList<>();
        for (ShareFetchRequestData.FetchTopic topic : request.topics()) {
            for (ShareFetchRequestData.FetchPartition partition : topic.partitions()) {
                SharePartitionKey key = call.keyOf(topic.topicId(), partition.partitionIndex());
                added.add(key);
                if (!partition.acknowledgementBatches().isEmpty()) {
                    call.acknowledge(key, batchesOf(partition));
                }
            }
        }
        if (!isConsistent(request, call)) {
            return Futures.completed(failed(ErrorCode.INVALID_REQUEST));
        }

        ShareRequest valid = call.toRequest(request.shareSessionEpoch(), fetchOf(request, added, call, context));
        return shares.submit(valid)
                .thenApplyAsync(response -> toWire(call, valid, response, context), context.turns()::executeFirst);
    }

    private static List<ShareCall.Batch> batchesOf(ShareFetchRequestData.FetchPartition partition) {
        return partition.acknowledgementBatches().stream()
                .map(batch -> new ShareCall.Batch(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()))
                .toList();
    }

    /** A new session has nothing to acknowledge, and a renewal must not wait for records. */
    private static boolean isConsistent(ShareFetchRequestData request, ShareCall call) {
        if (request.shareSessionEpoch() == ShareRequest.OPEN && call.hasAcknowledgements()) {
            return false;
        }
        boolean asksForRecords = request.maxRecords() != 0
                || request.maxBytes() != 0
                || request.minBytes() != 0
                || request.maxWaitMs() != 0;
        return !request.isRenewAck() || !asksForRecords;
    }

    private ShareRequest.Fetch fetchOf(
            ShareFetchRequestData request, List<SharePartitionKey> added, ShareCall call, RequestContext context) {
        List<SharePartitionKey> forgotten = new ArrayList<>();
        // A new session has nothing to forget.
        if (request.shareSessionEpoch() != ShareRequest.OPEN) {
            for (ShareFetchRequestData.ForgottenTopic topic : request.forgottenTopicsData()) {
                topic.partitions().forEach(partition -> forgotten.add(call.keyOf(topic.topicId(), partition)));
            }
        }
        int allowedBytes = Math.min(
                lookup.config().current().fetch().maxBytes(), context.throttle().maxFetchBytes());
        int maxBytes = Math.min(request.maxBytes(), Math.max(1, allowedBytes));
        var demand = new Demand(request.maxRecords(), request.batchSize(), request.shareAcquireMode() == RECORD_LIMIT);
        int minBytes = Math.min(request.minBytes(), maxBytes);
        return new ShareRequest.Fetch(
                added, forgotten, demand, request.maxWaitMs(), minBytes, maxBytes, isListenerClosing);
    }

    private static ShareFetchResponseData failed(ErrorCode error) {
        return new ShareFetchResponseData().setErrorCode(error.code());
    }

    /** Runs on the event loop. The response takes over the records. */
    private ShareFetchResponseData toWire(
            ShareCall call, ShareRequest request, ShareResponse response, RequestContext context) {
        if (!response.error().isNone()) {
            return failed(response.error());
        }
        var wire = new ShareFetchResponseData().setAcquisitionLockTimeoutMs(shares.lockDurationMs(request.groupId()));
        Map<SharePartitionKey, PartitionData> partitions = new LinkedHashMap<>();
        call.results(response)
                .forEach((key, error) -> partitions
                        .computeIfAbsent(key, ShareFetch::newPartition)
                        .setAcknowledgeErrorCode(error.code())
                        .setAcknowledgeErrorMessage(ShareCall.messageOf(error)));
        long bytes = 0;
        for (ShareResponse.Delivery delivery : response.deliveries()) {
            bytes += delivery.records().bytes();
            addRecords(partitions.computeIfAbsent(delivery.key(), ShareFetch::newPartition), delivery, bytes);
        }
        context.throttle().chargeFetch(bytes);

        partitions.forEach((key, partition) -> {
            if (partition.errorCode() == ErrorCode.NOT_LEADER_OR_FOLLOWER.code()) {
                nameLeader(key, partition, wire);
            }
            topicOf(wire, key).partitions().add(partition);
        });
        return wire;
    }

    private static PartitionData newPartition(SharePartitionKey key) {
        return ShareFetchRecords.emptyPartition(key.partition());
    }

    private void addRecords(PartitionData partition, ShareResponse.Delivery delivery, long bytesOfResponse) {
        boolean mayCopy = bytesOfResponse < lookup.config().current().fetch().sendfileMinBytes();
        try {
            ShareFetchRecords.set(partition.setErrorCode(delivery.error().code()), delivery.records(), mayCopy);
        } catch (IOException e) {
            // The locks expire, and the next read of these records reports the cause.
            partition.setErrorCode(ErrorCode.KAFKA_STORAGE_ERROR.code());
            return;
        }
        for (var each : delivery.acquired()) {
            partition
                    .acquiredRecords()
                    .add(new ShareFetchResponseData.AcquiredRecords()
                            .setFirstOffset(each.offsets().first())
                            .setLastOffset(each.offsets().last())
                            .setDeliveryCount((short) each.deliveryCount()));
        }
    }

    private void nameLeader(SharePartitionKey key, PartitionData partition, ShareFetchResponseData wire) {
        CurrentLeader leader = CurrentLeader.of(key, listener);
        partition.currentLeader().setLeaderId(leader.id()).setLeaderEpoch(leader.epoch());
        NodeEndpoint endpoint = leader.endpoint();
        if (endpoint != null && wire.nodeEndpoints().find(endpoint.nodeId()) == null) {
            wire.nodeEndpoints()
                    .add(new ShareFetchResponseData.NodeEndpoint()
                            .setNodeId(endpoint.nodeId())
                            .setHost(endpoint.host())
                            .setPort(endpoint.port())
                            .setRack(endpoint.rack()));
        }
    }

    private static ShareFetchableTopicResponse topicOf(ShareFetchResponseData wire, SharePartitionKey key) {
        Uuid topicId = TopicIds.toWire(key.topicId());
        ShareFetchableTopicResponse topic = wire.responses().find(topicId);
        if (topic == null) {
            topic = new ShareFetchableTopicResponse().setTopicId(topicId);
            wire.responses().add(topic);
        }
        return topic;
    }
}
