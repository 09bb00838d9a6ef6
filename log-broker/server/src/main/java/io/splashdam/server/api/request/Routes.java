package io.splashdam.server.api.request;

import org.apache.kafka.common.protocol.ApiMessage;

/** Receives the handlers of a listener's APIs while the listener is created. */
public interface Routes {
    /** Sets the handler of the API with the given key, and replaces an earlier one. */
    <Q extends ApiMessage> void add(int key, Class<Q> request, RequestHandler<Q> handler);
}
