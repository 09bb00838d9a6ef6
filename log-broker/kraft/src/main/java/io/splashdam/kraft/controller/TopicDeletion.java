package io.splashdam.kraft.controller;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.security.AclOperation;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.controller.Controller;
import org.jspecify.annotations.Nullable;

/** Handles DeleteTopics. Clients give names, or ids since version 6, while Kafka's controller deletes by id. */
record TopicDeletion(Controller controller, ControllerAccess access, boolean isEnabled) {
    private static final short FIRST_WITH_DELETION_DISABLED = 3;
    private static final ApiError AMBIGUOUS =
            new ApiError(Errors.INVALID_REQUEST, "Specify either the name or the id of a topic.");

    /** A topic of the request, with the error that prevents its deletion. */
    private record Target(@Nullable String name, Uuid id, ApiError error) implements Comparable<Target> {
        /** Keeps hash tables fast if a client chooses names and ids with equal hash codes. */
        @Override
        public int compareTo(Target other) {
            int byId = id.compareTo(other.id);
            return byId != 0 ? byId : String.valueOf(name).compareTo(String.valueOf(other.name));
        }
    }

    CompletableFuture<DeleteTopicsResponseData> deleteTopics(Request request) {
        if (!controller.isActive()) {
            throw Errors.NOT_CONTROLLER.exception();
        }
        if (!isEnabled) {
            Errors error = request.header().apiVersion() < FIRST_WITH_DELETION_DISABLED
                    ? Errors.INVALID_REQUEST
                    : Errors.TOPIC_DELETION_DISABLED;
            throw error.exception("Topics cannot be deleted, because the controller has delete.topic.enable=false.");
        }
        return controller.findAllTopicIds(request.context()).thenCompose(ids -> {
            Map<Uuid, String> names = new HashMap<>();
            ids.forEach((name, id) -> names.put(id, name));
            return delete(
                    request,
                    ((DeleteTopicsRequest) request.body())
                            .topics().stream()
                                    .map(topic -> resolve(
                                            topic.name(), topic.topicId(), ids, names, access.permissionsOf(request)))
                                    .toList());
        });
    }

    private static Target resolve(
            @Nullable String name, Uuid id, Map<String, Uuid> ids, Map<Uuid, String> names, Permissions permissions) {
        if ((name == null) == id.equals(Uuid.ZERO_UUID)) {
            return new Target(name, id, AMBIGUOUS);
        }
        String known = name == null ? names.get(id) : name;
        if (known == null) {
            return new Target(null, id, new ApiError(Errors.UNKNOWN_TOPIC_ID));
        }
        if (!permissions.authorizeClusterOrTopic(AclOperation.DELETE, known)) {
            boolean isVisible = permissions.allowsDescribing(known);
            if (!isVisible || ids.containsKey(known)) {
                return new Target(isVisible ? known : name, id, ControllerAccess.TOPIC_REFUSED);
            }
        }
        if (name == null) {
            return new Target(known, id, ApiError.NONE);
        }
        Uuid found = ids.get(name);
        return found == null
                ? new Target(
                        name,
                        id,
                        new ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + name + "' does not exist."))
                : new Target(name, found, ApiError.NONE);
    }

    private CompletableFuture<DeleteTopicsResponseData> delete(Request request, List<Target> targets) {
        Set<Target> repeated = Duplicates.in(targets, Function.identity());
        List<Uuid> ids = targets.stream()
                .filter(target -> target.error().isSuccess() && !repeated.contains(target))
                .map(Target::id)
                .toList();
        return controller.deleteTopics(request.context(), ids).thenApply(results -> {
            var response = new DeleteTopicsResponseData();
            for (Target target : new LinkedHashSet<>(targets)) {
                ApiError error = target.error().isFailure()
                        ? target.error()
                        : results.getOrDefault(target.id(), Duplicates.ERROR);
                response.responses()
                        .add(new DeletableTopicResult()
                                .setName(target.name())
                                .setTopicId(target.id())
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message()));
            }
            return response;
        });
    }
}
