package io.splashdam.pipeline.internal.index;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds the numbers of a {@link SlotTable}, on the heap or in a mapped file. Used by one thread at a time. */
final class TableMemory {
    /** The first write to each page of a mapped file is slow. A thread can have several tables, so each gets a small share. */
    static final long MAX_HEAP_BYTES = Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 16);

    private static final int WRITE_BYTES = 1 << 20;
    private static final String PREFIX = "splashdam-index";
    private static final Cleaner CLEANER = Cleaner.create();

    private final MemorySegment longs;

    /** Null on the heap, and for a file without a name. */
    private final @Nullable Path file;

    /** Null on the heap. */
    private final Cleaner.@Nullable Cleanable mapping;

    private TableMemory(long[] longs) {
        this.longs = MemorySegment.ofArray(longs);
        this.file = null;
        this.mapping = null;
    }

    // The arena is closed by release(), or when this object is unreachable.
    @SuppressWarnings("MustBeClosedChecker")
    private TableMemory(FileChannel channel, @Nullable Path file) throws IOException {
        Arena arena = Arena.ofShared();
        this.longs = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size(), arena);
        this.file = file;
        this.mapping = CLEANER.register(this, arena::close);
    }

    /** Returns some zeros. Many of them get a file in a directory, or else a temporary file without a name. */
    static TableMemory allocate(long count, @Nullable Path directory) {
        long bytes = count * Long.BYTES;
        if (bytes <= MAX_HEAP_BYTES) {
            return new TableMemory(new long[(int) count]);
        }
        try {
            Path file = directory == null ? Files.createTempFile(PREFIX, null) : newFileIn(directory);
            try (FileChannel channel = directory == null
                    ? FileChannel.open(file, READ, WRITE, DELETE_ON_CLOSE)
                    : FileChannel.open(file, READ, WRITE)) {
                fill(channel, bytes);
                return new TableMemory(channel, directory == null ? null : file);
            }
        } catch (IOException e) {
            String place = directory == null ? System.getProperty("java.io.tmpdir") : directory.toString();
            throw new UncheckedIOException(
                    "an index of " + (bytes >> 20) + " MiB cannot be written to " + place + ": " + e.getMessage()
                            + "; make room there, or set " + (directory == null ? "-Djava.io.tmpdir" : "state.dir"),
                    e);
        }
    }

    static Path newFileIn(Path directory) throws IOException {
        return Files.createTempFile(directory, PREFIX, null);
    }

    /** A full disk is an exception here. In a sparse file, it would be a signal at some later access. */
    private static void fill(FileChannel channel, long bytes) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocate(WRITE_BYTES);
        while (channel.position() < bytes) {
            channel.write(zeros.clear().limit((int) Math.min(WRITE_BYTES, bytes - channel.position())));
        }
    }

    /** Maps an existing file. */
    static TableMemory of(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
            return new TableMemory(channel, file);
        }
    }

    MemorySegment longs() {
        return longs;
    }

    /** Gives the content a name after it has been forced, so that a file with that name is complete. Only {@link #release} may follow. */
    void saveAs(Path target) throws IOException {
        Path written = file;
        if (written == null) {
            written = newFileIn(Objects.requireNonNull(target.getParent()));
            write(written);
        } else {
            longs.force();
        }
        // Windows renames no file that is mapped.
        unmap();
        try (FileChannel channel = FileChannel.open(written, WRITE)) {
            channel.force(true);
        }
        Files.move(written, target, StandardCopyOption.ATOMIC_MOVE);
    }

    private void write(Path target) throws IOException {
        byte[] piece = new byte[(int) Math.min(WRITE_BYTES, longs.byteSize())];
        try (OutputStream out = Files.newOutputStream(target)) {
            for (long at = 0; at < longs.byteSize(); at += piece.length) {
                int count = (int) Math.min(piece.length, longs.byteSize() - at);
                MemorySegment.copy(longs, JAVA_BYTE, at, piece, 0, count);
                out.write(piece, 0, count);
            }
        }
    }

    void release() {
        unmap();
        if (file != null) {
            // The next start deletes a file that is left.
            var _ = file.toFile().delete();
        }
    }

    private void unmap() {
        if (mapping != null) {
            mapping.clean();
        }
    }
}
