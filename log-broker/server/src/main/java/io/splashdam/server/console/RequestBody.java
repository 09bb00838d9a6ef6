package io.splashdam.server.console;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.splashdam.broker.access.HttpClients;
import io.splashdam.broker.console.HttpHandler;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/** Collects the body of a request. Owned by the event loop of the server. */
final class RequestBody {

    private final HttpClients.Connection client;
    private final HttpHandler handler;
    private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private @Nullable Page refusal;

    RequestBody(HttpClients.Connection client, HttpHandler handler) {
        this.client = client;
        this.handler = handler;
    }

    /** Adds a part. The rest of a refused body is skipped, because a client that still sends would miss the response. */
    void add(ByteBuf part) {
        if (refusal != null) {
            return;
        }
        if (bytes.size() + part.readableBytes() > Request.MAX_BODY_BYTES) {
            refusal = handler.error(
                    Page.TOO_LARGE,
                    "The request has more than " + Request.MAX_BODY_BYTES
                            + " bytes; send smaller requests, or use the command line.");
        } else if (!client.hold(bytes.size() + part.readableBytes())) {
            refusal = handler.error(Page.UNAVAILABLE, "Too many large requests are waiting; try again.");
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
