package io.splashdam.server.api.topic;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * DeleteTopics (key 20), versions 1 to 6.
 *
 * <p>Version 3 adds TOPIC_DELETION_DISABLED. Version 4 is flexible. Version 5 adds error messages. From version 6,
 * topics are identified by name or by id.
 *
 * <p>Requires DELETE on each topic or on the cluster. Only a client with DESCRIBE on a topic learns its name or that it is
 * missing.
 */
record DeleteTopics(Supplier<ClusterImage> images, Topics topicOperations, DynamicBrokerConfig config)
        implements RequestHandler<DeleteTopicsRequestData> {
    private static final int FIRST_WITH_DISABLED = 3;
    private static final int FIRST_WITH_THROTTLING = 5;
    private static final int FIRST_WITH_IDS = 6;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DeleteTopicsRequestData request, RequestContext requestContext) {
        List<CompletionStage<DeletableTopicResult>> parts = new ArrayList<>();
        Set<TopicImage> seen = new HashSet<>();
        List<DeleteTopicState> wanted = wanted(request, requestContext.version());
        Map<DeleteTopicState, Long> counts = wanted.stream()
                .filter(DeleteTopics::hasNameOrId)
                .collect(Collectors.groupingBy(each -> each, Collectors.counting()));
        Set<DeleteTopicState> twice = new LinkedHashSet<>();
        for (DeleteTopicState each : wanted) {
            if (counts.getOrDefault(each, 0L) > 1) {
                twice.add(each);
            } else {
                parts.add(delete(each, seen, requestContext));
            }
        }
        twice.forEach(each -> parts.add(refused(
                each,
                ErrorCode.INVALID_REQUEST,
                hasId(each) ? "The request has this topic id twice." : "The request names this topic twice.")));
        return Futures.combine(parts, results -> {
            DeleteTopicsResponseData response = new DeleteTopicsResponseData();
            response.responses().addAll(results);
            return response;
        });
    }

    private static List<DeleteTopicState> wanted(DeleteTopicsRequestData request, short version) {
        if (version >= FIRST_WITH_IDS) {
            return request.topics();
        }
        List<DeleteTopicState> wanted = new ArrayList<>();
        for (String name : request.topicNames()) {
            wanted.add(new DeleteTopicState().setName(name));
        }
        return wanted;
    }

    /** Returns true if the topic is named by its name or by its id, but not by both. */
    private static boolean hasNameOrId(DeleteTopicState wanted) {
        return hasId(wanted) == (wanted.name() == null);
    }

    private static boolean hasId(DeleteTopicState wanted) {
        return !wanted.topicId().equals(Uuid.ZERO_UUID);
    }

    private CompletionStage<DeletableTopicResult> delete(
            DeleteTopicState wanted, Set<TopicImage> seen, RequestContext requestContext) {
        short version = requestContext.version();
        Permissions permissions = requestContext.permissions();

        String name = wanted.name();
        boolean hasId = hasId(wanted);
        if (!hasNameOrId(wanted)) {
            return refused(
                    wanted,
                    ErrorCode.INVALID_REQUEST,
                    hasId
                            ? "The topic has both a name and an id. Send only one of them."
                            : "The topic has no name and no id. Send one of them.");
        }
        if (!config.current().isDeleteTopicEnabled()) {
            return refused(
                    wanted,
                    version >= FIRST_WITH_DISABLED ? ErrorCode.TOPIC_DELETION_DISABLED : ErrorCode.INVALID_REQUEST,
                    "Topic deletion is disabled (delete.topic.enable=false).");
        }
        TopicImage topic = find(name, wanted.topicId());
        String known = topic == null ? name : topic.name();
        boolean isVisible = known == null || permissions.allowsDescribing(known);
        boolean isAllowed = permissions.allowsCluster(AclOperation.DELETE)
                || (known != null
                        && (hasId || permissions.authorizeTopic(AclOperation.DESCRIBE, known))
                        && permissions.authorizeTopic(AclOperation.DELETE, known));
        if (!isAllowed && (topic != null || !isVisible)) {
            return refused(
                    isVisible ? wanted.duplicate().setName(known) : wanted,
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    Refusals.message(AclOperation.DELETE, "topic"));
        }
        if (topic == null && !(isAllowed && images.get().isCluster())) {
            return hasId
                    ? refused(wanted, ErrorCode.UNKNOWN_TOPIC_ID, "There is no topic with this id.")
                    : refused(wanted, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic '" + name + "'.");
        }
        if (topic != null && !seen.add(topic)) {
            return refused(
                    wanted,
                    ErrorCode.INVALID_REQUEST,
                    "The request has this topic both by name and by id. Send only one of them.");
        }
        int partitions = topic == null ? 0 : topic.partitions();
        Topics topics = topicOperations.onBehalfOf(permissions.caller());
        EventLine event = AuditEvents.ofRequest("DeleteTopics", known == null ? wanted.topicId() : known);
        // In a cluster, this broker's image may be behind, so the controller has to look up the name.
        CompletionStage<Outcome> deletion = requestContext
                .throttle()
                .mutate(
                        partitions,
                        requestContext.version() >= FIRST_WITH_THROTTLING,
                        () -> name == null ? topics.delete(TopicIds.fromWire(wanted.topicId())) : topics.delete(name));
        return deletion.thenApply(outcome -> AuditEvents.record(permissions, event, false, outcome))
                .thenApply(outcome -> result(wanted, outcome.isDone() ? outcome.topic() : topic, outcome));
    }

    private static DeletableTopicResult result(DeleteTopicState wanted, @Nullable TopicImage topic, Outcome outcome) {
        return new DeletableTopicResult()
                .setName(topic == null ? wanted.name() : topic.name())
                .setTopicId(topic == null ? wanted.topicId() : TopicIds.toWire(topic.id()))
                .setErrorCode(outcome.error().code())
                .setErrorMessage(outcome.isDone() ? null : outcome.message());
    }

    private @Nullable TopicImage find(@Nullable String name, Uuid id) {
        return name == null
                ? images.get().topic(TopicIds.fromWire(id))
                : images.get().topic(name);
    }

    private static CompletionStage<DeletableTopicResult> refused(
            DeleteTopicState wanted, ErrorCode error, String message) {
        return Futures.completed(new DeletableTopicResult()
                .setName(wanted.name())
                .setTopicId(wanted.topicId())
                .setErrorCode(error.code())
                .setErrorMessage(message));
    }
}
