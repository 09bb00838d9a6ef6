package io.splashdam.server.api;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.config.ConfigDescription;
import io.splashdam.broker.config.ConfigDescription.Synonym;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.config.TopicNames;
import io.splashdam.broker.controller.Controller.Outcome;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DescribeConfigs (key 32), versions 1 to 4: returns the configs of topics, groups and this broker, the levels of its
 * loggers, and the source of each value.
 *
 * <p>Version 1 returns sources and synonyms. Version 3 adds types and documentation. Version 4 is flexible.
 *
 * <p>For brokers, the empty name stands for the dynamic configs of all brokers. Client metrics are not supported.
 *
 * <p>Requires DESCRIBE_CONFIGS on each topic or group, and on the cluster for brokers.
 */
record DescribeConfigs(AdvertisedListener listener, Supplier<ClusterImage> images, DynamicBrokerConfig brokerConfig)
        implements RequestHandler<DescribeConfigsRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeConfigsRequestData request, RequestContext requestContext) {
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        for (DescribeConfigsResource resource : request.resources()) {
            DescribeConfigsResult result = describe(resource, request, requestContext.permissions())
                    .setResourceType(resource.resourceType())
                    .setResourceName(resource.resourceName());
            response.results().add(result);
        }
        return Futures.completed(response);
    }

    private DescribeConfigsResult describe(
            DescribeConfigsResource resource, DescribeConfigsRequestData request, Permissions permissions) {
        Outcome refusal = Refusals.ofConfigs(
                permissions, AclOperation.DESCRIBE_CONFIGS, resource.resourceType(), resource.resourceName());
        if (refusal != null) {
            return refused(refusal.error(), refusal.message());
        }
        switch (resource.resourceType()) {
            case ConfigResources.TOPIC:
                return describeTopic(resource, request);
            case ConfigResources.BROKER:
                return describeBroker(resource, brokerConfig.current().describe(), request);
            case ConfigResources.BROKER_LOGGER:
                return describeBroker(resource, Loggers.describe(), request);
            case ConfigResources.GROUP:
                return describeGroup(resource, request);
            default:
                return refused(ErrorCode.INVALID_REQUEST, ConfigResources.unsupported(resource.resourceType()));
        }
    }

    private DescribeConfigsResult describeTopic(DescribeConfigsResource resource, DescribeConfigsRequestData request) {
        String name = resource.resourceName();
        TopicImage topic = images.get().topic(name);
        if (topic != null) {
            return described(
                    TopicConfig.ofExisting(brokerConfig.current(), topic).describe(), resource, request);
        }
        String badName = TopicNames.check(name);
        return badName != null
                ? refused(ErrorCode.INVALID_TOPIC_EXCEPTION, badName)
                : refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic '" + name + "'.");
    }

    private DescribeConfigsResult describeBroker(
            DescribeConfigsResource resource, List<ConfigDescription> ofThis, DescribeConfigsRequestData request) {
        String name = resource.resourceName();
        int nodeId = listener.node().id();
        if (name.equals(String.valueOf(nodeId))) {
            return described(ofThis, resource, request);
        }
        return name.isEmpty() && resource.resourceType() == ConfigResources.BROKER
                ? described(brokerConfig.current().describeDynamicDefaults(), resource, request)
                : refused(
                        ErrorCode.INVALID_REQUEST,
                        "This is broker " + nodeId + ", which does not know the configs of broker '" + name + "'.");
    }

    /** Describes the configs of a group. The group need not exist: it would have the defaults of the broker. */
    private DescribeConfigsResult describeGroup(DescribeConfigsResource resource, DescribeConfigsRequestData request) {
        String name = resource.resourceName();
        return name.isEmpty()
                ? refused(ErrorCode.INVALID_REQUEST, "The group id is empty. Name a group.")
                : described(brokerConfig.current().describeGroup(images.get().groupConfigs(name)), resource, request);
    }

    private static DescribeConfigsResult described(
            List<ConfigDescription> configs, DescribeConfigsResource resource, DescribeConfigsRequestData request) {
        List<String> keys = resource.configurationKeys();
        boolean all = keys == null || keys.isEmpty();
        DescribeConfigsResult result = new DescribeConfigsResult();
        for (ConfigDescription config : configs) {
            if (all || keys.contains(config.name())) {
                result.configs().add(toWire(config, request));
            }
        }
        return result;
    }

    private static DescribeConfigsResourceResult toWire(ConfigDescription config, DescribeConfigsRequestData request) {
        DescribeConfigsResourceResult result = new DescribeConfigsResourceResult()
                .setName(config.name())
                .setValue(config.value())
                .setReadOnly(config.isReadOnly())
                .setConfigSource(config.source().id())
                .setIsSensitive(config.isSensitive())
                .setConfigType(config.type().id());
        result.setDocumentation(request.includeDocumentation() ? config.documentation() : null);
        if (request.includeSynonyms()) {
            for (Synonym synonym : config.synonyms()) {
                result.synonyms()
                        .add(new DescribeConfigsSynonym()
                                .setName(synonym.name())
                                .setValue(synonym.value())
                                .setSource(synonym.source().id()));
            }
        }
        return result;
    }

    private static DescribeConfigsResult refused(ErrorCode error, String message) {
        return new DescribeConfigsResult().setErrorCode(error.code()).setErrorMessage(message);
    }
}
