package io.splashdam.server.api.topic;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.config.setting.ConfigDescription;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.controller.Topics.NewTopic;
import io.splashdam.broker.controller.Topics.PartitionReplicas;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RejectedTopicLog;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * CreateTopics (key 19), versions 2 to 7.
 *
 * <p>From version 4, a partition count or replication factor of -1 stands for the broker's default (KIP-464). Version 5
 * is flexible and returns the configs of the new topic (KIP-525). Version 7 returns its id.
 *
 * <p>On a single node, replica assignments must consist of this node alone. The timeout of the request is ignored: the
 * response is sent when this broker has applied the change, or when no controller has responded.
 *
 * <p>Requires CREATE on each topic or on the cluster. The configs are only returned with DESCRIBE_CONFIGS on the topic.
 */
final class CreateTopics implements RequestHandler<CreateTopicsRequestData> {
    private static final int FIRST_WITH_THROTTLING = 6;

    private final Supplier<ClusterImage> images;
    private final Topics topics;
    private final DynamicBrokerConfig brokerConfig;

    CreateTopics(Supplier<ClusterImage> images, Topics topics, DynamicBrokerConfig brokerConfig) {
        this.images = images;
        this.topics = topics;
        this.brokerConfig = brokerConfig;
    }

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            CreateTopicsRequestData request, RequestContext requestContext) {
        Map<String, Long> counts =
                request.topics().stream().collect(Collectors.groupingBy(topic -> topic.name(), Collectors.counting()));
        List<CompletionStage<CreatableTopicResult>> parts = new ArrayList<>();
        long newPartitions = newPartitions(request);
        for (CreatableTopic topic : request.topics()) {
            Long count = counts.remove(topic.name());
            if (count != null) {
                boolean isTwice = count > 1;
                parts.add(
                        isTwice
                                ? Futures.completed(refused(
                                        topic.name(), ErrorCode.INVALID_REQUEST, "The request names this topic twice."))
                                : newPartitions > Topics.MAX_NEW_PARTITIONS_PER_REQUEST
                                        ? Futures.completed(refused(Topics.tooMany(newPartitions), topic.name()))
                                        : create(topic, request.validateOnly(), requestContext));
            }
        }
        return Futures.combine(parts, results -> {
            CreateTopicsResponseData response = new CreateTopicsResponseData();
            response.topics().addAll(results);
            return response;
        });
    }

    /** Returns the number of new partitions of all topics in the request, counted as in Kafka's controller. */
    private long newPartitions(CreateTopicsRequestData request) {
        long count = 0;
        for (CreatableTopic topic : request.topics()) {
            count += topic.assignments().isEmpty()
                    ? Math.max(0, topic.numPartitions())
                    : topic.assignments().size();
        }
        return count;
    }

    private CompletionStage<CreatableTopicResult> create(
            CreatableTopic topic, boolean validateOnly, RequestContext requestContext) {
        Permissions permissions = requestContext.permissions();
        if (!permissions.authorizeClusterOrTopic(AclOperation.CREATE, topic.name())) {
            return Futures.completed(refused(
                    topic.name(),
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    Refusals.message(AclOperation.CREATE, "topic")));
        }
        Map<String, String> configs = new HashMap<>();
        topic.configs().forEach(config -> configs.put(config.name(), config.value()));
        List<PartitionReplicas> assignments = topic.assignments().stream()
                .map(each -> new PartitionReplicas(each.partitionIndex(), each.brokerIds()))
                .toList();
        NewTopic newTopic = topics.permitted(
                new NewTopic(topic.name(), topic.numPartitions(), topic.replicationFactor(), configs, assignments),
                permissions);
        int partitions = validateOnly || images.get().topic(topic.name()) != null ? 0 : topics.partitionsOf(newTopic);
        var creation = requestContext
                .throttle()
                .mutate(
                        partitions,
                        requestContext.version() >= FIRST_WITH_THROTTLING,
                        () -> topics.onBehalfOf(permissions.caller()).create(newTopic, validateOnly));
        return creation.thenApply(outcome -> {
            AuditEvents.record(permissions, AuditEvents.ofRequest("CreateTopics", topic.name()), validateOnly, outcome);
            if (outcome.isDone()) {
                return created(newTopic, outcome, permissions);
            }
            RejectedTopicLog.onRefused(topic.name(), outcome, requestContext);
            return refused(outcome, topic.name());
        });
    }

    private CreatableTopicResult created(NewTopic newTopic, Outcome outcome, Permissions permissions) {
        CreatableTopicResult result =
                new CreatableTopicResult().setName(newTopic.name()).setErrorMessage(null);
        if (permissions.allows(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, newTopic.name())) {
            result.setNumPartitions(topics.partitionsOf(newTopic))
                    .setReplicationFactor((short) topics.replicationFactorOf(newTopic))
                    .setConfigs(configs(newTopic.configs()));
        } else {
            result.setTopicConfigErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
        }
        TopicImage topic = outcome.topic();
        return topic == null ? result : result.setTopicId(TopicIds.toWire(topic.id()));
    }

    private List<CreatableTopicConfigs> configs(Map<String, String> overrides) {
        List<CreatableTopicConfigs> configs = new ArrayList<>();
        for (ConfigDescription config :
                TopicConfig.of(brokerConfig.current(), overrides).describe()) {
            configs.add(new CreatableTopicConfigs()
                    .setName(config.name())
                    .setValue(config.value())
                    .setReadOnly(config.isReadOnly())
                    .setConfigSource(config.source().id())
                    .setIsSensitive(config.isSensitive()));
        }
        return configs;
    }

    private static CreatableTopicResult refused(Outcome outcome, String name) {
        return refused(name, outcome.error(), outcome.message());
    }

    private static CreatableTopicResult refused(String name, ErrorCode error, String message) {
        return new CreatableTopicResult()
                .setName(name)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
