package io.splashdam.server.api.request;

import io.splashdam.server.net.Connection;
import io.splashdam.server.wire.RequestHeader;

/** Receives events about requests. Called on the thread that handles the request, so the methods must be fast. */
public interface RequestListener {
    /** Called when a request was received. */
    void onReceived(RequestHeader header);

    /** Called for each error in the response, for example for each partition that failed. */
    void onError(RequestHeader header, short errorCode);

    /**
     * Called when the request has ended: its response was sent, it needs none, or the client has disconnected.
     *
     * @param header the request's header
     * @param connection the client's connection
     * @param tookNs time since the request was received
     * @param wantedWaitMs how long the client allowed the broker to wait; {@link Long#MAX_VALUE} if the request waits
     *     for other clients
     */
    void onCompleted(RequestHeader header, Connection connection, long tookNs, long wantedWaitMs);
}
