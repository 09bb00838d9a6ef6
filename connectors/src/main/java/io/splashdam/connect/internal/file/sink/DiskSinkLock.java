package io.splashdam.connect.internal.file.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.Location;
import io.splashdam.connect.internal.file.sink.FileSinkOptions.Format;
import io.splashdam.connect.internal.file.sink.Written.Entry;
import io.splashdam.connect.internal.format.Columns;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Excludes a second writer with a lock on {@code .lock-ID}. The open files are in the directory, and each append is durable.
 *
 * <pre>
 *   append to the open files, forced ─► their sizes in .written-ID ─► … ─► cut to that size, renamed or converted
 *      a failure or a kill: written again      a failure or a kill: finished when the sink is opened again
 * </pre>
 */
final class DiskSinkLock implements FileSinkLock {
    private final FileChannel channel;
    private final FileLock lock;
    private final Path directory;
    private final Location written;

    private DiskSinkLock(FileChannel channel, FileLock lock, DiskLocation directory, String id) {
        this.channel = channel;
        this.lock = lock;
        this.directory = directory.path();
        this.written = directory.resolve(Written.nameOf(id));
    }

    static DiskSinkLock take(DiskLocation directory, String id) throws IOException {
        Files.createDirectories(directory.path());
        Path path = directory.path().resolve(FileSinkLock.file(directory, id).name());
        FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        @Nullable FileLock lock = null;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            // Another sink of this process holds the lock.
        } finally {
            if (lock == null) {
                channel.close();
            }
        }
        if (lock == null) {
            throw new RetriableFailure(path + " is locked: another instance of this connector writes there", null);
        }
        return new DiskSinkLock(channel, lock, directory, id);
    }

    @Override
    public void expectHeld() {
        // Nobody can take the lock of a living process.
    }

    @Override
    public Written stored() throws IOException {
        return Written.read(written);
    }

    @Override
    public void store(Collection<Entry> entries, Columns columns) throws IOException {
        written.write(new Written(List.copyOf(entries), columns).toText().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void append(Entry entry, byte[] bytes) throws IOException {
        Path file = directory.resolve(entry.openName());
        if (entry.bytes() > 0 && Files.size(file) != entry.bytes()) {
            throw new IOException("another program has changed " + file);
        }
        ByteBuffer content = ByteBuffer.wrap(bytes);
        try (FileChannel to = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.WRITE)) {
            while (content.hasRemaining()) {
                to.write(content);
            }
            to.force(true);
        }
    }

    @Override
    public void finish(Entry entry, Columns columns, boolean escapesFormulas) throws IOException {
        Path file = directory.resolve(entry.openName());
        Format conversion = entry.conversion();
        if (conversion != null) {
            Conversion.finish(directory, entry, conversion, columns, escapesFormulas);
        } else if (Files.exists(file)) {
            try (FileChannel open = FileChannel.open(file, StandardOpenOption.WRITE)) {
                open.truncate(entry.bytes()).force(true);
            }
            Files.move(file, directory.resolve(entry.finalName()), StandardCopyOption.ATOMIC_MOVE);
            new DiskLocation(directory).force();
        }
    }

    @Override
    public Map<TopicPartition, Long> unsavedOffsets() {
        return Map.of();
    }

    @Override
    public void close() throws IOException {
        if (lock.isValid()) {
            lock.release();
        }
        channel.close();
    }
}
