package io.splashdam.connect.internal.file.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.file.sink.FileSinkOptions.Format;
import io.splashdam.connect.internal.file.sink.Written.Entry;
import io.splashdam.connect.internal.format.ColumnReader;
import io.splashdam.connect.internal.format.Columns;
import io.splashdam.connect.internal.format.CsvWriter;
import io.splashdam.connect.internal.format.RowWriter;
import io.splashdam.pipeline.internal.row.TextBuffer;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Turns an open file into one final file for each of its folders. The open file has two lengths, a folder and a value for
 * each record. Its deletion decides whether a crash repeats the conversion, so no final file appears twice.
 *
 * <pre>
 *   .NAME.tmp ─► .NAME.tmp.staged/FOLDER.tmp, forced ─► .NAME.tmp deleted ─► moved to FOLDER/FINAL_NAME
 * </pre>
 */
final class Conversion {
    private static final int HEADER_BYTES = 1 + Integer.BYTES;
    private static final int MAX_RUN_BYTES = 1 << 20;
    private static final int WINDOW_BYTES = 64 << 10;

    /** Adjacent records of one folder. They take at most 28 bytes of the heap each, and are limited by {@code roll.bytes}. */
    private record Run(long position, int bytes) {}

    private interface Values {
        void write(byte[] bytes, int from, int to) throws IOException, BadFormat;
    }

    private final FileChannel open;
    private final String name;
    private final Format format;
    private final Columns columns;
    private final boolean escapesFormulas;
    private final Map<String, List<Run>> runsByFolder;

    /** Finds the records of an open file, which the caller closes. */
    Conversion(FileChannel open, Entry entry, Format format, Columns columns, boolean escapesFormulas)
            throws IOException {
        this.open = open;
        this.name = entry.openName();
        this.format = format;
        this.columns = columns;
        this.escapesFormulas = escapesFormulas;
        this.runsByFolder = index(entry.bytes());
    }

