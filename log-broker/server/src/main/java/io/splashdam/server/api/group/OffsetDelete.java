package io.splashdam.server.api.group;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest.OffsetKey;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * OffsetDelete (key 47), version 0: deletes committed offsets of a group (KIP-496). For topics that members of the
 * group are subscribed to, returns GROUP_SUBSCRIBED_TO_TOPIC instead.
 *
 * <p>Requires DELETE on the group and READ on each topic.
 */
record OffsetDelete(Supplier<ClusterImage> images, GroupCoordinator groups)
        implements RequestHandler<OffsetDeleteRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            OffsetDeleteRequestData request, RequestContext requestContext) {
        if (!requestContext.permissions().authorizeGroup(AclOperation.DELETE, request.groupId())) {
            return Futures.completed(
                    new OffsetDeleteResponseData().setErrorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code()));
        }

        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        List<OffsetKey> keys = new ArrayList<>();
        List<OffsetDeleteResponsePartition> requested = new ArrayList<>();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            TopicImage found = images.get().topic(topic.name());
            boolean isAllowed = requestContext.permissions().authorizeTopic(AclOperation.READ, topic.name());
            OffsetDeleteResponseTopic topicResponse = new OffsetDeleteResponseTopic().setName(topic.name());
            response.topics().add(topicResponse);
            for (OffsetDeleteRequestPartition partition : topic.partitions()) {
                int number = partition.partitionIndex();
                OffsetDeleteResponsePartition partitionResponse =
                        new OffsetDeleteResponsePartition().setPartitionIndex(number);
                topicResponse.partitions().add(partitionResponse);
                if (!isAllowed) {
                    partitionResponse.setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
                } else if (found == null || number < 0 || number >= found.partitions()) {
                    partitionResponse.setErrorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
                } else {
                    keys.add(new OffsetKey(topic.name(), found.id(), number));
                    requested.add(partitionResponse);
                }
            }
        }
        if (request.groupId().isEmpty()) {
            return Futures.completed(new OffsetDeleteResponseData().setErrorCode(ErrorCode.INVALID_GROUP_ID.code()));
        }
        return groups.deleteOffsets(request.groupId(), keys).thenApply(result -> {
            if (!result.error().isNone()) {
                return new OffsetDeleteResponseData()
                        .setErrorCode(result.error().code());
            }
            requestContext.permissions().audit(AuditEvents.ofRequest("OffsetDelete", request.groupId()));
            for (int i = 0; i < requested.size(); i++) {
                requested.get(i).setErrorCode(result.partitions().get(i).code());
            }
            return response;
        });
    }
}
