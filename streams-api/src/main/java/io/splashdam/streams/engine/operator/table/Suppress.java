package io.splashdam.streams.engine.operator.table;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.WaitingCount;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.kstream.Windowed;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Delays the changes of a table and forwards only the last change of each key (KIP-328). A change is forwarded when
 * stream time has passed it by {@link SuppressConfig#waitMs}, or when the buffer is full.
 *
 * <p>The old value of a forwarded change is the last forwarded value of its key. In Kafka Streams it is the last
 * suppressed value, which a downstream aggregation subtracts although it was never added.
 *
 * <p>Owned by the task's thread. A key keeps its due time when its value changes again.
 */
public final class Suppress implements Operator {
    private final Output output;
    private final String name;
    private final SuppressConfig plan;
    private final long waitMs;
    private final TaskProgress taskProgress;
    private final EventClock clock;
    private final SuppressionBuffer buffer;
    private long streamTimeMs = TaskProgress.NONE;

    /** No window that ends after this time has been forwarded yet. */
    private long releasedUpToMs = Long.MIN_VALUE;

    /**
     * Specifies how long changes are held, and how many.
     *
     * @param isByWindow true if the wait begins at the end of a change's window, false if it begins at its timestamp
     * @param waitMs how far stream time must have advanced since then, in milliseconds
     * @param isEndIncluded true if a window still accepts records at exactly the end of the wait
     * @param maxRecords the maximum number of held keys
     * @param maxBytes the maximum size of the held changes; see {@code BufferedChange}
     * @param isShutDownWhenFull true if the application stops when a limit is exceeded, false if the oldest changes are
     *     forwarded early
     * @param isDeletionDropped true if a key whose last change is a deletion is not forwarded
     */
    public record SuppressConfig(
            boolean isByWindow,
            long waitMs,
            boolean isEndIncluded,
            long maxRecords,
            long maxBytes,
            boolean isShutDownWhenFull,
            boolean isDeletionDropped) {}

    private Suppress(OperatorContext context, AggregateStore store, SuppressConfig plan) {
        this.output = context.output();
        this.name = context.name();
        this.plan = plan;
        this.taskProgress = context.progress();
        this.clock = context.clock();
        // A record at exactly the end of the wait is not late. In Kafka Streams, it causes a second result.
        boolean isExact = taskProgress.usesWatermarks() || context.isOrderOfTime();
        this.waitMs = plan.waitMs() + (plan.isEndIncluded() && isExact ? 1 : 0);
        this.buffer = SuppressionBuffer.of(context, store);
        taskProgress.keepTime(store.name(), () -> streamTimeMs, this::resume);
        clock.declareHeld(buffer::oldestMs);
        clock.declareTime(() -> streamTimeMs, () -> streamTimeMs - waitMs, waitMs);
        if (plan.isByWindow()) {
            long earlyMs = plan.isEndIncluded() && !isExact ? 1 : 0;
            clock.declareSuppressed(taskProgress.clock().windowsBefore(name), earlyMs);
        }
    }

    private void resume(long timeMs) {
        resetTime(Math.max(streamTimeMs, timeMs));
    }

    private void resetTime(long timeMs) {
        streamTimeMs = timeMs;
        releasedUpToMs = timeMs - waitMs;
    }

    /** Returns a factory for an operator that keeps the held changes in {@code store}. */
    public static OperatorFactory of(Function<OperatorContext, AggregateStore> store, SuppressConfig plan) {
        return new Factory(store, plan);
    }

    /** Creates the operator, and shows its configuration to the check of changes. */
    public record Factory(Function<OperatorContext, AggregateStore> store, SuppressConfig config)
            implements OperatorFactory {
        @Override
        public Operator create(OperatorContext context) {
            return new Suppress(context, store.apply(context), config);
        }

        @Override
        public OperatorKind kind() {
            return config.isByWindow() ? OperatorKind.SUPPRESS_UNTIL_CLOSE : OperatorKind.SUPPRESS_BY_TIME;
        }
    }

    /** Returns a view of the table whose held changes are in {@code store}. */
    public static TableView view(String name, Function<OperatorContext, AggregateStore> store, TableView upstream) {
        return new TableView() {
            @Override
            public List<String> stores() {
                return Stream.concat(Stream.of(name), upstream.stores().stream())
                        .toList();
            }

            @Override
            public Lookup open(OperatorContext context) {
                return new SuppressedLookup(
                        SuppressionBuffer.of(context, store.apply(context)), upstream.open(context));
            }
        };
    }

    @Override
    public void process(Row in) {
        restore();
        streamTimeMs = clock.after(streamTimeMs, in.timestampMs());
        hold(in);
        release();
        enforceLimits();
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        restore();
        streamTimeMs = Math.max(streamTimeMs, watermarkMs);
        long held = buffer.count();
        release();
        releaseEarly();
        return buffer.count() < held;
    }

    @Override
    public boolean catchUp(long timeMs) {
        return onWatermark(timeMs);
    }

    @Override
    public void countWaiting(WaitingCount count) {
        buffer.restore();
        if (plan.isDeletionDropped() && buffer.hasDeletions()) {
            // Sessions that have been merged are deletions, and give no result.
            buffer.forEachValue(change -> count.add(1, change.bufferTimeMs() + waitMs));
        } else if (buffer.count() > 0) {
            count.add(buffer.count(), buffer.firstTimeMs() + waitMs);
        }
    }

    @Override
    public long nextClosingMs() {
        buffer.restore();
        return buffer.count() > 0 ? buffer.firstTimeMs() + waitMs : Long.MAX_VALUE;
    }

    @Override
    public boolean endInput() {
        buffer.restore();
        long beforeMs = streamTimeMs;
        boolean hasForwarded = buffer.count() > 0 && onWatermark(buffer.lastTimeMs() + waitMs);
        if (!plan.isByWindow()) {
            // No window has closed, so the changes of a later run wait again.
            resetTime(beforeMs);
        }
        return hasForwarded;
    }

    @Override
    public void close() {
        buffer.close();
    }

    private void restore() {
        buffer.restore();
        if (streamTimeMs == TaskProgress.NONE && buffer.count() > 0) {
            // Windows before the first held one may still be open.
            releasedUpToMs = Math.min(buffer.firstTimeMs() - 1, taskProgress.streamTimeMs() - waitMs);
        }
    }

    private void hold(Row in) {
        byte[] key = buffer.keyBytes(in.key());
        BufferedChange held = buffer.get(key);
        if (held != null && replaceByObjects(key, held, in)) {
            return;
        }
        byte[] old = buffer.valueBytes(in.oldValue());
        var change = new BufferedChange(
                held == null ? timeMs(in) : held.bufferTimeMs(),
                in.timestampMs(),
                BufferedChange.Source.of(in.origin()),
                in.headers(),
                held == null ? old : held.prior(),
                old,
                buffer.valueBytes(in.value()));
        if (held == null) {
            buffer.add(key, change);
        } else {
            buffer.replace(key, change);
        }
    }

    /** Returns false if the values have to be serialized now, because they are mutable or their sizes are limited. */
    private boolean replaceByObjects(byte[] key, BufferedChange held, Row in) {
        Object old = buffer.keptObject(in.oldValue());
        Object value = buffer.keptObject(in.value());
        if (old == null || value == null || plan.maxBytes() != Long.MAX_VALUE) {
            return false;
        }
        var source = BufferedChange.Source.of(in.origin());
        var change = new BufferedChange(
                held.bufferTimeMs(), in.timestampMs(), source, in.headers(), held.prior(), held.old(), held.value());
        buffer.replace(key, change, old, value);
        return true;
    }

    private long timeMs(Row in) {
        if (!plan.isByWindow()) {
            return in.timestampMs();
        }
        if (in.key().get() instanceof Windowed<?> windowed) {
            return windowed.window().end();
        }
        throw new IllegalStateException(
                "Expected a windowed key, but found " + in.key().get());
    }

    private void release() {
        while (buffer.count() > 0 && buffer.firstTimeMs() <= streamTimeMs - waitMs) {
            releaseFirst();
        }
        releasedUpToMs = Math.max(releasedUpToMs, streamTimeMs - waitMs);
    }

    /**
     * The user has chosen the limits for a time that advances with the records, so they stop nothing while time is held
     * back. Nor are they checked for a watermark, because the time catches up in steps afterwards.
     */
    private void enforceLimits() {
        releaseEarly();

        if (plan.isShutDownWhenFull() && isOverfull() && !clock.awaitsHeld()) {
            throw new StreamsException(
                    ("The buffer of %s is full: it holds %d records (limit %d) and %d bytes (limit %d)."
                                    + " Pass a larger BufferConfig to suppress(), or use emitEarlyWhenFull().")
                            .formatted(name, buffer.count(), plan.maxRecords(), buffer.bytes(), plan.maxBytes()));
        }
    }

    private void releaseEarly() {
        while (!plan.isShutDownWhenFull() && buffer.count() > 0 && isOverfull()) {
            releaseFirst();
        }
    }

    private boolean isOverfull() {
        return buffer.count() > plan.maxRecords() || buffer.bytes() > plan.maxBytes();
    }

    private void releaseFirst() {
        Map.Entry<byte[], BufferedChange> first = buffer.first();
        BufferedChange change = first.getValue();
        if (change.value() != null || !plan.isDeletionDropped()) {
            // As in Kafka Streams, a downstream lookup finds this change and all later ones still in the buffer.
            output.forward(new Row(
                    Field.of(first.getKey(), buffer.keySerde()),
                    Field.of(change.value(), buffer.valueSerde()),
                    Field.of(lastForwarded(change), buffer.valueSerde()),
                    change.timestampMs(),
                    change.headers(),
                    change.source().origin(),
                    false));
        }
        buffer.removeFirst();
    }

    /**
     * The first result of a window replaces nothing, but its prior value is the initializer's value if the aggregation
     * has no cache. A window can have a second result after its offsets have been reset, and with
     * {@code processing.order=arrival} at the very end of its grace period.
     */
    private byte @Nullable [] lastForwarded(BufferedChange change) {
        return plan.isByWindow() && change.bufferTimeMs() > releasedUpToMs ? null : change.prior();
    }
}
