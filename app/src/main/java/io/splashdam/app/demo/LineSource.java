package io.splashdam.app.demo;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Reads the lines of a file as bytes, without their line feeds. The offset is the byte after the last line that was passed on.
 *
 * <p>A line that is longer than {@code maxLineBytes} is split after a whitespace character, so that words stay intact.
 * A single word that exceeds the limit is an error.
 */
public final class LineSource implements AutoCloseable {
    private static final int READ_BYTES = 256 << 10;

    private final Path file;
    private final int maxLineBytes;
    private final FileChannel channel;
    private byte[] buffer = new byte[READ_BYTES];
    private int filled;
    private long bufferOffset;
    private boolean isAtEndOfFile;

    private LineSource(Path file, int maxLineBytes, FileChannel channel, long offset) {
        this.file = file;
        this.maxLineBytes = maxLineBytes;
        this.channel = channel;
        this.bufferOffset = offset;
    }

    /**
     * Opens a file.
     *
     * @param offset the byte at which reading begins, which is 0 or an earlier result of {@link #offset}
     * @param maxLineBytes the maximum size of a record
     */
    public static LineSource open(Path file, long offset, int maxLineBytes) throws IOException {
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
            channel.position(offset);
            return new LineSource(file, maxLineBytes, channel, offset);
        } catch (NoSuchFileException e) {
            throw new IOException("There is no file " + file + ". Name one that can be read.", e);
        }
    }

    /** Receives one record, and copies its bytes before it returns. */
    public interface RecordSink {
        void accept(byte[] bytes, int from, int length);
    }

    /**
     * Passes the next records to {@code sink}, at most about {@code maxBytes} of them.
     *
     * @return the number of records
     */
    public int poll(RecordSink sink, int maxBytes) throws IOException {
        fill();
        int records = 0;
        int start = 0;
        boolean enough = false;
        while (!enough && start < filled) {
            int end = endOfRecord(start);
            if (end < 0) {
                enough = true;
            } else {
                sink.accept(buffer, start, contentEnd(start, end) - start);
                records++;
                start = end;
                enough = start >= maxBytes;
            }
        }
        drop(start);
        return records;
    }

    private void fill() throws IOException {
        if (filled == buffer.length) {
            byte[] larger = new byte[buffer.length * 2];
            System.arraycopy(buffer, 0, larger, 0, filled);
            buffer = larger;
        }
        while (!isAtEndOfFile && filled < buffer.length) {
            int read = channel.read(ByteBuffer.wrap(buffer, filled, buffer.length - filled));
            if (read < 0) {
                isAtEndOfFile = true;
            } else {
                filled += read;
            }
        }
    }

    /** Returns the index after the record that begins at {@code start}, or -1 if more of the file must be read first. */
    private int endOfRecord(int start) throws IOException {
        int limit = Math.min(filled, start + maxLineBytes);
        int lastSpace = -1;
        for (int i = start; i < limit; i++) {
            if (buffer[i] == '\n') {
                return i + 1;
            }
            if (isSpace(buffer[i])) {
                lastSpace = i;
            }
        }
        if (limit - start < maxLineBytes) {
            return isAtEndOfFile ? filled : -1;
        }
        if (lastSpace < 0) {
            throw new IOException(
                    file + ": the word at byte " + (bufferOffset + start) + " is longer than " + maxLineBytes
                            + " bytes, which is more than a record may hold. Split it, or raise max.message.bytes.");
        }
        return lastSpace + 1;
    }

    private int contentEnd(int start, int end) {
        return end > start && buffer[end - 1] == '\n' ? end - 1 : end;
    }

    private static boolean isSpace(byte b) {
        return b == ' ' || (b >= '\t' && b <= '\r');
    }

    private void drop(int bytes) {
        System.arraycopy(buffer, bytes, buffer, 0, filled - bytes);
        filled -= bytes;
        bufferOffset += bytes;
    }

    /** Returns true if the file has no more records. */
    public boolean isExhausted() {
        return isAtEndOfFile && filled == 0;
    }

    /** Returns the position after the last record that was passed on. */
    public long offset() {
        return bufferOffset;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
