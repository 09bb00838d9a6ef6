package io.splashdam.broker.log.repair;

import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.repair.DamageSurvey.Loss;
import io.splashdam.broker.log.segment.AsideFiles;
import io.splashdam.broker.log.segment.BatchScanner;
import io.splashdam.broker.log.segment.Digests;
import io.splashdam.broker.log.segment.SegmentList;
import io.splashdam.broker.log.segment.SegmentSwap;
import io.splashdam.broker.log.segment.SoundBatches;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the damage of one log in its files. Used once. */
final class LogSurvey {
    private final Disk disk;
    private final TopicIdPartition id;
    private final String directory;
    private final CheckpointEntry checkpoint;
    private final NavigableMap<Long, Long> restorable;
    private final List<Loss> losses = new ArrayList<>();

    /** Whether a segment differs from its description, by base offset. Gaps in the others are from compaction. */
    private final NavigableMap<Long, Boolean> isChanged = new TreeMap<>();

    /** @param restorable the ranges of offsets that recovery takes from the journal */
    LogSurvey(Disk disk, TopicIdPartition id, CheckpointEntry checkpoint, NavigableMap<Long, Long> restorable) {
        this.disk = disk;
        this.id = id;
        this.checkpoint = checkpoint;
        this.restorable = restorable;
        directory = LogFiles.LOGS + '/' + id.directoryName();
    }

    /** @param endOffset the log has acknowledged all offsets below it */
    List<Loss> losses(long endOffset) throws IOException {
        try {
            SegmentSwap.recover(disk, directory);
        } catch (CorruptLogException e) {
            add(checkpoint.startOffset(), null, String.valueOf(e.getMessage()));
        }
        List<String> paths = new ArrayList<>(AsideFiles.list(disk, directory));
        for (String name : disk.list(directory)) {
            if (LogFiles.offsetOf(name, LogFiles.LOG) >= 0) {
                paths.add(directory + '/' + name);
                isChanged.put(LogFiles.offsetOf(name, LogFiles.LOG), false);
            }
        }
        Collections.sort(paths);
        compareSegments();
        long end = findGaps(paths, endOffset);
        LogDamage noted = new LogDamage(disk, directory);
        if (noted.isIncomplete()) {
            add(end, null, "later records may be missing: " + noted.reason());
        }
        long changed = isChanged.entrySet().stream()
                .filter(Map.Entry::getValue)
                .mapToLong(each -> Math.max(each.getKey(), checkpoint.startOffset()))
                .findFirst()
                .orElse(noted.offset());
        if (changed != LogDamage.NONE
                && (losses.isEmpty() || !isSameSegment(changed, losses.get(0).from()))) {
            add(changed, 0L, "damage that can be corrected");
        }
        return losses;
    }

    private boolean isSameSegment(long offset, long other) {
        return Objects.equals(isChanged.floorKey(offset), isChanged.floorKey(other)) || other < offset;
    }

    private void compareSegments() throws IOException {
        var described = SegmentList.read(disk, directory).headMap(checkpoint.segmentBase(), false);
        List<SegmentList.Entry> entries = new ArrayList<>(described.values());
        entries.add(new SegmentList.Entry(checkpoint.segmentBase(), checkpoint.position(), checkpoint.digest(), 0));
        for (SegmentList.Entry each : entries) {
            if (each.sizeBytes() > 0) {
                isChanged.put(each.baseOffset(), differs(each));
            }
        }
        Long first = isChanged.floorKey(checkpoint.startOffset());
        if (first != null) {
            isChanged.headMap(first).clear();
        }
        if (checkpoint.startOffset() == checkpoint.offset()) {
            isChanged.replaceAll((base, any) -> false);
        } else if (first == null) {
            isChanged.put(checkpoint.startOffset(), true);
        }
    }

    private boolean differs(SegmentList.Entry segment) throws IOException {
        String path = directory + '/' + LogFiles.name(segment.baseOffset()) + LogFiles.LOG;
        if (disk.size(path) < segment.sizeBytes()) {
            return true;
        }
        try (DiskFile file = disk.open(path)) {
            return segment.digest() != Digests.NONE
                    && segment.digest() != new BatchScanner(file).digest(Digests.NONE, 0, segment.sizeBytes());
        }
    }

    /** Returns the offset after the last sound batch, but at least {@code endOffset}. */
    private long findGaps(List<String> paths, long endOffset) throws IOException {
        long offset = checkpoint.startOffset();
        try (var batches = new SoundBatches(disk, paths, endOffset)) {
            for (BatchView batch = batches.next(offset); batch != null; batch = batches.next(offset)) {
                if (batch.baseOffset() > offset
                        && (batches.hasSkipped() || isInChangedSegment(offset, batch.baseOffset()))) {
                    addGap(offset, batch.baseOffset());
                }
                offset = batch.nextOffset();
            }
        }
        addGap(offset, endOffset);
        return Math.max(offset, endOffset);
    }

    private boolean isInChangedSegment(long from, long to) {
        return isChanged
                .subMap(Objects.requireNonNullElse(isChanged.floorKey(from), from), to)
                .containsValue(true);
    }

    private void addGap(long from, long to) {
        long offset = from;
        while (offset < to) {
            Map.Entry<Long, Long> restored = restorable.floorEntry(offset);
            if (restored != null && restored.getValue() > offset) {
                offset = restored.getValue();
            } else {
                long end = Math.min(to, Objects.requireNonNullElse(restorable.higherKey(offset), to));
                add(offset, end - offset, "batches are damaged or missing");
                offset = end;
            }
        }
    }

    private void add(long from, @Nullable Long offsets, String reason) {
        losses.add(new Loss(id.topic(), id.partition(), from, offsets, reason));
    }
}
