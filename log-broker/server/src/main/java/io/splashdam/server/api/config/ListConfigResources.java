package io.splashdam.server.api.config;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData.ConfigResource;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * ListConfigResources (key 74), versions 0 and 1: returns the resources that have configs.
 *
 * <p>Version 0 is called ListClientMetricsResources and returns only subscriptions to client metrics (KIP-714), which
 * are not supported. Version 1 returns resources of all types, or of the requested ones (KIP-1142).
 *
 * <p>Requires DESCRIBE_CONFIGS on the cluster.
 */
record ListConfigResources(AdvertisedListener listener, Supplier<ClusterImage> images)
        implements RequestHandler<ListConfigResourcesRequestData> {
    private static final Set<Byte> LISTED = Set.of(
            ConfigResources.TOPIC,
            ConfigResources.BROKER,
            ConfigResources.BROKER_LOGGER,
            ConfigResources.CLIENT_METRICS,
            ConfigResources.GROUP);

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            ListConfigResourcesRequestData request, RequestContext requestContext) {
        if (!requestContext.permissions().authorizeCluster(AclOperation.DESCRIBE_CONFIGS)) {
            return Futures.completed(
                    new ListConfigResourcesResponseData().setErrorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()));
        }

        ListConfigResourcesResponseData response = new ListConfigResourcesResponseData();
        if (requestContext.version() == 0) {
            return Futures.completed(response);
        }
        Set<Byte> wanted = request.resourceTypes().isEmpty() ? LISTED : Set.copyOf(request.resourceTypes());
        if (!LISTED.containsAll(wanted)) {
            return Futures.completed(response.setErrorCode(ErrorCode.UNSUPPORTED_VERSION.code()));
        }
        wanted.stream()
                .sorted()
                .forEach(type -> names(type)
                        .forEach(name -> response.configResources()
                                .add(new ConfigResource().setResourceName(name).setResourceType(type))));
        return Futures.completed(response);
    }

    private List<String> names(byte type) {
        switch (type) {
            case ConfigResources.TOPIC:
                List<String> names = new ArrayList<>();
                for (TopicImage topic : images.get().topics()) {
                    names.add(topic.name());
                }
                names.sort(null);
                return names;
            case ConfigResources.BROKER, ConfigResources.BROKER_LOGGER:
                return listener.view().brokers(true).stream()
                        .map(broker -> String.valueOf(broker.node().id()))
                        .toList();
            case ConfigResources.GROUP:
                return images.get().configuredGroups().stream().sorted().toList();
            default:
                return List.of();
        }
    }
}
