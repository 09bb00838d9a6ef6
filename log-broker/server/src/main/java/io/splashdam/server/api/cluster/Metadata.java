package io.splashdam.server.api.cluster;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.TopicNames;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.AuthorizedOperations;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.ListenerView;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Metadata (key 3), versions 0 to 13: returns the brokers, the topics, and the leader of each partition.
 *
 * <p>In version 0, an empty list stands for all topics. From version 1, null does, and an empty list returns none.
 * Version 2 adds the cluster id. From version 4, the client can forbid the creation of topics. Version 5 adds offline
 * replicas, version 7 leader epochs, and version 8 authorized operations. Version 9 is flexible. Topic ids are returned
 * from version 10, and accepted in requests from version 12. Version 13 adds an error code for the whole response.
 *
 * <p>If a topic is created automatically ({@code auto.create.topics.enable}), the response is sent after its creation
 * and describes the topic. Kafka returns LEADER_NOT_AVAILABLE instead, and the client has to retry.
 *
 * <p>Requires DESCRIBE on each topic; a request for all topics returns only these. Creating a topic also requires CREATE on
 * it or on the cluster.
 */
record Metadata(
        AdvertisedListener listener, Supplier<ClusterImage> images, Topics topicOperations, DynamicBrokerConfig config)
        implements RequestHandler<MetadataRequestData> {
    private static final int FIRST_WITH_NULL_FOR_ALL = 1;
    private static final int FIRST_WITH_IDS = 12;

    /** The maximum wait for the controller of a cluster. All later responses on the connection are delayed too. */
    private static final long MAX_CREATION_WAIT_MS = 1_000;

    @Override
    public CompletionStage<? extends ApiMessage> handle(MetadataRequestData request, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();

        List<MetadataRequestTopic> wanted = request.topics();
        if (wanted == null || wanted.isEmpty() && requestContext.version() < FIRST_WITH_NULL_FOR_ALL) {
            return Futures.completed(
                    withOperations(allTopics(requestContext.version(), permissions), request, permissions));
        }
        if (requestContext.version() < FIRST_WITH_IDS
                && wanted.stream().anyMatch(topic -> isById(topic) || topic.name() == null)) {
            return Futures.completed(refused(wanted));
        }
        boolean mayCreate = request.allowAutoTopicCreation() && config.current().isAutoCreateTopicsEnabled();
        List<WantedTopic> topics = List.copyOf(distinct(wanted));
        List<CompletionStage<ErrorCode>> parts = new ArrayList<>(topics.size());
        for (WantedTopic topic : topics) {
            parts.add(prepare(topic.name(), mayCreate, requestContext));
        }
        return Futures.combine(parts, errorsIfMissing -> {
            // Brokers and topics come from one image, so that each leader is among the brokers.
            ListenerView view = listener.view();
            MetadataResponseData response = cluster(view);
            for (int i = 0; i < topics.size(); i++) {
                response.topics().add(describe(view, topics.get(i), errorsIfMissing.get(i), requestContext));
            }
            return withOperations(response, request, permissions);
        });
    }

    private static MetadataResponseData withOperations(
            MetadataResponseData response, MetadataRequestData request, Permissions permissions) {
        if (request.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(AuthorizedOperations.ofCluster(permissions));
        }
        if (request.includeTopicAuthorizedOperations()) {
            for (MetadataResponseTopic topic : response.topics()) {
                // Kafka also describes the operations on a topic that does not exist.
                if (topic.name() != null && topic.errorCode() != ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
                    topic.setTopicAuthorizedOperations(AuthorizedOperations.ofTopic(permissions, topic.name()));
                }
            }
        }
        return response;
    }

    private static boolean isById(MetadataRequestTopic topic) {
        return !topic.topicId().equals(Uuid.ZERO_UUID);
    }

    private static MetadataResponseData refused(List<MetadataRequestTopic> wanted) {
        MetadataResponseData response = new MetadataResponseData();
        for (MetadataRequestTopic topic : wanted) {
            response.topics()
                    .add(unknown(topic.name() == null ? "" : topic.name(), ErrorCode.INVALID_REQUEST)
                            .setTopicId(topic.topicId()));
        }
        return response;
    }

    /** A topic that is identified by its name, or by its id if the name is null. */
    private record WantedTopic(@Nullable String name, UUID id) {}

    private static Set<WantedTopic> distinct(List<MetadataRequestTopic> wanted) {
        Set<WantedTopic> distinct = new LinkedHashSet<>();
        for (MetadataRequestTopic topic : wanted) {
            // Kafka's consumer identifies topics by id, and sends an empty name with it.
            distinct.add(new WantedTopic(isById(topic) ? null : topic.name(), TopicIds.fromWire(topic.topicId())));
        }
        return distinct;
    }

    private MetadataResponseData allTopics(short version, Permissions permissions) {
        ListenerView view = listener.view();
        MetadataResponseData response = cluster(view);
        for (TopicImage topic : view.image().topics()) {
            if (permissions.allowsDescribing(topic.name())) {
                response.topics().add(TopicMetadata.of(view, topic, version));
            }
        }
        return response;
    }

    private static MetadataResponseData cluster(ListenerView view) {
        MetadataResponseData response = new MetadataResponseData()
                .setClusterId(view.image().clusterId())
                .setControllerId(view.controllerId());
        for (ListenerView.ListedBroker broker : view.brokers(false)) {
            Node node = broker.node();
            response.brokers()
                    .add(new MetadataResponseBroker()
                            .setNodeId(node.id())
                            .setHost(node.host())
                            .setPort(node.port())
                            .setRack(broker.rack()));
        }
        return response;
    }

    /** Creates the topic if that is necessary and allowed. Returns the error to report if it does not exist afterwards. */
    private CompletionStage<ErrorCode> prepare(
            @Nullable String name, boolean mayCreate, RequestContext requestContext) {
        if (name == null) {
            return Futures.completed(ErrorCode.UNKNOWN_TOPIC_ID);
        }
        Permissions permissions = requestContext.permissions();
        boolean isToCreate = mayCreate && images.get().topic(name) == null;
        if (!permissions.authorizeTopic(AclOperation.DESCRIBE, name)
                || (isToCreate && !permissions.authorizeClusterOrTopic(AclOperation.CREATE, name))) {
            return Futures.completed(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        }
        if (TopicNames.check(name) != null) {
            return Futures.completed(ErrorCode.INVALID_TOPIC_EXCEPTION);
        }
        boolean isReserved = name.equals(ClusterImage.METADATA_TOPIC);
        return isToCreate && !isReserved
                ? create(name, requestContext)
                : Futures.completed(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private CompletionStage<ErrorCode> create(String name, RequestContext requestContext) {
        CompletableFuture<Outcome> creation = switch (name) {
            case ClusterImage.OFFSETS_TOPIC -> topicOperations.findOrCreateOffsets();
            case ClusterImage.TRANSACTIONS_TOPIC -> topicOperations.findOrCreateTransactions();
            case ClusterImage.SHARE_STATE_TOPIC -> topicOperations.findOrCreateShareState();
            default -> createForClient(name, requestContext);
        };
        if (!images.get().isCluster()) {
            return creation.thenApply(
                    outcome -> outcome.isDone() || outcome.error() == ErrorCode.THROTTLING_QUOTA_EXCEEDED
                            ? ErrorCode.LEADER_NOT_AVAILABLE
                            : outcome.error());
        }
        // Other errors, such as too few brokers, can be temporary, so the client must retry.
        return creation.thenApply(Outcome::error)
                .thenApply(error -> error == ErrorCode.INVALID_TOPIC_EXCEPTION ? error : ErrorCode.LEADER_NOT_AVAILABLE)
                .completeOnTimeout(ErrorCode.LEADER_NOT_AVAILABLE, MAX_CREATION_WAIT_MS, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Outcome> createForClient(String name, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        return requestContext
                .throttle()
                .mutate(
                        config.current().numPartitions(),
                        true,
                        () -> topicOperations.onBehalfOf(permissions.caller()).findOrCreate(name, permissions))
                .thenApply(outcome ->
                        AuditEvents.record(permissions, AuditEvents.ofRequest("Metadata", name), false, outcome));
    }

    private static MetadataResponseTopic describe(
            ListenerView view, WantedTopic wanted, ErrorCode errorIfMissing, RequestContext requestContext) {
        String name = wanted.name();
        TopicImage topic =
                name == null ? view.image().topic(wanted.id()) : view.image().topic(name);
        if (errorIfMissing == ErrorCode.TOPIC_AUTHORIZATION_FAILED
                || (topic != null
                        && !requestContext.permissions().authorizeTopic(AclOperation.DESCRIBE, topic.name()))) {
            return unknown(name, ErrorCode.TOPIC_AUTHORIZATION_FAILED).setTopicId(TopicIds.toWire(wanted.id()));
        }
        return topic == null
                ? unknown(name, errorIfMissing).setTopicId(TopicIds.toWire(wanted.id()))
                : TopicMetadata.of(view, topic, requestContext.version());
    }

    private static MetadataResponseTopic unknown(@Nullable String name, ErrorCode error) {
        return new MetadataResponseTopic().setName(name).setErrorCode(error.code());
    }
}
