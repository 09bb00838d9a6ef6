package io.splashdam.streams.engine.time;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the offset of a partition is committed with: for the tasks behind its task, and for the next run. The progress of
 * the writers is stored as differences, because the metadata of an offset is small.
 *
 * <pre>
 *   count frontier*  count ( topic watermark idle held )*  ( writer next-row logical-time )*
 * </pre>
 *
 * @param frontier no later result of the task precedes this position
 * @param times the times of the task's outputs, by {@link WriterTime#key}
 * @param writers the progress of those writers of the partition that the offset does not describe
 */
public record MergeState(Position frontier, Map<Long, WriterTime> times, SortedMap<Long, Progress> writers) {
    public static final MergeState NONE = decode(List.of());

    /** Says that the records of a writer have been processed up to a row (exclusive), and their logical time. */
    public record Progress(long nextRow, long logicalTimeMs) {}

    /** Returns no numbers if there is nothing to keep. */
    public List<Long> encode() {
        List<Long> numbers = new ArrayList<>();
        if (frontier.length() == 0 && times.isEmpty() && writers.isEmpty()) {
            return numbers;
        }
        numbers.add((long) frontier.length());
        for (int i = 0; i < frontier.length(); i++) {
            numbers.add(frontier.number(i));
        }
        numbers.add((long) times.size());
        times.forEach((topic, time) -> numbers.addAll(
                List.of(topic, time.watermarkMs(), time.isIdle() ? 1L : 0L, Stamp.encodeHeld(time.heldMs()))));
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
        Map<Long, WriterTime> times = new TreeMap<>();
        for (long left = next.hasNext() ? next.next() : 0; left > 0; left--) {
            times.put(next.next(), new WriterTime(next.next(), next.next() != 0, Stamp.decodeHeld(next.next())));
        }
        SortedMap<Long, Progress> writers = new TreeMap<>();
        long writer = 0;
        Progress progress = new Progress(0, 0);
        while (next.hasNext()) {
            writer += next.next();
            progress = new Progress(progress.nextRow + next.next(), progress.logicalTimeMs + next.next());
            writers.put(writer, progress);
        }
        return new MergeState(frontier, times, writers);
    }
}
