package io.splashdam.server.console;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.splashdam.broker.console.Page;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Collects the body of a request. Owned by the event loop of the server. */
final class RequestBody {
    static final int MAX_BYTES = 2 << 20;

    /** The limit for all connections. A body is read before its sender is known. */
    static final int MAX_TOTAL_BYTES = 4 * MAX_BYTES;

    /** This much of each body does not count, so that stalled uploads cannot block ordinary requests. */
    private static final int UNCOUNTED_BYTES = 64 << 10;

    private final Semaphore freeBytes;
    private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private @Nullable Page refusal;

    RequestBody(Semaphore freeBytes) {
        this.freeBytes = freeBytes;
    }

    /** Adds a part. The rest of a refused body is skipped, because a client that still sends would miss the response. */
    void add(ByteBuf part) {
        if (refusal != null) {
            return;
        }
        if (bytes.size() + part.readableBytes() > MAX_BYTES) {
            refusal = Page.error(
                    Page.TOO_LARGE,
                    "The request has more than " + MAX_BYTES + " bytes; use the command line for this.");
        } else if (!freeBytes.tryAcquire(counted(bytes.size() + part.readableBytes()) - counted(bytes.size()))) {
            refusal = Page.error(Page.UNAVAILABLE, "Too many large requests are waiting; try again.");
        } else {
            bytes.writeBytes(ByteBufUtil.getBytes(part));
        }
    }

    private static int counted(int sizeBytes) {
        return Math.max(0, sizeBytes - UNCOUNTED_BYTES);
    }

    @Nullable
    Page refusal() {
        return refusal;
    }

    byte[] bytes() {
        return bytes.toByteArray();
    }

    /** Called when the body is no longer needed. Further calls have no effect. */
    void release() {
        freeBytes.release(counted(bytes.size()));
        bytes = new ByteArrayOutputStream();
    }
}