    /** Writes a record of the open file. */
    static void frame(byte[] folder, byte[] value, TextBuffer to) {
        to.write(folder.length);
        for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            to.write(value.length >>> shift);
        }
        to.write(folder);
        to.write(value);
    }

    /** Loads the writer of a format with columns. */
    static RowWriter.Factory writerOf(Format format, boolean escapesFormulas) throws IOException {
        return format == Format.CSV
                ? (file, types) -> new CsvWriter(file, types, escapesFormulas)
                : ServiceLoader.load(RowWriter.Factory.class, Conversion.class.getClassLoader())
                        .findFirst()
                        .orElseThrow(() -> new IOException(
                                "format=parquet requires the dependency io.splashdam:splashdam-parquet"));
    }

    /** Does what is left of a conversion on a disk, which may be nothing. */
    static void finish(Path directory, Entry entry, Format format, Columns columns, boolean escapesFormulas)
            throws IOException {
        Path open = directory.resolve(entry.openName());
        Path staged = directory.resolve(entry.openName() + ".staged");
        if (Files.exists(open)) {
            Files.createDirectories(staged);
            try (FileChannel records = FileChannel.open(open)) {
                new Conversion(records, entry, format, columns, escapesFormulas).stage(staged);
            }
            force(staged);
            force(directory);
            Files.delete(open);
        }
        if (Files.exists(staged)) {
            force(directory);
            publish(staged, directory, entry.finalName());
        }
    }

    private void stage(Path staged) throws IOException {
        for (String folder : folders()) {
            Path file = staged.resolve(folder.replace('/', ',') + ".tmp");
            try (OutputStream out = Files.newOutputStream(file)) {
                write(folder, out);
            }
            try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
                written.force(true);
            }
        }
    }

    private static void force(Path directory) throws IOException {
        new DiskLocation(directory).force();
    }

    private Map<String, List<Run>> index(long validBytes) throws IOException {
        Map<String, List<Run>> folders = new TreeMap<>();
        ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
        byte[] folder = {};
        long runStart = 0;
        long position = 0;
        while (position < validBytes) {
            if (window.remaining() < HEADER_BYTES + Byte.MAX_VALUE) {
                readFully(window.clear().limit((int) Math.min(WINDOW_BYTES, validBytes - position)), position);
            }
            int folderAt = window.position() + HEADER_BYTES;
            int folderBytes = folderAt > window.limit() ? -1 : window.get();
            int valueBytes = folderBytes < 0 ? -1 : window.getInt();
            long end = position + HEADER_BYTES + folderBytes + valueBytes;
            if (valueBytes < 0 || end > validBytes) {
                throw new IOException("another program has changed " + name);
            }
            boolean isSameFolder =
                    Arrays.equals(folder, 0, folder.length, window.array(), folderAt, folderAt + folderBytes);
            if (!isSameFolder || position - runStart >= MAX_RUN_BYTES) {
                addRun(folders, folder, runStart, position);
                folder = Arrays.copyOfRange(window.array(), folderAt, folderAt + folderBytes);
                runStart = position;
            }
            window.position((int) Math.min(window.limit(), (long) folderAt + folderBytes + valueBytes));
            position = end;
        }
        addRun(folders, folder, runStart, position);
        return folders;
    }

    private static void addRun(Map<String, List<Run>> folders, byte[] folder, long start, long end) {
        if (end > start) {
            folders.computeIfAbsent(new String(folder, UTF_8), any -> new ArrayList<>())
                    .add(new Run(start, (int) (end - start)));
        }
    }

    /** Fills a buffer up to its limit, and flips it. */
    private void readFully(ByteBuffer buffer, long position) throws IOException {
        while (buffer.hasRemaining()) {
            if (open.read(buffer, position + buffer.position()) < 0) {
                throw new IOException("another program has changed " + name);
            }
        }
        buffer.flip();
    }

    /** Returns the folders of the records. The name is empty if the sink has no folders. */
    Set<String> folders() {
        return runsByFolder.keySet();
    }

    /** Writes the final file of a folder, and leaves its stream open. */
    void write(String folder, OutputStream file) throws IOException {
        List<Run> runs = Objects.requireNonNull(runsByFolder.get(folder));
        OutputStream out = new BufferedOutputStream(file, WINDOW_BYTES);
        if (format.hasColumns()) {
            try (RowWriter rows = writerOf(format, escapesFormulas).open(out, columns.types())) {
                var reader = new ColumnReader(columns);
                read(runs, (bytes, from, to) -> rows.write(reader.convert(bytes, from, to)));
            }
        } else {
            read(runs, (bytes, from, to) -> {
                out.write(bytes, from, to - from);
                out.write('\n');
            });
        }
        out.flush();
    }

    private void read(List<Run> runs, Values to) throws IOException {
        try {
            ByteBuffer frames =
                    ByteBuffer.allocate(runs.stream().mapToInt(Run::bytes).max().orElse(0));
            for (Run run : runs) {
                readFully(frames.clear().limit(run.bytes()), run.position());
                while (frames.hasRemaining()) {
                    int from = frames.position() + HEADER_BYTES + frames.get();
                    int end = from + frames.getInt();
                    to.write(frames.position(end).array(), from, end);
                }
            }
        } catch (BadFormat e) {
            throw new IOException("another program has changed " + name, e);
        }
    }

    private static void publish(Path staged, Path directory, String finalName) throws IOException {
        List<Path> files;
        try (Stream<Path> listed = Files.list(staged)) {
            files = listed.sorted().toList();
        }
        for (Path file : files) {
            Path folder = directory.resolve(
                    file.getFileName().toString().replace(".tmp", "").replace(',', '/'));
            if (!Files.isDirectory(folder)) {
                // A folder has at most two levels. Their names must be on the disk before a file depends on them.
                force(Files.createDirectories(folder).resolve(".."));
                force(directory);
            }
            Files.move(file, folder.resolve(finalName), StandardCopyOption.ATOMIC_MOVE);
            force(folder);
        }
        force(staged);
        Files.delete(staged);
    }
}
