package io.splashdam.broker.storage;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A location in a file system. Its {@code toString} is that of its path. */
public record DiskLocation(Path path) implements Location {
    /** Ends the name of a file until it is published. A crash can leave such a file behind. */
    public static final String TEMPORARY = ".tmp";

    /** Opens an empty file in {@code java.io.tmpdir}. On Unix, it has no name, so that a killed process leaves nothing behind. */
    public static FileChannel openTemporaryFile() throws IOException {
        return FileChannel.open(
                Files.createTempFile("splashdam-", TEMPORARY),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    @Override
    public Path diskPath() {
        return path;
    }

    @Override
    public String name() {
        return String.valueOf(path.getFileName());
    }

    @Override
    public DiskLocation parent() {
        Path parent = path.getParent();
        return new DiskLocation(parent == null ? path.resolveSibling(".") : parent);
    }

    @Override
    public Location resolve(String relative) {
        return new DiskLocation(path.resolve(relative));
    }

    @Override
    public Location parse(String text) {
        return new DiskLocation(path.getFileSystem().getPath(text));
    }

    @Override
    public String normalized() {
        return path.normalize().toString();
    }

    @Override
    public @Nullable String relativeTo(Location folder) {
        if (!(folder instanceof DiskLocation other)) {
            return null;
        }
        Path inner = path.toAbsolutePath().normalize();
        Path outer = other.path.toAbsolutePath().normalize();
        String separator = path.getFileSystem().getSeparator();
        return inner.startsWith(outer) ? outer.relativize(inner).toString().replace(separator, "/") : null;
    }

    @Override
    public boolean isFolder() {
        return Files.isDirectory(path);
    }

    @Override
    public boolean isFile() {
        return Files.isRegularFile(path);
    }

    @Override
    public @Nullable FileStamp stamp() throws IOException {
        return FileStamp.at(path);
    }

    @Override
    public long writtenMs() throws IOException {
        return Files.getLastModifiedTime(path).toMillis();
    }

    @Override
    public List<Location> list(int maxDepth, Predicate<Location> isEntered) throws IOException {
        List<Location> found = new ArrayList<>();
        for (Path entry : entries()) {
            Location location = new DiskLocation(entry);
            found.add(location);
            if (maxDepth > 1 && isEntered.test(location) && isSearched(entry, maxDepth)) {
                found.addAll(location.list(maxDepth == ANY_DEPTH ? ANY_DEPTH : maxDepth - 1, isEntered));
            }
        }
        return found;
    }

    private static boolean isSearched(Path entry, int maxDepth) {
        return maxDepth == ANY_DEPTH ? Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) : Files.isDirectory(entry);
    }

    private List<Path> entries() throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(path)) {
            paths.forEach(entries::add);
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return entries;
    }

    @Override
    public SeekableByteChannel open() throws IOException {
        return openOnDisk();
    }

    @Override
    public FileChannel openOnDisk() throws IOException {
        return FileChannel.open(path, StandardOpenOption.READ);
    }

    /**
     * Reads a range of a file into the beginning of an array. An interrupt does not make it fail, and other threads can delete the file
     * meanwhile, also on Windows.
     *
     * @throws EOFException if the file is shorter
     */
    public void readFully(long position, byte[] into, int length) throws IOException {
        try (var in = new DataInputStream(Files.newInputStream(path))) {
            in.skipNBytes(position);
            in.readFully(into, 0, length);
        }
    }

    @Override
    public Upload create() throws IOException {
        createParent();
        return new TemporaryFile(path);
    }

    private void createParent() throws IOException {
        if (!parent().isFolder()) {
            Files.createDirectories(parent().path);
        }
    }

    @Override
    public void copyTo(Location target) throws IOException {
        if (!(target instanceof DiskLocation link && tryLink(link))) {
            Location.super.copyTo(target);
        }
    }

    private boolean tryLink(DiskLocation link) throws IOException {
        link.createParent();
        link.delete();
        try {
            Files.createLink(link.path, path);
            return true;
        } catch (UnsupportedOperationException | FileSystemException noLinks) {
            return false;
        }
    }

    @Override
    public void moveTo(Location target) throws IOException {
        DiskLocation moved = (DiskLocation) target;
        moved.createParent();
        try {
            Files.move(path, moved.path, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            // The target is on another file system. A partial copy must not be visible under the final name.
            Path partial = moved.path.resolveSibling("." + moved.name() + ".part");
            Files.copy(path, partial, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            Files.move(partial, moved.path, StandardCopyOption.ATOMIC_MOVE);
            Files.delete(path);
        }
    }

    @Override
    public void delete() throws IOException {
        Files.deleteIfExists(path);
    }

    /** Does nothing on Windows, where Java cannot open a directory. A file must be forced through a channel that can write. */
    @Override
    public void force() throws IOException {
        if (isFile()) {
            throw new IllegalStateException("Expected a directory to force, but " + path + " is a file");
        }
        if (canOpenDirectories()) {
            try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    /** Returns whether a directory of this file system can be opened as a channel. */
    public boolean canOpenDirectories() {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    @Override
    public String toString() {
        return path.toString();
    }

    private static final class TemporaryFile extends Upload {
        private final Path target;
        private final Path temporary;
        private final FileChannel channel;

        TemporaryFile(Path target) throws IOException {
            this.target = target;
            this.temporary = target.resolveSibling(target.getFileName() + TEMPORARY);
            this.channel = FileChannel.open(
                    temporary,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            ByteBuffer content = ByteBuffer.wrap(bytes, from, length);
            while (content.hasRemaining()) {
                channel.write(content);
            }
        }

        @Override
        public void publish() throws IOException {
            channel.force(true);
            channel.close();
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public void close() throws IOException {
            if (channel.isOpen()) {
                channel.close();
                Files.deleteIfExists(temporary);
            }
        }
    }
}
