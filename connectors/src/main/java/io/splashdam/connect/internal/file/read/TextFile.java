package io.splashdam.connect.internal.file.read;

import com.github.luben.zstd.ZstdIOException;
import io.splashdam.broker.storage.Location;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * An open file whose content is read by position. Compressed files are recognized by their first bytes, and positions are those of the
 * decompressed content. Owned by one thread.
 */
public final class TextFile implements AutoCloseable {

    private final Location location;
    private final SeekableByteChannel channel;
    private final @Nullable Compression compression;
    private @Nullable InputStream decompressed;
    private long decompressedPosition;
    private boolean isIncomplete;
    private @Nullable Fingerprint limit;
    private boolean isTruncated;
    private @Nullable IOException failure;

    /** Thrown if the user has no permission to read a file. */
    public static final class Unreadable extends IOException {
        private static final long serialVersionUID = 1L;

        public Unreadable(AccessDeniedException cause) {
            super(cause.getFile() + " is not readable for this user; change its permissions", cause);
        }
    }

    private TextFile(Location location, SeekableByteChannel channel, @Nullable Compression compression) {
        this.location = location;
        this.channel = channel;
        this.compression = compression;
    }

    /**
     * Opens a file.
     *
     * @throws RetriableFailure if the file no longer exists, because another one may replace it
     */
    public static TextFile open(Location location) throws IOException {
        SeekableByteChannel channel = access(location, location::open);
        try {
            return access(location, () -> new TextFile(location, channel, Compression.of(channel)));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Opens the file as it is stored, also when it is compressed. */
    public static TextFile openRaw(Location location) throws IOException {
        return ofRaw(location, access(location, location::open));
    }

    /** Takes over the channel of a file that is read as it is stored. */
    public static TextFile ofRaw(Location location, SeekableByteChannel channel) {
        return new TextFile(location, channel, null);
    }

    public interface Access<T> {
        T call() throws IOException;
    }

    /** Opens or reads a file, and explains why it is gone or unreadable. */
    public static <T> T access(Location location, Access<T> access) throws IOException {
        try {
            return access.call();
        } catch (NoSuchFileException e) {
            throw new RetriableFailure(location + " was removed or replaced while it was being read", e);
        } catch (AccessDeniedException e) {
            throw new Unreadable(e);
        }
    }

    Location location() {
        return location;
    }

    public boolean isCompressed() {
        return compression != null;
    }

    /** Returns the number of bytes on the disk. */
    public long storedBytes() throws IOException {
        return channel.size();
    }

    /** Returns true if a compressed file ended before its last block. It may still be being written. */
    public boolean isIncomplete() {
        return isIncomplete;
    }

    /**
     * Restricts reads of an uncompressed file to the content of a fingerprint. If the file loses that content, reads
     * return nothing and {@link #isTruncated} returns true. Null removes the restriction.
     */
    public void limitTo(@Nullable Fingerprint content) {
        limit = isCompressed() ? null : content;
    }

    /** Returns true if the file has more content than {@link #limitTo} allows to be read. */
    public boolean exceedsLimit() throws IOException {
        Fingerprint content = limit;
        return content != null && storedBytes() > content.length();
    }

    boolean isTruncated() {
        return isTruncated;
    }

    /** Returns true if the file is intact and has no content at or after a position. */
    public boolean endsAt(long position) throws IOException {
        try {
            return read(ByteBuffer.allocate(1), position) == 0 && !isIncomplete;
        } catch (ZipException e) {
            return false;
        }
    }

    /**
     * Reads from {@code position} until {@code into} is full or the file ends. Returns the number of bytes.
     *
     * @throws ZipException when a compressed file is damaged
     */
    public int read(ByteBuffer into, long position) throws IOException {
        int before = into.position();
        Fingerprint content = limit;
        if (isCompressed()) {
            readCompressed(into, position);
        } else if (content == null) {
            readStored(into, position);
        } else {
            readLimited(into, position, content);
        }
        return into.position() - before;
    }

    private void readStored(ByteBuffer into, long position) throws IOException {
        channel.position(position);
        while (into.hasRemaining() && readChannel(into) > 0) {
            // Continue until the buffer is full or the file ends.
        }
    }

    private int readChannel(ByteBuffer into) throws IOException {
        return access(location, () -> channel.read(into));
    }

    /** Compares the last piece after reading, so that no truncation can come between the comparison and the read. */
    private void readLimited(ByteBuffer into, long position, Fingerprint content) throws IOException {
        long end = content.length();
        ByteBuffer allowed = into.slice().limit((int) Math.max(0, Math.min(into.remaining(), end - position)));
        readStored(allowed, position);
        ByteBuffer piece = ByteBuffer.allocate((int) Math.min(Fingerprint.PIECE_BYTES, end));
        readStored(piece, end - piece.capacity());
        isTruncated |= !content.isEndedBy(end, piece.array(), piece.position());
        into.position(into.position() + (isTruncated ? 0 : allowed.position()));
    }

    private void readCompressed(ByteBuffer into, long position) throws IOException {
        try {
            InputStream in = decompressedAt(position);
            int read = 0;
            while (decompressedPosition == position + read && into.hasRemaining()) {
                int count = in.read(into.array(), into.arrayOffset() + into.position(), into.remaining());
                if (count <= 0) {
                    expectNoFailure();
                    return;
                }
                into.position(into.position() + count);
                decompressedPosition += count;
                read += count;
            }
        } catch (EOFException e) {
            isIncomplete = true;
        } catch (ZstdIOException e) {
            // The library has one error code for an incomplete and for a damaged file.
            isIncomplete = "Truncated source".equals(e.getMessage());
            if (!isIncomplete) {
                throw new ZipException(e.getMessage());
            }
        }
    }

    /** Java's gzip takes any failure between two members of a file for the end of that file. */
    private void expectNoFailure() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    /** Skips forward, or begins again for an earlier position. Stops at the end of a shorter file. */
    private InputStream decompressedAt(long position) throws IOException {
        InputStream in = decompressed;
        if (in == null || decompressedPosition > position || isIncomplete) {
            isIncomplete = false;
            closeDecompressed();
            channel.position(0);
            in = Objects.requireNonNull(compression).decompress(new StoredBytes());
            decompressed = in;
            decompressedPosition = 0;
        }
        long skipped = 1;
        while (decompressedPosition < position && skipped > 0) {
            skipped = in.skip(position - decompressedPosition);
            decompressedPosition += skipped;
        }
        return in;
    }

    /** Returns up to {@code maxBytes} of the content before {@code position}, or fewer if the file is shorter. */
    public byte[] before(long position, int maxBytes) throws IOException {
        int length = (int) Math.min(maxBytes, position);
        ByteBuffer piece = ByteBuffer.allocate(length);
        int read = read(piece, position - length);
        byte[] bytes = piece.array();
        return read == length ? bytes : Arrays.copyOf(bytes, read);
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            closeDecompressed();
        }
    }

    /** Frees the native memory of the decompressor. */
    private void closeDecompressed() throws IOException {
        if (decompressed != null) {
            decompressed.close();
            decompressed = null;
        }
    }

    /** Passes the bytes of the channel to a decompressor. */
    private final class StoredBytes extends FilterInputStream {
        StoredBytes() {
            super(Channels.newInputStream(channel));
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            try {
                return readChannel(ByteBuffer.wrap(bytes, from, length));
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }

        @Override
        public void close() {
            // The next stream needs the channel.
        }
    }
}
