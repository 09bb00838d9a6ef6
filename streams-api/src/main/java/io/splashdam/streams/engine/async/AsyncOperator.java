package io.splashdam.streams.engine.async;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.async.CallOrder.QueuedCall;
import io.splashdam.streams.engine.metrics.CallMeter;
import io.splashdam.streams.engine.operator.DeferringOperator;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskThread;
import io.splashdam.streams.engine.operator.WaitingFormat;
import io.splashdam.streams.engine.operator.WaitingRecords;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.errors.AsyncFailure;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.AsyncMapper;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Replaces each value with the result of an asynchronous call, and holds the record until the result arrives.
 *
 * <p>Owned by the task's thread.
 */
public final class AsyncOperator implements DeferringOperator {
    private static final Logger log = EscapingLogger.of(AsyncOperator.class);
    private static final long OVERDUE_MS = 20_000;

    private final String name;
    private final String label;
    private final Output output;
    private final @Nullable OperatorFailureHandler operatorFailureHandler;
    private final TaskThread thread;
    private final AsyncMapper<@Nullable Object, @Nullable Object, Object> mapper;
    private final Async config;
    private final @Nullable Codec<?> keySerde;
    private final CallOrder<Call> order;
    private final CompletionQueue completions;
    private final boolean isBlocking;

    private final WaitingRecords.Place place;

    /** The number of calls that a commit has to wait for. */
    private int unstorable;

    /** The number of records that have not been forwarded. */
    private int held;

    private long warnedMs = Long.MIN_VALUE;
    private final CallMeter meter;

    /** The calls in flight and those between two attempts, the oldest first. */
    private final Set<Call> open = new LinkedHashSet<>();

    // Insertion order is also deadline order, because all attempts have the same timeout.
    private final Set<Attempt> inFlight = new LinkedHashSet<>();
    private final Queue<Call> pausing = new PriorityQueue<>(Comparator.comparingLong(call -> call.retryMs));
    private final ByteSink sink = new ByteSink(64);

    private AsyncOperator(
            OperatorContext context,
            AsyncMapper<@Nullable Object, @Nullable Object, Object> mapper,
            Async config,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde) {
        this.name = context.name();
        this.label = context.label(name);
        this.output = context.output();

        this.operatorFailureHandler = context.failureHandler();
        this.thread = context.thread();
        this.mapper = mapper;
        this.config = config;
        this.keySerde = keySerde == null ? null : context.keyCodec(context.name(), keySerde);
        this.order = new CallOrder<>(config.order(), config.maxInFlight());
        this.completions = new CompletionQueue(thread);
        this.place = context.callPlace(keySerde, valueSerde, this::process);
        this.isBlocking = context.areCallsBlocking();
        this.meter = context.callMeter();
        meter.setLimit(config.maxInFlight());
    }

    /**
     * Returns a factory for the operator.
     *
     * @param keySerde serializes keys for comparison; if null, keys are compared with {@code equals}
     * @param valueSerde null if it is unknown; see {@link WaitingFormat}
     */
    public static OperatorFactory of(
            AsyncMapper<@Nullable Object, @Nullable Object, Object> mapper,
            Async config,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde) {
        return new OperatorFactory() {
            @Override
            public Operator create(OperatorContext context) {
                return new AsyncOperator(context, mapper, config, keySerde, valueSerde);
            }

            @Override
            public OperatorKind kind() {
                return OperatorKind.ASYNC;
            }

            @Override
            public boolean reordersResults() {
                return config.order() != Async.Order.ORDERED;
            }
        };
    }

    @Override
    public void process(Row in) {
        Call call = new Call(in, place);
        // The function may change the value on any thread.
        call.isUnstorable = !call.entry.freeze(() -> onUnstorable(call));
        unstorable += call.isUnstorable ? 1 : 0;
        call.at(order.add(call, identity(in, call)));
        held++;
        begin();
        measure();
        if (isBlocking) {
            while (!forwardReady()) {
                thread.await(nextDueMs());
            }
            // The wait may have consumed the wake-up of another operator.
            thread.wakeup();
        }
    }

    /** The commit now waits for the call, which may not have begun. */
    private void onUnstorable(Call call) {
        call.isUnstorable = true;
        unstorable += call.isFinished ? 0 : 1;
        thread.wakeup();
    }

    private @Nullable Object identity(Row in, Call call) {
        if (config.order() != Async.Order.PER_KEY || call.key == null) {
            return null;
        }
        if (keySerde != null) {
            return ByteBuffer.wrap(in.key().toArray(keySerde, sink));
        }
        return call.key instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : call.key;
    }

    private void begin() {
        // A commit that waits for other calls must not get more and more of their input.
        if (place.isDraining() && isIndependent()) {
            return;
        }
        for (QueuedCall<Call> next = order.begin(); next != null; next = order.begin()) {
            next.call().beganMs = thread.nowMs();
            open.add(next.call());
            attempt(next.call());
        }
    }

    /** Returns true if no commit and no other record waits for these calls. */
    private boolean isIndependent() {
        return unstorable == 0 && !place.isOrdered() && !isBlocking;
    }

