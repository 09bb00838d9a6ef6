package io.splashdam.server.api.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.telemetry.RemoteReports;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.ApiVersionsResponse;
import io.splashdam.server.wire.SupportedApis;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * ApiVersions (key 18), versions 0 to 5: returns the supported APIs and features. {@link ApiVersionsResponse} describes
 * the versions.
 *
 * <p>The APIs for metrics are only announced to clients that should push some. Others would ask for subscriptions, and log each.
 *
 * <p>Requires no permission, and is exempt from quotas.
 */
record ApiVersions(Supplier<ClusterImage> images, SupportedApis apis, RemoteReports reports)
        implements RequestHandler<ApiVersionsRequestData> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(ApiVersionsRequestData request, RequestContext requestContext) {
        ClusterImage image = images.get();
        var response = ApiVersionsResponse.create(apis, request, requestContext.version(), image);
        if (!request.clientSoftwareName().equals("apache-kafka-java")
                || reports.wantedMetrics(requestContext.clientId()).isEmpty()) {
            response.apiKeys()
                    .removeIf(
                            api -> api.apiKey() == GetTelemetrySubscriptions.KEY || api.apiKey() == PushTelemetry.KEY);
        }
        return Futures.completed(response);
    }
}
