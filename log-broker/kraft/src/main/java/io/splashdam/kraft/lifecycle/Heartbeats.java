package io.splashdam.kraft.lifecycle;

import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Supervised;
import io.splashdam.kraft.concurrent.TaskThread;
import io.splashdam.kraft.rpc.ControllerChannel;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.BrokerHeartbeatRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the heartbeats of a {@link BrokerLifecycle}. Thread-safe; a thread of its own owns the state. */
public final class Heartbeats implements Supervised, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Heartbeats.class);

    /** Covers the session of another broker that has died, because the controller waits for all active brokers. */
    private static final long SHUTDOWN_TIMEOUT_MS = 15_000;

    private static final long QUORUM_CHECK_INTERVAL_MS = 250;

    private final TaskThread thread = new TaskThread("splashdam-lifecycle");
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Void> unfenced = new CompletableFuture<>();
    private final BrokerLifecycle lifecycle;
    private final ControllerChannel channel;
    private final LongSupplier metadataOffset;
    private final Runnable onReplaced;
    private volatile boolean wantsFence;
    private boolean isInFlight;
    private long sentAtNs;

    /** When the last heartbeat was sent that found the broker unfenced. Empty if a later one found it fenced. */
    private volatile OptionalLong unfencedAtNs = OptionalLong.empty();

    /** Counts the heartbeats, so that a timer has no effect if a heartbeat was sent ahead of it. */
    private long sentCount;

    /** Creates the object. {@link #sendNow} sends the first heartbeat. */
    public Heartbeats(
            BrokerLifecycle lifecycle, ControllerChannel channel, LongSupplier metadataOffset, Runnable onReplaced) {
        this.lifecycle = lifecycle;
        this.channel = channel;
        this.metadataOffset = metadataOffset;
        this.onReplaced = onReplaced;
    }

    /** Sends a heartbeat without waiting for the interval. */
    public void sendNow() {
        thread.execute(this::send);
    }

    /** Requests to be unfenced from now on. Completes when the controller has agreed. */
    public CompletableFuture<Void> unfence() {
        thread.execute(lifecycle::unfence);
        sendNow();
        return unfenced;
    }

    /** Sets whether the running broker requests to be fenced. Called by one thread. */
    public void setFenced(boolean isFenced) {
        if (isFenced != wantsFence) {
            wantsFence = isFenced;
            thread.execute(() -> lifecycle.setFenced(isFenced));
            sendNow();
        }
    }

    /** Returns whether the controller has confirmed within the given time that the broker is not fenced. */
    public boolean hasSession(long timeoutMs) {
        OptionalLong atNs = unfencedAtNs;
        return atNs.isPresent() && System.nanoTime() - atNs.getAsLong() < TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    /**
     * Requests a controlled shutdown. Completes when the controller agrees, or when waiting does not help.
     *
     * @param isQuorumStopped tells whether no controller can answer, as when the whole cluster is stopped
     */
    public CompletableFuture<Void> shutDown(BooleanSupplier isQuorumStopped) {
        thread.execute(lifecycle::shutDown);
        sendNow();
        thread.after(SHUTDOWN_TIMEOUT_MS, () -> giveUp("the controller has not agreed in time"));
        thread.every(QUORUM_CHECK_INTERVAL_MS, () -> {
            if (!ended.isDone() && isQuorumStopped.getAsBoolean()) {
                giveUp("a majority of the controllers has stopped");
            }
        });
        return ended;
    }

    /** Sends no more heartbeats, so that the controller fences the broker. */
    public void stop() {
        ended.complete(null);
    }

    private void giveUp(String reason) {
        if (!ended.isDone()) {
            log.info(
                    EventLine.of("shutdown.uncontrolled").with("reason", reason).toString());
            stop();
        }
    }

    private void send() {
        if (lifecycle.hasEnded()) {
            stop();
        }
        if (!isInFlight && !ended.isDone()) {
            isInFlight = true;
            sentAtNs = System.nanoTime();
            sentCount++;
            thread.whenComplete(
                    channel.send(new BrokerHeartbeatRequest.Builder(lifecycle.heartbeat(metadataOffset.getAsLong()))),
                    this::onResponse);
        }
    }

    private void onResponse(ApiMessage response, @Nullable Throwable failure) {
        isInFlight = false;
        if (response instanceof BrokerHeartbeatResponseData reply && reply.errorCode() == Errors.NONE.code()) {
            unfencedAtNs = reply.isFenced() ? OptionalLong.empty() : OptionalLong.of(sentAtNs);
            if (!reply.isFenced()) {
                unfenced.complete(null);
            }
        }
        long delayMs = failure == null
                ? lifecycle.onResponse((BrokerHeartbeatResponseData) response)
                : BrokerLifecycle.SHORT_INTERVAL_MS;
        if (lifecycle.state() == BrokerLifecycle.State.REPLACED) {
            onReplaced.run();
        }
        long answeredCount = sentCount;
        thread.after(lifecycle.hasEnded() ? 0 : delayMs, () -> {
            if (sentCount == answeredCount) {
                send();
            }
        });
    }

    @Override
    public List<Progress> threads() {
        return thread.threads();
    }

    @Override
    public void close() {
        stop();
        thread.close();
    }
}
