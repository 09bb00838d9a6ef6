package io.splashdam.streams.engine.timer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds a sorted set of the entries of a {@link DueQueue}. They are in short arrays beside their times, so that a search reads few entries, and
 * changes at both ends move none (docs/internals/performance-notes.md#timers). Owned by the task's thread.
 */
final class SortedEntries {
    private static final int RUN_ENTRIES = 128;

    /** Sorted. Only a single run may be empty. Two neighbors together fill more than half a run. */
    private final List<Run> runs = new ArrayList<>(List.of(new Run()));

    private int size;

    /** Has entries from {@code from} to {@code to} (exclusive). */
    private static final class Run {
        final long[] timesMs = new long[RUN_ENTRIES];
        final byte[][] entries = new byte[RUN_ENTRIES][];
        int from;
        int to;

        int size() {
            return to - from;
        }

        int compare(int index, long timeMs, byte[] entry) {
            long ownMs = timesMs[index];
            return ownMs != timeMs ? Long.compare(ownMs, timeMs) : Arrays.compareUnsigned(entries[index], entry);
        }

        /** Returns the index of the first entry that is not less than the given one. */
        int search(long timeMs, byte[] entry) {
            if (from == to || compare(to - 1, timeMs, entry) < 0) {
                return to;
            }
            int low = from;
            for (int high = to - 1; low < high; ) {
                int middle = (low + high) >>> 1;
                if (compare(middle, timeMs, entry) < 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        boolean has(int index, long timeMs, byte[] entry) {
            return index < to && compare(index, timeMs, entry) == 0;
        }

        void copy(int at, int count, Run into, int intoAt) {
            System.arraycopy(timesMs, at, into.timesMs, intoAt, count);
            System.arraycopy(entries, at, into.entries, intoAt, count);
        }

        /** Moves the entries from an index on to the end of another run. */
        void moveTo(Run other, int index) {
            other.moveToStart();
            copy(index, to - index, other, other.to);
            other.to += to - index;
            Arrays.fill(entries, index, to, null);
            to = index;
        }

        void moveToStart() {
            int count = size();
            copy(from, count, this, 0);
            Arrays.fill(entries, count, to, null);
            from = 0;
            to = count;
        }

        /** Requires a run that is not full. */
        void insert(int index, long timeMs, byte[] entry) {
            int at = index;
            if (to == RUN_ENTRIES) {
                at -= from;
                moveToStart();
            }
            if (at < to) {
                copy(at, to - at, this, at + 1);
            }
            timesMs[at] = timeMs;
            entries[at] = entry;
            to++;
        }

        @SuppressWarnings("NullAway")
        void remove(int index) {
            if (index == from) {
                entries[from++] = null;
            } else {
                copy(index + 1, to - index - 1, this, index);
                entries[--to] = null;
            }
        }
    }

    int size() {
        return size;
    }

    byte @Nullable [] first() {
        Run run = runs.getFirst();
        return size == 0 ? null : run.entries[run.from];
    }

    void add(byte[] entry) {
        long timeMs = DueQueue.timeMs(entry);
        int number = runOf(timeMs, entry);
        Run run = runs.get(number);
        int index = run.search(timeMs, entry);
        if (run.has(index, timeMs, entry)) {
            return;
        }
        if (run.size() == RUN_ENTRIES) {
            // Entries that come in their order leave full runs.
            int kept = index == RUN_ENTRIES ? RUN_ENTRIES : RUN_ENTRIES / 2;
            Run next = new Run();
            run.moveTo(next, kept);
            runs.add(number + 1, next);
            if (index >= kept) {
                run = next;
                index -= kept;
            }
        }
        run.insert(index, timeMs, entry);
        size++;
    }

    /** Returns false if there is no such entry. */
    boolean remove(byte[] entry) {
        long timeMs = DueQueue.timeMs(entry);
        int number = runOf(timeMs, entry);
        Run run = runs.get(number);
        int index = run.search(timeMs, entry);
        if (!run.has(index, timeMs, entry)) {
            return false;
        }
        run.remove(index);
        size--;
        if (run.size() == 0 && size > 0) {
            runs.remove(number);
        } else {
            mergeIfSmall(number + 1);
        }
        mergeIfSmall(number);
        return true;
    }

    /** Removes the last entry, which must exist. */
    byte[] removeLast() {
        Run run = runs.getLast();
        byte[] last = run.entries[run.to - 1];
        remove(last);
        return last;
    }

    void clear() {
        runs.clear();
        runs.add(new Run());
        size = 0;
    }

    /** Returns the number of the first run whose last entry is not less than the given one, or else that of the last run. */
    private int runOf(long timeMs, byte[] entry) {
        int high = runs.size() - 1;
        if (high == 0 || !endsBefore(0, timeMs, entry)) {
            return 0;
        }
        int low = endsBefore(high - 1, timeMs, entry) ? high : 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (endsBefore(middle, timeMs, entry)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private boolean endsBefore(int number, long timeMs, byte[] entry) {
        Run run = runs.get(number);
        return run.compare(run.to - 1, timeMs, entry) < 0;
    }

    /** Merges a run into the one before it. Cancelled timers would otherwise leave runs that are nearly empty. */
    private void mergeIfSmall(int number) {
        if (number > 0
                && number < runs.size()
                && runs.get(number - 1).size() + runs.get(number).size() <= RUN_ENTRIES / 2) {
            Run run = runs.remove(number);
            run.moveTo(runs.get(number - 1), run.from);
        }
    }

    /** Returns at most so many of the first entries, as far as they are before a time. */
    List<byte[]> head(int maxCount, long beforeMs) {
        return from(0, runs.getFirst().from, maxCount, beforeMs);
    }

    /** Does what {@link #head} does for the entries that are not less than the given one. */
    List<byte[]> from(byte[] entry, int maxCount, long beforeMs) {
        long timeMs = DueQueue.timeMs(entry);
        int number = runOf(timeMs, entry);
        return from(number, runs.get(number).search(timeMs, entry), maxCount, beforeMs);
    }

    private List<byte[]> from(int firstRun, int firstIndex, int maxCount, long beforeMs) {
        List<byte[]> found = new ArrayList<>();
        for (int number = firstRun; number < runs.size(); number++) {
            Run run = runs.get(number);
            for (int index = number == firstRun ? firstIndex : run.from; index < run.to; index++) {
                if (found.size() == maxCount || run.timesMs[index] >= beforeMs) {
                    return found;
                }
                found.add(run.entries[index]);
            }
        }
        return found;
    }

    /** Returns the last entry that passes a test, or null. */
    byte @Nullable [] findLast(Predicate<byte[]> test) {
        for (Run run : runs.reversed()) {
            for (int index = run.to - 1; index >= run.from; index--) {
                if (test.test(run.entries[index])) {
                    return run.entries[index];
                }
            }
        }
        return null;
    }
}
