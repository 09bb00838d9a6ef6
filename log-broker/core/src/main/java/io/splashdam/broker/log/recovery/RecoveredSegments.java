package io.splashdam.broker.log.recovery;

import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.ProducerSnapshots;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.segment.AsideFiles;
import io.splashdam.broker.log.segment.Digests;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.log.segment.SegmentList;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Holds the segments of a log while {@link LogRecovery} restores it, and deletes those that it drops. Used by one thread. */
final class RecoveredSegments {
    private final LogServices services;
    private final String directory;
    private final LogConfig config;
    private final long nowMs;
    private final NavigableMap<Long, Segment> segments = new TreeMap<>();

    RecoveredSegments(LogServices services, String directory, LogConfig config, long nowMs) {
        this.services = services;
        this.directory = directory;
        this.config = config;
        this.nowMs = nowMs;
    }

    /** Adds a segment, or replaces the one with the same base offset. */
    void put(SegmentList.Entry entry) {
        segments.put(entry.baseOffset(), existing(entry));
    }

    @Nullable
    Segment get(long baseOffset) {
        return segments.get(baseOffset);
    }

    Segment existingOrNew(long baseOffset) {
        return segments.computeIfAbsent(
                baseOffset, base -> existing(new SegmentList.Entry(base, 0, Digests.NONE, Digests.NONE)));
    }

    private Segment existing(SegmentList.Entry entry) {
        return Segment.existing(services.files(), directory, entry, nowMs, services.jitterMs(config));
    }

    /** Completes a repair that was interrupted after its checkpoint. The segments would otherwise be deleted. */
    void finishSettingAside(LogDamage noted, CheckpointEntry checkpoint) throws IOException {
        long endOffset = checkpoint.offset();
        if (noted.cutOffset() == endOffset && checkpoint.position() == 0) {
            Map<Long, Segment> removed = segments.tailMap(endOffset == checkpoint.startOffset() ? 0 : endOffset);
            for (Segment each : removed.values()) {
                each.setAside(
                        Objects.requireNonNullElse(segments.higherKey(each.baseOffset()), AsideFiles.UNKNOWN_END));
            }
            removed.clear();
            new ProducerSnapshots(services.disk(), directory).deleteAfter(segments.isEmpty() ? -1 : endOffset);
            services.disk().forceDirectory(directory);
            noted.finishCut(segments.isEmpty());
        }
    }

    /** Deletes segments below the log start offset that were not deleted before the shutdown. */
    void deleteBelowStart(CheckpointEntry checkpoint) throws IOException {
        long startOffset = checkpoint.startOffset();
        long segmentBase = checkpoint.segmentBase();
        while (segments.size() > 1 && segments.higherKey(segments.firstKey()) <= startOffset) {
            services.discard(segments.pollFirstEntry().getValue());
        }
        // A follower may have crashed while it replaced its log by an empty one, which has no file yet.
        if (services.isReplicated() && startOffset == segmentBase && segments.lowerKey(segmentBase) != null) {
            services.discard(segments.pollFirstEntry().getValue());
        }
    }

    /** Deletes the segments between two base offsets, both exclusive. Returns their size in bytes. */
    long discardBetween(long fromBase, long toBase) throws IOException {
        return discard(segments.subMap(fromBase, false, toBase, false));
    }

    /** Deletes the segments after a base offset, the last one first. Returns their size in bytes. */
    long discardAfter(long baseOffset) throws IOException {
        return discard(segments.tailMap(baseOffset, false).descendingMap());
    }

    /** Deletes all segments. Returns their size in bytes. */
    long discardAll() throws IOException {
        return discard(segments);
    }

    private long discard(NavigableMap<Long, Segment> range) throws IOException {
        long bytes = 0;
        while (!range.isEmpty()) {
            Segment segment = range.pollFirstEntry().getValue();
            bytes += segment.sizeBytes();
            services.discard(segment);
        }
        return bytes;
    }

    /** Returns the segments in their order. Adds an empty active segment if there is none with this base offset. */
    Segment[] finish(long activeBase) throws IOException {
        if (!segments.containsKey(activeBase)) {
            segments.put(
                    activeBase,
                    Segment.empty(services.files(), directory, activeBase, nowMs, services.jitterMs(config)));
        }
        Segment[] all = segments.values().toArray(new Segment[0]);
        for (int i = 0; i < all.length; i++) {
            all[i].setRolled(i + 1 < all.length);
        }
        return all;
    }
}
