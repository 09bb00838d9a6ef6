package io.splashdam.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes one connection wait while its client has used up its {@link ClientShare}, and finds out whether the connection
 * keeps that share from being released. Owned by the event loop.
 */
final class Admission {
    /** How long a frame may take to arrive while another client waits for its memory. */
    private static final long CONTESTED_FRAME_MS = 2_000;

    /** How long a client that has used up its share may leave responses unread. */
    private static final long CONTESTED_RESPONSE_MS = 1_000;

    private final Channel channel;
    private final SharedLimits limits;
    private final Turns turns;
    private final Runnable retry;
    private final Runnable onMemory;
    private volatile ClientShare share;
    private boolean isWaiting;

    /** Whether the next frame was decoded before, and put back for lack of heap. */
    private boolean isPostponed;

    private int readAheadBytes;
    private final Standstill frame = new Standstill();
    private final Standstill responses = new Standstill();

    /** Measures how long a value has been the same. */
    private static final class Standstill {
        /** A longer time between two checks may mean that the event loop was busy, which is not the client's fault. */
        private static final long MAX_STEP_MS = 500;

        private long value = -1;
        private long checkedNs;
        private long durationMs;

        long durationMs(long current) {
            long nowNs = System.nanoTime();
            long stepMs = Math.min(MAX_STEP_MS, TimeUnit.NANOSECONDS.toMillis(nowNs - checkedNs));
            durationMs = current == value ? durationMs + stepMs : 0;
            value = current;
            checkedNs = nowNs;
            return durationMs;
        }
    }

    /** Creates the admission. It runs {@code advance} whenever the connection may try again. */
    Admission(Connection connection, Channel channel, SharedLimits limits, ClientShare share, Runnable advance) {
        this.channel = channel;
        this.limits = limits;
        this.share = share;
        this.turns = new Turns(connection, share.queueOn(channel.eventLoop()));
        this.retry = () -> {
            isWaiting = false;
            advance.run();
        };
        this.onMemory = () -> connection.execute(retry);
    }

    /** Returns the share of the connection's client. Thread-safe. */
    ClientShare share() {
        return share;
    }

    Turns turns() {
        return turns;
    }

    boolean isWaiting() {
        return isWaiting;
    }

    /** Returns whether the next frame may be processed. Otherwise begins to wait. */
    boolean admit() {
        if (!isWaiting && turns.isOver()) {
            isWaiting = true;
            turns.defer(retry);
        } else if (!isWaiting && !share.responses().hasRoom()) {
            isWaiting = true;
            share.responses().await(0, onMemory);
        } else if (!isWaiting && isPostponed && !share.heap().hasSpareRoom(0)) {
            awaitHeap();
        }
        return !isWaiting;
    }

    /**
     * Returns whether the current frame may take this much heap. Otherwise begins to wait. The last room goes to frames
     * that have waited, so that busy connections cannot starve them.
     */
    boolean admitHeap(long bytes) {
        isPostponed = !isPostponed
                && bytes > PendingResponse.SMALL_BYTES
                && !share.heap().hasSpareRoom(bytes);
        if (isPostponed) {
            awaitHeap();
        }
        return !isPostponed;
    }

    private void awaitHeap() {
        isWaiting = true;
        share.heap().awaitSpareRoom(onMemory);
    }

    void awaitFrameMemory(int bytes) {
        isWaiting = true;
        share.requests().await(bytes, onMemory);
    }

    void countReadAhead(int bytes) {
        if (bytes != readAheadBytes) {
            share.readAheadBytes().addAndGet(bytes - readAheadBytes);
            readAheadBytes = bytes;
        }
    }

    /** Makes the connection part of another client, after its login. */
    void moveTo(ClientShare other) {
        leave();
        share = other;
        turns.moveTo(other.queueOn(channel.eventLoop()));
        onMemory.run();
    }

    void leave() {
        share.requests().stopWaiting(onMemory);
        share.responses().stopWaiting(onMemory);
        share.heap().stopWaiting(onMemory);
        countReadAhead(0);
        limits.leave(share);
    }

    /** Returns whether {@link #reasonToEvict} has to be checked. Thread-safe. */
    boolean isContested() {
        return !share.responses().hasRoom()
                || share.requests().blocksSmallerClient()
                || share.requests().isDeadlocked();
    }

    /** Lets a frame ask for memory again, although none has been released for it. */
    void retryFrameMemory() {
        share.requests().stopWaiting(onMemory);
        retry.run();
    }

    /** Returns why the connection must be closed to release memory, or null. */
    @Nullable
    String reasonToEvict(FrameAssembler assembler, long responseBytes, long writtenCount) {
        if (assembler.holdsMemory()
                && share.requests().blocksSmallerClient()
                && frame.durationMs(assembler.frameCount()) >= CONTESTED_FRAME_MS) {
            return "its request arrives too slowly, and other clients wait for memory (queued.max.request.bytes)";
        }
        if (responseBytes >= MemoryBudget.SMALL_BYTES
                && !share.responses().hasRoom()
                && responses.durationMs(writeProgress(writtenCount)) >= CONTESTED_RESPONSE_MS) {
            return "it does not read its responses, and " + share.name()
                    + " has used up its share of queued.max.response.bytes";
        }
        return null;
    }

    /** Returns a number that changes whenever the socket has accepted bytes. */
    private long writeProgress(long writtenCount) {
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        return unsent == null
                ? writtenCount
                : Objects.hash(
                        writtenCount,
                        System.identityHashCode(unsent.current()),
                        unsent.currentProgress(),
                        unsent.totalPendingWriteBytes());
    }
}
