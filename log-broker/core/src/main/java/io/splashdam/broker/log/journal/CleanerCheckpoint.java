package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.record.CheckedText;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Stores up to which offset each log has been cleaned, in the format of Kafka's {@code cleaner-offset-checkpoint}: a
 * line with the version 0, a line with the number of entries, and a line "topic partition offset" for each entry. A
 * line with a checksum follows.
 *
 * <p>An offset that is too low only causes some records to be cleaned again. An offset that is too high could remove a
 * tombstone before the record that it deletes. The file is therefore updated before a log is truncated below its
 * offset, and before a new topic gets the name of a deleted one.
 *
 * <p>Methods are synchronized because the cleaner is not the only caller: truncating, creating and deleting a log also
 * updates the file.
 */
public final class CleanerCheckpoint {
    public static final String NAME = "cleaner-offset-checkpoint";

    private static final String PATH = LogFiles.LOGS + '/' + NAME;
    private static final String VERSION = "0";

    private final Disk disk;
    private final Supplier<Collection<PartitionLog>> logs;

    /** The offsets that the file may contain. The key is "topic partition". */
    private final Map<String, Long> onDisk = new HashMap<>();

    /** Creates the cleaner checkpoint of a data directory, without reading its file. */
    public CleanerCheckpoint(Disk disk, Supplier<Collection<PartitionLog>> logs) {
        this.disk = disk;
        this.logs = logs;
    }

    /** Loads the offsets after recovery, before anything is appended. Removes those that cannot be valid. */
    public synchronized void load() throws IOException {
        onDisk.putAll(read());
        int known = 0;
        for (PartitionLog each : logs.get()) {
            Long offset = onDisk.get(key(each.id()));
            if (offset != null && offset <= each.end().segment().baseOffset()) {
                each.cleanedTo(offset);
                known++;
            }
        }
        if (known < onDisk.size()) {
            write();
        }
    }

    /** Stores that a log has been cleaned up to {@code offset}. The cleaned segments must be on the disk. */
    public synchronized void update(PartitionLog cleaned, long offset) throws IOException {
        cleaned.cleanedTo(offset);
        write();
    }

    /** Called before a log is truncated to {@code offset}. */
    synchronized void onTruncate(PartitionLog shortened, long offset) throws IOException {
        shortened.cleanedTo(Math.min(shortened.cleanedTo(), offset));
        if (onDisk.getOrDefault(key(shortened.id()), 0L) > offset) {
            write();
        }
    }

    /** Removes the offset of a log. Called before a log with this name is created, and after one has been deleted. */
    public synchronized void remove(TopicIdPartition id) throws IOException {
        if (onDisk.containsKey(key(id))) {
            write();
        }
    }

    private void write() throws IOException {
        TreeMap<String, Long> offsets = new TreeMap<>();
        for (PartitionLog each : logs.get()) {
            if (each.cleanedTo() > 0 && !each.isDeleted()) {
                offsets.put(key(each.id()), each.cleanedTo());
            }
        }
        // During the write the file may contain the old or the new offsets, so the greater ones are assumed.
        offsets.forEach((key, offset) -> onDisk.merge(key, offset, Math::max));
        StringBuilder text =
                new StringBuilder(VERSION).append('\n').append(offsets.size()).append('\n');
        offsets.forEach(
                (key, offset) -> text.append(key).append(' ').append(offset).append('\n'));
        LogFiles.replace(disk, PATH, CheckedText.encode(text.toString()));
        disk.forceDirectory(LogFiles.LOGS);
        onDisk.clear();
        onDisk.putAll(offsets);
    }

    /** Reads the file. Returns an empty map if it does not exist or is damaged. */
    private Map<String, Long> read() throws IOException {
        Map<String, Long> offsets = new HashMap<>();
        LogFiles.readDerived(disk, PATH).lines().skip(2).forEach(line -> {
            int space = line.lastIndexOf(' ');
            offsets.put(line.substring(0, space), Long.parseLong(line.substring(space + 1)));
        });
        return offsets;
    }

    private static String key(TopicIdPartition id) {
        return id.topic() + ' ' + id.partition();
    }
}
