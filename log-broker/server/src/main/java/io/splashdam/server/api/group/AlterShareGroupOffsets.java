package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.ShareGroupRequests.Changed;
import io.splashdam.broker.coordinator.host.ShareGroupActivation;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * AlterShareGroupOffsets (key 91), version 0: sets the start offsets of a share group without members (KIP-932). The
 * delivery counts of these partitions begin again. The group is created if it does not exist.
 *
 * <p>Requires READ on the group and on each topic.
 */
record AlterShareGroupOffsets(Supplier<ClusterImage> images, ShareGroupActivation activation, GroupCoordinator groups)
        implements RequestHandler<AlterShareGroupOffsetsRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            AlterShareGroupOffsetsRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        if (!permissions.authorizeGroup(AclOperation.READ, request.groupId())) {
            return Futures.completed(failed(ErrorCode.GROUP_AUTHORIZATION_FAILED, null));
        }
        return activation
                .ensure()
                .thenCompose(outcome -> outcome.isDone()
                        ? alter(request, permissions)
                        : Futures.completed(failed(outcome.error(), outcome.message())));
    }

    private CompletionStage<AlterShareGroupOffsetsResponseData> alter(
            AlterShareGroupOffsetsRequestData request, Permissions permissions) {
        var response = new AlterShareGroupOffsetsResponseData();
        Map<SharePartitionKey, Long> startOffsets = new LinkedHashMap<>();
        for (AlterShareGroupOffsetsRequestTopic topic : request.topics()) {
            response.responses().add(check(request.groupId(), topic, permissions, startOffsets));
        }
        return groups.onBehalfOf(permissions.owner())
                .shares()
                .alterOffsets(request.groupId(), startOffsets)
                .thenApply(changed -> {
                    if (!changed.error().isNone()) {
                        return failed(changed.error(), changed.message());
                    }
                    permissions.audit(AuditEvents.ofRequest("AlterShareGroupOffsets", request.groupId()));
                    response.responses().forEach(topic -> addErrors(request.groupId(), topic, changed));
                    return response;
                });
    }

    /** Returns the response with the errors of the refused partitions, and adds the others to {@code startOffsets}. */
    private AlterShareGroupOffsetsResponseTopic check(
            String groupId,
            AlterShareGroupOffsetsRequestTopic request,
            Permissions permissions,
            Map<SharePartitionKey, Long> startOffsets) {
        var response = new AlterShareGroupOffsetsResponseTopic().setTopicName(request.topicName());
        boolean isAllowed = permissions.authorizeTopic(AclOperation.READ, request.topicName());
        TopicImage topic = isAllowed ? images.get().topic(request.topicName()) : null;
        for (var partition : request.partitions()) {
            int number = partition.partitionIndex();
            var result = new AlterShareGroupOffsetsResponsePartition().setPartitionIndex(number);
            if (topic != null && number >= 0 && number < topic.partitions()) {
                startOffsets.put(
                        new SharePartitionKey(groupId, topic.id(), number),
                        Math.max(ShareState.UNKNOWN, partition.startOffset()));
            } else {
                result.setErrorCode(
                        (isAllowed ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                                .code());
            }
            response.partitions().add(result);
        }
        return topic == null ? response : response.setTopicId(TopicIds.toWire(topic.id()));
    }

    private static void addErrors(String groupId, AlterShareGroupOffsetsResponseTopic topic, Changed changed) {
        for (AlterShareGroupOffsetsResponsePartition partition : topic.partitions()) {
            ErrorCode error = changed.partitions()
                    .get(new SharePartitionKey(
                            groupId, TopicIds.fromWire(topic.topicId()), partition.partitionIndex()));
            if (error != null) {
                partition.setErrorCode(error.code());
            }
        }
    }

    private static AlterShareGroupOffsetsResponseData failed(ErrorCode error, @Nullable String message) {
        return new AlterShareGroupOffsetsResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
