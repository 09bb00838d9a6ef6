package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.cache.KeyBytes;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the times that a table with event times shares with its joins, so that both can report records that are out of order.
 *
 * <p>The table learns which events have looked it up, and can report a row that an event has missed. Keys share a fixed number of slots, so the
 * answer can be the time of another key's event. Of earlier runs, only the newest event of the task and its newest event without a row are known.
 * A join learns when a row was last deleted or has expired. An older event that finds no row may have missed that row.
 *
 * <p>Owned by the task's thread.
 */
public final class JoinTimes {
    private static final int SLOTS = 4_096;

    private final ByteSink buffer = new ByteSink(64);
    private @Nullable Codec<?> keySerde;
    private boolean hasJoin;

    private final EventTimes events = new EventTimes();

    /** The events that have found no row. Only these can have needed the first row of a key. */
    private final EventTimes misses = new EventTimes();

    /** The greatest timestamp of a row, also of earlier runs. */
    private long newestRowMs = TaskProgress.NONE;

    private long lastDeletionMs = TaskProgress.NONE;

    /** Holds the greatest timestamp of some events for each hash of a key. */
    private static final class EventTimes {
        private long[] slotsMs = {};
        private long newestMs = TaskProgress.NONE;

        void keep(OperatorTimes committed, String name) {
            slotsMs = new long[SLOTS];
            Arrays.fill(slotsMs, TaskProgress.NONE);
            committed.keepAside(name, () -> newestMs, this::addToAll);
        }

        void add(int slot, long timestampMs) {
            slotsMs[slot] = Math.max(slotsMs[slot], timestampMs);
            newestMs = Math.max(newestMs, timestampMs);
        }

        private void addToAll(long timestampMs) {
            for (int slot = 0; slot < SLOTS; slot++) {
                add(slot, timestampMs);
            }
        }
    }

    private JoinTimes() {}

    /** Returns the instance of a store for a join, which has to call {@link #onEvent}. */
    public static JoinTimes ofJoin(OperatorContext context, String store) {
        JoinTimes times = shared(context, store);
        if (!times.hasJoin) {
            times.hasJoin = true;
            String name = context.progress().storedName(context.store(store).name());
            OperatorTimes committed = context.progress().operatorTimes();
            committed.keepAside(name + " newest row", () -> times.newestRowMs, times::isBehind);
            committed.keepAside(name + " last deletion", () -> times.lastDeletionMs, times::onDeleted);
            times.events.keep(committed, name + " newest event");
            times.misses.keep(committed, name + " newest miss");
        }
        return times;
    }

    /** Returns the instance of a store for its table. */
    static JoinTimes ofTable(OperatorContext context, String store, Codec<?> keySerde) {
        JoinTimes times = shared(context, store);
        times.keySerde = keySerde;
        return times;
    }

    private static JoinTimes shared(OperatorContext context, String store) {
        return context.shared("join times of " + context.store(store).name(), JoinTimes::new);
    }

    /** Returns true if a join reports its events. */
    boolean hasJoin() {
        return hasJoin;
    }

    /** Called for each row. Returns true if the table has had a newer one. */
    boolean isBehind(long rowMs) {
        newestRowMs = Math.max(newestRowMs, rowMs);
        return rowMs < newestRowMs;
    }

    /** Called when a row has been deleted or has expired. */
    void onDeleted(long timestampMs) {
        lastDeletionMs = Math.max(lastDeletionMs, timestampMs);
    }

    /** Returns the greatest timestamp of a deletion in milliseconds, or -1. */
    public long lastDeletionMs() {
        return lastDeletionMs;
    }

    /** Called for each lookup of a key that is not null. */
    public void onEvent(Field key, long timestampMs, boolean hasFoundRow) {
        int slot = slot(key);
        events.add(slot, timestampMs);
        if (!hasFoundRow) {
            misses.add(slot, timestampMs);
        }
    }

    /**
     * Returns the time of the newest event that may have needed a row, or -1 if there is none. Requires {@link #hasJoin}.
     *
     * @param isKeyPresent true if the table has a row for the key
     */
    long eventThatNeededMs(Field key, long rowMs, boolean isKeyPresent) {
        EventTimes affected = isKeyPresent || rowMs <= lastDeletionMs ? events : misses;
        long eventMs = affected.newestMs < rowMs ? TaskProgress.NONE : affected.slotsMs[slot(key)];
        return eventMs < rowMs ? TaskProgress.NONE : eventMs;
    }

    private int slot(Field key) {
        Field bytes = key.serialized(Objects.requireNonNull(keySerde), buffer);
        return Math.floorMod(KeyBytes.hash(bytes.bytes(), bytes.at(), bytes.length()), SLOTS);
    }
}
