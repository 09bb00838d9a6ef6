package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.broker.coordinator.group.ListedGroup;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.GroupListing;
import io.splashdam.server.wire.TaggedFields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * ListGroups (key 16), versions 0 to 5: returns all groups.
 *
 * <p>Version 1 adds the throttle time. Version 3 is flexible. Version 4 returns states and can filter by them
 * (KIP-518). Version 5 does the same for group types (KIP-848).
 *
 * <p>Without DESCRIBE on the cluster, it only returns the groups on which the client has DESCRIBE.
 * With CLUSTER_ACTION, {@link Peers#READERS_TAG} requests an offset instead of the groups.
 */
record ListGroups(GroupAdmin admin) implements RequestHandler<ListGroupsRequestData> {
    private static final RepeatLog log = RepeatLog.of(ListGroups.class);

    @Override
    public CompletionStage<? extends ApiMessage> handle(ListGroupsRequestData request, RequestContext requestContext) {
        byte[] field = TaggedFields.find(request, Peers.READERS_TAG).orElse(null);
        if (field != null && requestContext.permissions().authorizeCluster(AclOperation.CLUSTER_ACTION)) {
            return lowestOffset(ByteBuffer.wrap(field));
        }
        GroupListing listing = new GroupListing(requestContext.version());
        return admin.listGroups(
                        new HashSet<>(request.statesFilter()),
                        new HashSet<>(request.typesFilter()),
                        page -> listing.add(visible(page, requestContext.permissions())))
                .whenComplete((error, failure) -> {
                    if (error != ErrorCode.NONE) {
                        listing.clear();
                    }
                    if (error == ErrorCode.POLICY_VIOLATION) {
                        log.warn(
                                "A list of groups exceeds a third of the heap size, {} bytes. Filter it by state, or raise -Xmx.",
                                GroupListing.MAX_BYTES);
                    }
                })
                .thenApply(error -> listing.setErrorCode(error.code()));
    }

    private CompletionStage<ApiMessage> lowestOffset(ByteBuffer field) {
        List<Integer> shards =
                Stream.generate(field::getInt).limit(field.getInt()).toList();
        int partition = field.getInt();
        String topic = StandardCharsets.US_ASCII.decode(field).toString();
        return admin.lowestPermanentOffset(shards, topic, partition).thenApply(offset -> {
            var response = new ListGroupsResponseData();
            ByteBuffer result = ByteBuffer.allocate(Long.BYTES).putLong(offset);
            TaggedFields.add(response, Peers.READERS_TAG, result.array());
            return response;
        });
    }

    private static List<ListGroupsResponseData.ListedGroup> visible(List<ListedGroup> groups, Permissions permissions) {
        boolean seesAll = permissions.allowsCluster(AclOperation.DESCRIBE);
        return groups.stream()
                .filter(group ->
                        seesAll || permissions.allows(AclOperation.DESCRIBE, ResourceType.GROUP, group.groupId()))
                .map(group -> new ListGroupsResponseData.ListedGroup()
                        .setGroupId(group.groupId())
                        .setProtocolType(group.protocolType())
                        .setGroupState(group.state())
                        .setGroupType(group.type()))
                .toList();
    }
}
