package io.splashdam.server.api.cluster;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.console.PushedReports;
import io.splashdam.broker.telemetry.RemoteReports;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * PushTelemetry (key 72), version 0: receives the metrics of streams applications for the console (KIP-714, KIP-1076).
 *
 * <p>Metrics are ignored without READ on the group of their application. The protocol has no error for that.
 */
record PushTelemetry(RemoteReports reports) implements RequestHandler<PushTelemetryRequestData> {
    static final short KEY = 72;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            PushTelemetryRequestData request, RequestContext requestContext) {
        return Futures.completed(new PushTelemetryResponseData()
                .setErrorCode(push(request, requestContext).code()));
    }

    private ErrorCode push(PushTelemetryRequestData request, RequestContext context) {
        if (!reports.isEnabled()) {
            return ErrorCode.UNSUPPORTED_VERSION;
        } else if (request.terminating()) {
            reports.onClose(context.connection());
            return ErrorCode.NONE;
        } else if (request.compressionType() != 0) {
            return ErrorCode.UNSUPPORTED_COMPRESSION_TYPE;
        } else if (request.metrics().remaining() > PushedReports.MAX_PUSH_BYTES) {
            return ErrorCode.TELEMETRY_TOO_LARGE;
        }
        ErrorCode error =
                reports.push(context.connection(), context.clientId(), request.metrics(), context.permissions());
        int intervalMs = reports.intervalMs(request.clientInstanceId().getLeastSignificantBits());
        // This error makes the client ask for the new interval.
        return error.isNone() && request.subscriptionId() != intervalMs ? ErrorCode.UNKNOWN_SUBSCRIPTION_ID : error;
    }
}
