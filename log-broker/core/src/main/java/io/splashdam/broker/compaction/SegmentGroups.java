package io.splashdam.broker.compaction;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides which adjacent segments are merged into one, so that a log that is cleaned often does not consist of many
 * small segments. Stateless.
 */
public final class SegmentGroups {
    private SegmentGroups() {}

    /**
     * Describes a range of segments that are merged, from the index {@code from} (inclusive) to {@code to} (exclusive).
     */
    public record Group(int from, int to) {}

    /**
     * Groups the segments of a log.
     *
     * @param segments the segments, the oldest first
     * @param maxBytes the setting {@code segment.bytes}: the maximum size of a group before it is cleaned
     */
    public static List<Group> of(List<CleanablePart.RolledSegment> segments, long maxBytes) {
        List<Group> groups = new ArrayList<>();
        for (int from = 0; from < segments.size(); ) {
            int to = from + 1;
            long bytes = segments.get(from).bytes();
            while (to < segments.size()
                    && bytes + segments.get(to).bytes() <= maxBytes
                    && segments.get(to).nextOffset() - segments.get(from).baseOffset() <= Integer.MAX_VALUE) {
                bytes += segments.get(to).bytes();
                to++;
            }
            groups.add(new Group(from, to));
            from = to;
        }
        return groups;
    }
}
