package io.splashdam.broker.coordinator;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the time at which each group or transactional id must be checked next. Each has at most one entry, so that
 * clients cannot fill the queue with obsolete ones. Owned by a shard.
 */
public final class WakeUps {
    private final Map<String, WakeUp> byKey = new HashMap<>();
    private final TreeSet<WakeUp> byTime =
            new TreeSet<>(Comparator.comparingLong(WakeUp::atMs).thenComparingLong(WakeUp::order));
    private long scheduled;

    private record WakeUp(long atMs, long order, String key) {}

    /** Schedules a check at this time, unless an earlier one is scheduled. {@link Long#MAX_VALUE} means never. */
    public void scheduleBy(String key, long deadlineMs) {
        if (deadlineMs < timeOf(key)) {
            remove(key);
            WakeUp wakeUp = new WakeUp(deadlineMs, scheduled++, key);
            byKey.put(key, wakeUp);
            byTime.add(wakeUp);
        }
    }

    /** Returns the time of the next check of a key, or {@link Long#MAX_VALUE} if there is none. */
    public long timeOf(String key) {
        WakeUp wakeUp = byKey.get(key);
        return wakeUp == null ? Long.MAX_VALUE : wakeUp.atMs();
    }

    /** Cancels the check of a key. */
    public void remove(String key) {
        WakeUp wakeUp = byKey.remove(key);
        if (wakeUp != null) {
            byTime.remove(wakeUp);
        }
    }

    /** Returns the time of the earliest check, or {@link Long#MAX_VALUE} if there is none. */
    public long nextMs() {
        return byTime.isEmpty() ? Long.MAX_VALUE : byTime.first().atMs();
    }

    /** Removes the earliest check and returns its key. Returns null if none is due. */
    public @Nullable String takeDue(long nowMs) {
        if (byTime.isEmpty() || nextMs() > nowMs) {
            return null;
        }
        String key = byTime.first().key();
        remove(key);
        return key;
    }
}
