package io.splashdam.server.api.group;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.controller.Topics.NewTopic;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RejectedTopicLog;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestThrottle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Creates the internal topics of a streams group with the permissions and the mutation quota of a member. Each heartbeat
 * tries again while topics are missing. Thread-safe.
 */
final class StreamsTopicCreation {
    /** How long a heartbeat waits for the controller in order to report its errors. */
    private static final long MAX_WAIT_MS = 1_000;

    private static final int MAX_ERRORS_IN_STATUS = 3;

    private final Topics topicOperations;

    StreamsTopicCreation(Topics topicOperations) {
        this.topicOperations = topicOperations;
    }

    /** Completes with a sentence about the topics that cannot be created, or with an empty text. */
    CompletionStage<String> create(
            List<InternalTopic> topics, RequestContext requestContext, RequestThrottle throttle) {
        List<String> refused = topics.stream()
                .map(InternalTopic::name)
                .filter(name -> !requestContext.permissions().authorizeClusterOrTopic(AclOperation.CREATE, name))
                .toList();
        if (!refused.isEmpty()) {
            return Futures.completed("The client may not create " + String.join(", ", refused)
                    + ". Grant it CREATE, or create the topics.");
        }
        List<CompletionStage<String>> errors = new ArrayList<>();
        long partitions = 0;
        for (InternalTopic topic : topics) {
            partitions += topic.partitions();
            if (partitions > Topics.MAX_NEW_PARTITIONS_PER_REQUEST && !errors.isEmpty()) {
                break;
            }
            errors.add(create(topic, requestContext, throttle));
        }
        return Futures.combine(errors, StreamsTopicCreation::summary);
    }

    private CompletionStage<String> create(
            InternalTopic topic, RequestContext requestContext, RequestThrottle throttle) {
        Permissions permissions = requestContext.permissions();
        int replicationFactor = topic.replicationFactor() == 0 ? -1 : topic.replicationFactor();
        NewTopic newTopic = topicOperations.permitted(
                new NewTopic(topic.name(), topic.partitions(), replicationFactor, topic.configs()), permissions);
        return throttle.mutate(
                        topic.partitions(),
                        true,
                        () -> topicOperations.onBehalfOf(permissions.caller()).create(newTopic, false))
                .thenApply(outcome -> errorOf(topic.name(), outcome, requestContext))
                .completeOnTimeout("", MAX_WAIT_MS, TimeUnit.MILLISECONDS);
    }

    private String errorOf(String topic, Outcome outcome, RequestContext requestContext) {
        AuditEvents.record(
                requestContext.permissions(), AuditEvents.ofRequest("StreamsGroupHeartbeat", topic), false, outcome);
        if (outcome.isDone() || outcome.error() == ErrorCode.TOPIC_ALREADY_EXISTS) {
            return "";
        }
        RejectedTopicLog.onRefused(topic, outcome, requestContext);
        return topic + " (" + outcome.message() + ")";
    }

    private static String summary(List<String> results) {
        List<String> errors = results.stream().filter(error -> !error.isEmpty()).toList();
        int more = errors.size() - MAX_ERRORS_IN_STATUS;
        String first = errors.stream().limit(MAX_ERRORS_IN_STATUS).collect(Collectors.joining(", "));
        return errors.isEmpty() ? "" : "Creation failed: " + first + (more > 0 ? " and " + more + " more." : ".");
    }
}
