package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.operator.window.SessionAggregate;
import io.splashdam.streams.engine.operator.window.SlidingAggregate;
import io.splashdam.streams.engine.operator.window.WindowAggregate;
import io.splashdam.streams.engine.operator.window.WindowedChanges;
import io.splashdam.streams.engine.time.Emit;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.UnlimitedWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.WindowedSerdes;
import io.splashdam.streams.kstream.Windows;
import io.splashdam.streams.kstream.internals.WindowSize;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Specifies the windows of an aggregation: how long they are kept, and which operator fills them. Immutable. */
sealed interface WindowCut {

    /** Returns how long after its end a window may still change, in milliseconds. */
    long openMs();

    /** Returns how long a window is needed behind stream time, in milliseconds. */
    long neededMs();

    /** Returns true if the program has stated a grace period, which may be 0. */
    boolean hasGracePeriod();

    /** Returns {@link #neededMs} in words, for a message. */
    String needs();

    /** Returns these windows for a table that has only their final results. */
    default WindowCut asFinal() {
        return this;
    }

    /**
     * Returns the specification of the store.
     *
     * @throws IllegalArgumentException if these windows do not support the emit strategy
     */
    StoreSpec spec(String name, long retentionMs, Emit emit);

    StoreSerdes serdes(@Nullable Serde<?> keys, @Nullable Serde<?> values);

    <K> Serde<Windowed<K>> windowedSerde(Serde<K> keys);

    OperatorFactory count(AggregateStore store, WindowedChanges changes);

    OperatorFactory reduce(AggregateStore store, WindowedChanges changes, WindowAggregate.Fold reducer);

    private static Object increment(Object key, @Nullable Object value, @Nullable Object count) {
        return count == null ? 1L : (Long) count + 1;
    }

    /** Windows that are stored by their start. */
    sealed interface ByStart extends WindowCut {

        /** Returns the size of a window that is read from a key. */
        WindowSize size();

        OperatorFactory aggregate(AggregateStore store, WindowedChanges changes, WindowAggregate.Folding folding);

        @Override
        default StoreSpec spec(String name, long retentionMs, Emit emit) {
            return new StoreSpec(name, ValueLayout.TIMESTAMPED, true, StoreShape.window(retentionMs, false));
        }

        /** Describes the windows apart from their grace period. */
        String description();

        @Override
        default StoreSerdes serdes(@Nullable Serde<?> keys, @Nullable Serde<?> values) {
            return new StoreSerdes(keys, values, size(), description(), openMs(), StoreSerdes.Release.AT_ONCE, false);
        }

        @Override
        default <K> Serde<Windowed<K>> windowedSerde(Serde<K> keys) {
            CalendarWindows calendar = size().calendar();
            return calendar != null ? calendar.keySerde(keys) : WindowedSerdes.timeWindowedSerdeFrom(keys, size().ms());
        }

        @Override
        default OperatorFactory count(AggregateStore store, WindowedChanges changes) {
            return aggregate(store, changes, new WindowAggregate.Folding(() -> 0L, WindowCut::increment));
        }

        @Override
        default OperatorFactory reduce(AggregateStore store, WindowedChanges changes, WindowAggregate.Fold reducer) {
            return aggregate(store, changes, new WindowAggregate.Folding(() -> null, reducer));
        }
    }

    /** Tumbling, hopping, calendar or unlimited windows, or those of the application. */
    record Fixed(Windows<?> windows, boolean isFinal) implements ByStart {
        /** Is shorter than any day, so that no two calendar windows share a segment. */
        private static final long CALENDAR_SEGMENT_MS = 12 * 3_600_000L;

        Fixed(Windows<?> windows) {
            this(windows, false);
            if (windows instanceof CalendarWindows) {
                Profile.expectSplashdam("CalendarWindows");
            }
        }

        boolean canEmitOnClose() {
            return windows instanceof TimeWindows || windows instanceof CalendarWindows;
        }

        @Override
        public WindowSize size() {
            return WindowSize.of(windows);
        }

        @Override
        public WindowCut asFinal() {
            return new Fixed(windows, true);
        }

        @Override
        public String description() {
            if (windows instanceof TimeWindows time) {
                return time.size() + " ms"
                        + (time.advanceMs() == time.size() ? "" : " every " + time.advanceMs() + " ms");
            }
            return windows instanceof UnlimitedWindows unlimited
                    ? "unlimited from " + unlimited.startMs()
                    : windows instanceof CalendarWindows ? windows.toString() : "custom of " + windows.size() + " ms";
        }

        @Override
        public long openMs() {
            return windows.gracePeriodMs();
        }

