package io.splashdam.streams.engine.operator.window;

import io.splashdam.broker.console.StepReason;
import io.splashdam.state.ByteSink;
import io.splashdam.state.index.SlotList;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.metrics.DropCounts;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.time.EventClock;
import java.nio.ByteBuffer;

/**
 * Drops a record if its key has been forwarded with a timestamp that is at most a period away (ADR 149). The store has
 * these timestamps under the time of their arrival, so late records are remembered too. Owned by the task's thread.
 */
public final class Deduplicate implements Operator {
    private final OperatorContext context;
    private final Output output;
    private final EventClock clock;
    private final RawWindowStore forwarded;
    private final Codec<?> keys;
    private final long periodMs;
    private final ByteSink buffer = new ByteSink(64);
    private final SlotList found = new SlotList();
    private long watermarkMs = -1;

    public Deduplicate(OperatorContext context, String store, long periodMs) {
        this.context = context;
        this.output = context.output();
        this.clock = context.clock();
        this.forwarded = new RawWindowStore(context.store(store));
        this.keys = context.storeKeyCodec(store);
        this.periodMs = periodMs;
        // The entries expire by the time of this operator only.
        forwarded.useWatermarks();
        forwarded.keepIndex(periodMs);
        forwarded.filterKeys();
    }

    @Override
    public void process(Row in) {
        if (in.key().isNull()) {
            output.forward(in);
        } else if (isFirst(in.key().toArray(keys, buffer), in.timestampMs())) {
            reportIfForgotten(in);
            output.forward(in);
        } else {
            context.meter().count(StepReason.DUPLICATE);
        }
    }

    /** The store keeps two periods, so it has all earlier copies of a record that is at most one period late (ADR 212). */
    private void reportIfForgotten(Row in) {
        long streamTimeMs = forwarded.streamTimeMs();
        if (streamTimeMs - in.timestampMs() > periodMs) {
            context.drops()
                    .addAfterResult(
                            in,
                            () -> "whose earlier copies may have been forgotten at stream time "
                                    + DropCounts.time(streamTimeMs));
        }
    }

    private boolean isFirst(byte[] key, long timestampMs) {
        forwarded.advance(Math.min(watermarkMs, timestampMs));
        forwarded.advance(clock.after(forwarded.streamTimeMs(), timestampMs));
        if (wasForwarded(key, timestampMs)) {
            return false;
        }
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(timestampMs).array();
        forwarded.put(key, Math.max(forwarded.streamTimeMs(), timestampMs), value);
        return true;
    }

    private boolean wasForwarded(byte[] key, long timestampMs) {
        found.clear();
        // While time is held, the store has many later segments. Only a late record is stored after its timestamp.
        long periodEndMs = timestampMs + Math.min(periodMs, Long.MAX_VALUE - timestampMs);
        forwarded.find(
                key, 0, key.length, timestampMs - periodMs, Math.max(forwarded.streamTimeMs(), periodEndMs), found);
        forwarded.entries().load();
        for (int i = 0; i < found.count(); i++) {
            byte[] earlier = forwarded.entries().copyOfValue(found.slot(i));
            if (earlier != null && Math.abs(ByteBuffer.wrap(earlier).getLong() - timestampMs) <= periodMs) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean onWatermark(long nextMs) {
        watermarkMs = nextMs;
        return false;
    }

    @Override
    public void flush() {
        forwarded.storeStreamTime();
    }
}
