package io.splashdam.broker.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Names a file or a folder, on a disk or in a bucket. It need not exist. Immutable.
 *
 * <p>An object that {@link #list} has returned stands for the version that was listed. Its {@link #stamp} needs no request, and for
 * reading and moving, it is gone when another version has replaced it. Each operation can throw an {@link UnavailableException}.
 */
public interface Location {
    int ANY_DEPTH = Integer.MAX_VALUE;

    /**
     * Returns the location of a local path, or of one such as {@code Path.of("s3://bucket/prefix")}. Does not access it.
     *
     * @throws IllegalArgumentException if the path has another scheme, or the module for buckets is missing
     */
    static Location of(Path path) {
        return Schemes.locate(path);
    }

    /** Does the same as {@link #of(Path)} for a text. Windows has no path for {@code s3://bucket/prefix}. */
    static Location of(String pathOrUrl) {
        return of(Schemes.path(pathOrUrl));
    }

    /** Returns the path on the disk, or null in a bucket. */
    @Nullable
    Path diskPath();

    /** Returns the last name of the path. */
    String name();

    Location parent();

    /** Returns a location below this one. Slashes separate the names. */
    Location resolve(String relative);

    /** Returns the location on the same storage whose {@link #normalized} text is given. */
    Location parse(String text);

    /** Returns the path without redundant names. It is relative if this location is. */
    String normalized();

    /** Returns the argument of {@link #resolve} that leads from a folder to this location, or null if this location is outside of it. */
    @Nullable
    String relativeTo(Location folder);

    /** Returns true for an existing directory, for a prefix of existing objects, and for a whole bucket. */
    boolean isFolder() throws IOException;

    /** Returns null if there is no regular file. Follows symbolic links. */
    @Nullable
    FileStamp stamp() throws IOException;

    /** Returns when an existing file was written, by the clock of its storage. */
    long writtenMs() throws IOException;

    /**
     * Returns the files and folders below this folder, in any order, or nothing if it does not exist.
     *
     * @param maxDepth 1 for only the entries of this folder. {@link #ANY_DEPTH} does not follow links, which can form a cycle
     * @param isEntered returns false for a folder whose content is left out
     */
    List<Location> list(int maxDepth, Predicate<Location> isEntered) throws IOException;

    /**
     * Opens a file for reading that mostly goes forward.
     *
     * @throws NoSuchFileException if the file is gone. The reads of an object can throw it too
     */
    SeekableByteChannel open() throws IOException;

    /** Opens a file for reading in any order. An object is first copied to a temporary file. */
    FileChannel openOnDisk() throws IOException;

    /** Begins a file, which replaces an existing one when it is published. Creates the missing folders. */
    Upload create() throws IOException;

    /** Copies a file, with a hard link or within the server if possible. Neither file may then be changed in place. */
    default void copyTo(Location target) throws IOException {
        try (InputStream in = newInputStream();
                Upload copy = target.create()) {
            in.transferTo(copy);
            copy.publish();
        }
    }

    /** Moves a file within its storage, and creates the missing folders. After a crash, an object can be in both places. */
    void moveTo(Location target) throws IOException;

    /** Deletes a file or an empty directory, if it exists. */
    void delete() throws IOException;

    /** Makes the names in an existing folder durable. A bucket does that with each change. */
    void force() throws IOException;

    default boolean isFile() throws IOException {
        return stamp() != null;
    }

    default boolean exists() throws IOException {
        return isFile() || isFolder();
    }

    /** Returns the files and folders directly in this folder. */
    default List<Location> list() throws IOException {
        return list(1, folder -> false);
    }

    default InputStream newInputStream() throws IOException {
        return Channels.newInputStream(open());
    }

    /** Returns the content of a small file, or null if it does not exist. */
    default byte @Nullable [] read() throws IOException {
        try (InputStream in = newInputStream()) {
            return in.readAllBytes();
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** Replaces a small file atomically. Its content and its name are durable when the method returns. */
    default void write(byte[] content) throws IOException {
        try (Upload upload = create()) {
            upload.write(content);
            upload.publish();
        }
        parent().force();
    }
}
