package io.splashdam.console.snapshot;

import java.util.ArrayList;
import java.util.List;

/** Remembers when the high watermark of a partition has passed its offsets. Used by one thread at a time. */
final class Arrivals {
    private static final int MAX_MARKS = 32;

    private final List<Mark> marks = new ArrayList<>(2);

    private record Mark(long timeMs, long highWatermark) {}

    void add(long nowMs, long highWatermark) {
        marks.removeIf(mark -> mark.highWatermark() > highWatermark || mark.timeMs() >= nowMs);
        if (isResting() && marks.getLast().highWatermark() == highWatermark) {
            marks.removeLast();
        }
        marks.add(new Mark(nowMs, highWatermark));
        if (marks.size() > MAX_MARKS) {
            marks.remove(leastUseful(nowMs));
        }
    }

    /** Returns the mark whose removal causes the smallest error, in relation to its age. */
    private int leastUseful(long nowMs) {
        int best = 1;
        double least = Double.MAX_VALUE;
        for (int i = 1; i < marks.size() - 2; i++) {
            Mark mark = marks.get(i);
            double error = Math.abs(between(marks.get(i - 1), marks.get(i + 1), mark.highWatermark()) - mark.timeMs())
                    / (double) (nowMs - mark.timeMs());
            if (error < least) {
                least = error;
                best = i;
            }
        }
        return best;
    }

    /** Returns true if nothing has arrived between the last two marks. */
    private boolean isResting() {
        int count = marks.size();
        return count > 1
                && marks.get(count - 1).highWatermark() == marks.get(count - 2).highWatermark();
    }

    boolean isGrowing() {
        return marks.size() > 1 && !isResting();
    }

    /** Returns true if the record has arrived after the first mark. */
    boolean covers(long offset) {
        return offset >= marks.get(0).highWatermark();
    }

    /** Estimates when a record below the high watermark has arrived. For an earlier one, returns the time of the first mark. */
    long timeOf(long offset) {
        for (int i = marks.size() - 2; i >= 0; i--) {
            if (marks.get(i).highWatermark() <= offset) {
                return between(marks.get(i), marks.get(i + 1), offset + 1);
            }
        }
        return marks.get(0).timeMs();
    }

    private static long between(Mark before, Mark after, long highWatermark) {
        double part = (double) (highWatermark - before.highWatermark())
                / Math.max(1, after.highWatermark() - before.highWatermark());
        return before.timeMs() + (long) (part * (after.timeMs() - before.timeMs()));
    }
}
