package io.splashdam.kraft.controller;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.controller.Controller;

/** Handles CreateTopics and CreatePartitions. */
record TopicCreation(Controller controller, ControllerAccess access) {
    private static final ApiError RESERVED = new ApiError(
            Errors.INVALID_REQUEST, "This name is reserved for the cluster metadata. Choose another name.");

    CompletableFuture<CreateTopicsResponseData> createTopics(Request request) {
        Permissions permissions = access.permissionsOf(request);
        var given = request.data(CreateTopicsRequestData.class);
        Map<String, ApiError> rejected = new LinkedHashMap<>();
        Duplicates.in(given.topics(), CreatableTopic::name).forEach(name -> rejected.put(name, Duplicates.ERROR));
        var accepted = new CreateTopicsRequestData().setValidateOnly(given.validateOnly());
        for (CreatableTopic topic : given.topics()) {
            if (topic.name().equals(Topic.CLUSTER_METADATA_TOPIC_NAME)) {
                rejected.put(topic.name(), RESERVED);
            } else if (!permissions.authorizeClusterOrTopic(AclOperation.CREATE, topic.name())) {
                rejected.putIfAbsent(topic.name(), ControllerAccess.TOPIC_REFUSED);
            } else if (DirectChanges.isRefused(request, permissions)) {
                rejected.putIfAbsent(topic.name(), DirectChanges.REFUSED);
            } else if (!rejected.containsKey(topic.name())) {
                topic.configs().forEach(config -> config.setValue(ConfigApis.stored(config.name(), config.value())));
                accepted.topics().add(topic.duplicate());
            }
        }
        Set<String> names = accepted.topics().stream()
                .map(CreatableTopic::name)
                .filter(name -> permissions.allows(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, name))
                .collect(Collectors.toSet());
        return controller
                .createTopics(request.context(), accepted, names, request.isForwarded())
                .thenApply(response -> {
                    rejected.forEach((name, error) -> response.topics()
                            .add(new CreatableTopicResult()
                                    .setName(name)
                                    .setErrorCode(error.error().code())
                                    .setErrorMessage(error.message())));
                    return response;
                });
    }

    CompletableFuture<CreatePartitionsResponseData> createPartitions(Request request) {
        Permissions permissions = access.permissionsOf(request);
        var given = request.data(CreatePartitionsRequestData.class);
        Map<String, ApiError> rejected = new LinkedHashMap<>();
        Duplicates.in(given.topics(), CreatePartitionsTopic::name)
                .forEach(name -> rejected.put(name, Duplicates.ERROR));
        for (CreatePartitionsTopic topic : given.topics()) {
            if (!permissions.authorizeTopic(AclOperation.ALTER, topic.name())) {
                rejected.putIfAbsent(topic.name(), ControllerAccess.TOPIC_REFUSED);
            } else if (DirectChanges.isRefused(request, permissions)) {
                rejected.putIfAbsent(topic.name(), DirectChanges.REFUSED);
            }
        }
        List<CreatePartitionsTopic> accepted = given.topics().stream()
                .filter(topic -> !rejected.containsKey(topic.name()))
                .toList();
        return controller
                .createPartitions(request.context(), accepted, given.validateOnly())
                .thenApply(results -> {
                    var response = new CreatePartitionsResponseData().setResults(new ArrayList<>(results));
                    rejected.forEach((name, error) -> response.results()
                            .add(new CreatePartitionsTopicResult()
                                    .setName(name)
                                    .setErrorCode(error.error().code())
                                    .setErrorMessage(error.message())));
                    return response;
                });
    }
}
