package io.splashdam.connect.file;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.connect.format.Columns;
import io.splashdam.connect.format.RecordFormat.BadFormat;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Excludes a second writer with a lock on {@code .lock-ID}, and records the last file of each partition in {@code .written-ID}.
 * After a crash, these files are known to be valid up to their recorded size, even if another program has already removed them.
 *
 * <pre>
 *   orders-0 7 1000 52113 txt      partition, first offset, next offset, size, extension
 *   orders-1 0 20 900 csv CSV      the same for an open file that needs a {@link Conversion}, and its format
 *   &#64;columns typed {"id":"long"}   the {@link Columns} of these files
 * </pre>
 */
final class FileSinkLock implements AutoCloseable {
    private static final String COLUMNS = "@columns ";
    private static final String WRITTEN = ".written-";
    private static final String TEMPORARY = ".tmp";

    private final FileChannel channel;
    private final FileLock lock;
    private final Path written;

    private FileSinkLock(FileChannel channel, FileLock lock, Path written) {
        this.channel = channel;
        this.lock = lock;
        this.written = written;
    }

    /** The content of {@code .written-ID}. */
    record Stored(List<Entry> entries, Columns columns) {
        /** Returns all topics of which the sink has written files, including those that it no longer reads. */
        Set<String> topics() {
            return entries.stream().map(entry -> entry.partition().topic()).collect(Collectors.toSet());
        }
    }

    /** Describes the valid part of a file. {@code conversion} is null if the open file is only renamed. */
    record Entry(
            TopicPartition partition,
            long firstOffset,
            long nextOffset,
            long bytes,
            String extension,
            @Nullable Format conversion) {
        /** Spark and pandas read all files of a directory that are not hidden. */
        String openName() {
            return (conversion == null ? "" : ".") + "%s-%020d.tmp".formatted(partition, firstOffset);
        }

        String finalName() {
            return "%s-%020d-%020d.%s".formatted(partition, firstOffset, nextOffset - 1, extension);
        }

        Entry plus(long addedBytes, long newNextOffset) {
            return new Entry(partition, firstOffset, newNextOffset, bytes + addedBytes, extension, conversion);
        }
    }

    static FileSinkLock take(Path directory, String id) throws IOException {
        Path path = lockFile(directory, id);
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
        return new FileSinkLock(channel, lock, writtenFile(directory, id));
    }

    static Path lockFile(Path directory, String id) {
        return directory.resolve(".lock-" + id);
    }

    static Path writtenFile(Path directory, String id) {
        return directory.resolve(WRITTEN + id);
    }

    /** Returns the ids of the sinks that have written to a directory. */
    static List<String> ids(Path directory) throws IOException {
        return SinkFiles.entries(directory).stream()
                .map(SinkFiles::nameOf)
                .filter(name -> name.startsWith(WRITTEN) && !name.endsWith(TEMPORARY))
                .map(name -> name.substring(WRITTEN.length()))
                .toList();
    }

    /** Returns what was stored last. */
    Stored stored() throws IOException {
        return read(written);
    }

    /** Returns what a sink has stored last, without its lock. */
    static Stored read(Path directory, String id) throws IOException {
        return read(writtenFile(directory, id));
    }

    private static Stored read(Path written) throws IOException {
        Columns columns = Columns.NONE;
        List<Entry> entries = new ArrayList<>();
        for (String line : Files.exists(written) ? Files.readAllLines(written) : List.<String>of()) {
            String[] words = line.split(" ", -1);
            if (words.length == 2 && words[0].equals(FormatVersion.KEY)) {
                FormatVersion.APPLICATION.check(written.toString(), words[1], IOException::new);
                continue;
            }
            if (line.startsWith(COLUMNS)) {
                columns = parseColumns(written, line);
                continue;
            }
            if (words.length != 5 && !(words.length == 6 && words[5].matches("TEXT|JSON|CSV|PARQUET"))) {
                throw new IOException(
                        written + " has the unknown line '" + line + "': use the version of Splashdam"
                                + " that wrote it, or another directory. After a crash, another directory can miss or repeat the last records");
            }
            entries.add(new Entry(
                    parsePartition(words[0]),
                    Long.parseLong(words[1]),
                    Long.parseLong(words[2]),
                    Long.parseLong(words[3]),
                    words[4],
                    words.length == 6 ? Format.valueOf(words[5]) : null));
        }
        return new Stored(entries, columns);
    }

    static TopicPartition parsePartition(String text) {
        int hyphen = text.lastIndexOf('-');
        return new TopicPartition(text.substring(0, hyphen), Integer.parseInt(text.substring(hyphen + 1)));
    }

    private static Columns parseColumns(Path written, String line) throws IOException {
        try {
            return Columns.parse(line.substring(COLUMNS.length()));
        } catch (BadFormat | IllegalArgumentException e) {
            throw new IOException(written + " has unknown columns: use the version of Splashdam that wrote it", e);
        }
    }

    /** Replaces the stored entries atomically, before the files get their final names. */
    void store(Collection<Entry> entries, Columns columns) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Entry entry : entries) {
            text.append(entry.partition()).append(' ').append(entry.firstOffset());
            text.append(' ').append(entry.nextOffset()).append(' ').append(entry.bytes());
            text.append(' ').append(entry.extension());
            text.append(entry.conversion() == null ? "" : " " + entry.conversion())
                    .append('\n');
        }
        if (!columns.isEmpty()) {
            text.append(COLUMNS).append(columns.toLine()).append('\n');
        }
        replace(written, text.toString());
    }

    /** Replaces the lines of a file atomically. */
    static void replace(Path file, List<String> lines) throws IOException {
        replace(file, lines.stream().map(line -> line + "\n").collect(Collectors.joining()));
    }

    private static void replace(Path file, String text) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY);
        write(temporary, text.getBytes(StandardCharsets.UTF_8), StandardOpenOption.TRUNCATE_EXISTING);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        force(file.resolveSibling("."));
    }

    /** Forces a file, or the names in a directory, to the disk. */
    static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Writes to a file and forces it to the disk. */
    static void write(Path file, byte[] bytes, StandardOpenOption mode) throws IOException {
        ByteBuffer content = ByteBuffer.wrap(bytes);
        try (FileChannel to = FileChannel.open(file, StandardOpenOption.CREATE, mode, StandardOpenOption.WRITE)) {
            while (content.hasRemaining()) {
                to.write(content);
            }
            to.force(true);
        }
    }

    @Override
    public void close() throws IOException {
        if (lock.isValid()) {
            lock.release();
        }
        channel.close();
    }
}
