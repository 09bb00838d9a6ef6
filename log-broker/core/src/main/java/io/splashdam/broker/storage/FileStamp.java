package io.splashdam.broker.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds the attributes that change when a file is written or replaced. Another stamp does not prove other content.
 *
 * @param inode the inode, or -1 if the file system has none
 * @param changedNs the time of the last change (ctime), which programs cannot set. A disk without it has {@code writtenNs} here
 * @param version the ETag of an object, or empty on a disk
 */
public record FileStamp(long inode, long size, long writtenNs, long changedNs, String version) {
    private static final long FINE_GRANULARITY_MS = 100;
    private static final long COARSE_GRANULARITY_MS = 2100;

    /** Returns the stamp of an object. It has no time of change, because an object is complete from the beginning. */
    public static FileStamp ofObject(long size, Instant uploaded, String version) {
        return new FileStamp(-1, size, TimeUnit.SECONDS.toNanos(uploaded.getEpochSecond()), 0, version);
    }

    /** Returns null if there is no regular file at that path. Follows symbolic links. */
    public static @Nullable FileStamp at(Path path) throws IOException {
        try {
            return withUnixAttributes(path);
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    private static @Nullable FileStamp withUnixAttributes(Path path) throws IOException {
        try {
            Map<String, Object> found =
                    Files.readAttributes(path, "unix:ino,size,lastModifiedTime,ctime,isRegularFile");
            return Boolean.TRUE.equals(found.get("isRegularFile"))
                            && found.get("ino") instanceof Number inode
                            && found.get("size") instanceof Number size
                            && found.get("lastModifiedTime") instanceof FileTime written
                            && found.get("ctime") instanceof FileTime changed
                    ? new FileStamp(inode.longValue(), size.longValue(), nanos(written), nanos(changed), "")
                    : null;
        } catch (UnsupportedOperationException | IllegalArgumentException e) {
            // The file system does not have the attributes of Unix.
            BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
            long writtenNs = nanos(found.lastModifiedTime());
            return found.isRegularFile() ? new FileStamp(-1, found.size(), writtenNs, writtenNs, "") : null;
        }
    }

    private static long nanos(FileTime time) {
        return time.to(TimeUnit.NANOSECONDS);
    }

    /** Returns true for an object, which appears whole and never grows. */
    public boolean isObject() {
        return !version.isEmpty();
    }

    /** Returns true if the stamps are equal, or if they are those of two uploads of the same bytes. */
    public boolean isSameVersion(@Nullable FileStamp other) {
        return equals(other) || (other != null && isObject() && version.equals(other.version) && size == other.size);
    }

    public long changedMs() {
        return TimeUnit.NANOSECONDS.toMillis(changedNs);
    }

    /** Returns for how long after a change another change can get the same stamp. FAT counts in steps of two seconds. */
    public long granularityMs() {
        if (isObject()) {
            return 0;
        }
        return changedNs % TimeUnit.SECONDS.toNanos(1) == 0 ? COARSE_GRANULARITY_MS : FINE_GRANULARITY_MS;
    }
}
