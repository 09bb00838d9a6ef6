package io.splashdam.connect.internal.format;

import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.parse.LineEnds;
import io.splashdam.connect.internal.parse.StrictText;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the encoding of a text file. It is detected from the beginning of the file and the configured charset.
 *
 * <pre>
 *   EF BB BF        UTF-8           the byte order mark takes precedence and is not part of the text
 *   FF FE, FE FF    UTF-16          or UTF-32, with two zero bytes
 *   no mark         the configured charset; without one the bytes are passed on unchanged
 * </pre>
 *
 * The file is split into records before it is decoded, so that positions are byte positions in the file. The content of
 * each record is then converted to UTF-8.
 *
 * @param charset null if the bytes are passed on unchanged
 * @param markBytes length of the byte order mark
 * @param endsLinesWithCr true if lines end with a single carriage return, as on old Macs
 */
public record TextEncoding(@Nullable Charset charset, int markBytes, boolean endsLinesWithCr) {
    /** The number of bytes at the beginning of a file that {@link #detect} needs. */
    public static final int HEAD_BYTES = 64 << 10;

    private static final int FIRST_WINDOW_UNITS = 1024;

    /** The charsets with a byte order mark. The mark of UTF-32LE begins with that of UTF-16LE. */
    private static final List<Charset> MARKED = Stream.of("UTF-8", "UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE")
            .map(Charset::forName)
            .toList();

