package io.splashdam.broker.log.disk;

import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.PrivateDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements a data directory on the file system. Thread-safe. */
public final class FileDisk implements Disk {
    private static final Logger log = LoggerFactory.getLogger(FileDisk.class);

    private final Path root;
    private final SpareHandle spare;

    /** Creates a disk for a directory, which need not exist yet. */
    public FileDisk(Path root) {
        this.root = root.toAbsolutePath();
        this.spare = new SpareHandle(this.root);
    }

    private Path at(String path) {
        return path.isEmpty() ? root : root.resolve(path);
    }

    @Override
    public DiskFile open(String path) throws IOException {
        return new OpenFile(channel(path), false, () -> {});
    }

    @Override
    public DiskFile openBriefly(String path) throws IOException {
        return new OpenFile(spare.open(() -> channel(path)), false, spare::keep);
    }

    @Override
    public @Nullable DiskFile openDirect(String path) {
        try {
            // Javadoc warns about an import of this class.
            var direct = com.sun.nio.file.ExtendedOpenOption.DIRECT;
            FileChannel channel = FileChannel.open(at(path), StandardOpenOption.READ, StandardOpenOption.WRITE, direct);
            try {
                // This fails if the file system has larger blocks, as ZFS and NFS do.
                ByteBuffer block = ByteBuffer.allocateDirect(2 * BLOCK_BYTES).alignedSlice(BLOCK_BYTES);
                channel.read(block.limit(BLOCK_BYTES), BLOCK_BYTES);
            } catch (IOException e) {
                channel.close();
                throw e;
            }
            return new OpenFile(channel, true, () -> {});
        } catch (IOException | UnsupportedOperationException | NoClassDefFoundError e) {
            // The class of the option is missing in a Java runtime without the module jdk.unsupported.
            log.debug("{} is written through the page cache: {}", path, e.toString());
            return null;
        }
    }

    private FileChannel channel(String path) throws IOException {
        return FileChannel.open(at(path), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    @Override
    public boolean exists(String path) {
        return Files.exists(at(path));
    }

    @Override
    public long size(String path) {
        return at(path).toFile().length();
    }

    @Override
    public List<String> list(String directory) throws IOException {
        String[] names = at(directory).toFile().list();
        if (names == null) {
            if (Files.isDirectory(at(directory))) {
                throw new IOException("Expected to list " + at(directory)
                        + ", but it cannot be read: check its permissions and the disk");
            }
            return List.of();
        }
        Arrays.sort(names);
        return List.of(names);
    }

    @Override
    public void createDirectories(String path) throws IOException {
        PrivateDirectory.create(root);
        Files.createDirectories(at(path));
    }

    @Override
    public void delete(String path) throws IOException {
        Files.deleteIfExists(at(path));
    }

    @Override
    public void deleteTree(String directory) throws IOException {
        if (!Files.exists(at(directory))) {
            return;
        }
        Files.walkFileTree(at(directory), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failure) throws IOException {
                Files.deleteIfExists(visited);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(at(from), at(to), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void forceDirectory(String path) throws IOException {
        var directory = new DiskLocation(at(path));
        spare.open(() -> {
            directory.force();
            return directory;
        });
        spare.keep();
    }

    @Override
    public Closeable lock(String path) throws IOException {
        FileChannel file = FileChannel.open(at(path), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = null;
        try {
            lock = file.tryLock();
        } catch (OverlappingFileLockException e) {
            // Another broker in this JVM holds the lock. This is reported like a broker in another process.
        } finally {
            if (lock == null) {
                file.close();
            }
        }
        if (lock == null) {
            throw new DirectoryInUseException(root);
        }
        return file;
    }

    @Override
    public void close() throws IOException {
        spare.close();
    }

    @Override
    public Path root() {
        return root;
    }

    @Override
    public String toString() {
        return root.toString();
    }

    /** Returns whether the directory is writable or can be created. */
    public boolean isWritable() {
        Path existing = root;
        while (existing != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        return existing != null && Files.isDirectory(existing) && Files.isWritable(existing);
    }

    private record OpenFile(FileChannel channel, boolean isDirect, Runnable onClosed) implements DiskFile {
        @Override
        public void write(long position, ByteBuffer[] buffers, int count) throws IOException {
            if (count == 1) {
                long at = position;
                while (buffers[0].hasRemaining()) {
                    at += channel.write(buffers[0], at);
                }
                return;
            }
            // Only the writing thread uses the position of the channel.
            channel.position(position);
            int first = 0;
            while (first < count) {
                if (buffers[first].hasRemaining()) {
                    channel.write(buffers, first, count - first);
                } else {
                    first++;
                }
            }
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            return channel.read(into, position);
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            channel.truncate(size);
        }

        @Override
        public void force() throws IOException {
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            channel.close();
            onClosed.run();
        }
    }
}