    // Keys and values can be null in the user's topic.
    @SuppressWarnings("NullAway")
    private void attempt(Call call) {
        Attempt attempt = new Attempt(call, thread.nowMs() + config.timeoutMs(), completions);
        call.attempts++;
        inFlight.add(attempt);
        try {
            CompletionStage<?> stage = mapper.apply(call.key, call.value, call.toAsyncCall());
            if (stage == null) {
                attempt.accept(null, new AsyncFailure("its function returned no stage", null));
            } else {
                stage.whenComplete(attempt);
            }
        } catch (Exception e) {
            attempt.accept(null, e);
        }
    }

    @Override
    public boolean forwardReady() {
        if (isFrozen()) {
            return false;
        }
        completions.open();
        for (Attempt completed = completions.poll(); completed != null; completed = completions.poll()) {
            onCompleted(completed);
        }
        long nowMs = thread.nowMs();
        timeOut(nowMs);
        warnIfOverdue(nowMs);
        for (Call call = pausing.peek(); call != null && call.retryMs <= nowMs; call = pausing.peek()) {
            pausing.remove();
            attempt(call);
        }
        boolean hasForwarded = false;
        for (Call call = order.pollFinished(); call != null; call = order.pollFinished()) {
            finish(call);
            hasForwarded = true;
        }
        begin();
        measure();
        return hasForwarded;
    }

    private void warnIfOverdue(long nowMs) {
        Call oldest = open.isEmpty() ? null : open.iterator().next();
        if (oldest != null && nowMs - Math.max(oldest.beganMs, warnedMs) >= OVERDUE_MS) {
            warnedMs = nowMs;
            log.warn(
                    "{} has a call that has been open for {} s: {}",
                    label,
                    (nowMs - oldest.beganMs) / 1000,
                    oldest.describe());
        }
    }

    private void measure() {
        meter.setCalls(
                inFlight.size(),
                held - open.size(),
                open.isEmpty() ? null : open.iterator().next());
        meter.setRetries(pausing.size());
    }

    private boolean isFrozen() {
        return place.isFlushing() && unstorable == 0 && !isBlocking;
    }

    private void timeOut(long nowMs) {
        Iterator<Attempt> oldest = inFlight.iterator();
        while (oldest.hasNext()) {
            Attempt attempt = oldest.next();
            if (attempt.deadlineMs > nowMs) {
                return;
            }
            String text = "no answer within " + config.timeoutMs() + " ms";
            if (attempt.timesOut(new AsyncFailure(text, new TimeoutException(text)))) {
                oldest.remove();
                ended(attempt);
            }
        }
    }

    private void onCompleted(Attempt attempt) {
        inFlight.remove(attempt);
        ended(attempt);
    }

    private void ended(Attempt attempt) {
        Call call = attempt.call;
        Throwable failure = attempt.failure();
        meter.onAttemptEnded(thread.nowMs() - (attempt.deadlineMs - config.timeoutMs()), failure != null);
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure != null) {
            long pauseMs = config.isRetried().test(failure) ? config.backoffMs(call.attempts) : -1;
            if (pauseMs >= 0) {
                meter.onRetry(label, failure);
                call.retryMs = thread.nowMs() + pauseMs;
                pausing.add(call);
                return;
            }
            meter.onFailure(failure);
            call.failure = finalFailure(failure, call.attempts);
        }
        call.result = attempt.result();
        open.remove(call);
        order.finish(call.place());
    }

    private static RuntimeException finalFailure(Throwable failure, int attempts) {
        if (attempts == 1 && failure instanceof RuntimeException plain) {
            return plain;
        }
        String tries = attempts == 1 ? "" : ", at the last of " + attempts + " attempts";
        boolean isAsyncFailure = failure instanceof AsyncFailure;
        return new AsyncFailure(
                (isAsyncFailure ? failure.getMessage() : failure.toString()) + tries,
                isAsyncFailure ? failure.getCause() : failure);
    }

    private void finish(Call call) {
        call.isFinished = true;
        unstorable -= call.isUnstorable ? 1 : 0;
        call.entry.complete(() -> forward(call));
    }

    private void forward(Call call) {
        held--;
        if (call.failure == null) {
            output.forward(call.output());
        } else {
            OperatorFailureHandler.handle(operatorFailureHandler, name, call.input(), call.failure);
        }
    }

    @Override
    public boolean isIdle() {
        return order.isEmpty();
    }

    @Override
    public boolean isFull() {
        // The records behind a slow call for their key do not stop the other keys.
        return (isIndependent() ? order.ready() : order.waiting()) >= config.maxInFlight()
                || order.waiting() >= Math.max(config.maxInFlight(), Sequencer.MAX_WAITING_RECORDS);
    }

    @Override
    public long nextDueMs() {
        if (isFrozen()) {
            return Long.MAX_VALUE;
        }
        Iterator<Attempt> oldest = inFlight.iterator();
        long timeoutMs = oldest.hasNext() ? oldest.next().deadlineMs : Long.MAX_VALUE;
        Call pause = pausing.peek();
        return pause == null ? timeoutMs : Math.min(timeoutMs, pause.retryMs);
    }

    @Override
    public void close() {
        completions.close();
    }
}