        @Override
        public long neededMs() {
            long neededMs = windows.size() + windows.gracePeriodMs();
            return neededMs < 0 ? Long.MAX_VALUE : neededMs;
        }

        @Override
        public boolean hasGracePeriod() {
            return switch (windows) {
                case TimeWindows time -> time.hasGracePeriod();
                case CalendarWindows calendar -> calendar.hasGracePeriod();
                default -> true;
            };
        }

        @Override
        public String needs() {
            return "window size + grace period";
        }

        @Override
        public StoreSpec spec(String name, long retentionMs, Emit emit) {
            if (emit != Emit.ON_WINDOW_CLOSE) {
                return ByStart.super.spec(name, retentionMs, emit);
            }
            if (canEmitOnClose()) {
                long segmentMs = windows instanceof TimeWindows time ? time.advanceMs() : CALENDAR_SEGMENT_MS;
                return new StoreSpec(
                        name, ValueLayout.TIMESTAMPED, true, StoreShape.windowByStart(retentionMs, segmentMs));
            }
            throw new IllegalArgumentException("Results cannot be emitted ON_WINDOW_CLOSE for " + windows
                    + "; use TimeWindows, SlidingWindows or suppress()");
        }

        @Override
        public OperatorFactory count(AggregateStore store, WindowedChanges changes) {
            boolean isBuiltIn = canEmitOnClose() || windows instanceof UnlimitedWindows;
            return isBuiltIn && MaterializedStores.isStandardLong(store.valueSerde())
                    ? WindowAggregate.counting(store, windows, changes)
                    : ByStart.super.count(store, changes);
        }

        @Override
        public OperatorFactory aggregate(
                AggregateStore store, WindowedChanges changes, WindowAggregate.Folding folding) {
            return WindowAggregate.of(store, windows, changes, folding);
        }
    }

    /** Windows that slide with the records. */
    record Sliding(SlidingWindows windows) implements ByStart {
        @Override
        public WindowSize size() {
            return WindowSize.of(windows.timeDifferenceMs());
        }

        @Override
        public String description() {
            return "sliding of " + size();
        }

        @Override
        public long openMs() {
            return windows.gracePeriodMs();
        }

        @Override
        public long neededMs() {
            return 2 * windows.timeDifferenceMs() + windows.gracePeriodMs();
        }

        @Override
        public boolean hasGracePeriod() {
            return windows.hasGracePeriod();
        }

        @Override
        public String needs() {
            return "2 * time difference + grace period";
        }

        @Override
        public OperatorFactory aggregate(
                AggregateStore store, WindowedChanges changes, WindowAggregate.Folding folding) {
            return SlidingAggregate.of(store, windows, changes, folding);
        }
    }

    /** Windows that are separated by inactivity. */
    record Sessions(SessionWindows windows) implements WindowCut {
        @Override
        public long openMs() {
            return windows.inactivityGap() + windows.gracePeriodMs();
        }

        @Override
        public long neededMs() {
            return openMs();
        }

        @Override
        public boolean hasGracePeriod() {
            return windows.hasGracePeriod();
        }

        @Override
        public String needs() {
            return "inactivity gap + grace period";
        }

        @Override
        public StoreSpec spec(String name, long retentionMs, Emit emit) {
            return new StoreSpec(name, ValueLayout.PLAIN, true, StoreShape.session(retentionMs));
        }

        @Override
        public StoreSerdes serdes(@Nullable Serde<?> keys, @Nullable Serde<?> values) {
            return new StoreSerdes(keys, values)
                    .withWindows("sessions with a gap of " + windows.inactivityGap() + " ms", windows.gracePeriodMs());
        }

        @Override
        public <K> Serde<Windowed<K>> windowedSerde(Serde<K> keys) {
            return WindowedSerdes.sessionWindowedSerdeFrom(keys);
        }

        // The second session of a merge always has a value.
        @SuppressWarnings("NullAway")
        @Override
        public OperatorFactory count(AggregateStore store, WindowedChanges changes) {
            return aggregate(
                    store,
                    changes,
                    new SessionAggregate.Folds(
                            () -> 0L,
                            WindowCut::increment,
                            (key, one, other) -> one == null ? other : (Long) one + (Long) other));
        }

        @Override
        public OperatorFactory reduce(AggregateStore store, WindowedChanges changes, WindowAggregate.Fold reducer) {
            return aggregate(
                    store,
                    changes,
                    new SessionAggregate.Folds(
                            () -> null, reducer, (key, one, other) -> reducer.apply(key, other, one)));
        }

        OperatorFactory aggregate(AggregateStore store, WindowedChanges changes, SessionAggregate.Folds folds) {
            return SessionAggregate.of(store, windows, changes, folds);
        }
    }
}
