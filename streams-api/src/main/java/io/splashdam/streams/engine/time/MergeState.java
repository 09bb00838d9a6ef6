package io.splashdam.streams.engine.time;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the offset of a partition is committed with, so that the order survives a restart. The numbers are differences,
 * because the metadata of an offset is small.
 *
 * <pre>
 *   count frontier*  ( writer  next-row  logical-time )*
 * </pre>
 *
 * @param frontier no later result of the task precedes this position
 * @param writers the progress of those writers that the offset does not describe
 */
public record MergeState(Position frontier, SortedMap<Long, Progress> writers) {
    /** Says that the records of a writer have been processed up to a row (exclusive), and their logical time. */
    public record Progress(long nextRow, long logicalTimeMs) {}

    /** Returns no numbers if there is nothing to keep. */
    public List<Long> encode() {
        List<Long> numbers = new ArrayList<>();
        if (frontier.length() == 0 && writers.isEmpty()) {
            return numbers;
        }
        numbers.add((long) frontier.length());
        for (int i = 0; i < frontier.length(); i++) {
            numbers.add(frontier.number(i));
        }
        long previous = 0;
        Progress before = new Progress(0, 0);
        for (var each : writers.entrySet()) {
            numbers.add(each.getKey() - previous);
            numbers.add(each.getValue().nextRow - before.nextRow);
            numbers.add(each.getValue().logicalTimeMs - before.logicalTimeMs);
            previous = each.getKey();
            before = each.getValue();
        }
        return numbers;
    }

    public static MergeState decode(List<Long> numbers) {
        Iterator<Long> next = numbers.iterator();
        Position frontier = new Position();
        for (long left = next.hasNext() ? next.next() : 0; left > 0; left--) {
            frontier.append(next.next());
        }
        SortedMap<Long, Progress> writers = new TreeMap<>();
        long writer = 0;
        Progress progress = new Progress(0, 0);
        while (next.hasNext()) {
            writer += next.next();
            progress = new Progress(progress.nextRow + next.next(), progress.logicalTimeMs + next.next());
            writers.put(writer, progress);
        }
        return new MergeState(frontier, writers);
    }
}
