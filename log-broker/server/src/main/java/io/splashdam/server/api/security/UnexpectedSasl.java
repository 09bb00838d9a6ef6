package io.splashdam.server.api.security;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * SaslHandshake (key 17) and SaslAuthenticate (key 36) on a connection that expects no login: its listener does not use SASL,
 * or it has logged in already. The package {@code login} handles the expected ones. Requires no permission.
 */
final class UnexpectedSasl implements RequestHandler<ApiMessage> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(ApiMessage request, RequestContext requestContext) {
        short error = ErrorCode.ILLEGAL_SASL_STATE.code();
        return Futures.completed(
                request instanceof SaslHandshakeRequestData
                        ? new SaslHandshakeResponseData().setErrorCode(error)
                        : new SaslAuthenticateResponseData()
                                .setErrorCode(error)
                                .setErrorMessage("This connection does not expect a SASL login."));
    }
}
