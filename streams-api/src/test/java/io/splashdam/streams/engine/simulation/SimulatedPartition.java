package io.splashdam.streams.engine.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Holds the records and transaction markers of one partition. Each of them takes an offset. */
final class SimulatedPartition {
    /** Contains null for markers and aborted records. */
    private final List<Message> entries = new ArrayList<>();

    /** The offsets of the records of each open transaction. */
    private final Map<Object, List<Integer>> open = new LinkedHashMap<>();

    private long logStartOffset;

    void append(Message message) {
        entries.add(message);
    }

    void append(Object transaction, Message message) {
        open.computeIfAbsent(transaction, any -> new ArrayList<>()).add(entries.size());
        entries.add(message);
    }

    void appendMarker(Object transaction, boolean isCommit) {
        List<Integer> offsets = open.remove(transaction);
        if (!isCommit) {
            offsets.forEach(offset -> entries.set(offset, null));
        }
        entries.add(null);
    }

    void deleteBefore(long offset) {
        logStartOffset = Math.max(logStartOffset, offset);
    }

    /** Returns null if the offset belongs to a marker or an aborted record. */
    Message read(long offset) {
        if (offset < logStartOffset) {
            throw new AssertionError("Expected no read before offset " + logStartOffset + ", but found " + offset);
        }
        return entries.get((int) offset);
    }

    /** Returns the committed records from an offset on. */
    List<Message> recordsFrom(long offset) {
        return entries.subList((int) offset, (int) Math.max(offset, lastStableOffset())).stream()
                .filter(Objects::nonNull)
                .toList();
    }

    long logStartOffset() {
        return logStartOffset;
    }

    long lastStableOffset() {
        return open.isEmpty() ? entries.size() : open.values().iterator().next().get(0);
    }

    long logEndOffset() {
        return entries.size();
    }
}
