package io.splashdam.streams.engine.changes;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the last summary of each wanted application, in a limited amount of memory. Used by one thread at a time. */
final class KeptSummaries {
    /** Suffices for about a thousand ordinary applications. */
    static final long MAX_BYTES = 8 << 20;

    private static final int SUMMARY_BYTES = 4_096;
    private static final int NAME_BYTES = 100;

    private final Map<String, Entry> entries = new HashMap<>();
    private long bytes;
    private boolean hasOverflowed;

    /** Holds a summary with the estimated size of its objects. */
    record Entry(TopologySummary summary, long bytes) {
        /** Returns null for a deletion, and for a text that is no usable summary. */
        static @Nullable Entry parse(String id, String text) {
            long names = text.chars()
                    .filter(each -> each == ',' || each == '\n' || each == '\r')
                    .count();
            long bytes = SUMMARY_BYTES + 2L * text.length() + NAME_BYTES * names;
            if (bytes > MAX_BYTES) {
                return null;
            }
            TopologySummary summary = new TopologySummary(id, StoreDefinition.parse(text));
            return summary.isReadable() ? new Entry(summary, bytes) : null;
        }
    }

    /** Replaces the entry of an application. Null removes it. */
    void put(String id, @Nullable Entry entry) {
        Entry previous = entries.remove(id);
        bytes -= previous == null ? 0 : previous.bytes;
        if (entry == null) {
            return;
        }
        if (bytes + entry.bytes > MAX_BYTES) {
            hasOverflowed = true;
            return;
        }
        entries.put(id, entry);
        bytes += entry.bytes;
    }

    /** Returns a copy with the summaries that are still wanted. */
    KeptSummaries retaining(Predicate<TopologySummary> isWanted) {
        KeptSummaries copy = new KeptSummaries();
        copy.hasOverflowed = hasOverflowed;
        entries.forEach((id, entry) -> copy.put(id, isWanted.test(entry.summary) ? entry : null));
        return copy;
    }

    Stream<TopologySummary> summaries() {
        return entries.values().stream().map(Entry::summary);
    }

    /** Returns true if a wanted summary has been left out. */
    boolean hasOverflowed() {
        return hasOverflowed;
    }
}
