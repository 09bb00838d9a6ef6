package io.splashdam.kraft.controller;

import io.splashdam.broker.access.Caller;
import io.splashdam.server.net.Connection;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.controller.ControllerRequestContext;
import org.jspecify.annotations.Nullable;

/**
 * Holds a decoded request to the controller listener.
 *
 * @param forwardedFor the client for which a broker has sent it in an envelope, or null
 */
record Request(
        Connection connection,
        RequestHeader header,
        AbstractRequest body,
        @Nullable Caller forwardedFor) {
    static final String LISTENER = "controller";

    /** Decodes the body that follows a header, without any limit. */
    static Request parse(Connection connection, RequestHeader header, ByteBuffer bytes, @Nullable Caller forwardedFor) {
        if (!header.isApiVersionSupported()) {
            throw new UnsupportedVersionException(
                    header.apiKey().name + " version " + header.apiVersion() + " is not supported");
        }
        var body = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(bytes));
        return new Request(connection, header, body.request, forwardedFor);
    }

    boolean isForwarded() {
        return forwardedFor != null;
    }

    /** Returns the client to authorize. */
    Caller caller() {
        return forwardedFor != null ? forwardedFor : callerOf(connection);
    }

    static Caller callerOf(Connection connection) {
        return new Caller(connection.principal(), connection.address(), LISTENER);
    }

    <T extends ApiMessage> T data(Class<T> type) {
        return type.cast(body.data());
    }

    ControllerRequestContext context() {
        return Controllers.context(header.data());
    }

    /** Returns the response that reports a failure for the whole request. */
    ApiMessage errorResponse(Throwable failure) {
        return body.getErrorResponse(Errors.maybeUnwrapException(failure)).data();
    }
}
