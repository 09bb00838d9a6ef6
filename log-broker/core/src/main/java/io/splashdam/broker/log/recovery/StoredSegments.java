package io.splashdam.broker.log.recovery;

import io.splashdam.broker.log.Deletions;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.segment.BatchScanner;
import io.splashdam.broker.log.segment.Digests;
import io.splashdam.broker.log.segment.SegmentList;
import io.splashdam.broker.log.segment.SegmentSwap;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the segments of one log, and compares them with its {@link SegmentList} and the checkpoint. A segment that is
 * missing or too short keeps its size, so that reading it fails. Used once, by one thread.
 */
final class StoredSegments {
    private final Disk disk;
    private final String directory;
    private final FoundDamage damage;
    private final NavigableMap<Long, Integer> fileSizes = new TreeMap<>();
    private final Set<Long> transactionIndexes = new HashSet<>();
    private final NavigableMap<Long, SegmentList.Entry> listed;
    private final boolean isListDamaged;

    /** Completes or undoes what a crash has interrupted, and lists the files. */
    StoredSegments(Disk disk, String directory, FoundDamage damage) throws IOException {
        this.disk = disk;
        this.directory = directory;
        this.damage = damage;
        try {
            SegmentSwap.recover(disk, directory);
        } catch (CorruptLogException e) {
            damage.addFatal(e);
            disk.delete(directory + '/' + SegmentSwap.FILE);
        }
        List<String> names = disk.list(directory);
        for (String name : names) {
            add(name);
        }
        for (long baseOffset : transactionIndexes) {
            // Its segment was lost in a power failure, and a new one with the same base offset would use it.
            if (!fileSizes.containsKey(baseOffset)) {
                disk.delete(directory + '/' + LogFiles.name(baseOffset) + LogFiles.TXN_INDEX);
            }
        }
        listed = names.contains(SegmentList.FILE) ? SegmentList.read(disk, directory) : new TreeMap<>();
        isListDamaged = listed.isEmpty() && names.contains(SegmentList.FILE) && SegmentList.isDamaged(disk, directory);
    }

    private void add(String name) throws IOException {
        String path = directory + '/' + name;
        if (LogFiles.offsetOf(name, LogFiles.LOG) >= 0) {
            long size = disk.size(path);
            if (size > Integer.MAX_VALUE) {
                throw new CorruptLogException(path, size, "expected a segment of less than 2 GiB");
            }
            fileSizes.put(LogFiles.offsetOf(name, LogFiles.LOG), (int) size);
        } else if (LogFiles.offsetOf(name, LogFiles.TXN_INDEX) >= 0) {
            transactionIndexes.add(LogFiles.offsetOf(name, LogFiles.TXN_INDEX));
        } else if (name.endsWith(LogFiles.DELETED) || name.endsWith(LogFiles.TEMPORARY)) {
            disk.delete(path);
        }
    }

    /**
     * Returns a substitute for a lost checkpoint, with which the intact batches of the last segment are kept.
     *
     * @param isReplicated whether the leader tells the log start offset. The first segments may be lost too
     */
    CheckpointEntry guessCheckpoint(CheckpointEntry.Key key, boolean isReplicated) {
        long first = fileSizes.isEmpty() || isReplicated ? 0 : fileSizes.firstKey();
        long last = fileSizes.isEmpty() ? 0 : fileSizes.lastKey();
        return new CheckpointEntry(
                key.topicId(), key.partition(), 0, last, first, last, 0, Digests.NONE, true, Deletions.UNKNOWN);
    }

    /**
     * Returns the segments by their base offsets. Those that the checkpoint covers are described as they were written.
     */
    NavigableMap<Long, SegmentList.Entry> describe(CheckpointEntry checkpoint) throws IOException {
        NavigableMap<Long, SegmentList.Entry> all = new TreeMap<>();
        fileSizes.forEach((base, size) -> all.put(base, new SegmentList.Entry(base, size, Digests.NONE, Digests.NONE)));
        long start = checkpoint.startOffset();
        long active = checkpoint.segmentBase();
        if (start < active) {
            listed.headMap(active).values().stream()
                    .filter(each -> each.sizeBytes() > 0)
                    .forEach(each -> all.put(each.baseOffset(), each));
            Long first = all.floorKey(start);
            if (first == null || !fileSizes.containsKey(first)) {
                damage.addFatal(new CorruptLogException(
                        directory, 0, "expected the segment with offset " + start + ", but it is missing"));
            }
            for (SegmentList.Entry each :
                    List.copyOf(all.subMap(first == null ? 0 : first, active).values())) {
                all.put(each.baseOffset(), complete(each));
            }
            if (first == null) {
                all.put(start, new SegmentList.Entry(start, 1, Digests.NONE, Digests.NONE));
            }
        }
        if (checkpoint.position() > 0 && (checkpoint.offset() > start || fileSizes.containsKey(active))) {
            var covered = new SegmentList.Entry(active, checkpoint.position(), checkpoint.digest(), Digests.NONE);
            if (sizeOf(covered) < covered.sizeBytes()) {
                damage.addFatal(tooShort(covered));
            }
            all.put(active, withDigest(covered));
        }
        return all;
    }

    private SegmentList.Entry complete(SegmentList.Entry rolled) throws IOException {
        if (sizeOf(rolled) < rolled.sizeBytes()) {
            damage.add(tooShort(rolled));
        }
        return withDigest(rolled);
    }

    private int sizeOf(SegmentList.Entry segment) {
        return fileSizes.getOrDefault(segment.baseOffset(), 0);
    }

    private CorruptLogException tooShort(SegmentList.Entry segment) {
        return new CorruptLogException(
                pathOf(segment),
                sizeOf(segment),
                segment.baseOffset(),
                "expected " + segment.sizeBytes() + " bytes, but they are missing");
    }

    private String pathOf(SegmentList.Entry segment) {
        return directory + '/' + LogFiles.name(segment.baseOffset()) + LogFiles.LOG;
    }

    /** Computes a digest that was lost together with the list. */
    private SegmentList.Entry withDigest(SegmentList.Entry segment) throws IOException {
        if (segment.digest() != Digests.NONE || sizeOf(segment) == 0) {
            return segment;
        }
        try (DiskFile file = disk.openBriefly(pathOf(segment))) {
            int digest = new BatchScanner(file).digest(Digests.NONE, 0, segment.sizeBytes());
            return new SegmentList.Entry(segment.baseOffset(), segment.sizeBytes(), digest, segment.abortsDigest());
        }
    }

    String directory() {
        return directory;
    }

    /** Returns the content of the list. */
    NavigableMap<Long, SegmentList.Entry> listed() {
        return listed;
    }

    /** Returns whether a segment has a transaction index, or should have one. */
    boolean hasAborts(long baseOffset) {
        return transactionIndexes.contains(baseOffset) || abortsDigest(baseOffset) != Digests.NONE;
    }

    /** Returns false if the digests of the transaction indexes are lost, so that a damaged index could look like an empty one. */
    boolean knowsAborts() {
        return !isListDamaged;
    }

    int abortsDigest(long baseOffset) {
        SegmentList.Entry entry = listed.get(baseOffset);
        return entry == null ? Digests.NONE : entry.abortsDigest();
    }
}
