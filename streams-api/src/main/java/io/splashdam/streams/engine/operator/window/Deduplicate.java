package io.splashdam.streams.engine.operator.window;

import io.splashdam.broker.console.StepReason;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.DropCounts;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.time.EventClock;
import org.jspecify.annotations.Nullable;

/**
 * Drops a record if its id has been forwarded with a timestamp that is at most a period away
 * (docs/internals/design/operators.md). The id is the key of the record, or the digest in its {@link IdHeader}. Owned
 * by the task's thread.
 */
public final class Deduplicate implements Operator {
    private final OperatorContext context;
    private final Output output;
    private final OperatorMeter meter;
    private final EventClock clock;
    private final ForwardedIds forwarded;
    private final Codec<?> keys;
    private final long periodMs;
    private final boolean hasIdHeaders;
    private final ByteSink buffer = new ByteSink(64);
    private long watermarkMs = -1;

    public Deduplicate(OperatorContext context, String store, long periodMs, boolean hasIdHeaders) {
        this.context = context;
        this.output = context.output();
        this.meter = context.meter();
        this.clock = context.clock();
        this.forwarded = new ForwardedIds(context.store(store), periodMs);
        this.keys = context.storeKeyCodec(store);
        this.periodMs = periodMs;
        this.hasIdHeaders = hasIdHeaders;
    }

    @Override
    public void process(Row in) {
        if (!hasIdHeaders) {
            process(in, in.key().isNull() ? null : in.key().toArray(keys, buffer), false);
            return;
        }
        byte[] unhashed = IdHeader.unhashedOf(in);
        process(IdHeader.remove(in), unhashed != null ? unhashed : IdHeader.digestOf(in), unhashed != null);
    }

    private void process(Row in, byte @Nullable [] id, boolean isUnhashed) {
        if (id == null) {
            output.forward(in);
        } else if (isFirst(id, isUnhashed, in.timestampMs())) {
            reportIfForgotten(in);
            output.forward(in);
        } else {
            meter.count(StepReason.DUPLICATE);
        }
    }

    /**
     * The store keeps two periods, so it has all earlier copies of a record that is at most one period late
     * (docs/internals/design/time.md).
     */
    private void reportIfForgotten(Row in) {
        long streamTimeMs = forwarded.streamTimeMs();
        if (streamTimeMs - in.timestampMs() > periodMs) {
            context.drops()
                    .addAfterResult(
                            in,
                            () -> "whose earlier copies may have been forgotten at stream time "
                                    + DropCounts.time(streamTimeMs),
                            "Give deduplicate a longer period");
        }
    }

    private boolean isFirst(byte[] id, boolean isUnhashed, long timestampMs) {
        forwarded.advance(Math.min(watermarkMs, timestampMs));
        forwarded.advance(clock.after(forwarded.streamTimeMs(), timestampMs));
        return isUnhashed ? forwarded.addUnhashed(id, timestampMs) : forwarded.add(id, timestampMs);
    }

    @Override
    public boolean onWatermark(long nextMs) {
        watermarkMs = nextMs;
        return false;
    }

    @Override
    public void flush() {
        forwarded.flush();
    }
}
