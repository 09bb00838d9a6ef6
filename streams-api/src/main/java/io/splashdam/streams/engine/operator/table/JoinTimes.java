package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.cache.KeyBytes;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.serde.Codec;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the times that an unversioned table with event times shares with its joins, so that both can report records that are out of order.
 *
 * <p>The table learns which events have looked it up in this run, and can report a row that an event has missed. Keys share a fixed number of
 * slots, so the answer can be the time of another key's event. A join learns when a row was last deleted or has expired in this run. An older
 * event that finds no row may have missed that row.
 *
 * <p>Owned by the task's thread.
 */
public final class JoinTimes {
    private static final int SLOTS = 4_096;
    private static final String NEWEST_ROW = " newest row";

    private final ByteSink buffer = new ByteSink(64);
    private @Nullable Codec<?> keySerde;

    /** The greatest timestamp of an event for each hash of a key. Empty unless a join reports its events. */
    private long[] newestEventMs = {};

    /** The greatest timestamp of a row, also of earlier runs. */
    private long newestRowMs = TaskProgress.NONE;

    private long lastDeletionMs = TaskProgress.NONE;

    private JoinTimes() {}

    /** Returns the instance of a store for a join, which has to call {@link #onEvent}. */
    public static JoinTimes ofJoin(OperatorContext context, String store) {
        JoinTimes times = shared(context, store);
        if (!times.hasJoin()) {
            times.newestEventMs = new long[SLOTS];
            Arrays.fill(times.newestEventMs, TaskProgress.NONE);
            String name = context.progress().storedName(context.store(store).name()) + NEWEST_ROW;
            context.progress().operatorTimes().keepAside(name, () -> times.newestRowMs, times::isBehind);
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
        return newestEventMs.length > 0;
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
    public void onEvent(Field key, long timestampMs) {
        int slot = slot(key);
        newestEventMs[slot] = Math.max(newestEventMs[slot], timestampMs);
    }

    /** Returns a time that no event of a key has exceeded, or -1. Requires {@link #hasJoin}. */
    long newestEventMs(Field key) {
        return newestEventMs[slot(key)];
    }

    private int slot(Field key) {
        Field bytes = key.serialized(Objects.requireNonNull(keySerde), buffer);
        return Math.floorMod(KeyBytes.hash(bytes.bytes(), bytes.at(), bytes.length()), SLOTS);
    }
}
