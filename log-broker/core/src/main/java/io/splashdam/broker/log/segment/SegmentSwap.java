package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.record.CheckedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * Replaces segments by a cleaned one. After a crash at any step, either all old segments are in place or the new one.
 *
 * <pre>
 *   1. force B.log.cleaned
 *   2. write and force the file segment-swap: from here on the new segment is valid
 *   3. rename the old segments B.log, C.log … and delete their indexes
 *   4. rename B.log.cleaned to B.log, force the directory
 *   5. update the {@link SegmentList}, and delete segment-swap
 * </pre>
 *
 * <p>If {@code segment-swap} exists at the next start, recovery completes the swap. Otherwise it deletes files that end
 * in {@code .cleaned}.
 *
 * @param baseOffsets the base offsets of the old segments. The new segment has the first one
 * @param cleaned the new segment
 */
public record SegmentSwap(String directory, List<Long> baseOffsets, SegmentList.Entry cleaned) {
    public static final String FILE = "segment-swap";

    private String path(long baseOffset) {
        return directory + '/' + LogFiles.name(baseOffset);
    }

    private String target() {
        return path(baseOffsets.get(0)) + LogFiles.LOG;
    }

    private String manifest() {
        return directory + '/' + FILE;
    }

    /** Writes the decision under a temporary name. If this fails, nothing has changed. */
    public void decide(Disk disk) throws IOException {
        // The decision relies on the new segment's name, so this must be on the disk first.
        disk.forceDirectory(directory);
        LogFiles.writeAt(disk, manifest() + LogFiles.TEMPORARY, 0, encode(), true);
    }

    /**
     * Makes the decision valid by renaming its file. If this fails, it is not known whether the decision is on the
     * disk, so only a restart can continue.
     */
    public void publish(Disk disk) throws IOException {
        disk.rename(manifest() + LogFiles.TEMPORARY, manifest());
        disk.forceDirectory(directory);
    }

    /** Gives the new segment its final name. The old segments must have been renamed before. */
    public void finish(Disk disk) throws IOException {
        for (long baseOffset : baseOffsets.subList(1, baseOffsets.size())) {
            disk.delete(path(baseOffset) + LogFiles.SNAPSHOT);
            disk.delete(path(baseOffset) + LogFiles.TXN_INDEX);
        }
        String transactions = path(baseOffsets.get(0)) + LogFiles.TXN_INDEX;
        if (disk.exists(transactions + LogFiles.CLEANED)) {
            disk.rename(transactions + LogFiles.CLEANED, transactions);
        }
        if (disk.exists(target() + LogFiles.CLEANED)) {
            disk.rename(target() + LogFiles.CLEANED, target());
        }
        disk.forceDirectory(directory);
        Map<Long, SegmentList.Entry> listed = SegmentList.read(disk, directory);
        listed.keySet().removeAll(baseOffsets);
        listed.put(cleaned.baseOffset(), cleaned);
        SegmentList.write(disk, directory, listed.values());
        disk.delete(manifest());
        // Without this force, a later segment with the base offset of an old one could be deleted after a crash.
        disk.forceDirectory(directory);
    }

    private ByteBuffer encode() {
        StringBuilder text = new StringBuilder(cleaned.encode());
        baseOffsets.forEach(each -> text.append(each).append('\n'));
        return CheckedText.encode(text.toString());
    }

    private static SegmentSwap decode(String directory, ByteBuffer bytes) throws CorruptLogException {
        String text = CheckedText.decode(bytes);
        if (text == null) {
            throw new CorruptLogException(directory + '/' + FILE, 0, "the checksum does not match");
        }
        List<String> lines = text.lines().toList();
        return new SegmentSwap(
                directory, lines.stream().skip(1).map(Long::valueOf).toList(), SegmentList.Entry.decode(lines.get(0)));
    }

    /**
     * Finishes a swap that was interrupted after the decision, and deletes the files of one that was not decided.
     * Called at startup, before the segments are opened.
     */
    public static void recover(Disk disk, String directory) throws IOException {
        List<String> names = disk.list(directory);
        if (names.contains(FILE)) {
            decode(directory, LogFiles.read(disk, directory + '/' + FILE)).redo(disk);
        }
        for (String name : names) {
            if (name.endsWith(LogFiles.CLEANED) && disk.exists(directory + '/' + name)) {
                disk.delete(directory + '/' + name);
            }
        }
    }

    private void redo(Disk disk) throws IOException {
        boolean isRenamed = !disk.exists(target() + LogFiles.CLEANED);
        long found = disk.size(isRenamed ? target() : target() + LogFiles.CLEANED);
        if (found != cleaned.sizeBytes()) {
            throw new CorruptLogException(
                    target(),
                    found,
                    "expected a compacted segment of " + cleaned.sizeBytes() + " bytes, as " + FILE + " says");
        }
        for (long baseOffset : baseOffsets) {
            if (baseOffset != baseOffsets.get(0)) {
                disk.delete(path(baseOffset) + LogFiles.LOG);
            }
            new IndexFiles(disk, path(baseOffset), baseOffset).delete();
        }
        finish(disk);
    }
}
