package io.splashdam.connect.file;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.RetriableFailure;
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
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Excludes a second writer with a lock on {@code .lock-ID}, and records the files of the last write in {@code .written-ID}.
 * After a crash, these files are known to be complete, even if another program has already removed them.
 *
 * <pre>
 *   orders-0 1000 orders-0-00000000000000000000-00000000000000000999.txt      partition, next offset, name
 * </pre>
 */
final class FileSinkLock implements AutoCloseable {
    private final FileChannel channel;
    private final FileLock lock;
    private final Path written;

    private FileSinkLock(FileChannel channel, FileLock lock, Path written) {
        this.channel = channel;
        this.lock = lock;
        this.written = written;
    }

    /** A file that is complete under its temporary name. */
    record Entry(TopicPartition partition, long nextOffset, String fileName) {}

    static FileSinkLock take(Path directory, String id) throws IOException {
        Path path = directory.resolve(".lock-" + id);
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
        return new FileSinkLock(channel, lock, directory.resolve(".written-" + id));
    }

    /** Returns the entries that were stored last. */
    List<Entry> stored() throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (String line : Files.exists(written) ? Files.readAllLines(written) : List.<String>of()) {
            String[] words = line.split(" ", -1);
            int hyphen = words[0].lastIndexOf('-');
            TopicPartition partition =
                    new TopicPartition(words[0].substring(0, hyphen), Integer.parseInt(words[0].substring(hyphen + 1)));
            entries.add(new Entry(partition, Long.parseLong(words[1]), words[2]));
        }
        return entries;
    }

    /** Replaces the stored entries atomically, before the files get their final names. */
    void store(List<Entry> entries) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Entry entry : entries) {
            text.append(entry.partition()).append(' ').append(entry.nextOffset());
            text.append(' ').append(entry.fileName()).append('\n');
        }
        Path temporary = written.resolveSibling(written.getFileName() + ".tmp");
        write(temporary, text.toString().getBytes(StandardCharsets.UTF_8));
        Files.move(temporary, written, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Writes a file and forces it to the disk. */
    static void write(Path file, byte[] bytes) throws IOException {
        ByteBuffer content = ByteBuffer.wrap(bytes);
        try (FileChannel to = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            while (content.hasRemaining()) {
                to.write(content);
            }
            to.force(true);
        }
    }

    @Override
    public void close() throws IOException {
        lock.release();
        channel.close();
    }
}
