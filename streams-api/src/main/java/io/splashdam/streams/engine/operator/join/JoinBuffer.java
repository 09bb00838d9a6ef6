package io.splashdam.streams.engine.operator.join;

import io.splashdam.state.ByteSink;
import io.splashdam.state.RawWindowStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.LateRecords;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.time.EventClock;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the records of one side of a stream-stream join, and stores them for the other side. Records without a key
 * or a value are only forwarded, because no record can be joined with them.
 *
 * <p>Owned by the task's thread.
 */
public final class JoinBuffer implements Operator {
    private final Output output;
    private final RawWindowStore store;
    private final TaskProgress taskProgress;
    private final EventClock clock;
    private final LateRecords late;
    private final long retentionMs;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);

    /**
     * Describes the store of one side of the join.
     *
     * @param keySerde the serde of the keys; null for the application's default
     * @param valueSerde the serde of the values; null for the application's default
     */
    public record Side(
            String store,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde) {}

    private JoinBuffer(OperatorContext context, Side side, boolean isLateKept) {
        this.output = context.output();
        this.store = new RawWindowStore(context.store(side.store()));
        this.taskProgress = context.progress();
        this.clock = context.clock();
        this.late = LateRecords.of(context, isLateKept);
        this.retentionMs = context.store(side.store()).spec().shape().retentionMs();
        if (taskProgress.usesWatermarks()) {
            store.useWatermarks();
        }
        taskProgress.keepTime(side.store(), store::streamTimeMs, store::advance);
        this.keySerde = context.keyCodec(side.store(), side.keySerde());
        this.valueSerde = context.valueCodec(side.store(), side.valueSerde());
    }

    /**
     * Returns a factory for one side of a join.
     *
     * @param isLateKept true if records that are too late for the store go to a node of their own; see {@link
     *     LateRecords}
     */
    public static OperatorFactory of(Side side, boolean isLateKept) {
        return context -> new JoinBuffer(context, side, isLateKept);
    }

    @Override
    public void process(Row in) {
        output.forward(in);
        if (in.key().isNull()) {
            return;
        }
        if (!in.value().isNull()) {
            put(in);
        } else if (!taskProgress.usesWatermarks()) {
            store.advance(clock.timeOf(in.timestampMs()));
        }
    }

    private void put(Row in) {
        Field keyBytes = in.key().serialized(keySerde, key);
        Field bytes = in.value().serialized(valueSerde, value);
        long timestampMs = in.timestampMs();
        store.put(
                keyBytes.bytes(),
                keyBytes.at(),
                keyBytes.length(),
                timestampMs,
                bytes.bytes(),
                bytes.at(),
                bytes.length());
        // With watermarks, the store keeps the records at the limit of its retention.
        long closedUpToMs = store.streamTimeMs() - retentionMs - (taskProgress.usesWatermarks() ? 1 : 0);
        if (timestampMs <= closedUpToMs) {
            // The record was joined with the stored records of the other side, but later records of that side will not
            // find it.
            late.addMissedWindow(timestampMs, timestampMs);
        }
        late.finishRecord(in, false, closedUpToMs, store.streamTimeMs());
    }
}
