package io.splashdam.server.api.cluster;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.console.PushedReports;
import io.splashdam.broker.telemetry.RemoteReports;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * GetTelemetrySubscriptions (key 71), version 0: tells the clients of streams applications which metrics the console needs (KIP-714).
 *
 * <p>Subscriptions cannot be configured, and no compression is offered. The id of a subscription is its interval, so the broker
 * keeps no state, and a client may push to any node. Requires no permission.
 */
record GetTelemetrySubscriptions(RemoteReports reports)
        implements RequestHandler<GetTelemetrySubscriptionsRequestData> {
    static final short KEY = 71;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            GetTelemetrySubscriptionsRequestData request, RequestContext requestContext) {
        var response = new GetTelemetrySubscriptionsResponseData();
        List<String> metrics = reports.wantedMetrics(requestContext.clientId());
        if (metrics.isEmpty()) {
            return Futures.completed(response.setErrorCode(ErrorCode.UNSUPPORTED_VERSION.code()));
        }
        Uuid id = request.clientInstanceId().equals(Uuid.ZERO_UUID)
                ? new Uuid(PushedReports.INSTANCE_ID_PREFIX, reports.newClientNumber())
                : request.clientInstanceId();
        int intervalMs = reports.intervalMs(id.getLeastSignificantBits());
        return Futures.completed(response.setClientInstanceId(id)
                .setSubscriptionId(intervalMs)
                .setPushIntervalMs(intervalMs)
                .setTelemetryMaxBytes(PushedReports.MAX_PUSH_BYTES)
                .setRequestedMetrics(metrics));
    }
}
