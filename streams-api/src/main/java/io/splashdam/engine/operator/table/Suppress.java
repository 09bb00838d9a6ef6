package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.kstream.Windowed;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Delays the changes of a table and forwards only the last change of each key (KIP-328). A change is forwarded when
 * stream time has passed it by {@link SuppressConfig#waitMs}, or when the buffer is full.
 *
 * <p>Owned by the task's thread. A key keeps its due time when its value changes again.
 */
public final class Suppress implements Operator {
    private final Output output;
    private final String name;
    private final SuppressConfig plan;
    private final TaskProgress taskProgress;
    private final SuppressionBuffer buffer;
    private final boolean isLookedUp;
    private final RecordBatch out = new RecordBatch();
    private long streamTimeMs = TaskProgress.NONE;

    /**
     * Specifies how long changes are held, and how many.
     *
     * @param isByWindow true if the wait begins at the end of a change's window, false if it begins at its timestamp
     * @param waitMs how far stream time must have advanced since then, in milliseconds
     * @param maxRecords the maximum number of held keys
     * @param maxBytes the maximum size of the held changes; see {@code BufferedChange}
     * @param isShutDownWhenFull true if the application stops when a limit is exceeded, false if the oldest changes are
     *     forwarded early
     * @param isDeletionDropped true if a key whose last change is a deletion is not forwarded
     */
    public record SuppressConfig(
            boolean isByWindow,
            long waitMs,
            long maxRecords,
            long maxBytes,
            boolean isShutDownWhenFull,
            boolean isDeletionDropped) {}

    private Suppress(OperatorContext context, AggregateStore store, SuppressConfig plan, boolean isLookedUp) {
        this.output = context.output();
        this.name = context.name();
        this.plan = plan;
        this.taskProgress = context.progress();
        this.buffer = SuppressionBuffer.of(context, store);
        this.isLookedUp = isLookedUp;
        clear();
    }

    /**
     * Returns a factory for an operator that keeps the held changes in {@code store}.
     *
     * @param requirements require a store if another operator reads the table
     */
    public static OperatorFactory of(AggregateStore store, SuppressConfig plan, TableRequirements requirements) {
        return context -> new Suppress(context, store, plan, requirements.isStoreRequired());
    }

    /** Returns a view of the table whose held changes are in {@code store}. */
    public static TableView view(AggregateStore store, TableView upstream) {
        return new TableView() {
            @Override
            public List<String> stores() {
                return Stream.concat(Stream.of(store.name()), upstream.stores().stream())
                        .toList();
            }

            @Override
            public Lookup open(OperatorContext context) {
                return new SuppressedLookup(SuppressionBuffer.of(context, store), upstream.open(context));
            }
        };
    }

    @Override
    public void process(RecordBatch in) {
        buffer.restore();
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            streamTimeMs = taskProgress.streamTimeAfter(streamTimeMs, in.timestampMs(row));
            hold(in, row);
            release();
        }
        forward();
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        buffer.restore();
        streamTimeMs = Math.max(streamTimeMs, watermarkMs);
        int held = buffer.count();
        release();
        forward();
        return buffer.count() < held;
    }

    @Override
    public boolean endInput() {
        buffer.restore();
        return buffer.count() > 0 && onWatermark(buffer.lastTimeMs() + plan.waitMs());
    }

    private void hold(RecordBatch in, int row) {
        byte[] key = buffer.keyBytes(in.keys(), row);
        byte[] old = buffer.valueBytes(in.oldValues(), row);
        BufferedChange held = buffer.get(key);
        buffer.put(
                key,
                new BufferedChange(
                        held == null ? timeMs(in, row) : held.bufferTimeMs(),
                        in.timestampMs(row),
                        BufferedChange.Source.of(taskProgress, in.origin(row)),
                        in.headers(row),
                        held == null ? old : held.prior(),
                        old,
                        buffer.valueBytes(in.values(), row)));
    }

    private long timeMs(RecordBatch in, int row) {
        if (!plan.isByWindow()) {
            return in.timestampMs(row);
        }
        if (in.keys().get(row) instanceof Windowed<?> windowed) {
            return windowed.window().end();
        }
        throw new IllegalStateException(
                "Expected a windowed key, but found " + in.keys().get(row));
    }

    private void release() {
        while (buffer.count() > 0 && buffer.first().getKey().timeMs() <= streamTimeMs - plan.waitMs()) {
            releaseFirst();
        }
        if (isOverfull() && plan.isShutDownWhenFull()) {
            throw new StreamsException(
                    ("%s buffer exceeded its max capacity. Currently [%d/%d] records and [%d/%d] bytes."
                                    + " Pass a larger BufferConfig to suppress(), or use emitEarlyWhenFull().")
                            .formatted(name, buffer.count(), plan.maxRecords(), buffer.bytes(), plan.maxBytes()));
        }
        while (buffer.count() > 0 && isOverfull()) {
            releaseFirst();
        }
    }

    private boolean isOverfull() {
        return buffer.count() > plan.maxRecords() || buffer.bytes() > plan.maxBytes();
    }

    private void releaseFirst() {
        Map.Entry<SuppressionBuffer.BufferKey, BufferedChange> first = buffer.first();
        BufferedChange change = first.getValue();
        if (change.value() != null || !plan.isDeletionDropped()) {
            out.keys().addBytesOrNull(first.getKey().key());
            out.values().addBytesOrNull(change.value());
            Objects.requireNonNull(out.oldValues()).addBytesOrNull(change.old());
            out.endRow(change.timestampMs(), OperatorFailure.NO_ORIGIN);
            out.setLastHeaders(change.headers());
            // As in Kafka Streams, a downstream lookup finds this change and all later ones still in the buffer.
            if (isLookedUp || out.isFull()) {
                forward();
            }
        }
        buffer.removeFirst();
    }

    private void forward() {
        output.forward(out);
        clear();
    }

    private void clear() {
        out.clear();
        out.keys().serde(buffer.keySerde());
        out.values().serde(buffer.valueSerde());
        out.beginOldValues().serde(buffer.valueSerde());
    }
}
