package io.splashdam.kraft.controller;

import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.supervision.LargeAllocations;
import io.splashdam.kraft.concurrent.Components;
import io.splashdam.kraft.formation.NodeStatus;
import io.splashdam.server.login.NodeAuthentication;
import io.splashdam.server.net.Connection;
import io.splashdam.server.net.Frame;
import io.splashdam.server.net.FrameHandler;
import io.splashdam.server.net.ListenerSettings;
import io.splashdam.server.net.Payload;
import io.splashdam.server.net.PendingResponse;
import io.splashdam.server.net.SharedLimits;
import io.splashdam.server.net.SocketListener;
import io.splashdam.server.wire.RequestDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/**
 * Accepts requests on the controller's port. It opens before the cluster exists, because new voters find each other through
 * ApiVersions. All other requests get a retriable error until {@link #serve} is called.
 */
public final class ControllerListener implements FrameHandler {
    /** Limits the requests in flight to a quarter of this. They are copied to the heap. */
    private static final long MEMORY_BYTES = 64L << 20;

    /** Kafka's decoder creates objects for all tagged fields of a header. */
    private static final int MAX_HEADER_BYTES = 64 << 10;

    private static final long MAX_HEAP_PER_BYTE = 256;

    private final Supplier<NodeStatus> status;
    private volatile @Nullable ControllerApis apis;

    /** Creates a listener that is not open yet. */
    public ControllerListener(Supplier<NodeStatus> status) {
        this.status = status;
    }

    /** Binds the port until the components are closed. */
    public void open(Endpoint address, NodeAuthentication authentication, Components components) throws IOException {
        ListenerSettings settings = ListenerSettings.defaults(1, MEMORY_BYTES);
        SocketListener socket = SocketListener.start(
                address.host(),
                address.port(),
                settings,
                new SharedLimits(settings),
                authentication.protect(address, this));
        components.onClose(socket::abort);
        socket.threads().forEach(components::supervise);
    }

    /** Passes all further requests to the controller. */
    public void serve(ControllerApis controller) {
        apis = controller;
    }

    @Override
    public void onOpen(Connection connection) {}

    @Override
    public void onFrame(Connection connection, Frame frame) {
        // The connection can only postpone the frame before it is used, so this assumes the worst.
        LargeAllocations.beforeGrowth(frame.sizeBytes() * MAX_HEAP_PER_BYTE);
        ByteBuffer bytes = copy(frame);
        PendingResponse pending = connection.expectResponse();
        Request request;
        try {
            request = admit(bytes, pending);
        } catch (RuntimeException malformed) {
            // Kafka's classes throw many types of exceptions.
            connection.close("cannot decode a request of " + bytes.limit() + " bytes: " + malformed.getMessage());
            return;
        }
        if (request != null) {
            handle(request, pending);
        }
    }

    /** Decodes a request within the limits of its client. Returns null if it needs no further handling. */
    private @Nullable Request admit(ByteBuffer bytes, PendingResponse pending) {
        Connection connection = pending.connection();
        int frameBytes = bytes.limit();
        RequestHeader header = RequestHeader.parse(bytes.limit(Math.min(frameBytes, MAX_HEADER_BYTES)));
        bytes.limit(frameBytes);
        ApiKeys key = header.apiKey();
        if (key == ApiKeys.API_VERSIONS) {
            send(pending, apiVersions(header, connection));
            return null;
        } else if (!ControllerApis.keys().contains(key)) {
            connection.close("this is the port of a controller, which does not serve " + key.name);
            return null;
        }
        ControllerApis controller = apis;
        long maxBytes = controller == null
                ? ControllerAccess.MAX_REFUSED_BYTES
                : controller.access().maxHeapBytes(key, Request.callerOf(connection));
        boolean isAdmitted = maxBytes == ControllerAccess.UNLIMITED
                || pending.holdOrClose(RequestDecoder.estimateHeap(key.id, header.apiVersion(), bytes, maxBytes));
        return isAdmitted ? Request.parse(connection, header, bytes, null) : null;
    }

    private static ByteBuffer copy(Frame frame) {
        try {
            ByteBuffer bytes = ByteBuffer.allocate(frame.bytes().readableBytes());
            frame.bytes().readBytes(bytes);
            return bytes.flip();
        } finally {
            frame.release();
        }
    }

    private ByteBuffer apiVersions(RequestHeader header, Connection connection) {
        ControllerApis controller = apis;
        return ControllerVersions.respond(
                header,
                connection.isAwaitingLogin() ? null : status.get(),
                controller == null ? null : controller.raft());
    }

    private void handle(Request request, PendingResponse pending) {
        ControllerApis controller = apis;
        CompletableFuture<ApiMessage> response = controller == null
                ? CompletableFuture.failedFuture(
                        ControllerApis.notStarted(request.header().apiKey()))
                : controller.handle(request);
        var _ = response.exceptionally(request::errorResponse)
                .thenAccept(body -> send(pending, ResponseBytes.of(request.header(), body)))
                .whenComplete((sent, failure) -> {
                    if (failure != null) {
                        request.connection().close("the response cannot be encoded: " + failure.getMessage());
                    }
                });
    }

    private static void send(PendingResponse pending, ByteBuffer bytes) {
        Payload payload = Payload.withHead(bytes.remaining());
        payload.head().writeBytes(bytes);
        pending.send(payload);
    }

    @Override
    public void onClose(Connection connection) {
        ControllerApis controller = apis;
        if (controller != null) {
            controller.onDisconnected();
        }
    }
}