    /**
     * Returns the charset of that name.
     *
     * @throws IllegalArgumentException if the name is unknown, or if line ends and quotes cannot be found in the bytes
     *     of this charset
     */
    public static Charset charset(String name) {
        Charset charset;
        try {
            charset = Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "charset=" + name + " is unknown; expected a name such as UTF-8, windows-1252 or UTF-16LE", e);
        }
        String upper = charset.name().toUpperCase(Locale.ROOT);
        boolean isAscii = charset.canEncode()
                && new String("\r\n\",;".getBytes(charset), StandardCharsets.ISO_8859_1).equals("\r\n\",;");
        boolean isSupported = unitBytes(charset) > 1 ? !upper.contains("BOM") : isAscii && !upper.contains("ISO-2022");
        if (!isSupported) {
            throw new IllegalArgumentException("charset=" + name
                    + " is not supported, because it does not contain ASCII; convert the files to UTF-8 first");
        }
        return charset;
    }

    /**
     * Returns true if the file contains only the first bytes of a byte order mark. This happens while it is being
     * written.
     */
    public static boolean isPartOfMark(byte[] head, int length) {
        boolean isUtf8 = length > 0 && head[0] == (byte) 0xef && (length == 1 || head[1] == (byte) 0xbb);
        return (isUtf8 && length < 3) || (length == 1 && (head[0] == (byte) 0xff || head[0] == (byte) 0xfe));
    }

    /**
     * Detects the encoding from the beginning of a file.
     *
     * @param configured null if no charset is configured
     * @param isComplete true if {@code head} is the whole file and the file does not grow
     */
    public static TextEncoding detect(byte[] head, int length, boolean isComplete, @Nullable Charset configured) {
        Charset charset = configured;
        int markBytes = 0;
        for (Charset marked : MARKED) {
            byte[] mark = "\uFEFF".getBytes(marked);
            if (Arrays.equals(mark, 0, mark.length, head, 0, Math.min(length, mark.length))) {
                charset = marked;
                markBytes = mark.length;
                break;
            }
        }
        boolean isUnchanged = charset == null || charset.equals(StandardCharsets.UTF_8);
        TextEncoding encoding = new TextEncoding(isUnchanged ? null : charset, markBytes, false);
        boolean hasEnough = isComplete || length >= HEAD_BYTES;
        return hasEnough && encoding.hasOnlyCr(head, length)
                ? new TextEncoding(encoding.charset, markBytes, true)
                : encoding;
    }

    private boolean hasOnlyCr(byte[] head, int length) {
        byte[] units = units(head, markBytes, length);
        boolean hasCr = false;
        for (byte unit : units) {
            if (unit == '\n') {
                return false;
            }
            hasCr |= unit == '\r';
        }
        return hasCr;
    }

    /** Returns the end of the next record as {@link RecordFormat#end} does, but for the encoded bytes of the file. */
    public int end(RecordFormat format, byte[] bytes, int from, int to) {
        if (unitBytes() == 1 && !endsLinesWithCr) {
            return format.end(bytes, from, to);
        }
        int available = (to - from) / unitBytes();
        // Most records are short: convert no more than needed.
        for (long window = FIRST_WINDOW_UNITS; ; window *= 8) {
            int count = (int) Math.min(window, available);
            int end = format.end(asAscii(bytes, from, from + count * unitBytes()), 0, count);
            if (end >= 0 || count == available) {
                return end < 0 ? -1 : from + end * unitBytes();
            }
        }
    }

    /** Returns a byte for each complete code unit, in which ASCII is unchanged and lines end with a line feed. */
    public byte[] asAscii(byte[] bytes, int from, int to) {
        byte[] units = units(bytes, from, to);
        for (int i = 0; endsLinesWithCr && i < units.length; i++) {
            units[i] = units[i] == '\r' ? (byte) '\n' : units[i];
        }
        return units;
    }

    /** Returns the end of a record without its line end. */
    public int contentEnd(byte[] bytes, int from, int end) {
        int size = unitBytes();
        int to = end;
        if (to - size >= from && unit(bytes, to - size) == '\n') {
            to -= size;
        }
        return to - size >= from && unit(bytes, to - size) == '\r' ? to - size : to;
    }

    /** Returns true if some bytes are exactly one ASCII character. */
    public boolean isCharacter(byte[] bytes, char ascii) {
        return bytes.length == unitBytes() && unit(bytes, 0) == ascii;
    }

    /** Counts the line ends within a record. */
    public int lines(byte[] bytes, int from, int to) {
        int lines = 0;
        int size = unitBytes();
        boolean isLittleEndian = isLittleEndian();
        int first = size == 1 ? LineEnds.nextUpTo('\r', bytes, from, to) : from;
        for (int i = first; i + size <= to; i += size) {
            byte unit = unit(bytes, i, size, isLittleEndian);
            if (unit == '\n' || (unit == '\r' && (i + 2 * size > to || unit(bytes, i + size) != '\n'))) {
                lines++;
            }
        }
        return lines;
    }

    /** Converts the content of a record to UTF-8. */
    public byte[] toUtf8(byte[] record) throws BadFormat {
        return charset == null
                ? record
                : StrictText.decode(record, charset, BadFormat::new).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the length of a code unit in bytes: 1, 2 or 4. */
    public int unitBytes() {
        return charset == null ? 1 : unitBytes(charset);
    }

    private static int unitBytes(Charset charset) {
        String name = charset.name().toUpperCase(Locale.ROOT);
        return name.contains("UTF-16") ? 2 : name.contains("UTF-32") ? 4 : 1;
    }

    /**
     * Returns one byte per code unit: ASCII characters unchanged, and everything else as 0xff, which no format looks
     * for.
     */
    private byte[] units(byte[] bytes, int from, int to) {
        int size = unitBytes();
        byte[] units = new byte[Math.max(0, to - from) / size];
        boolean isLittleEndian = isLittleEndian();
        for (int i = 0; i < units.length; i++) {
            units[i] = unit(bytes, from + i * size, size, isLittleEndian);
        }
        return units;
    }

    private boolean isLittleEndian() {
        return charset != null && charset.name().endsWith("LE");
    }

    private byte unit(byte[] bytes, int at) {
        return unit(bytes, at, unitBytes(), isLittleEndian());
    }

    private static byte unit(byte[] bytes, int at, int size, boolean isLittleEndian) {
        if (size == 1) {
            return bytes[at];
        }
        int value = 0;
        for (int i = 0; i < size; i++) {
            int b = bytes[isLittleEndian ? at + size - 1 - i : at + i] & 0xff;
            value = value << 8 | b;
        }
        return value >= 0 && value < 128 ? (byte) value : (byte) 0xff;
    }
}
