package io.splashdam.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.splashdam.broker.limit.HeapBusyException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Represents a client's connection. Passes its frames to the handler, and decides when its socket is read or closed.
 *
 * <p>Owned by its event loop. Any thread may call {@link #pause}, {@link #resume}, {@link #close}, {@link #execute},
 * and read or set the attachment.
 */
// Futures are ignored, because Netty reports failures to the pipeline.
@SuppressWarnings("FutureReturnValueIgnored")
public final class Connection {
    /** The principal of a client that has not authenticated. */
    public static final String ANONYMOUS = "User:ANONYMOUS";

    private static final long LINGER_MS = 1_000;

    /** One read may be due already when reading is stopped. Epoll continues beyond that only after a reset. */
    private static final int MAX_UNWANTED_READS = 2;

    private final Channel channel;
    private final SocketListener socketListener;
    private final ListenerSettings settings;
    private final Admission admission;
    private final FrameAssembler assembler;
    private final ResponseQueue responses;
    private final AtomicInteger pauses = new AtomicInteger();
    private final AtomicBoolean isWriteScheduled = new AtomicBoolean();
    private final Runnable writeTask = this::writeScheduled;
    private final Runnable advanceTask = this::advance;
    private final String peer;
    private final InetAddress address;
    private volatile String principal = ANONYMOUS;

    /** The limits that apply until the login, or null afterwards and on a listener without logins. */
    private @Nullable PendingLogins logins;

    /** Set by {@link #close}, so that frames that were received already are not processed while the socket closes. */
    private volatile boolean isClosing;

    /**
     * Size in bytes of the frame that the handler is processing. -1 if there is none, or if the handler has called
     * {@link #expectResponse} for it.
     */
    private int currentFrameBytes = -1;

    /** The share in which that frame is reserved. A login changes the share of the following ones. */
    private ClientShare frameShare;

    /** How often the socket has been read since reading was stopped. */
    private int unwantedReads;

    private boolean isReading;
    private boolean isAdvancing;
    private boolean hasTls;
    private boolean isDraining;
    private boolean isLingering;
    private boolean isClosed;

    /** The listener's tick at the last traffic. See {@link #sweep}. */
    private volatile long activeTick;

    private volatile @Nullable Object attachment;

    Connection(Channel channel, SocketListener socketListener) {
        this.channel = channel;
        this.socketListener = socketListener;
        this.settings = socketListener.settings();
        this.responses = new ResponseQueue(this, channel, settings);
        this.peer = String.valueOf(channel.remoteAddress());
        this.address = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        this.activeTick = socketListener.tick();
        SharedLimits limits = socketListener.limits();
        this.admission = new Admission(this, channel, limits, limits.newShare(peer), advanceTask);
        this.assembler = new FrameAssembler(settings.maxFrameBytes(), admission::share);
        this.frameShare = admission.share();
    }

    void prepareTransport(boolean isEncrypted) {
        hasTls = isEncrypted;
        channel.config().setRecvByteBufAllocator(new ReceiveBuffers(assembler, isEncrypted));
    }

    /**
     * Creates the pending response to the frame that is being processed. The order of these calls is the order of the
     * responses. Must be called from within {@link FrameHandler#onFrame}, at most once a frame.
     *
     * @throws IllegalStateException if no frame is being processed, or if its response was created already
     */
    public PendingResponse expectResponse() {
        if (currentFrameBytes < 0) {
            throw new IllegalStateException(
                    "Expected expect() once per frame and within onFrame, but " + this + " has no frame");
        }
        PendingResponse response = new PendingResponse(this, frameShare, currentFrameBytes);
        currentFrameBytes = -1;
        responses.add(response);
        return response;
    }

    /**
     * Works like {@link #expectResponse}, and counts heap for the request. If the client has none to spare, returns
     * null and takes the frame back. The connection then waits, and the handler receives the frame again.
     */
    public @Nullable PendingResponse expectResponseOrPostpone(Frame frame, long heapBytes) {
        if (!admission.admitHeap(heapBytes)) {
            assembler.putBack(frame.bytes());
            currentFrameBytes = -1;
            return null;
        }
        PendingResponse response = expectResponse();
        response.hold(heapBytes);
        return response;
    }

    /**
     * Stops reading from this connection. Frames that were received already are not processed either. Calls nest:
     * reading continues after as many calls of {@link #resume}.
     */
    public void pause() {
        pauses.incrementAndGet();
    }

    /** Reverts one call of {@link #pause}. */
    public void resume() {
        int left = pauses.decrementAndGet();
        if (left < 0) {
            throw new IllegalStateException("Expected a pause for every resume of " + this + ", but there is one less");
        }
        if (left == 0) {
            execute(advanceTask);
        }
    }

    /** Closes the connection at once and logs the reason. Responses that have not been written are dropped. */
    public void close(String reason) {
        boolean isNews = !isClosing && (channel.isOpen() || hasWaitingFrames());
        isClosing = true;
        if (isNews) {
            socketListener.log().warn("closing connection " + peer + ": " + reason);
            channel.close();
        }
    }

    void fail(Throwable unexpected) {
        isClosing = true;
        socketListener.log().warn("closing connection " + peer + ": its request could not be processed", unexpected);
        channel.close();
    }

    /** Returns whether the connection is still open. */
    public boolean isOpen() {
        return channel.isOpen();
    }

    /** Returns the client's address and port. */
    public String peer() {
        return peer;
    }

    /** Returns the client's IP address. */
    public InetAddress address() {
        return address;
    }

    /** Returns the client's identity, such as {@code User:alice}. It does not change after the login. Thread-safe. */
    public String principal() {
        return principal;
    }

    /** Returns the name under which the connection shares the limits: its user, or its address if it has none. */
    public String client() {
        return admission.share().name();
    }

    /** Returns the scheduler for work that may be expensive. */
    public Turns turns() {
        return admission.turns();
    }

    /** Returns whether the client still has to complete its TLS handshake or login. Must be called on the event loop. */
    public boolean isAwaitingLogin() {
        return logins != null;
    }

    /** Sets the client's identity, and lifts the limits that apply before the login. Must be called on the event loop. */
    public void loggedIn(String identity) {
        SharedLimits limits = socketListener.limits();
        if (client().equals(peer) && !isClosed) {
            ClientShare share = identity.equals(ANONYMOUS) ? limits.join(address) : limits.join(identity);
            if (share == null) {
                close(identity
                        + " has used up its share of the connections; raise max.connections and the heap (-Xmx)");
            } else {
                admission.moveTo(share);
            }
        }
        principal = identity;
        endLogin();
    }

    void beginLogin(PendingLogins pending) {
        logins = pending;
        assembler.checkLengths(frameBytes -> pending.refusal(this, frameBytes));
        pending.add(this);
    }

    private void endLogin() {
        if (logins != null) {
            logins.remove(this);
            logins = null;
            assembler.checkLengths(null);
        }
    }

    /** Returns the object that the layer above has attached to this connection, or null. */
    public @Nullable Object attachment() {
        return attachment;
    }

    /** Attaches an object of the layer above to this connection. Replaces the previous one. */
    public void attach(Object state) {
        attachment = state;
    }

    /**
     * Runs {@code task} on the event loop of this connection. If the event loop has ended, closes the connection
     * instead.
     */
    public void execute(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException ended) {
            channel.close();
        }
    }

    /** Schedules {@code task} on the event loop after {@code delayMs}. Must be called on the event loop. */
    public Future<?> schedule(Runnable task, long delayMs) {
        return channel.eventLoop().schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }

    // ---- Called by the pipeline, on the event loop

    void received(ByteBuf bytes) {
        if (!isReading && !channel.config().isAutoRead()) {
            unwantedReads++;
        }
        isReading = true;
        if (unwantedReads > MAX_UNWANTED_READS
                && (isAwaitingLogin() || !admission.share().mayReadAhead())) {
            bytes.release();
            close("its client has reset it while too many requests wait. Records with acks=0 are lost; use acks=all");
            return;
        }
        try {
            assembler.received(bytes);
        } catch (OutOfMemoryError noDirectMemory) {
            bytes.release();
            fail(noDirectMemory);
        }
        advance();
    }

    void readComplete() {
        isReading = false;
        activeTick = socketListener.tick();
        advance();
    }

    void writabilityChanged() {
        if (isAwaitingLogin() && !channel.isWritable()) {
            // TLS answers some messages by itself, so the limits of responses do not cover them.
            close("it does not read the responses to its handshake");
        }
        advance();
    }

    /** Logs the loss, which a producer with {@code acks=0} cannot notice. */
    void onRequestsDropped() {
        if (!isClosing && !isDraining && !socketListener.isClosing()) {
            socketListener
                    .log()
                    .warn("dropping the waiting requests of connection " + peer
                            + ": its client has reset it. Records with acks=0 are lost; use acks=all");
        }
    }

    /** Returns whether bytes have been received that are still to be processed. */
    boolean hasWaitingFrames() {
        return !isDraining && assembler.hasUnprocessedBytes();
    }

    void closed() {
        isClosed = true;
        endLogin();
        assembler.close();
        responses.discardPending();
        admission.leave();
    }

    /** Returns whether requests that wait for their turn are still processed after the socket has closed. */
    boolean mayFinishWork() {
        return !isClosing && !socketListener.isClosing() && admission.share().mayReadAhead();
    }

    /**
     * Stops reading, and closes the connection once all requests in flight have been answered and their responses
     * written. Must be called on the event loop.
     */
    public void drain() {
        isDraining = true;
        advance();
    }

    /**
     * Works like {@link #drain}, but closes a second later. Unread requests turn the close into a reset, and a client that
     * is still writing would then miss the last acknowledgements.
     */
    public void drainAndLinger() {
        isLingering = true;
        drain();
    }

    /** Returns whether {@link #sweep} may find a reason to close the connection. Thread-safe. */
    boolean needsSweep(long tick, long tickMs) {
        return (tick - activeTick) * tickMs >= Math.min(settings.receiveTimeoutMs(), settings.idleMs())
                || admission.isContested();
    }

    /**
     * Closes the connection if it keeps memory that others wait for. Without requests in flight, also closes it if it is
     * idle or if the rest of a frame has not arrived in time.
     */
    void sweep(long tick, long tickMs) {
        String reason = admission.reasonToEvict(assembler, responses.memoryBytes(), responses.writtenCount());
        if (reason != null) {
            close(reason);
        } else if (assembler.isStalled()) {
            admission.retryFrameMemory();
        }
        long silentMs = (tick - activeTick) * tickMs;
        if (isClosed || responses.hasPending() || pauses.get() > 0) {
            return;
        }
        if (assembler.isInsideFrame() && silentMs >= settings.receiveTimeoutMs()) {
            String cause = assembler.missingBudgetBytes() > 0
                    ? "a request did not fit into its client's share of queued.max.request.bytes"
                    : "the rest of a request did not arrive";
            close(cause + " within " + settings.receiveTimeoutMs() + " ms (request.receive.timeout.ms)");
        } else if (silentMs >= settings.idleMs()) {
            channel.close();
        }
    }

    /** Called when a pending response has been completed. Thread-safe. */
    void onResponseCompleted() {
        // The caller may hold a lock or complete more responses, so further requests are never processed within this
        // call.
        boolean isAboutToWrite = channel.eventLoop().inEventLoop() && isAdvancing;
        if (!isAboutToWrite && isWriteScheduled.compareAndSet(false, true)) {
            execute(writeTask);
        }
    }

    boolean hasTls() {
        return hasTls;
    }

    private void writeScheduled() {
        isWriteScheduled.set(false);
        advance();
    }

    /** Called when a response of {@code bytes} has been written, or when writing it has failed. */
    void onResponseWritten(long bytes, long memoryBytes) {
        responses.onWritten(bytes, memoryBytes);
        activeTick = socketListener.tick();
        if (isDraining || !channel.config().isAutoRead()) {
            advance();
        }
    }

    // ---- Processing frames and writing responses

    /**
     * Processes frames and writes responses until neither is possible, then decides whether to read from the socket.
     */
    private void advance() {
        if (isAdvancing || isClosed) {
            return;
        }
        isAdvancing = true;
        try {
            do {
                processFrames();
                // While a burst of bytes is being read, responses are collected for one flush at its end.
            } while (!isReading && responses.write());
            // Netty's pool throws OutOfMemoryError when the direct memory is used up.
        } catch (RuntimeException | OutOfMemoryError unexpected) {
            fail(unexpected);
        } finally {
            isAdvancing = false;
        }
        if (!isClosed) {
            updateReading();
        }
    }

    /**
     * Closes the connection or changes whether the socket is read, depending on where {@link
     * #advance} had to stop.
     */
    private void updateReading() {
        admission.countReadAhead(assembler.readAheadBytes());
        String violation = assembler.violation();
        if (isDraining && responses.isEmpty()) {
            if (isLingering) {
                channel.config().setAutoRead(false);
                schedule(channel::close, LINGER_MS);
            } else {
                channel.close();
            }
        } else if (violation != null) {
            close(violation);
        } else {
            boolean wantsMore = channel.isOpen() && !admission.isWaiting() && canProcess();
            unwantedReads = wantsMore ? 0 : unwantedReads;
            channel.config().setAutoRead(wantsMore);
        }
    }

    private void processFrames() {
        while (canProcess() && assembler.hasInput() && admission.admit()) {
            ByteBuf frame = assembler.next();
            if (frame == null) {
                if (assembler.missingBudgetBytes() > 0) {
                    admission.awaitFrameMemory(assembler.missingBudgetBytes());
                }
                return;
            }
            process(frame);
        }
    }

    private boolean canProcess() {
        return !isClosed
                && !isClosing
                && !isDraining
                && pauses.get() == 0
                && responses.hasRoom()
                // One request is always allowed, because those that wait may depend on it.
                && (!responses.hasPending() || admission.share().heap().hasRoom());
    }

    private void process(ByteBuf frame) {
        int bytes = frame.readableBytes();
        currentFrameBytes = bytes;
        frameShare = admission.share();
        turns().beginWork();
        try {
            socketListener.handler().onFrame(this, new Frame(frame));
        } catch (HeapBusyException busy) {
            if (currentFrameBytes < 0) {
                fail(busy);
            } else {
                assembler.putBack(frame);
                currentFrameBytes = -1;
                turns().backOff();
            }
        } catch (RuntimeException | Error unexpected) {
            fail(unexpected);
        }
        turns().endWork();
        if (currentFrameBytes >= 0) {
            frameShare.requests().release(bytes);
            currentFrameBytes = -1;
        }
    }

    @Override
    public String toString() {
        return "connection " + peer;
    }
}
