package io.splashdam.connect.internal.file.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.file.sink.FileSinkOptions.Format;
import io.splashdam.connect.internal.file.sink.Written.Entry;
import io.splashdam.connect.internal.format.Columns;
import io.splashdam.connect.internal.format.CsvWriter;
import io.splashdam.connect.internal.format.RowWriter;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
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

    /** Adjacent records of one folder. They take at most 28 bytes of the heap each, and are limited by {@code roll.bytes}. */
    private record Run(long position, int bytes) {}

    private interface Values {
        void write(byte[] value) throws IOException, BadFormat;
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

    /** Returns the bytes of a record in the open file. */
    static byte[] frame(String folder, byte[] value) {
        byte[] name = folder.getBytes(UTF_8);
        ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + name.length + value.length);
        return frame.put((byte) name.length)
                .putInt(value.length)
                .put(name)
                .put(value)
                .array();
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
        DataInputStream in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(open.position(0))));
        try {
            for (long position = 0; position < validBytes; ) {
                int folderBytes = in.readByte();
                int valueBytes = in.readInt();
                List<Run> runs = folders.computeIfAbsent(
                        new String(in.readNBytes(folderBytes), UTF_8), any -> new ArrayList<>());
                in.skipNBytes(valueBytes);
                int bytes = HEADER_BYTES + folderBytes + valueBytes;
                Run last = runs.isEmpty() ? null : runs.getLast();
                if (last != null && last.position() + last.bytes() == position && last.bytes() < MAX_RUN_BYTES) {
                    runs.set(runs.size() - 1, new Run(last.position(), last.bytes() + bytes));
                } else {
                    runs.add(new Run(position, bytes));
                }
                position += bytes;
            }
        } catch (EOFException e) {
            throw new IOException("another program has changed " + name, e);
        }
        return folders;
    }

    /** Returns the folders of the records. The name is empty if the sink has no folders. */
    Set<String> folders() {
        return runsByFolder.keySet();
    }

    /** Writes the final file of a folder, and leaves its stream open. */
    void write(String folder, OutputStream file) throws IOException {
        List<Run> runs = Objects.requireNonNull(runsByFolder.get(folder));
        OutputStream out = new BufferedOutputStream(file);
        if (format.hasColumns()) {
            try (RowWriter rows = writerOf(format, escapesFormulas).open(out, columns.types())) {
                read(runs, value -> rows.write(columns.row(value)));
            }
        } else {
            read(runs, value -> {
                out.write(value);
                out.write('\n');
            });
        }
        out.flush();
    }

    private void read(List<Run> runs, Values to) throws IOException {
        try {
            for (Run run : runs) {
                ByteBuffer frames = ByteBuffer.allocate(run.bytes());
                while (frames.hasRemaining()) {
                    if (open.read(frames, run.position() + frames.position()) < 0) {
                        throw new IOException("another program has changed " + name);
                    }
                }
                for (frames.flip(); frames.hasRemaining(); ) {
                    int folderBytes = frames.get();
                    byte[] value = new byte[frames.getInt()];
                    frames.position(frames.position() + folderBytes).get(value);
                    to.write(value);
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
