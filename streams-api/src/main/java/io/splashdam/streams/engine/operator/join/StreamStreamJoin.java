package io.splashdam.streams.engine.operator.join;

import io.splashdam.broker.console.StepReason;
import io.splashdam.state.ByteSink;
import io.splashdam.state.index.SlotList;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.operator.ChangedKeys;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.JoinMatches;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.WaitingCount;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.engine.topology.KeyLayout;
import io.splashdam.streams.kstream.JoinWindows;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Implements one side of a stream-stream join. Each record of this side is joined with the records of the other side
 * that lie in its window. In a left or outer join, a record without a match is held until no match can arrive any more
 * (KAFKA-10847). It is then joined with null.
 *
 * <p>A late record of the right side of a left join is stored for as long as a left record that is on time can match
 * it.
 *
 * <p>Owned by the task's thread.
 */
public final class StreamStreamJoin implements Operator {
    /** The layout of the store for the records that wait for a match. */
    public static final KeyLayout WAITING_KEYS = KeyLayout.between(WaitingRecords.KEY_AT, 0);

    private final Output output;
    private final OperatorMeter meter;
    private final JoinMatches matches;
    private final TaskProgress taskProgress;
    private final EventClock clock;
    private final List<EventClock> clocksOfSides;
    private final Drops drops;
    private final String name;
    private final @Nullable OperatorFailureHandler operatorFailureHandler;
    private final SideConfig plan;
    private final RawWindowStore others;
    private final @Nullable WaitingRecords waiting;
    private final JoinTime time;
    private final Codec<?> keySerde;
    /** Writes keys as the other side stores them. The bytes may differ, because a serde receives the store's topic. */
    private final Codec<?> otherKeySerde;

