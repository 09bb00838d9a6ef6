package io.splashdam.server.api.request;

import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Handles the requests of one API. Called on the event loop of the client's connection. Any thread may complete the
 * response.
 *
 * @param <Q> the generated class of the request
 */
@FunctionalInterface
public interface RequestHandler<Q extends ApiMessage> {
    CompletionStage<? extends ApiMessage> handle(Q request, RequestContext requestContext);
}
