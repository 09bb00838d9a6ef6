package io.splashdam.server.api.config;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.config.TopicNames;
import io.splashdam.broker.config.setting.ConfigDescription;
import io.splashdam.broker.config.setting.ConfigDescription.Synonym;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.supervision.LargeAllocations;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.RequestDecoder;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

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
    /** The objects and the encoding of a config or a synonym, without its texts. */
    private static final int CONFIG_BYTES = 80;

    private static final String TOO_MANY =
            "The response is too large. Describe fewer resources at a time, or give the broker more heap (-Xmx).";

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeConfigsRequestData request, RequestContext requestContext) {
        // A large response may have to wait for the heap.
        var response = new CompletableFuture<ApiMessage>();
        return Futures.inTurns(
                        requestContext.turns(),
                        List.of(request),
                        all -> response.complete(describeAll(all, requestContext)))
                .thenCompose(done -> response);
    }

    private ApiMessage describeAll(DescribeConfigsRequestData request, RequestContext requestContext) {
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        long bytes = 0;
        for (DescribeConfigsResource resource : request.resources()) {
            DescribeConfigsResult result = bytes > RequestDecoder.MAX_HEAP_BYTES
                    ? refused(ErrorCode.INVALID_REQUEST, TOO_MANY)
                    : describe(resource, request, requestContext.permissions());
            bytes += result.configs().stream()
                    .mapToLong(DescribeConfigs::bytesOf)
                    .sum();
            LargeAllocations.beforeGrowth(bytes);
            response.results()
                    .add(result.setResourceType(resource.resourceType()).setResourceName(resource.resourceName()));
        }
        return response;
    }

    private static long bytesOf(DescribeConfigsResourceResult config) {
        return (1L + config.synonyms().size()) * (CONFIG_BYTES + lengthOf(config.value()))
                + lengthOf(config.documentation());
    }

    private static int lengthOf(@Nullable String text) {
        return text == null ? 0 : text.length();
    }

    private DescribeConfigsResult describe(
            DescribeConfigsResource resource, DescribeConfigsRequestData request, Permissions permissions) {
        Outcome refusal = ConfigResources.refusal(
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
        Set<String> keys = new HashSet<>(Objects.requireNonNullElse(resource.configurationKeys(), List.of()));
        DescribeConfigsResult result = new DescribeConfigsResult();
        for (ConfigDescription config : configs) {
            if (keys.isEmpty() || keys.contains(config.name())) {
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
