package io.splashdam.pipeline.internal.preview;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.splashdam.pipeline.internal.index.Digest;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Groups entries of a few numbers by a hash, so that each group fits into a small table on the heap. One table for all entries would touch
 * a random page of a mapped file for each of them (docs/internals/design/preview.md). Used by one thread.
 */
final class Buckets implements AutoCloseable {
    /** The size of a group, unless that needs more than {@link #MAX_BUCKETS}. */
    static final int ENTRIES_PER_BUCKET = 1 << 15;

    private static final int MAX_BUCKETS = 1 << 10;
    private static final int ENTRIES_PER_BLOCK = 1 << 9;

    private final Path directory;
    private final int entryBytes;
    private final List<Bucket> buckets;

    /** Has the full blocks of all buckets. Null until there is one. */
    private @Nullable FileChannel file;

    private long fileBytes;

    /** Holds the entries of one group in the order in which they have been added. */
    final class Bucket {
        private final ByteBuffer last = newBlock();
        private final List<Long> positions = new ArrayList<>();

        long size() {
            return (long) positions.size() * ENTRIES_PER_BLOCK + last.position() / entryBytes;
        }

        /** @param reader gets the numbers of one entry with {@link ByteBuffer#getLong()} */
        void forEach(Consumer<ByteBuffer> reader) throws IOException {
            ByteBuffer block = newBlock();
            for (long position : positions) {
                for (block.clear(); block.hasRemaining(); ) {
                    if (file().read(block, position + block.position()) < 0) {
                        throw new EOFException("Expected a block at position " + position + ", but the file ends");
                    }
                }
                readAll(block.flip(), reader);
            }
            readAll(last.duplicate().order(last.order()).flip(), reader);
        }

        private void readAll(ByteBuffer block, Consumer<ByteBuffer> reader) {
            for (int at = 0; at < block.limit(); at += entryBytes) {
                reader.accept(block.position(at));
            }
        }

        private void writeBlock() {
            try {
                positions.add(fileBytes);
                for (last.flip(); last.hasRemaining(); ) {
                    fileBytes += file().write(last, fileBytes);
                }
                last.clear();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** @param directory an existing directory for the file */
    Buckets(Path directory, int numbersPerEntry, long maxEntries) {
        this.directory = directory;
        this.entryBytes = numbersPerEntry * Long.BYTES;
        this.buckets = Stream.generate(Bucket::new)
                .limit(Math.clamp(Math.ceilDiv(maxEntries, ENTRIES_PER_BUCKET), 1, MAX_BUCKETS))
                .toList();
    }

    private ByteBuffer newBlock() {
        return ByteBuffer.allocate(ENTRIES_PER_BLOCK * entryBytes).order(ByteOrder.nativeOrder());
    }

    /** Returns the buffer to which the caller has to put the numbers of one entry. */
    ByteBuffer add(long hash) {
        Bucket bucket = buckets.get(Math.floorMod((int) Digest.mix(hash), buckets.size()));
        if (!bucket.last.hasRemaining()) {
            bucket.writeBlock();
        }
        return bucket.last;
    }

    List<Bucket> all() {
        return buckets;
    }

    private FileChannel file() throws IOException {
        if (file == null) {
            file = FileChannel.open(Files.createTempFile(directory, "hashes", null), READ, WRITE, DELETE_ON_CLOSE);
        }
        return file;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
