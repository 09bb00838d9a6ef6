package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.config.TopicNames;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatRequest;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatResponse;
import io.splashdam.broker.coordinator.group.streams.StreamsStatus;
import io.splashdam.broker.telemetry.RemoteReports;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.RequestThrottle;
import io.splashdam.server.wire.Feature;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * StreamsGroupHeartbeat (key 88), versions 0 and 1: lets the stream threads of a Kafka Streams application join a group,
 * stay in it and leave it (KIP-1071). The broker creates the internal topics that are missing.
 *
 * <p>Version 0 is flexible. Version 1 adds the status MISSING_CLIENT_TAGS and lets the broker ask for a description of the
 * topology (KIP-1331). Only a broker with a console asks.
 *
 * <p>Requires READ on the group and DESCRIBE on the topics of the topology. Internal topics are only created with CREATE
 * on each of them or on the cluster.
 */
record StreamsGroupHeartbeat(
        Supplier<ClusterImage> images,
        GroupCoordinator groups,
        StreamsTopicCreation topicCreation,
        RemoteReports reports)
        implements RequestHandler<StreamsGroupHeartbeatRequestData> {
    /** The error of a cluster that was created without the streams protocol, or in which it was disabled. */
    static final GroupError DISABLED = new GroupError(
            ErrorCode.UNSUPPORTED_VERSION,
            "The streams protocol is disabled in this cluster. Set the feature streams.version to 1.");

    private static final Set<String> BROKERS_TOPICS = Set.of(
            ClusterImage.OFFSETS_TOPIC,
            ClusterImage.TRANSACTIONS_TOPIC,
            ClusterImage.SCHEMAS_TOPIC,
            ClusterImage.SHARE_STATE_TOPIC);

    static boolean isEnabled(ClusterImage image) {
        return Feature.STREAMS_VERSION.finalizedLevel(image) > 0;
    }

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            StreamsGroupHeartbeatRequestData data, RequestContext requestContext) {
        StreamsHeartbeatRequest request = StreamsHeartbeatMessages.toCore(data, requestContext);
        StreamsHeartbeatResponse refusal = refusal(request, requestContext.permissions());
        if (refusal != null) {
            return Futures.completed(StreamsHeartbeatMessages.toWire(refusal, requestContext.version()));
        }
        RequestThrottle throttle = requestContext.throttle().forLaterMutations();
        return groups.onBehalfOf(requestContext.permissions().owner())
                .streamsHeartbeat(request)
                .thenCompose(response -> {
                    StreamsGroupHeartbeatResponseData wire =
                            StreamsHeartbeatMessages.toWire(response, requestContext.version());
                    if (requestContext.version() > 0
                            && response.error().isNone()
                            && !request.isLeaving()
                            && reports.isEnabled()) {
                        wire.setTopologyDescriptionRequired(
                                reports.descriptions().onHeartbeat(request.groupId(), request.isJoining()));
                    }
                    return response.missingTopics().isEmpty()
                            ? Futures.completed(wire)
                            : topicCreation
                                    .create(response.missingTopics(), requestContext, throttle)
                                    .thenApply(problem -> withProblem(wire, problem));
                });
    }

    private @Nullable StreamsHeartbeatResponse refusal(StreamsHeartbeatRequest request, Permissions permissions) {
        if (!isEnabled(images.get())) {
            return StreamsHeartbeatResponse.failed(DISABLED);
        }
        if (!permissions.authorizeGroup(AclOperation.READ, request.groupId())) {
            return StreamsHeartbeatResponse.failed(ErrorCode.GROUP_AUTHORIZATION_FAILED, null);
        }
        Set<String> topics =
                request.topology() == null ? Set.of() : request.topology().topics();
        List<String> prohibited =
                topics.stream().filter(BROKERS_TOPICS::contains).toList();
        if (!prohibited.isEmpty()) {
            return invalidTopology("The topology uses the broker's own topics " + String.join(",", prohibited)
                    + ". Choose other topics.");
        }
        List<String> invalid =
                topics.stream().filter(name -> TopicNames.check(name) != null).toList();
        if (!invalid.isEmpty()) {
            return invalidTopology(
                    "The topology has illegal topic names: " + String.join(",", invalid) + ". Rename these topics.");
        }
        return topics.stream().allMatch(topic -> permissions.authorizeTopic(AclOperation.DESCRIBE, topic))
                ? null
                : StreamsHeartbeatResponse.failed(ErrorCode.TOPIC_AUTHORIZATION_FAILED, null);
    }

    private static StreamsHeartbeatResponse invalidTopology(String message) {
        return StreamsHeartbeatResponse.failed(ErrorCode.STREAMS_INVALID_TOPOLOGY, message);
    }

    private static StreamsGroupHeartbeatResponseData withProblem(
            StreamsGroupHeartbeatResponseData response, String problem) {
        response.status().stream()
                .filter(status ->
                        !problem.isEmpty() && status.statusCode() == StreamsStatus.Code.MISSING_INTERNAL_TOPICS.id())
                .forEach(status -> status.setStatusDetail(status.statusDetail() + "; " + problem));
        return response;
    }
}
