package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.ShareGroupRequests;
import io.splashdam.broker.coordinator.group.ShareGroupRequests.Changed;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * DeleteShareGroupOffsets (key 92), version 0: deletes the state of a share group without members for some topics
 * (KIP-932). If the group reads them again, it starts at {@code share.auto.offset.reset}.
 *
 * <p>Requires DELETE on the group and READ on each topic.
 */
record DeleteShareGroupOffsets(Supplier<ClusterImage> images, ShareGroupRequests shares)
        implements RequestHandler<DeleteShareGroupOffsetsRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DeleteShareGroupOffsetsRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        var response = new DeleteShareGroupOffsetsResponseData();
        if (!permissions.authorizeGroup(AclOperation.DELETE, request.groupId())) {
            return Futures.completed(response.setErrorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code()));
        }
        Map<UUID, String> names = new LinkedHashMap<>();
        List<DeleteShareGroupOffsetsResponseTopic> refused = new ArrayList<>();
        for (var each : request.topics()) {
            TopicImage topic = images.get().topic(each.topicName());
            if (!permissions.authorizeTopic(AclOperation.READ, each.topicName())) {
                refused.add(result(each.topicName(), ErrorCode.TOPIC_AUTHORIZATION_FAILED));
            } else if (topic == null) {
                refused.add(result(each.topicName(), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
            } else {
                names.put(topic.id(), topic.name());
            }
        }
        return shares.deleteOffsets(request.groupId(), names.keySet()).thenApply(changed -> {
            if (!changed.error().isNone()) {
                return response.setErrorCode(changed.error().code()).setErrorMessage(changed.message());
            }
            permissions.audit(AuditEvents.ofRequest("DeleteShareGroupOffsets", request.groupId()));
            Map<UUID, ErrorCode> errors = byTopic(changed);
            names.forEach((topicId, name) -> response.responses().add(result(name, topicId, errors.get(topicId))));
            response.responses().addAll(refused);
            return response;
        });
    }

    /** Returns the first error of each topic, or NONE. */
    private static Map<UUID, ErrorCode> byTopic(Changed changed) {
        Map<UUID, ErrorCode> errors = new HashMap<>();
        changed.partitions()
                .forEach((key, error) ->
                        errors.merge(key.topicId(), error, (first, next) -> first.isNone() ? next : first));
        return errors;
    }

    /** @param error null if the group has no state for the topic */
    private static DeleteShareGroupOffsetsResponseTopic result(String name, UUID topicId, @Nullable ErrorCode error) {
        return error == null
                ? result(name, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
                        .setErrorMessage("The group has no offsets for the topic " + name + ".")
                : result(name, error).setTopicId(TopicIds.toWire(topicId));
    }

    private static DeleteShareGroupOffsetsResponseTopic result(String name, ErrorCode error) {
        return new DeleteShareGroupOffsetsResponseTopic().setTopicName(name).setErrorCode(error.code());
    }
}
