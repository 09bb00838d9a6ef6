package io.splashdam.broker.log;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.observe.EventLine;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the directories of logs, and logs each removal. A log is only deleted for a known reason. Otherwise the
 * metadata may have lost it, so it is moved to {@code set-aside/TIME/} and deleted later. Thread-safe.
 */
public final class LogRemoval {
    /** The directory with the logs that were set aside. */
    public static final String SET_ASIDE = "set-aside";

    private static final Logger log = LoggerFactory.getLogger(LogRemoval.class);

    private final Disk disk;
    private final InstantSource clock;
    private volatile int setAsideCount;

    /** Says why a log is deleted. */
    public enum Reason {
        /** The metadata has recorded the deletion of its topic. */
        TOPIC_DELETED,
        /** The metadata has recorded that its partition was assigned to other brokers. */
        REPLICA_MOVED,
        /** It is new and empty, and another log of its topic could not be created. */
        CREATION_FAILED,
        /** A crash has interrupted its deletion. */
        DELETION_RESUMED,
        /** It was set aside longer ago than {@code log.set.aside.retention.ms}. */
        SET_ASIDE_EXPIRED
    }

    /** Looks up why the metadata no longer assigns a log to this node. */
    public interface Reasons {
        /** Returns the reason, or null if the metadata has no record of one. */
        @Nullable
        Reason of(UUID topicId, int partition) throws IOException;
    }

    /** Creates the object for a data directory. */
    public LogRemoval(Disk disk, InstantSource clock) {
        this.disk = disk;
        this.clock = clock;
    }

    /** Deletes the directory of a log that is not open, or sets it aside if no reason is known. */
    public void remove(String directory, UUID owner, Reasons reasons) throws IOException {
        Reason reason = reasons.of(owner, Integer.parseInt(directory.substring(directory.lastIndexOf('-') + 1)));
        if (reason == null) {
            setAside(directory);
        } else {
            // Renamed first, because a new log would take over the segments that a crash leaves without an owner.
            String renamed = PartitionMetadata.renameDeleted(disk, directory, owner);
            delete(renamed, directory, reason);
        }
    }

    /**
     * Deletes a directory that no log can use any more.
     *
     * @param name the path under which the operator knows it
     */
    public void delete(String directory, String name, Reason reason) throws IOException {
        log.info(EventLine.of("log.deleted")
                .with("directory", name)
                .with("reason", reason.name().toLowerCase(Locale.ROOT))
                .toString());
        try {
            disk.deleteTree(directory);
        } catch (FileSystemException e) {
            // On Windows, an open file can prevent the deletion. The directory of a deleted log is in nobody's way.
            if (!directory.endsWith(PartitionMetadata.DELETED)) {
                throw e;
            }
            log.warn("{} cannot be deleted, so the next start deletes it: {}", directory, FailureText.of(e));
        }
    }

    /** Sets aside what a new log would overwrite in its directory, if there is anything. */
    public void makeRoom(String directory, UUID topicId) throws IOException {
        if (!disk.exists(directory)) {
            return;
        }
        UUID owner = PartitionMetadata.read(disk, directory);
        boolean isUsed = owner != null && !owner.equals(topicId);
        for (String name : disk.list(directory)) {
            isUsed |= name.endsWith(LogFiles.LOG) && disk.size(directory + '/' + name) > 0;
        }
        if (isUsed) {
            setAside(directory);
        }
    }

    // Synchronized with the expiration, which runs on another thread and deletes empty parents.
    private synchronized void setAside(String directory) throws IOException {
        String name = directory.substring(directory.lastIndexOf('/'));
        Instant time = clock.instant();
        while (disk.exists(parentAt(time) + name)) {
            time = time.plusSeconds(1);
        }
        String parent = parentAt(time);
        disk.createDirectories(parent);
        disk.forceDirectory(SET_ASIDE);
        disk.forceDirectory("");
        disk.rename(directory, parent + name);
        disk.forceDirectory(parent);
        disk.forceDirectory(LogFiles.LOGS);
        setAsideCount++;
        log.warn(EventLine.of("log.set.aside")
                .with("directory", directory)
                .with("to", parent + name)
                .with("reason", "the metadata does not know this log; splashdam restore-log copies it to a topic")
                .toString());
    }

    private static String parentAt(Instant time) {
        return SET_ASIDE + '/' + timeFormat().format(time);
    }

    /** Not a constant, because most starts do not need its classes. */
    private static DateTimeFormatter timeFormat() {
        return DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    }

    /** Deletes the logs that were set aside more than {@code retentionMs} ago, or none if that is negative. */
    public synchronized void expire(long retentionMs, long nowMs) {
        try {
            setAsideCount = deleteExpired(retentionMs, nowMs);
        } catch (IOException e) {
            log.warn("Logs in {} cannot be deleted: {}", SET_ASIDE, FailureText.of(e));
        }
    }

    /** Returns the number of logs that remain. */
    private int deleteExpired(long retentionMs, long nowMs) throws IOException {
        int kept = 0;
        for (String time : disk.list(SET_ASIDE)) {
            String parent = SET_ASIDE + '/' + time;
            List<String> names = disk.list(parent);
            if (retentionMs < 0 || ageMs(time, nowMs) <= retentionMs) {
                kept += names.size();
                continue;
            }
            for (String name : names) {
                delete(parent + '/' + name, parent + '/' + name, Reason.SET_ASIDE_EXPIRED);
            }
            disk.deleteTree(parent);
        }
        return kept;
    }

    /** A directory that an operator has renamed does not age. */
    private long ageMs(String time, long nowMs) {
        try {
            return nowMs - timeFormat().parse(time, Instant::from).toEpochMilli();
        } catch (DateTimeParseException e) {
            return -1;
        }
    }

    /** Returns the number of logs that are set aside, as of the last {@link #expire}. Does not use the disk. */
    public int setAsideCount() {
        return setAsideCount;
    }
}
