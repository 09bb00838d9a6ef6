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
 * Tells an unversioned table with event times which events have looked it up in this run. A row that is out of order can then be reported if
 * an event has missed it. Keys share a fixed number of slots, so the answer can be the time of another key's event.
 *
 * <p>Owned by the task's thread.
 */
public final class JoinedEvents {
    private static final int SLOTS = 4_096;
    private static final String NEWEST_ROW = " newest row";

    private final ByteSink buffer = new ByteSink(64);
    private @Nullable Codec<?> keySerde;

    /** The greatest timestamp of an event for each hash of a key. Empty unless a join reports its events. */
    private long[] newestMs = {};

    /** The greatest timestamp of a row, also of earlier runs. */
    private long newestRowMs = TaskProgress.NONE;

    private JoinedEvents() {}

    /** Returns the instance of a store for a join, which has to call {@link #add}. */
    public static JoinedEvents ofJoin(OperatorContext context, String store) {
        JoinedEvents events = shared(context, store);
        if (!events.hasJoin()) {
            events.newestMs = new long[SLOTS];
            Arrays.fill(events.newestMs, TaskProgress.NONE);
            String name = context.progress().storedName(context.store(store).name()) + NEWEST_ROW;
            context.progress().operatorTimes().keepAside(name, () -> events.newestRowMs, events::isBehind);
        }
        return events;
    }

    /** Returns the instance of a store for its table. */
    static JoinedEvents ofTable(OperatorContext context, String store, Codec<?> keySerde) {
        JoinedEvents events = shared(context, store);
        events.keySerde = keySerde;
        return events;
    }

    private static JoinedEvents shared(OperatorContext context, String store) {
        return context.shared("events joined with " + context.store(store).name(), JoinedEvents::new);
    }

    /** Returns true if a join reports its events. */
    boolean hasJoin() {
        return newestMs.length > 0;
    }

    /** Called for each row. Returns true if the table has had a newer one. */
    boolean isBehind(long rowMs) {
        newestRowMs = Math.max(newestRowMs, rowMs);
        return rowMs < newestRowMs;
    }

    /** Called for each lookup of a key that is not null. */
    public void add(Field key, long timestampMs) {
        int slot = slot(key);
        newestMs[slot] = Math.max(newestMs[slot], timestampMs);
    }

    /** Returns a time that no event of a key has exceeded, or -1. Requires {@link #hasJoin}. */
    long newestMs(Field key) {
        return newestMs[slot(key)];
    }

    private int slot(Field key) {
        Field bytes = key.serialized(Objects.requireNonNull(keySerde), buffer);
        return Math.floorMod(KeyBytes.hash(bytes.bytes(), bytes.at(), bytes.length()), SLOTS);
    }
}
