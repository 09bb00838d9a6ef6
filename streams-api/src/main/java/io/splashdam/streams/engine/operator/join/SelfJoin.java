package io.splashdam.streams.engine.operator.join;

import io.splashdam.state.ByteSink;
import io.splashdam.state.index.SlotList;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.kstream.JoinWindows;
import org.jspecify.annotations.Nullable;

/**
 * Joins a stream with itself, using one store (KIP-862). Each record is joined with the earlier records as the left
 * side, and then with these and with itself as the right side. Its parent stores the record afterwards.
 *
 * <p>Owned by the task's thread.
 */
public final class SelfJoin implements Operator {
    private final Output output;
    private final TaskProgress taskProgress;
    private final EventClock clock;
    private final Drops drops;
    private final RawWindowStore store;
    private final JoinWindows windows;
    private final StreamStreamJoin.Joiner joiner;
    private final Codec<?> keySerde;
    private final StoreValues values;
    private final ByteSink key = new ByteSink(64);
    private final SlotList found = new SlotList();
    private long streamTimeMs = TaskProgress.NONE;

    private SelfJoin(
            OperatorContext context, JoinBuffer.Side side, JoinWindows windows, StreamStreamJoin.Joiner joiner) {
        this.output = context.output();
        this.taskProgress = context.progress();
        this.clock = context.clock();
        this.drops = context.drops();
        this.store = new RawWindowStore(context.store(side.store()));
        this.windows = windows;
        this.joiner = joiner;
        this.keySerde = context.keyCodec(side.store(), side.keySerde());
        this.values = new StoreValues(context.store(side.store()), context.valueCodec(side.store(), side.valueSerde()));
        store.keepIndex(windows.size());
        taskProgress.keepTime(side.store(), () -> streamTimeMs, ms -> streamTimeMs = Math.max(streamTimeMs, ms));
    }

    /** Returns a factory for an operator that reads the store of {@code side}. */
    public static OperatorFactory of(JoinBuffer.Side side, JoinWindows windows, StreamStreamJoin.Joiner joiner) {
        return context -> new SelfJoin(context, side, windows, joiner);
    }

    @Override
    public void process(Row in) {
        if (in.key().isNull() || in.value().isNull()) {
            drops.addIncomplete(in);
        } else {
            join(in);
        }
    }

    private void join(Row in) {
        long timestampMs = in.timestampMs();
        Object value = in.value().get();
        streamTimeMs = clock.after(streamTimeMs, timestampMs);
        // As in Kafka Streams, the joiner is called for the record itself first.
        Row withItself = joined(in, value, value, timestampMs);
        key.clear();
        in.key().serialize(keySerde, key);
        find(timestampMs - windows.beforeMs(), timestampMs + windows.afterMs());
        for (int i = 0; i < found.count(); i++) {
            Object other = value(i);
            if (other != null) {
                output.forward(joined(in, value, other, found.timeMs(i)));
            }
        }
        // A record that is too late for the store does not match itself.
        boolean isSelfPending = timestampMs > streamTimeMs - windows.size() - windows.gracePeriodMs() + 1;
        find(timestampMs - windows.afterMs(), timestampMs + windows.beforeMs());
        for (int i = 0; i < found.count(); i++) {
            Object other = value(i);
            if (other == null) {
                continue;
            }
            if (isSelfPending && found.timeMs(i) > timestampMs) {
                isSelfPending = false;
                output.forward(withItself);
            }
            output.forward(joined(in, other, value, found.timeMs(i)));
        }
        if (isSelfPending) {
            output.forward(withItself);
        }
    }

    private void find(long fromMs, long toMs) {
        found.clear();
        store.find(key.array(), 0, key.size(), Math.max(0, fromMs), Math.max(0, toMs), found);
        store.entries().load();
    }

    private @Nullable Object value(int index) {
        return values.get(found.slot(index));
    }

    private Row joined(Row in, @Nullable Object left, @Nullable Object right, long otherMs) {
        Field joined = Field.of(joiner.apply(in.key().get(), left, right));
        return new Row(in.key(), joined, Math.max(in.timestampMs(), otherMs), in.headers(), in.origin());
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        store.advance(watermarkMs);
        streamTimeMs = Math.max(streamTimeMs, watermarkMs);
        return false;
    }

    @Override
    public void flush() {
        if (taskProgress.usesWatermarks()) {
            store.storeStreamTime();
        }
    }
}
