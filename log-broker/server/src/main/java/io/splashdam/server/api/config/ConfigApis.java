package io.splashdam.server.api.config;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.Routes;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;

/** Lists the APIs for configs. */
public final class ConfigApis {
    private ConfigApis() {}

    public static void addTo(Routes routes, Broker broker, AdvertisedListener listener) {
        Supplier<ClusterImage> images = broker::image;
        var changes = new ConfigChanges(
                broker.topics(),
                broker.brokers(),
                broker.groupSettings(),
                broker.image().nodeId());
        routes.add(32, DescribeConfigsRequestData.class, new DescribeConfigs(listener, images, broker.dynamicConfig()));
        routes.add(33, AlterConfigsRequestData.class, new AlterConfigs(changes));
        routes.add(44, IncrementalAlterConfigsRequestData.class, new IncrementalAlterConfigs(changes));
        routes.add(74, ListConfigResourcesRequestData.class, new ListConfigResources(listener, images));
    }
}
