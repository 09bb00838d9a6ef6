package io.splashdam.streams.engine.timer;

import io.splashdam.streams.engine.operator.StoredRow;
import io.splashdam.streams.engine.timer.KeyTimers.Waiting;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds what {@link MissingFollowers} knows about a key: the numbers of its waiting records, and the times of its followers. Followers that are at
 * most one duration apart form a series, of which only the ends matter. A series from -1 stands for all that have been merged by {@link #limit}.
 *
 * <pre>
 *   -2:8  first number:8  next number:8  ( first follower:8  last follower:8 )*
 *   last follower:8  ( timestamp:8  length:4  value )*                              as earlier versions have written it
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
final class FollowerState {
    static final long NONE = -1;

    private static final long MARK = -2;

    /** Each call reads and writes all series of its key. */
    private static final int MAX_SERIES = 64;

    /** All waiting records have a number from this one to {@link #nextNumber} (exclusive). */
    long firstNumber;

    long nextNumber;

    /** The waiting records that an earlier version has stored here, sorted by time. They are not written again. */
    final List<Waiting> formerlyWaiting = new ArrayList<>();

    private final long withinMs;

    /** Sorted by time. */
    private final List<Series> followers = new ArrayList<>(2);

    private record Series(long firstMs, long lastMs) {}

    FollowerState(@Nullable Object stored, long withinMs) {
        this.withinMs = withinMs;
        if (stored instanceof byte[] bytes) {
            read(ByteBuffer.wrap(bytes));
        }
    }

    private void read(ByteBuffer from) {
        long first = from.getLong();
        if (first == MARK) {
            firstNumber = from.getLong();
            nextNumber = from.getLong();
            while (from.hasRemaining()) {
                followers.add(new Series(from.getLong(), from.getLong()));
            }
            return;
        }
        if (first != NONE) {
            addFollower(first);
        }
        while (from.hasRemaining()) {
            formerlyWaiting.add(new Waiting(from.getLong(), Objects.requireNonNull(StoredRow.readSized(from))));
        }
    }

    /** Returns null if nothing is left. */
    byte @Nullable [] toBytes() {
        if (firstNumber == nextNumber && followers.isEmpty()) {
            return null;
        }
        ByteBuffer into = ByteBuffer.allocate((3 + 2 * followers.size()) * Long.BYTES);
        into.putLong(MARK).putLong(firstNumber).putLong(nextNumber);
        followers.forEach(each -> into.putLong(each.firstMs).putLong(each.lastMs));
        return into.array();
    }

    void addFollower(long timeMs) {
        long firstMs = timeMs;
        long lastMs = timeMs;
        int index = followers.size();
        for (; index > 0 && followers.get(index - 1).lastMs + withinMs >= timeMs; index--) {
            if (followers.get(index - 1).firstMs - withinMs <= timeMs) {
                Series near = followers.remove(index - 1);
                firstMs = Math.min(firstMs, near.firstMs);
                lastMs = Math.max(lastMs, near.lastMs);
            }
        }
        followers.add(index, new Series(firstMs, lastMs));
    }

    boolean isFollowed(long timeMs) {
        for (Series each : followers) {
            long firstMs = each.firstMs == NONE ? each.lastMs : each.firstMs;
            if (firstMs - withinMs <= timeMs && timeMs <= each.lastMs) {
                return true;
            }
        }
        return false;
    }

    /** Merges the oldest series while there are too many, as far as they end before a time. */
    void limit(long beforeMs) {
        while (followers.size() > MAX_SERIES && followers.get(1).lastMs < beforeMs) {
            followers.removeFirst();
            followers.set(0, new Series(NONE, followers.getFirst().lastMs));
        }
    }

    /** Returns true if the followers of a time have been merged. */
    boolean isUnknown(long timeMs) {
        return !followers.isEmpty() && followers.getFirst().firstMs == NONE && timeMs <= oldestEndMs();
    }

    /** Returns the time of the last follower of the oldest series, or {@link #NONE}. */
    long oldestEndMs() {
        return followers.isEmpty() ? NONE : followers.getFirst().lastMs;
    }

    /** Removes the oldest series whose ends pass a test. Returns the last of these ends, or {@link #NONE}. */
    long forget(LongPredicate isUnneeded) {
        long forgottenMs = NONE;
        while (!followers.isEmpty() && isUnneeded.test(oldestEndMs())) {
            forgottenMs = followers.removeFirst().lastMs;
        }
        return forgottenMs;
    }
}
