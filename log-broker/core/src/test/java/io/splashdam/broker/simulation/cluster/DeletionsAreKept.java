package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that a replica which lacks a tombstone or a transaction marker has none of the records that it refers to. */
final class DeletionsAreKept implements Invariant {
    @Override
    public @Nullable String findViolation(Observation seen) throws IOException {
        if (!seen.history().mayExpire() && !seen.replica().log().config().compact()) {
            return null;
        }
        Map<Long, BatchView> copies = new HashMap<>();
        seen.batches().forEach(each -> copies.put(each.baseOffset(), each));
        Set<Long> markers = new HashSet<>();
        Map<ByteBuffer, Long> tombstones = new HashMap<>();
        long end = seen.replica().highWatermark();
        for (BatchView original :
                seen.committed().batches().subMap(seen.from(), end).values()) {
            BatchView copy = copies.get(original.baseOffset());
            if (original.nextOffset() > end || copy != null && copy.count() == original.count()) {
                continue;
            }
            if (original.isControl()) {
                markers.add(original.baseOffset());
                continue;
            }
            for (Batches.Entry record : Batches.records(original)) {
                if (record.value() == null
                        && (copy == null || !Batches.records(copy).contains(record))
                        && !seen.committed().isObsolete(original, record)) {
                    tombstones.put(record.key(), record.offset());
                }
            }
        }
        return markers.isEmpty() && tombstones.isEmpty() ? null : findOrphan(seen, markers, tombstones);
    }

    private static @Nullable String findOrphan(Observation seen, Set<Long> markers, Map<ByteBuffer, Long> tombstones)
            throws IOException {
        long start = seen.replica().startOffset();
        for (BatchView batch :
                Batches.read(seen.replica().log(), start, seen.replica().highWatermark())) {
            BatchView marker = seen.committed().markerOf(batch);
            if (marker != null && batch.count() > 0 && markers.contains(marker.baseOffset())) {
                return "has " + batch + ", but not its marker at offset " + marker.baseOffset();
            }
            for (Batches.Entry record : Batches.records(batch)) {
                long tombstone = tombstones.getOrDefault(record.key(), -1L);
                if (record.offset() >= start && record.offset() < tombstone && record.value() != null) {
                    return "has the record at offset " + record.offset() + ", but not its tombstone at " + tombstone;
                }
            }
        }
        return null;
    }
}
