package io.splashdam.streams.engine.operator.join;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.metrics.DropCounts;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.JoinMatches;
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
    private final OperatorMeter meter;
    private final JoinMatches matches;
    private final RawWindowStore store;
    private final TaskProgress taskProgress;
    private final EventClock clock;
    private final Drops drops;
    private final LateRecords late;
    private final long retentionMs;
    private final StreamStreamJoin.SideConfig plan;
    private final JoinTime time;
    private final boolean isExact;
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

    private JoinBuffer(OperatorContext context, StreamStreamJoin.SideConfig plan) {
        Side side = plan.mine();
        this.plan = plan;
        this.output = context.output();
        this.meter = context.meter();
        this.matches = JoinMatches.of(context, plan.left().store());
        this.store = new RawWindowStore(context.store(side.store()));
        this.taskProgress = context.progress();
        this.isExact = plan.isExact(taskProgress, store);
        this.clock = context.clock();
        this.drops = context.drops();
        this.late = LateRecords.of(context, plan.isLateKept(), plan.windows().gracePeriodMs());
        this.time = plan.time(context);
        time.setStore(plan.isLeft(), store);
        if (isExact) {
            // The last record that is not late must still find its earliest partner.
            store.keepLimit();
        }
        this.retentionMs = context.store(side.store()).spec().shape().retentionMs();
        if (taskProgress.usesWatermarks()) {
            store.useWatermarks();
        }
        taskProgress.keepTime(side.store(), store::streamTimeMs, store::advance);
        store.entries().time().addKeptTime(store::streamTimeMs);
        this.keySerde = context.keyCodec(side.store(), side.keySerde());
        this.valueSerde = context.valueCodec(side.store(), side.valueSerde());
    }

    /** Returns a factory for one side of a join. */
    public static OperatorFactory of(StreamStreamJoin.SideConfig plan) {
        return context -> new JoinBuffer(context, plan);
    }

    @Override
    public void process(Row in) {
        if (!in.key().isNull() && !in.value().isNull()) {
            join(in);
            return;
        }
        output.forward(in);
        if (!in.key().isNull() && !taskProgress.usesWatermarks()) {
            store.advance(clock.timeOf(in.timestampMs()));
        }
    }

    /**
     * A late record still meets the partners that are left. Without any, it is dropped or saved, unless it needs no result
     * of its own and can be the partner of a record that is in time.
     */
    private void join(Row in) {
        long timestampMs = in.timestampMs();
        // Kafka Streams reports only the records that are too old for their own store.
        long lateUpToMs = isExact
                ? time.lateUpToMs(plan.afterMs(), plan.windows().gracePeriodMs())
                : Math.max(store.streamTimeMs(), timestampMs) - retentionMs;
        long pairs = time.matches();
        long misses = matches.misses();
        output.forward(in);
        boolean isLate = timestampMs <= lateUpToMs;
        boolean isAwaited = !plan.isOuter() && timestampMs > lateUpToMs - plan.beforeMs();
        boolean isTaken = !isLate || (isExact && (isAwaited || time.matches() > pairs));
        if (isTaken || !plan.isLateKept()) {
            put(in);
        }
        // Only this node knows whether a record counts as late instead. The record of an outer side waits for its
        // result.
        if (isTaken && !plan.isOuter() && matches.misses() > misses) {
            meter.count(JoinMatches.onArrival(plan.isLeft()));
        }
        long partnerMs = time.takeReleasedPartnerMs();
        if (partnerMs >= 0) {
            drops.addAfterResult(
                    in, () -> "whose partner of " + DropCounts.time(partnerMs) + " had been forwarded as unmatched");
        } else if (isLate) {
            late.addMissedWindow(timestampMs, timestampMs);
        }
        late.finishRecord(in, isTaken, lateUpToMs, isLate ? time.latestMs() : TaskProgress.NONE);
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
    }
}
