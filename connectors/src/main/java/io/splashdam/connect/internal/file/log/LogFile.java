package io.splashdam.connect.internal.file.log;

import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.connect.internal.file.read.TextFile;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A regular file as it was found in a directory.
 *
 * @param inode the inode, or -1 if the file system has none
 * @param written the time of the last modification
 */
record LogFile(Path path, long inode, long size, FileTime written) {
    private static final int GZIP_HEADER_BYTES = 10;

    private static final Comparator<LogFile> BY_NAME =
            Comparator.comparing(file -> file.path().getFileName().toString(), RotatedNames::compareAge);

    /**
     * Sorts the rotated files of a log in the order in which their lines were written. This is the order of their
     * modification times, except that Logback and Log4j 2 give a file the time of its compression. The next file can
     * have an earlier time until it is compressed too.
     */
    static List<LogFile> oldestFirst(List<LogFile> files) {
        Comparator<LogFile> byTime = Comparator.comparing(LogFile::written).thenComparing(BY_NAME);
        LogFile compressed =
                files.stream().filter(LogFile::hasGzipName).max(byTime).orElse(null);
        Map<Boolean, List<LogFile>> isLater = files.stream()
                .sorted(byTime)
                .collect(Collectors.partitioningBy(
                        file -> compressed != null && !file.hasGzipName() && BY_NAME.compare(file, compressed) > 0));
        return Stream.of(false, true)
                .flatMap(later -> isLater.getOrDefault(later, List.of()).stream())
                .toList();
    }

    /** Returns null when there is no regular file at that path. Follows symbolic links. */
    static @Nullable LogFile at(Path path) throws IOException {
        try {
            // A single system call ensures that all values belong to the same file.
            Map<String, Object> attributes = Files.readAttributes(path, "unix:ino,size,lastModifiedTime,isRegularFile");
            boolean isRegularFile = Boolean.TRUE.equals(attributes.get("isRegularFile"));
            return isRegularFile
                            && attributes.get("ino") instanceof Number inode
                            && attributes.get("size") instanceof Number size
                            && attributes.get("lastModifiedTime") instanceof FileTime written
                    ? new LogFile(path, inode.longValue(), size.longValue(), written)
                    : null;
        } catch (NoSuchFileException e) {
            return null;
        } catch (UnsupportedOperationException | IllegalArgumentException e) {
            // The file system has no inodes.
            return Files.exists(path) ? withoutInode(path) : null;
        }
    }

    private static @Nullable LogFile withoutInode(Path path) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
        return attributes.isRegularFile()
                ? new LogFile(path, -1, attributes.size(), attributes.lastModifiedTime())
                : null;
    }

    /** Returns the inode, or a hash of the path if the file system has no inodes. */
    long id() {
        return inode != -1 ? inode : path.hashCode();
    }

    boolean isSameFile(@Nullable LogFile other) {
        return other != null && id() == other.id();
    }

    boolean hasGzipName() {
        return path.toString().endsWith(".gz");
    }

    /** Returns false for an empty file, and for a gzip file of which at most the header has been written. */
    boolean hasContent() {
        return size > (hasGzipName() ? GZIP_HEADER_BYTES : 0);
    }

    /**
     * Opens this file.
     *
     * @throws RetriableFailure if it is no longer at its path
     */
    TextFile open() throws IOException {
        TextFile content = TextFile.open(new DiskLocation(path));
        try {
            if (!isSameFile(at(path))) {
                throw new RetriableFailure(path + " was renamed", null);
            }
            return content;
        } catch (IOException e) {
            content.close();
            throw e;
        }
    }
}
