package io.splashdam.server.api.cluster;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.telemetry.RemoteReports;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.Routes;
import io.splashdam.server.wire.SupportedApis;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Lists the APIs for the cluster. */
public final class ClusterApis {
    private ClusterApis() {}

    public static void addTo(Routes routes, Broker broker, AdvertisedListener listener, SupportedApis apis) {
        Supplier<ClusterImage> images = broker::image;
        RemoteReports reports = broker.remoteReports();
        Controller controller = broker.controller();
        routes.add(
                3, MetadataRequestData.class, new Metadata(listener, images, broker.topics(), broker.dynamicConfig()));
        routes.add(18, ApiVersionsRequestData.class, new ApiVersions(images, apis, reports));
        routes.add(43, ElectLeadersRequestData.class, new ElectLeaders(images));
        routes.add(45, ApiMessage.class, new Reassignments(images));
        routes.add(46, ApiMessage.class, new Reassignments(images));
        routes.add(
                55, DescribeQuorumRequestData.class, new DescribeQuorum(listener, images, controller, broker.clock()));
        routes.add(57, UpdateFeaturesRequestData.class, new UpdateFeatures(images, controller));
        routes.add(60, DescribeClusterRequestData.class, new DescribeCluster(listener, broker.clock()));
        routes.add(
                GetTelemetrySubscriptions.KEY,
                GetTelemetrySubscriptionsRequestData.class,
                new GetTelemetrySubscriptions(reports));
        routes.add(PushTelemetry.KEY, PushTelemetryRequestData.class, new PushTelemetry(reports));
        // Last, because these replace the routes of a single node.
        var controlPlane = broker.controlPlane();
        if (controlPlane != null) {
            ForwardedApi forwarded = new ForwardedApi(controlPlane::forward);
            ForwardedApi.KEYS.forEach(key -> routes.add(key, ApiMessage.class, forwarded));
        }
    }
}
