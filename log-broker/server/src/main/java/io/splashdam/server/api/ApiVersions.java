package io.splashdam.server.api;

import io.splashdam.broker.cluster.ClusterImage;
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
 * <p>Requires no permission, and is exempt from quotas.
 */
record ApiVersions(Supplier<ClusterImage> images, SupportedApis apis)
        implements RequestHandler<ApiVersionsRequestData> {
    static final short KEY = 18;

    @Override
    public CompletionStage<? extends ApiMessage> handle(ApiVersionsRequestData request, RequestContext requestContext) {
        ClusterImage image = images.get();
        return Futures.completed(ApiVersionsResponse.create(apis, request, requestContext.version(), image));
    }
}
