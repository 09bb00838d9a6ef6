package io.splashdam.connect.internal.file.read;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the part of an open file that is in memory.
 *
 * <pre>
 *   | history: the last KiB that was taken     | not taken yet | free |
 *   0                                          at              filled
 * </pre>
 *
 * The history shows whether the file has been truncated or overwritten. It also yields the fingerprint, which therefore belongs to
 * what was read, whatever has become of the file since. Owned by one thread.
 */
final class FileBuffer {
    static final int CHANGED = -1;
    private static final int HISTORY_BYTES = Fingerprint.PIECE_BYTES;
    private static final int FILL_BYTES = 256 << 10;

    private final TextFile file;
    private byte[] bytes = new byte[HISTORY_BYTES + FILL_BYTES];
    private int at;
    private int filled;
    private long offset;
    private Fingerprint earlier;
    private long nextPieceEnd;
    private boolean isChanged;
    private @Nullable ContentChecksum checksum;

    /** So many bytes before {@link #at} have been taken, but are not in the checksum yet. */
    private int unsummedBytes;

    /**
     * Creates a buffer, and reads its history from the file.
     *
     * @param offset the position at which reading begins
     * @param known the fingerprint of the content before it
     */
    FileBuffer(TextFile file, long offset, Fingerprint known) throws IOException {
        this.file = file;
        this.earlier = known;
        this.offset = offset;
        this.nextPieceEnd = Fingerprint.pieceEndAfter(offset);
        setHistory(offset == 0 ? new byte[0] : file.before(offset, Fingerprint.PIECE_BYTES));
        isChanged = at < Math.min(offset, Fingerprint.PIECE_BYTES) || !known.isEndedBy(offset, bytes, at);
    }

    private void setHistory(byte[] history) {
        System.arraycopy(history, 0, bytes, 0, history.length);
        at = history.length;
        filled = at;
    }

    /** Adds all bytes that are taken from now on to the checksum of the content before {@link #offset}. */
    void continueChecksum(ContentChecksum before) {
        checksum = before;
        unsummedBytes = 0;
    }

    /** Returns the checksum of everything before {@link #offset}, or 0 without {@link #continueChecksum}. */
    long checksum() {
        updateChecksum();
        return checksum == null ? 0 : checksum.value();
    }

    ContentChecksum runningChecksum() {
        updateChecksum();
        return Objects.requireNonNull(checksum);
    }

    private void updateChecksum() {
        if (checksum != null) {
            checksum.update(bytes, at - unsummedBytes, unsummedBytes);
        }
        unsummedBytes = 0;
    }

    byte[] bytes() {
        return bytes;
    }

    int at() {
        return at;
    }

    int filled() {
        return filled;
    }

    int available() {
        return filled - at;
    }

    /** Returns the file position of the next byte. */
    long offset() {
        return offset;
    }

    /** Returns the fingerprint of everything before {@link #offset}. */
    Fingerprint fingerprint() {
        return earlier.with(offset, bytes, at);
    }

    /** Returns true if the history contains only NUL bytes. */
    boolean isInHole() {
        for (int i = 0; i < at; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }

    /** Takes the bytes before the index {@code to}. */
    void takeUntil(int to) {
        long next = offset + to - at;
        if (next >= nextPieceEnd) {
            earlier = earlier.passing(offset, next, bytes, at);
            nextPieceEnd = Fingerprint.pieceEndAfter(next);
        }
        unsummedBytes += to - at;
        offset = next;
        at = to;
    }

    /** Continues after the first {@code length} bytes of the file, which the caller has read. */
    void skipBeginning(byte[] beginning, int length) {
        earlier = Fingerprint.EMPTY;
        if (checksum != null) {
            checksum = new ContentChecksum();
        }
        unsummedBytes = 0;
        offset = 0;
        nextPieceEnd = Fingerprint.pieceEndAfter(0);
        at = 0;
        filled = 0;
        for (int from = 0; from < length; from += FILL_BYTES) {
            int count = Math.min(FILL_BYTES, length - from);
            compact();
            System.arraycopy(beginning, from, bytes, filled, count);
            filled += count;
            takeUntil(filled);
        }
    }

    /**
     * Reads more of the file. Returns the number of bytes, or {@link #CHANGED} if the preceding bytes have changed. They are
     * compared after the read, so that no truncation can come between the comparison and the read.
     */
    int fill() throws IOException {
        compact();
        if (bytes.length - filled < FILL_BYTES / 2) {
            bytes = Arrays.copyOf(bytes, 2 * bytes.length);
        }
        long end = offset + available();
        int read = file.read(ByteBuffer.wrap(bytes, filled, bytes.length - filled), end);
        if (isChanged(end)) {
            return CHANGED;
        }
        filled += read;
        return read;
    }

    private void compact() {
        updateChecksum();
        int dropped = Math.max(0, at - HISTORY_BYTES);
        System.arraycopy(bytes, dropped, bytes, 0, filled - dropped);
        at -= dropped;
        filled -= dropped;
    }

    /** Returns true if the file no longer contains the bytes that were read last. */
    boolean isChanged() throws IOException {
        return isChanged(offset + available());
    }

    private boolean isChanged(long end) throws IOException {
        if (!file.isCompressed() && !isChanged) {
            int length = Math.min(filled, Fingerprint.PIECE_BYTES);
            byte[] now = file.before(end, length);
            isChanged = !Arrays.equals(now, 0, now.length, bytes, filled - length, filled);
        }
        return isChanged || file.isTruncated();
    }
}
