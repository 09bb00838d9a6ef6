package io.splashdam.server.net;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Represents a pending response to one frame. Holds the frame's place in the order of its connection's responses.
 *
 * <p>Any thread may complete it, once. The event loop writes the response when all earlier ones are complete.
 */
public final class PendingResponse {
    /** What a request or a response may take even if its client has used up its share. */
    static final int SMALL_BYTES = 16 << 10;

    private static final VarHandle PAYLOAD;

    static {
        try {
            PAYLOAD = MethodHandles.lookup().findVarHandle(PendingResponse.class, "payload", Payload.class);
        } catch (ReflectiveOperationException impossible) {
            throw new ExceptionInInitializerError(impossible);
        }
    }

    private final Connection connection;
    private final ClientShare share;
    private final int frameBytes;
    private final AtomicBoolean isBudgetReleased = new AtomicBoolean();

    /** Null while the response is pending. {@link Payload#NONE} and {@link Payload#CLOSED} also mark it as complete. */
    // Only accessed through PAYLOAD.
    @SuppressWarnings("UnusedVariable")
    private volatile @Nullable Payload payload;

    /** Owned by the event loop. */
    private long heapBytes;

    PendingResponse(Connection connection, ClientShare share, int frameBytes) {
        this.share = share;
        this.connection = connection;
        this.frameBytes = frameBytes;
    }

    /**
     * Counts heap that the request keeps until its response. Returns false, and counts nothing, if the client has used up
     * its share. Must be called on the event loop, before the response is complete.
     */
    public boolean tryHold(long bytes) {
        if (heapBytes + bytes > SMALL_BYTES && !share.heap().hasRoom()) {
            return false;
        }
        hold(bytes);
        return true;
    }

    void hold(long bytes) {
        // Nothing would release the bytes if the connection has closed.
        if (payload == null) {
            heapBytes += bytes;
            share.heap().add(bytes);
        }
    }

    /** Counts heap as {@link #tryHold} does, for a request that need not wait. It leaves room for those that must. */
    public boolean tryHoldSpare(long bytes) {
        return (bytes <= SMALL_BYTES || !share.heap().holdsMoreThan(0.75)) && tryHold(bytes);
    }

    /** Counts heap as {@link #tryHold} does, and closes the connection if that fails. */
    public boolean holdOrClose(long bytes) {
        boolean isHeld = tryHold(bytes);
        if (!isHeld) {
            connection.close("the waiting requests of " + share.name()
                    + " have used up its share of the heap; send fewer, or give the broker more heap (-Xmx)");
        }
        return isHeld;
    }

    /** Returns whether the frame takes the part of {@code queued.max.request.bytes} that is kept for small requests. */
    public boolean usesLastMemory() {
        return frameBytes <= MemoryBudget.SMALL_BYTES
                ? !share.requests().hasSpareRoom(0)
                : !share.requests().hasRoom();
    }

    /** Returns whether the response may contain copies of what could also be sent from a file. Thread-safe. */
    public boolean hasSpareMemory() {
        return !share.responses().holdsMoreThan(0.25);
    }

    /**
     * Completes this response with {@code payload}. If the connection has closed, only releases {@code payload}.
     *
     * @throws IllegalStateException if a response was sent already
     */
    public void send(Payload payload) {
        // No further requests of this client are being read, but those that were waiting still get their responses.
        boolean isOverdrawn = share.responses().holdsMoreThan(1.25);
        payload.chargeTo(share.responses(), connection.hasTls());
        if (isOverdrawn && payload.memoryBytes() >= SMALL_BYTES) {
            payload.release();
            connection.close("the unread responses of " + share.name() + " exceed queued.max.response.bytes");
            return;
        }
        Payload before = (Payload) PAYLOAD.compareAndExchange(this, null, payload);
        if (before == null) {
            connection.onResponseCompleted();
            return;
        }
        payload.release();
        if (before != Payload.CLOSED) {
            throw new IllegalStateException("Expected one response to a frame of " + connection + ", but got a second");
        }
    }

    /** Completes this response without sending anything, for requests to which the client expects no response. */
    public void completeEmpty() {
        if (PAYLOAD.compareAndSet(this, null, Payload.NONE)) {
            connection.onResponseCompleted();
        }
    }

    /** Returns whether the response has been completed, or the connection has closed. */
    public boolean isComplete() {
        return payload != null;
    }

    /** Returns the connection that the frame came from. */
    public Connection connection() {
        return connection;
    }

    @Nullable
    Payload payload() {
        return payload;
    }

    /** Returns the memory of the response if it is complete, and otherwise 0. */
    long memoryBytes() {
        Payload complete = payload;
        return complete == null ? 0 : complete.memoryBytes();
    }

    int frameBytes() {
        return frameBytes;
    }

    /**
     * Returns the size of the request to {@code queued.max.request.bytes} before the response is written, because its frame
     * has been released. The request still counts towards the limits of its connection. Thread-safe.
     */
    public void releaseFrameBudget() {
        if (!isBudgetReleased.getAndSet(true)) {
            share.requests().release(frameBytes);
        }
    }

    /** Releases all memory that is counted for the request. Called once, on the event loop. */
    void releaseRequest() {
        releaseFrameBudget();
        share.heap().release(heapBytes);
    }

    /**
     * Releases the payload if it is complete but was not written. Called when the connection has closed; payloads sent
     * later are released at once.
     */
    void discard() {
        Payload waiting = (Payload) PAYLOAD.getAndSet(this, Payload.CLOSED);
        if (waiting != null && waiting != Payload.NONE) {
            waiting.release();
        }
    }

    /**
     * Notifies the connection and the payload when all bytes of a response have been written, or when writing them has
     * failed.
     */
    static final class Written implements ChannelFutureListener {
        private final Connection connection;
        private final Payload payload;
        private final long bytes;

        Written(Connection connection, Payload payload) {
            this.connection = connection;
            this.payload = payload;
            this.bytes = payload.bytes();
        }

        @Override
        public void operationComplete(ChannelFuture future) {
            payload.onSent();
            connection.onResponseWritten(bytes, payload.memoryBytes());
        }
    }
}
