package io.splashdam.streams.engine.pattern;

import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.timer.ForgottenTime;
import java.nio.ByteBuffer;

/**
 * Records the time of the newest event that a key has ignored or removed. An absence before that time is unknown.
 *
 * <p>A time of a key is in the store of the blocks under the number -1, and is never deleted. Keys therefore have their own times only if a result
 * can depend on an absence, and if late records are accepted without a limit. Otherwise the keys of a task share one time.
 *
 * <p>Owned by the task's thread.
 */
final class ForgottenEvents {
    private static final long NUMBER = -1;

    private final ForgottenTime ofTask;
    private final RawStore blocks;
    private final boolean reportsAbsence;
    private final boolean isByKey;
    private final ByteBuffer value = ByteBuffer.allocate(Long.BYTES);

    ForgottenEvents(ForgottenTime ofTask, RawStore blocks, boolean reportsAbsence, boolean keepsStateForever) {
        this.ofTask = ofTask;
        this.blocks = blocks;
        this.reportsAbsence = reportsAbsence;
        this.isByKey = reportsAbsence && keepsStateForever;
        blocks.keepCacheComplete();
    }

    void add(byte[] key, long timeMs) {
        if (!isByKey) {
            ofTask.add(timeMs);
            return;
        }
        int slot = slotOf(key);
        if (timeMs > timeMs(slot)) {
            blocks.put(slot, value.putLong(0, timeMs).array(), 0, Long.BYTES);
        }
    }

    /** Returns -1 if nothing has been forgotten. Both times count, because a setting may have changed. */
    long timeMs(byte[] key) {
        return reportsAbsence ? timeMs(slotOf(key)) : ofTask.timeMs();
    }

    private int slotOf(byte[] key) {
        byte[] stored = EventLog.blockKey(NUMBER, key);
        int slot = blocks.slot(stored, 0, stored.length);
        blocks.load();
        return slot;
    }

    private long timeMs(int slot) {
        return blocks.isPresent(slot)
                ? Math.max(ofTask.timeMs(), ByteBuffer.wrap(blocks.arena()).getLong(blocks.valueAt(slot)))
                : ofTask.timeMs();
    }
}
