package io.splashdam.streams.engine.pattern;

import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.timer.ForgottenTime;
import java.nio.ByteBuffer;

/**
 * Records the time of the newest event that a key has ignored or removed. An absence before that time is unknown.
 *
 * <p>If late records are accepted without a limit, each key has its own time, in the store of the blocks under the number -1. Otherwise no
 * state may outlast the partial matches, and the keys of a task share one time. Owned by the task's thread.
 */
record ForgottenEvents(ForgottenTime ofTask, RawStore blocks, boolean isByKey) {
    private static final long NUMBER = -1;

    void add(byte[] key, long timeMs) {
        if (!isByKey) {
            ofTask.add(timeMs);
        } else if (timeMs > timeMs(key)) {
            blocks.put(
                    EventLog.blockKey(NUMBER, key),
                    ByteBuffer.allocate(Long.BYTES).putLong(timeMs).array());
        }
    }

    /** Returns -1 if nothing has been forgotten. Both times count, because a setting may have changed. */
    long timeMs(byte[] key) {
        return blocks.get(EventLog.blockKey(NUMBER, key)) instanceof byte[] stored
                ? Math.max(ofTask.timeMs(), ByteBuffer.wrap(stored).getLong())
                : ofTask.timeMs();
    }
}
