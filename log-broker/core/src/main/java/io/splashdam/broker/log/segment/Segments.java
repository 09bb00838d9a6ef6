package io.splashdam.broker.log.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Holds the segments of one log, the oldest first. There is always at least one.
 *
 * <p>Changed by the append thread and the cleaner while they hold the lock of this object; no file is forced under the
 * lock. Any thread may read the array, which never changes.
 */
public final class Segments {
    private volatile Segment[] all;

    /** The segments that the cleaner is replacing. Retention must not delete them meanwhile. Guarded by this. */
    private Segment[] beingReplaced = {};

    /** Takes ownership of the array, which must be sorted by base offset. */
    public Segments(Segment[] all) {
        this.all = all;
    }

    /** Returns a snapshot of the segments. The caller must not change the array. */
    public Segment[] all() {
        return all;
    }

    /** Appends a new active segment. */
    public synchronized void add(Segment next) {
        Segment[] longer = Arrays.copyOf(all, all.length + 1);
        longer[all.length] = next;
        all = longer;
    }

    /**
     * Sets the segments that remain after a truncation. The checkpointer's lock prevents a cleaned segment from being
     * swapped in at the same time.
     */
    public synchronized void keep(Segment[] kept) {
        all = kept;
    }

    /**
     * Removes the oldest segments that contain no records at or above {@code offset}, and returns them. Stops at a
     * segment that is being replaced.
     */
    public synchronized List<Dropped> dropBelow(long offset) {
        Segment[] before = all;
        List<Dropped> dropped = new ArrayList<>();
        int first = 0;
        while (first + 1 < before.length
                && before[first + 1].baseOffset() <= offset
                && !isBeingReplaced(before[first])) {
            dropped.add(new Dropped(before[first], before[first + 1].baseOffset()));
            first++;
        }
        if (first > 0) {
            all = Arrays.copyOfRange(before, first, before.length);
        }
        return dropped;
    }

    /**
     * Describes a removed segment.
     *
     * @param endOffset the base offset of the next segment
     */
    public record Dropped(Segment segment, long endOffset) {}

    // ---------------------------------------------------------------- the cleaner

    /**
     * Marks segments as being replaced, so that retention does not delete them. Returns false if one of them has been
     * removed already.
     */
    public synchronized boolean beginReplacing(Segment[] replaced) {
        if (!Arrays.asList(all).containsAll(Arrays.asList(replaced))) {
            return false;
        }
        beingReplaced = replaced;
        return true;
    }

    /** Replaces the marked segments by the cleaned one. */
    public synchronized void finishReplacing(Segment cleaned) {
        List<Segment> changed = new ArrayList<>(Arrays.asList(all));
        changed.set(changed.indexOf(beingReplaced[0]), cleaned);
        changed.removeAll(Arrays.asList(beingReplaced));
        all = changed.toArray(new Segment[0]);
        beingReplaced = new Segment[0];
    }

    /** Ends a replacement without changing the segments. */
    public synchronized void abortReplacing() {
        beingReplaced = new Segment[0];
    }

    private boolean isBeingReplaced(Segment segment) {
        return Arrays.asList(beingReplaced).contains(segment);
    }
}