    private final Codec<?> valueSerde;
    private final StoreValues otherValues;
    private final ChangedKeys changedKeys;
    private final boolean getsAllKeys;
    private final long beforeMs;
    private final long afterMs;
    private final boolean isExact;
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);
    private final SlotList found = new SlotList();

    /**
     * Represents the user's function. Returns the joined value of a left and a right value, one of which may be null.
     */
    @FunctionalInterface
    public interface Joiner {
        /** Returns the joined value. */
        @Nullable
        Object apply(@Nullable Object key, @Nullable Object left, @Nullable Object right);
    }

    /**
     * Holds the configuration of one side.
     *
     * @param isLeft true for the stream on which the join was called
     * @param isOuter true if records of this side are forwarded even without a match
     * @param isOtherOuter the same for the other side
     * @param waiting the store of the records without a match, which both sides share; null in an inner join,
     *     and if such records are forwarded at once
     * @param isLateKept true if late records go to a node of their own
     */
    public record SideConfig(
            JoinWindows windows,
            boolean isLeft,
            boolean isOuter,
            boolean isOtherOuter,
            JoinBuffer.Side left,
            JoinBuffer.Side right,
            @Nullable String waiting,
            boolean isLateKept,
            Joiner joiner) {
        /** Returns false if late records and those without a match are treated as in Kafka Streams. */
        boolean isExact(TaskProgress progress, RawWindowStore ofAnySide) {
            return isLateKept
                    || progress.usesWatermarks()
                    || ofAnySide.entries().time().hasClock();
        }

        /** Returns for how long before a record of this side its partners can occur. */
        long beforeMs() {
            return isLeft ? windows.beforeMs() : windows.afterMs();
        }

        JoinTime time(OperatorContext context) {
            return context.shared(left.store() + " time", JoinTime::new);
        }

        /** Returns for how long after a record of this side its partners can occur. */
        long afterMs() {
            return isLeft ? windows.afterMs() : windows.beforeMs();
        }

        public JoinBuffer.Side mine() {
            return isLeft ? left : right;
        }

        JoinBuffer.Side other() {
            return isLeft ? right : left;
        }
    }

    private StreamStreamJoin(OperatorContext context, SideConfig plan) {
        this.output = context.output();
        this.meter = context.meter();
        this.matches = JoinMatches.of(context, plan.left().store());
        this.taskProgress = context.progress();
        this.clock = context.clock();
        this.drops = context.drops();
        this.name = context.name();
        this.operatorFailureHandler = context.failureHandler();
        this.plan = plan;
        this.others = new RawWindowStore(context.store(plan.other().store()));
        this.waiting = plan.waiting() instanceof String store
                ? context.shared(store + " records", () -> new WaitingRecords(context.store(store)))
                : null;
        this.time = plan.time(context);
        this.keySerde = context.keyCodec(plan.mine().store(), plan.mine().keySerde());
        this.otherKeySerde = context.keyCodec(plan.other().store(), plan.other().keySerde());
        this.valueSerde = context.valueCodec(plan.mine().store(), plan.mine().valueSerde());
        this.otherValues = new StoreValues(
                context.store(plan.other().store()),
                context.valueCodec(plan.other().store(), plan.other().valueSerde()));
        this.changedKeys = new ChangedKeys(context, List.of(plan.other().store()));
        this.getsAllKeys = context.getsAllKeys();
        others.keepIndex(plan.windows().size());
        if (plan.waiting() != null && plan.isLeft()) {
            taskProgress.keepTime(plan.waiting(), time::streamTimeMs, time::advance);
            clock.declareHeld(() -> time.oldestWaitingMs(Objects.requireNonNull(waiting)));
        }
        this.beforeMs = plan.beforeMs();
        this.afterMs = plan.afterMs();
        this.clocksOfSides = context.shared(plan.left().store() + " clocks", ArrayList::new);
        if (waiting != null) {
            long graceMs = plan.windows().gracePeriodMs();
            long openMs = Math.max(0, afterMs) + graceMs;
            clock.declareTime(time::streamTimeMs, () -> time.streamTimeMs() - openMs, graceMs);
            clocksOfSides.add(clock);
        }
        this.isExact = plan.isExact(taskProgress, others);
    }

    /** Returns a factory for one side of the join. */
    public static OperatorFactory of(SideConfig plan) {
        return context -> new StreamStreamJoin(context, plan);
    }

    @Override
    public void process(Row in) {
        if (waiting != null && !taskProgress.usesWatermarks()) {
            clocksOfSides.forEach(EventClock::onRecord);
            time.advance(clock.timeOf(in.timestampMs()));
        }
        if (in.value().isNull() || (in.key().isNull() && !plan.isOuter())) {
            drops.addIncomplete(in);
        } else if (in.key().isNull()) {
            emit(in, null, in.timestampMs());
        } else {
            join(in);
        }
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        // Records of this side before the watermark are not expected any more, so older records of the other side are
        // no longer needed.
        others.advance(watermarkMs);
        // Both sides get the same watermark, the left one first.
        time.advance(watermarkMs);
        return waiting != null && plan.isLeft() && releaseWaiting(waiting, null);
    }

    @Override
    public boolean catchUp(long timeMs) {
        time.advance(timeMs);
        return waiting != null && releaseWaiting(waiting, null);
    }

    @Override
    public void countWaiting(WaitingCount count) {
        if (waiting == null || !plan.isLeft()) {
            return;
        }
        try (WaitingRecords.Cursor cursor = waiting.cursor()) {
            boolean wantsMore = true;
            while (wantsMore && cursor.next()) {
                WaitingRecords.Waiting next = cursor.waiting();
                long openMs =
                        (next.isLeft() ? afterMs : beforeMs) + plan.windows().gracePeriodMs();
                wantsMore = count.add(next.count(), next.timestampMs() + openMs + 1);
            }
        }
    }

    @Override
    public long nextClosingMs() {
        if (waiting == null) {
            return Long.MAX_VALUE;
        }
        try (WaitingRecords.Cursor cursor = waiting.cursor()) {
            for (int count = 1; cursor.next(); count++) {
                if (count == CLOSING_STEP_RECORDS) {
                    return cursor.waiting().timestampMs()
                            + Math.max(beforeMs, afterMs)
                            + plan.windows().gracePeriodMs()
                            + 1;
                }
            }
        }
        return Long.MAX_VALUE;
    }

    /**
     * Does nothing in an inner join, which holds no records back. Its stored records may still match the records of a
     * later run.
     */
    @Override
    public boolean endInput() {
        matches.onTime(Long.MAX_VALUE);
        long latestMs = others.latestStartMs();
        if (waiting == null) {
            return false;
        }
        if (latestMs >= 0) {
            others.advance(latestMs + others.entries().spec().shape().retentionMs() + 1);
        }
        WaitingRecords records = waiting;
        boolean hasForwarded = time.endInput(() -> releaseWaiting(records, null));
        return others.storeStreamTime() | hasForwarded;
    }

    @Override
    public void flush() {
        changedKeys.forgetAnswers();
        matches.onTime(taskProgress.streamTimeMs());
        if (taskProgress.usesWatermarks()) {
            others.storeStreamTime();
        }
    }

    private void join(Row in) {
        long timestampMs = in.timestampMs();
        if (waiting != null && !taskProgress.usesWatermarks() && timestampMs >= time.streamTimeMs()) {
            releaseWaiting(waiting, in);
        }
        Field otherKey = find(in.key(), timestampMs);
        Row joined = in;
        if (found.count() == 0 && changedKeys.otherForm(in.key()) instanceof String otherForm) {
            otherKey = findOtherForm(in, otherForm);
            // A result has the key of the left side, whichever side arrives last.
            joined = plan.isLeft() ? in : in.with(Field.of(otherForm), in.value());
        }
        RawStore entries = others.entries();
        entries.load();
        boolean hasMatched = false;
        for (int i = 0; i < found.count(); i++) {
            int slot = found.slot(i);
            if (entries.isPresent(slot)) {
                hasMatched = true;
                time.onMatched(found.timeMs(i));
                if (waiting != null
                        && !waiting.removeMatched(found.timeMs(i), !plan.isLeft(), otherKey.toArray(otherKeySerde, key))
                        && wasReleased(in, found.timeMs(i))) {
                    time.onReleasedPartner(found.timeMs(i));
                }
                emit(joined, otherValues.get(slot), Math.max(timestampMs, found.timeMs(i)));
            }
        }
        if (hasMatched) {
            matches.onMatch(in.key());
            return;
        }
        if (plan.isLeft()) {
            matches.onWaiting(timestampMs + afterMs);
        }
        matches.onMiss(plan.isLeft(), in.key());
        if (plan.isOuter()) {
            await(in);
        }
    }

    /** Looks up the records of the other side that lie in the window, and returns their serialized key. */
    private Field find(Field wanted, long timestampMs) {
        Field otherKey = wanted.serialized(otherKeySerde, key);
        found.clear();
        others.find(
                otherKey.bytes(),
                otherKey.at(),
                otherKey.length(),
                Math.max(0L, timestampMs - beforeMs),
                Math.max(0L, timestampMs + afterMs),
                found);
        return otherKey;
    }

    private Field findOtherForm(Row in, String otherForm) {
        Field otherKey = find(Field.of(otherForm), in.timestampMs());
        if (found.count() > 0 && !changedKeys.isSameText(in.key(), otherForm)) {
            found.clear();
        }
        if (found.count() == 0 && !getsAllKeys) {
            changedKeys.expectNeverChanged(in.key());
        }
        return otherKey;
    }

    /** Returns true if a partner that no longer waits has been forwarded as unmatched, as far as the stores still show that. */
    private boolean wasReleased(Row in, long partnerMs) {
        long closedAfterMs = partnerMs + beforeMs + plan.windows().gracePeriodMs();
        if (!isExact || !plan.isOtherOuter() || closedAfterMs >= time.streamTimeMs()) {
            return false;
        }
        // An earlier record of this side may have matched it in time.
        RawWindowStore mine = time.store(plan.isLeft());
        byte[] ownKey = in.key().toArray(keySerde, new ByteSink(64));
        SlotList earlier = new SlotList();
        mine.find(ownKey, 0, ownKey.length, partnerMs - afterMs, partnerMs + beforeMs, earlier);
        mine.entries().load();
        return IntStream.range(0, earlier.count()).noneMatch(i -> mine.entries().isPresent(earlier.slot(i)));
    }

    private void await(Row in) {
        long timestampMs = in.timestampMs();
        // Kafka Streams ignores the grace period here, although a match may still arrive.
        long graceMs = isExact ? plan.windows().gracePeriodMs() : 0;
        if (isExact && timestampMs <= time.lateUpToMs(afterMs, graceMs)) {
            // It is unknown whether a late record had a partner. Its JoinBuffer reports it.
            return;
        }
        if (waiting == null || Math.max(0L, timestampMs + afterMs + graceMs) < time.streamTimeMs()) {
            emit(in, null, timestampMs);
        } else {
            time.addWaiting(timestampMs);
            byte[] keyBytes = in.key().toArray(keySerde, key);
            value.clear();
            in.value().serialize(valueSerde, value);
            waiting.add(timestampMs, plan.isLeft(), keyBytes, value.array(), value.size());
        }
    }

    private void emit(Row in, @Nullable Object other, long timestampMs) {
        Field joined = Field.of(joined(in, plan.isLeft(), other));
        if (other == null) {
            meter.count(StepReason.KEPT_NO_PARTNER);
        }
        output.forward(new Row(in.key(), joined, timestampMs, in.headers(), in.origin()));
    }

    private @Nullable Object joined(Row row, boolean isLeft, @Nullable Object other) {
        Object mine = row.value().get();
        return plan.joiner().apply(row.key().get(), isLeft ? mine : other, isLeft ? other : mine);
    }

    /**
     * Forwards the waiting records that cannot get a match any more, in the order of their timestamps. Stops when both
     * sides have a record that can still get one.
     *
     * @param in the record that has advanced stream time; null if a watermark has advanced it
     */
    private boolean releaseWaiting(WaitingRecords records, @Nullable Row in) {
        if (time.isFirstCheck()) {
            resume(records);
        }
        long graceMs = plan.windows().gracePeriodMs();
        // Kafka Streams may release a record long after its time. Behind a watermark, it would then be late.
        // The delay also depends on restarts, which must not change the results of an ordered task.
        long shortestMs = (isExact ? Math.min(beforeMs, afterMs) : afterMs) + graceMs;
        if (!time.mayHaveExpired(shortestMs)) {
            return false;
        }
        time.earliestWaiting(Long.MAX_VALUE);
        boolean isLeftOpen = false;
        boolean isRightOpen = false;
        List<WaitingRecords.Waiting> released = new ArrayList<>();
        long firstOpenMs = Long.MAX_VALUE;
        try (WaitingRecords.Cursor cursor = records.cursor()) {
            while (cursor.next()) {
                WaitingRecords.Waiting next = cursor.waiting();
                time.earliestWaiting(next.timestampMs());
                if (isLeftOpen && isRightOpen) {
                    break;
                }
                long openMs = next.isLeft()
                        ? plan.windows().afterMs()
                        : plan.windows().beforeMs();
                if (next.timestampMs() + openMs + graceMs >= time.streamTimeMs()) {
                    firstOpenMs = Math.min(firstOpenMs, next.timestampMs());
                    isLeftOpen |= next.isLeft();
                    isRightOpen |= !next.isLeft();
                    // Kafka Streams visits each duplicate, and the last visited record determines the next search.
                    if (isExact
                            ? next.timestampMs() + shortestMs >= time.streamTimeMs()
                            : isLeftOpen && isRightOpen && next.values().size() > 1) {
                        break;
                    }
                } else {
                    release(next, in);
                    released.add(next);
                }
            }
        }
        released.forEach(records::delete);
        if (isExact) {
            time.earliestWaiting(firstOpenMs);
        }
        return !released.isEmpty();
    }

    private void resume(WaitingRecords records) {
        try (WaitingRecords.Cursor cursor = records.cursor()) {
            if (cursor.next()) {
                time.addWaiting(cursor.waiting().timestampMs());
            }
        }
    }

    /**
     * If the joiner throws an exception, the waiting record is skipped, not the one whose arrival has ended the wait.
     */
    private void release(WaitingRecords.Waiting waited, @Nullable Row in) {
        Field waitedKey = Field.of(waited.key(), keySerdeOf(waited));
        Codec<?> serde = waited.isLeft() == plan.isLeft() ? valueSerde : otherValues.codec();
        for (byte[] bytes : waited.values()) {
            Row row = new Row(waitedKey, Field.of(bytes, serde), waited.timestampMs(), List.of(), null);
            Field joined;
            try {
                joined = Field.of(joined(row, waited.isLeft(), null));
            } catch (Exception e) {
                OperatorFailureHandler.handle(operatorFailureHandler, name, row, e);
                continue;
            }
            meter.count(StepReason.KEPT_NO_PARTNER);
            output.forward((in == null ? row : in.withTimestamp(waited.timestampMs())).with(waitedKey, joined));
        }
    }

    private Codec<?> keySerdeOf(WaitingRecords.Waiting waited) {
        return waited.isLeft() == plan.isLeft() ? keySerde : otherKeySerde;
    }
}
