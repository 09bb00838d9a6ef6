package io.splashdam.kraft.controller;

import io.splashdam.shaded.kafka.common.internals.Topic;
import io.splashdam.shaded.kafka.common.message.CreatePartitionsRequestData;
import io.splashdam.shaded.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import io.splashdam.shaded.kafka.common.message.CreatePartitionsResponseData;
import io.splashdam.shaded.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import io.splashdam.shaded.kafka.common.message.CreateTopicsRequestData;
import io.splashdam.shaded.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import io.splashdam.shaded.kafka.common.message.CreateTopicsResponseData;
import io.splashdam.shaded.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import io.splashdam.shaded.kafka.common.protocol.Errors;
import io.splashdam.shaded.kafka.common.requests.ApiError;
import io.splashdam.shaded.kafka.controller.Controller;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Handles CreateTopics and CreatePartitions. */
record TopicCreation(Controller controller) {
    private static final ApiError RESERVED = new ApiError(
            Errors.INVALID_REQUEST, "This name is reserved for the cluster metadata. Choose another name.");

    CompletableFuture<CreateTopicsResponseData> createTopics(Request request) {
        var given = request.data(CreateTopicsRequestData.class);
        Map<String, ApiError> rejected = new LinkedHashMap<>();
        Duplicates.in(given.topics(), CreatableTopic::name).forEach(name -> rejected.put(name, Duplicates.ERROR));
        var accepted = new CreateTopicsRequestData().setValidateOnly(given.validateOnly());
        for (CreatableTopic topic : given.topics()) {
            if (topic.name().equals(Topic.CLUSTER_METADATA_TOPIC_NAME)) {
                rejected.put(topic.name(), RESERVED);
            } else if (!rejected.containsKey(topic.name())) {
                topic.configs().forEach(config -> config.setValue(ConfigApis.stored(config.name(), config.value())));
                accepted.topics().add(topic.duplicate());
            }
        }
        Set<String> names = accepted.topics().stream().map(CreatableTopic::name).collect(Collectors.toSet());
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
        var given = request.data(CreatePartitionsRequestData.class);
        Set<String> repeated = Duplicates.in(given.topics(), CreatePartitionsTopic::name);
        List<CreatePartitionsTopic> accepted = given.topics().stream()
                .filter(topic -> !repeated.contains(topic.name()))
                .toList();
        return controller
                .createPartitions(request.context(), accepted, given.validateOnly())
                .thenApply(results -> {
                    var response = new CreatePartitionsResponseData().setResults(new ArrayList<>(results));
                    repeated.forEach(name -> response.results()
                            .add(new CreatePartitionsTopicResult()
                                    .setName(name)
                                    .setErrorCode(Duplicates.ERROR.error().code())
                                    .setErrorMessage(Duplicates.ERROR.message())));
                    return response;
                });
    }
}
