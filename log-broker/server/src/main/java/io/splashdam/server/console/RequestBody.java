package io.splashdam.server.console;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.splashdam.broker.access.HttpClients;
import io.splashdam.broker.console.HttpHandler;
import io.splashdam.broker.console.Page;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/** Collects the body of a request. Owned by the event loop of the server. */
final class RequestBody {

    private final HttpClients.Connection client;
    private final HttpHandler handler;
    private final String path;
    private final int maxBytes;
    private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private @Nullable Page refusal;

    RequestBody(HttpClients.Connection client, HttpHandler handler, String path) {
        this.client = client;
        this.handler = handler;
        this.path = path;
        this.maxBytes = handler.maxBodyBytes(path);
    }

    /** Adds a part. The rest of a refused body is skipped, because a client that still sends would miss the response. */
    void add(ByteBuf part) {
        if (refusal != null) {
            return;
        }
        if (bytes.size() + part.readableBytes() > maxBytes) {
            refusal = handler.refuseBody(
                    path,
                    Page.TOO_LARGE,
                    "The request has more than " + maxBytes
                            + " bytes; send smaller requests, or use the command line.");
        } else if (!client.hold(bytes.size() + part.readableBytes())) {
            refusal = handler.refuseBody(path, Page.UNAVAILABLE, "Too many large requests are waiting; try again.");
        } else {
            bytes.writeBytes(ByteBufUtil.getBytes(part));
            return;
        }
        bytes = new ByteArrayOutputStream();
    }

    @Nullable
    Page refusal() {
        return refusal;
    }

    /** Returns the body, and forgets it. */
    byte[] take() {
        byte[] whole = bytes.toByteArray();
        bytes = new ByteArrayOutputStream();
        return whole;
    }
}
