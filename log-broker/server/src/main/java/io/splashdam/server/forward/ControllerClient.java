package io.splashdam.server.forward;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.server.outgoing.OutgoingRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Encodes requests for the active controller and decodes its responses. Thread-safe. */
public final class ControllerClient {
    static final String CLIENT_ID = "splashdam-broker";

    private final Function<ByteBuffer, CompletableFuture<ByteBuffer>> forward;
    private final AtomicInteger correlationIds = new AtomicInteger();

    /**
     * Creates a client.
     *
     * @param forward sends the header and body of a request, and returns those of the response
     */
    public ControllerClient(Function<ByteBuffer, CompletableFuture<ByteBuffer>> forward) {
        this.forward = forward;
    }

    /** Sends a request on behalf of a client, in the version that the client has used. */
    public CompletableFuture<ApiMessage> send(ApiMessage request, short version, String clientId) {
        var outgoing = new OutgoingRequest(request, version, correlationIds.getAndIncrement());
        return forward.apply(outgoing.encode(clientId)).thenApply(outgoing::decodeResponse);
    }

    /** Sends a request of this broker. The result does not fail: without a response, it is an outcome with an error. */
    <R extends ApiMessage> CompletableFuture<Outcome> call(
            ApiMessage request,
            short version,
            Class<R> responseType,
            Function<R, CompletableFuture<Outcome>> onResponse) {
        return send(request, version, CLIENT_ID)
                .thenApply(responseType::cast)
                .thenCompose(onResponse)
                .exceptionally(ControllerClient::outcomeOf);
    }

    /** Returns the error for a request to which the controller has not responded. */
    public static Outcome outcomeOf(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof TimeoutException || cause instanceof RetriableException || cause instanceof IOException) {
            return new Outcome(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "No controller responded in time. Check that a majority of the quorum's nodes is running.",
                    null);
        }
        return new Outcome(ErrorCode.UNKNOWN_SERVER_ERROR, "The request to the controller failed: " + cause, null);
    }

    /** Returns the outcome for an error code of the controller. */
    static Outcome outcomeOf(short errorCode, @Nullable String message) {
        ErrorCode error = ErrorCode.of(errorCode);
        if (error.isNone()) {
            return new Outcome(error, "", null);
        }
        return new Outcome(
                error, message == null || message.isEmpty() ? "The controller returned " + error + "." : message, null);
    }
}
