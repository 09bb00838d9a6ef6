package io.splashdam.pipeline.internal.move;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Decides which offsets the records of a partition get in its copy. The last record that all readers have processed keeps its offset, and
 * so does everything after it. The earlier records move up, and close the gaps between them. Pure, and used by one thread.
 *
 * <pre>
 *   offset     0 1 2 3 4 5 6 7 8 9
 *   original   a b . c . d . e . f      the readers have committed offset 7
 *   copy           a b c d . e . f
 * </pre>
 *
 * It needs one bit of heap for each offset before the first unread one, except in long gaps.
 */
final class Placement {
    private static final int PAGE_OFFSETS = 4096;

    private final long beginning;
    private final long firstUnread;
    private final long end;

    /** The offsets of the records before {@link #firstUnread}, by the number of their page. */
    private final NavigableMap<Long, Page> pages = new TreeMap<>();

    private long processedRecords;

    /** The first record that keeps its offset, or the end offset if there is none. */
    private long firstKept;

    /** Has a bit for each offset of a record. */
    private static final class Page {
        final long earlierRecords;
        final long[] words = new long[PAGE_OFFSETS / Long.SIZE];

        Page(long earlierRecords) {
            this.earlierRecords = earlierRecords;
        }

        long recordsBefore(long index) {
            long count = earlierRecords;
            for (int word = 0; word < words.length && index > (long) word * Long.SIZE; word++) {
                long bits = index - (long) word * Long.SIZE;
                count += Long.bitCount(bits >= Long.SIZE ? words[word] : words[word] & ((1L << bits) - 1));
            }
            return count;
        }
    }

    /** @param firstUnread the lowest offset at which a reader continues */
    Placement(long beginning, long firstUnread, long end) {
        this.beginning = beginning;
        this.firstUnread = firstUnread;
        this.end = end;
        this.firstKept = end;
    }

    /** Called for each record, in the order of the offsets. */
    void add(long offset) {
        if (offset < firstUnread) {
            Page page = pages.computeIfAbsent(offset / PAGE_OFFSETS, any -> new Page(processedRecords));
            page.words[(int) (offset % PAGE_OFFSETS / Long.SIZE)] |= 1L << (offset % Long.SIZE);
            processedRecords++;
            firstKept = offset;
        } else {
            firstKept = Math.min(firstKept, offset);
        }
    }

    /** Returns the log start offset of the original. */
    long originalBeginning() {
        return beginning;
    }

    /** Returns the log start offset of the copy. */
    long beginning() {
        return firstKept - Math.max(0, processedRecords - 1);
    }

    /** Returns the end offset of both. */
    long end() {
        return end;
    }

    /** Translates the offset of a record, or a place between records. An offset whose record has been deleted stays before the beginning. */
    long of(long offset) {
        if (offset < beginning || offset >= firstKept) {
            return offset;
        }
        Map.Entry<Long, Page> page = pages.floorEntry(offset / PAGE_OFFSETS);
        return beginning() + (page == null ? 0 : page.getValue().recordsBefore(offset - page.getKey() * PAGE_OFFSETS));
    }
}
