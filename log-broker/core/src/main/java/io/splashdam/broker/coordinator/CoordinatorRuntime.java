package io.splashdam.broker.coordinator;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.supervision.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the shards of those partitions of an internal topic that this broker leads. Loads them, passes requests and the
 * time to them, appends the records that they decide, and sends responses when the records that they depend on are
 * committed.
 *
 * <p>{@link #submit} can be called by any thread. {@link #doWork} must always be called by the same thread, which owns
 * all other state: a {@link ShardThread}, or the thread of a simulation. The records that one step decides for a
 * partition are appended as one batch, unless they are too large or belong to a transaction.
 */
public final class CoordinatorRuntime<S extends CoordinatorShard> {
    /**
     * The maximum number of requests and append outcomes that one step handles, so that timers are checked in between.
     */
    private static final int MAX_EVENTS_PER_STEP = 1_024;

    private final CoordinatorRuntimeConfig config;
    private final Supplier<S> newShard;
    private final BiConsumer<Effect, ShardTerm> effects;

    /** The partitions that this broker leads. Each election creates a new context. */
    private final Map<Integer, ShardContext<S>> slots = new ConcurrentHashMap<>();

    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final AtomicLong pendingBytes = new AtomicLong();
    private final AtomicLong unexpectedErrors = new AtomicLong();
    private volatile Runnable wakeUp = () -> {};
    private volatile boolean isClosed;
    private volatile boolean isDrained;

    /** A request or an append outcome, to be handled by the owner thread. */
    @FunctionalInterface
    interface Event {
        void happen(ClockReading now);
    }

    /** Creates a runtime for shards whose decisions have no effects. */
    public CoordinatorRuntime(CoordinatorRuntimeConfig config, Supplier<S> newShard) {
        this(config, newShard, (effect, term) -> {
            throw new IllegalStateException("Expected no effects, but found " + effect);
        });
    }

    /**
     * Creates a runtime without shards.
     *
     * @param effects executes the effects of a decision after it is committed, on the thread that calls {@link
     *     #doWork}; must not block
     */
    public CoordinatorRuntime(
            CoordinatorRuntimeConfig config, Supplier<S> newShard, BiConsumer<Effect, ShardTerm> effects) {
        this.config = config;
        this.newShard = newShard;
        this.effects = effects;
    }

    /**
     * Makes this broker the coordinator for a partition. A later call of {@link #doWork} loads the shard. This method and
     * {@link #resign} can be called by any thread, one at a time.
     *
     * @param log must reject appends after the leader epoch has ended
     */
    public void elect(int partition, int leaderEpoch, ShardLog log) {
        ShardContext.Shared<S> shared =
                new ShardContext.Shared<>(config, newShard, this::enqueue, effects, pendingBytes, unexpectedErrors);
        if (slots.putIfAbsent(partition, new ShardContext<>(partition, leaderEpoch, log, shared)) != null) {
            throw new IllegalStateException("Expected a resignation from partition " + partition
                    + ", but it was elected again in epoch " + leaderEpoch);
        }
        // An event, unlike a plain wake-up, is also noticed by a thread that is about to park.
        enqueue(now -> {});
    }

    /** Gives up a partition. Its waiting and future requests fail with NOT_COORDINATOR, and its timers are dropped. */
    public void resign(int partition) {
        ShardContext<S> slot = slots.remove(partition);
        if (slot != null) {
            slot.markResigned();
            enqueue(now -> slot.close());
        }
    }

    /** Returns the size in bytes of all requests that are queued or wait for their response. */
    public long pendingBytes() {
        return pendingBytes.get();
    }

    /**
     * Returns how often a shard threw an exception and was reloaded from the log. Any value other than 0 indicates a
     * bug. Can be called by any thread.
     */
    public long unexpectedErrors() {
        return unexpectedErrors.get();
    }

    /** Returns whether all shards are loaded. Becomes false again while a shard is being reloaded. */
    public boolean isLoaded() {
        for (ShardContext<S> slot : slots.values()) {
            if (!slot.unavailableError().isNone()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Passes a request to the shard of {@code partition}. Can be called by any thread. The response is completed by the
     * thread that calls {@link #doWork}. It is completed immediately with an error if the shard is not loaded, the
     * runtime is closed, or {@code group.coordinator.pending.max.bytes} is reached.
     *
     * @param sizeBytes the memory that the request needs while it waits
     * @param failure creates the response for an error
     */
    public <R> CompletionStage<R> submit(
            int partition, int sizeBytes, Operation<S, R> operation, Function<ErrorCode, R> failure) {
        return submit(partition, sizeBytes, operation, failure, response -> {});
    }

    /**
     * Passes a request to the shard of {@code partition}, as the other overload does.
     *
     * @param first receives the response before any later response is completed, on the thread that completes it
     */
    public <R> CompletionStage<R> submit(
            int partition,
            int sizeBytes,
            Operation<S, R> operation,
            Function<ErrorCode, R> failure,
            Consumer<? super R> first) {
        PendingRequest<R> pendingRequest = new PendingRequest<>(sizeBytes, failure);
        CompletionStage<R> future = pendingRequest.response().whenComplete((response, never) -> first.accept(response));
        ShardContext<S> slot = slots.get(partition);
        if (slot == null) {
            pendingRequest.fail(ErrorCode.NOT_COORDINATOR);
            return future;
        }
        ErrorCode refusal = isClosed ? ErrorCode.COORDINATOR_NOT_AVAILABLE : slot.unavailableError();
        if (refusal.isNone() && sizeBytes > 0 && pendingBytes.addAndGet(sizeBytes) > config.maxPendingBytes()) {
            pendingBytes.addAndGet(-sizeBytes);
            refusal = ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        if (!refusal.isNone()) {
            pendingRequest.fail(refusal);
            return future;
        }
        enqueue(now -> slot.decide(operation, pendingRequest, now));
        if (isDrained) {
            failQueuedRequests();
        }
        return future;
    }

    /**
     * Passes a request to each shard of this broker.
     *
     * @param failure creates the response for an error. It is called with NONE for a shard that resigns meanwhile
     */
    public <R> List<CompletionStage<R>> submitToAll(
            int sizeBytes, Operation<S, R> operation, Function<ErrorCode, R> failure) {
        List<CompletionStage<R>> responses = new ArrayList<>();
        for (int partition : slots.keySet()) {
            responses.add(submit(
                    partition,
                    sizeBytes,
                    operation,
                    error -> failure.apply(slots.containsKey(partition) ? error : ErrorCode.NONE)));
        }
        return responses;
    }

    /** Runs a task when the requests that are queued now have been decided. Can be called by any thread. */
    public void afterQueuedRequests(Runnable task) {
        enqueue(now -> task.run());
        if (isDrained) {
            failQueuedRequests();
        }
    }

    /**
     * Runs one step: handles queued requests, append outcomes and expired timers, and appends the decided records.
     * Returns the number of things done; 0 means that there was nothing to do.
     */
    public int doWork(ClockReading now) {
        int work = takeEvents(now);
        for (ShardContext<S> slot : slots.values()) {
            work += slot.doWork(now);
        }
        return work;
    }

    private int takeEvents(ClockReading now) {
        int taken = 0;
        while (taken < MAX_EVENTS_PER_STEP) {
            Event event = events.poll();
            if (event == null) {
                return taken;
            }
            Progress.advance();
            event.happen(now);
            taken++;
        }
        return taken;
    }

    /**
     * Returns the monotonic time of the next timer, or {@link Long#MAX_VALUE} if there is none. Must be called by the
     * thread that calls {@link #doWork}.
     */
    public long nextDeadlineMs() {
        long next = Long.MAX_VALUE;
        for (ShardContext<S> slot : slots.values()) {
            next = Math.min(next, slot.nextDeadlineMs());
        }
        return next;
    }

    boolean hasEvents() {
        return !events.isEmpty();
    }

    private void enqueue(Event event) {
        events.add(event);
        wakeUp.run();
    }

    /** Sets the callback that is called, by any thread, when there is new work. */
    void setWakeUp(Runnable wakeUp) {
        this.wakeUp = wakeUp;
    }

    /**
     * Closes the runtime. Fails all waiting and future requests; nothing more is appended. Must be the last call of the
     * thread that calls {@link #doWork}.
     */
    public void close() {
        isClosed = true;
        for (ShardContext<S> slot : slots.values()) {
            slot.close();
        }
        // Closes the shards that have resigned, before other threads may take events.
        failQueuedRequests();
        isDrained = true;
        failQueuedRequests();
    }

    /**
     * Fails requests that were queued while the runtime was being closed. Safe on any thread, because a closed slot
     * only fails requests and has no state left.
     */
    private void failQueuedRequests() {
        ClockReading anyTime = new ClockReading(0, 0);
        while (takeEvents(anyTime) > 0) {
            // Repeats until the queue is empty.
        }
    }
}
