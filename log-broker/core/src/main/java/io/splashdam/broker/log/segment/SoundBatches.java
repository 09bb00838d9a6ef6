package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the sound batches of damaged segment files in the order of their offsets, without indexes or digests. The files
 * may overlap, because a log can be set aside several times. Used by one thread.
 */
public final class SoundBatches implements AutoCloseable {
    private final Disk disk;
    private final long endOffset;
    private final Deque<String> waiting;
    private final List<SegmentSalvage> opened = new ArrayList<>();
    private final List<String> finished = new ArrayList<>();
    private boolean hasSkipped;
    private long gapStart;

    /**
     * Prepares to read files.
     *
     * @param paths segments and {@link AsideFiles}, by ascending base offset
     * @param endOffset the offset after the last record of the last file, or -1 if it is not known
     */
    public SoundBatches(Disk disk, List<String> paths, long endOffset) {
        this.disk = disk;
        this.endOffset = endOffset;
        waiting = new ArrayDeque<>(paths);
    }

    /** Returns the first batch with a record at or above {@code offset}, or null. Offsets must not decrease. */
    public @Nullable BatchView next(long offset) throws IOException {
        hasSkipped = false;
        BatchView first = null;
        for (int i = 0; i < opened.size() || openNext(first, offset); ) {
            SegmentSalvage file = opened.get(i);
            BatchView batch = file.next(offset);
            hasSkipped |= file.hasSkipped();
            if (batch == null) {
                opened.remove(i).close();
                finished.add(file.path());
            } else {
                if (first == null || batch.baseOffset() < first.baseOffset()) {
                    first = batch;
                    gapStart = file.gapStart();
                }
                i++;
            }
        }
        return first;
    }

    private boolean openNext(@Nullable BatchView first, long offset) throws IOException {
        if (waiting.isEmpty() || (first != null && first.baseOffset() <= Math.max(offset, baseOf(waiting.element())))) {
            return false;
        }
        String path = waiting.remove();
        long end = waiting.stream()
                .mapToLong(SoundBatches::baseOf)
                .filter(base -> base > baseOf(path))
                .findFirst()
                .orElse(endOffset);
        opened.add(new SegmentSalvage(
                disk,
                path,
                baseOf(path),
                AsideFiles.endOf(path) == AsideFiles.UNKNOWN_END ? end : AsideFiles.endOf(path)));
        return true;
    }

    private static long baseOf(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        return LogFiles.offsetOf(name.substring(0, name.indexOf('.')), "");
    }

    /** Returns whether the last call of {@link #next} has passed bytes that are no sound batch. */
    public boolean hasSkipped() {
        return hasSkipped;
    }

    /** Returns the lowest offset from which only compaction has removed records before the last batch. */
    public long gapStart() {
        return gapStart;
    }

    /** Returns the files that have been read to their ends. */
    public List<String> finished() {
        return List.copyOf(finished);
    }

    @Override
    public void close() throws IOException {
        for (SegmentSalvage each : opened) {
            each.close();
        }
    }
}
