package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.SourceRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds the places of bookmarks in a rewritten topic. Each follows the last copy of a record that preceded it. Used once. */
final class MovedBookmarks {

    private final Map<String, List<Long>> bookmarks;
    private final List<Long> start;

    /** For each partition and former offset of a bookmark, the end of the copies of the records since the previous bookmark. */
    private final List<NavigableMap<Long, Long>> endsByBookmark = new ArrayList<>();

    /** @param start where the new history begins */
    MovedBookmarks(Map<String, List<Long>> bookmarks, List<Long> start) {
        this.bookmarks = bookmarks;
        this.start = start;
        for (int partition = 0; partition < start.size(); partition++) {
            NavigableMap<Long, Long> ends = new TreeMap<>();
            for (List<Long> offsets : bookmarks.values()) {
                ends.put(offsetIn(offsets, partition), start.get(partition));
            }
            endsByBookmark.add(ends);
        }
    }

    /** A partition that was added later has no offset. */
    private static long offsetIn(List<Long> offsets, int partition) {
        return partition < offsets.size() ? offsets.get(partition) : 0;
    }

    /** Reads the new history, and returns the new offsets by the names of the bookmarks. */
    Map<String, List<Long>> in(InputTopic topic) {
        topic.read(start, topic.cluster().ends(topic.name()), this::onRecord);
        Map<String, List<Long>> moved = new TreeMap<>();
        bookmarks.forEach((name, offsets) -> moved.put(
                name,
                IntStream.range(0, start.size())
                        .mapToObj(partition -> Collections.max(endsByBookmark
                                .get(partition)
                                .headMap(offsetIn(offsets, partition), true)
                                .values()))
                        .toList()));
        return moved;
    }

    private void onRecord(long offset, SourceRecord record) {
        CopyHeader header = CopyHeader.of(record.headers());
        NavigableMap<Long, Long> ends = endsByBookmark.get(record.partition());
        Long bookmark = header == null ? null : ends.higherKey(header.formerOffset());
        if (bookmark != null) {
            ends.put(bookmark, offset + 1);
        }
    }
}
