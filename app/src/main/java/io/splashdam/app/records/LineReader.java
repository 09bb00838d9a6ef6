package io.splashdam.app.records;

import io.splashdam.connect.format.RecordFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines as bytes, without their line end ({@code \n} or {@code \r\n}). Used by the command's thread.
 *
 * <p>A line that is longer than the limit is an error, so that it cannot fill the heap.
 */
final class LineReader {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final InputStream in;
    private final int maxLineBytes;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int limit;

    LineReader(InputStream in, int maxLineBytes) {
        this.in = in;
        this.maxLineBytes = maxLineBytes;
    }

    /** Returns true if no more input is buffered, so that reading the next line may block until the user types it. */
    boolean mayBlock() {
        return position == limit;
    }

    /** Returns the next line, or null at the end of the input. */
    byte @Nullable [] next() throws IOException {
        int start = position;
        int next = RecordFormat.lineEnd(buffer, start, limit);
        if (next < 0 || next - 1 - start > maxLineBytes) {
            return nextAcrossBuffers();
        }
        position = next;
        return Arrays.copyOfRange(buffer, start, next - 1 > start && buffer[next - 2] == '\r' ? next - 2 : next - 1);
    }

    private byte @Nullable [] nextAcrossBuffers() throws IOException {
        var line = new ByteArrayOutputStream(128);
        while (true) {
            if (position == limit && !fill()) {
                return line.size() == 0 ? null : withoutReturn(line);
            }
            int start = position;
            while (position < limit && buffer[position] != '\n') {
                position++;
            }
            line.write(buffer, start, position - start);
            if (line.size() > maxLineBytes) {
                throw new IOException("Expected lines of at most " + maxLineBytes + " bytes, but one is longer");
            }
            if (position < limit) {
                position++;
                return withoutReturn(line);
            }
        }
    }

    private boolean fill() throws IOException {
        position = 0;
        limit = Math.max(0, in.read(buffer));
        return limit > 0;
    }

    private static byte[] withoutReturn(ByteArrayOutputStream line) {
        byte[] bytes = line.toByteArray();
        int length = bytes.length;
        return length > 0 && bytes[length - 1] == '\r' ? Arrays.copyOf(bytes, length - 1) : bytes;
    }
}
