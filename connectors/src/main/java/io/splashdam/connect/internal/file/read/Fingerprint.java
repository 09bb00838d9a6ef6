package io.splashdam.connect.internal.file.read;

import java.io.IOException;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.ZipException;

/**
 * Recognizes the content of a file that has been read up to a position, also under another name or inode. Immutable.
 *
 * <p>Consists of checksums of pieces of at most 1 KiB, which end at the bytes 64, 256, 1 Ki, 4 Ki, … and at the position itself. Files
 * that merely have the same header differ in a later piece.
 *
 * @param pieces the checksum of the piece that ends at each byte, in ascending order
 */
public record Fingerprint(TreeMap<Long, Long> pieces) {
    public static final Fingerprint EMPTY = new Fingerprint(new TreeMap<>());
    static final int PIECE_BYTES = 1024;
    private static final int FIRST_END = 64;
    private static final int FACTOR = 4;

    /** Different files of a log are assumed to differ within this many bytes. A piece ends here. */
    private static final int DISTINCTIVE_BYTES = 64 << 10;

    private static final long HOLE_CRC = crc(new byte[PIECE_BYTES], 0, PIECE_BYTES);

    /**
     * Computes the fingerprint of the present content of a file. A long gzip file is decompressed only until the
     * fingerprint is distinctive, and a damaged one only up to the damage.
     */
    public static Fingerprint sample(TextFile file) throws IOException {
        return sample(file, DISTINCTIVE_BYTES);
    }

    /** Computes a sample for which a gzip file is decompressed until at least {@code minBytes} are covered. */
    public static Fingerprint sample(TextFile file, long minBytes) throws IOException {
        if (!file.isCompressed()) {
            return of(file, file.storedBytes());
        }
        FileBuffer buffer = new FileBuffer(file, 0, EMPTY);
        try {
            while ((buffer.offset() < minBytes || buffer.isInHole()) && buffer.fill() > 0) {
                buffer.takeUntil(buffer.filled());
            }
        } catch (ZipException e) {
            // The reader of the file reports the damage.
        }
        return buffer.fingerprint();
    }

    /** Computes the fingerprint of the first {@code position} bytes of a file. */
    static Fingerprint of(TextFile file, long position) throws IOException {
        TreeMap<Long, Long> pieces = new TreeMap<>();
        for (long end = FIRST_END; end < position; end *= FACTOR) {
            byte[] piece = file.before(end, PIECE_BYTES);
            pieces.put(end, crc(piece, 0, piece.length));
        }
        if (position > 0) {
            byte[] piece = file.before(position, PIECE_BYTES);
            pieces.put(position, crc(piece, 0, piece.length));
        }
        return new Fingerprint(pieces);
    }

    /**
     * Adds the pieces that end between two positions.
     *
     * @param at the index in {@code bytes} of the position {@code from}
     */
    Fingerprint passing(long from, long to, byte[] bytes, int at) {
        TreeMap<Long, Long> more = new TreeMap<>(pieces);
        for (long end = pieceEndAfter(from); end <= to; end *= FACTOR) {
            int index = at + (int) (end - from);
            more.put(end, crc(bytes, Math.max(0, index - PIECE_BYTES), index));
        }
        return new Fingerprint(more);
    }

    /**
     * Ends the fingerprint at a position.
     *
     * @param at the index in {@code bytes} of that position
     */
    Fingerprint with(long position, byte[] bytes, int at) {
        TreeMap<Long, Long> all = new TreeMap<>();
        pieces.headMap(position).forEach((end, crc) -> {
            if (isRegular(end)) {
                all.put(end, crc);
            }
        });
        if (position > 0) {
            all.put(position, crc(bytes, Math.max(0, at - PIECE_BYTES), at));
        }
        return new Fingerprint(all);
    }

    private static boolean isRegular(long position) {
        return pieceEndAfter(position - 1) == position;
    }

    /** Returns the next of the fixed positions at which a piece ends. */
    static long pieceEndAfter(long position) {
        long end = FIRST_END;
        while (end <= position) {
            end *= FACTOR;
        }
        return end;
    }

    /** Returns false if the piece that ends at {@code position} is known and differs from the one in {@code bytes}. */
    boolean isEndedBy(long position, byte[] bytes, int at) {
        Long known = pieces.get(position);
        return known == null || known == crc(bytes, Math.max(0, at - PIECE_BYTES), at);
    }

    /** Returns the number of bytes that this fingerprint covers. */
    public long length() {
        return pieces.isEmpty() ? 0 : pieces.lastKey();
    }

    /**
     * Returns true if several files cannot have this content in common. It is too long to be a header, and it does not
     * end in the NUL bytes that a truncation can leave at the beginning of each file.
     */
    public boolean isDistinctive() {
        return length() >= DISTINCTIVE_BYTES && pieces.lastEntry().getValue() != HOLE_CRC;
    }

    /** Returns the pieces that are equal in both fingerprints. */
    public Fingerprint sharedWith(Fingerprint other) {
        TreeMap<Long, Long> shared = new TreeMap<>(pieces);
        shared.entrySet().retainAll(other.pieces.entrySet());
        return new Fingerprint(shared);
    }

    /** Returns true if all pieces that both fingerprints have are equal. */
    public boolean agreesWith(Fingerprint other) {
        return pieces.entrySet().stream()
                .allMatch(
                        piece -> piece.getValue().equals(other.pieces.getOrDefault(piece.getKey(), piece.getValue())));
    }

    /** Returns true if this fingerprint is not empty, and the file begins with its content. */
    public boolean isBeginningOf(TextFile file) throws IOException {
        try {
            for (long end : pieces.keySet()) {
                byte[] bytes = file.before(end, PIECE_BYTES);
                if (bytes.length < Math.min(PIECE_BYTES, end) || !isEndedBy(end, bytes, bytes.length)) {
                    return false;
                }
            }
        } catch (ZipException e) {
            return false;
        }
        return !pieces.isEmpty();
    }

    private static long crc(byte[] bytes, int from, int to) {
        CRC32 crc = new CRC32();
        crc.update(bytes, from, to - from);
        return crc.getValue();
    }

    /** Returns the end and the hexadecimal checksum of each piece, such as {@code 64:1f,256:2e}. */
    @Override
    public String toString() {
        return pieces.entrySet().stream()
                .map(piece -> piece.getKey() + ":" + Long.toHexString(piece.getValue()))
                .collect(Collectors.joining(","));
    }

    /**
     * Parses the result of {@link #toString}.
     *
     * @throws NumberFormatException if the text has another format
     */
    public static Fingerprint parse(String text) {
        TreeMap<Long, Long> pieces = new TreeMap<>();
        for (String piece : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            int colon = piece.indexOf(':');
            if (colon < 0) {
                throw new NumberFormatException("Expected END:CRC, but found " + piece);
            }
            pieces.put(Long.parseLong(piece.substring(0, colon)), Long.parseLong(piece.substring(colon + 1), 16));
        }
        return new Fingerprint(pieces);
    }
}
