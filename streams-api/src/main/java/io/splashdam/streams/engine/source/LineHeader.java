package io.splashdam.streams.engine.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.state.ByteSink;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the header that names the line from which a source has read a record
 * (docs/internals/design/files.md), for messages. A source can put a mark before it, by which it finds its records in
 * the topic. Functions and sinks do not see it, because {@code PositionHeader.remove} removes it.
 *
 * <pre>
 *   _sdl   orders.csv:17      UTF-8; the name of the file without its directory, and the first line of the record
 *   _sdl   orders.csv:2*      the first row that a source has read since it opened a file with fixed columns
 *   _sdl   orders.csv:17?     a row that may have a number such as 12.000, whose locale is unknown; a * may follow
 *   _sdl   orders.parquet:r5  the fifth row of a file that has no lines; a * may follow here too
 *   _sdl   MARK/orders.csv:17 the same with a mark
 *   _sdl   MARK/              a mark on a record without a line; a * follows on the first row of a table
 * </pre>
 */
public final class LineHeader {
    /** The key is short, because each record of a file has it. */
    public static final String KEY = "_sdl";

    private static final char FIRST_ROW = '*';
    private static final char AMBIGUOUS_NUMBER = '?';
    private static final String ROW = "r";

    /** Ends a mark. A header that ends with it names no line. */
    public static final char MARK_END = '/';

    /** Matches a mark with the six characters of a source's id and a number, or else a file and its line. */
    private static final Pattern PLACE = Pattern.compile("([\\w-]{6})([0-9a-z]{1,12})/.*|(.*):r?(\\d{1,18})[?*]*");

    private LineHeader() {}

    /** Returns the name of a file after a mark, for the other methods. A mark consists of ASCII and has no slash. */
    public static String marked(String mark, String file) {
        return mark.isEmpty() ? file : mark + MARK_END + file;
    }

    /** Returns the header of a record that has a mark, but no line. */
    public static Header ofMark(String mark) {
        return new RecordHeader(KEY, (mark + MARK_END).getBytes(UTF_8));
    }

    /** Returns the mark of a record, or null if it has none. */
    public static @Nullable String markOf(List<Header> headers) {
        Header header = findAny(headers);
        byte[] value = header == null ? null : header.value();
        for (int i = 0; value != null && i < value.length; i++) {
            if (value[i] == MARK_END) {
                return new String(value, 0, i, UTF_8);
            }
        }
        return null;
    }

    /** Says where a record is among those of a source or a file. A later record has a greater number. */
    public record Place(String source, long number) {}

    /** Returns the id and the number in the mark of a record, or else its file and line, or else null. */
    public static @Nullable Place placeOf(List<Header> headers) {
        Header header = findAny(headers);
        byte[] value = header == null ? null : header.value();
        Matcher parts = PLACE.matcher(value == null ? "" : new String(value, UTF_8));
        if (!parts.matches()) {
            return null;
        }
        return parts.group(1) != null
                ? new Place(parts.group(1), Long.parseLong(parts.group(2), MarkedLines.RADIX))
                : new Place(parts.group(3), Long.parseLong(parts.group(4)));
    }

    /** Writes the headers of the later rows of a file without creating texts. Owned by one thread. */
    public static final class MarkedLines {
        /** The radix of the number in a mark. */
        public static final int RADIX = Character.MAX_RADIX;

        private final String markStart;
        private final String file;

        /** Holds the present header as the only one of a record, in the format of a batch. */
        private final ByteSink encoded = new ByteSink(64);

        // These are positions in that array.
        private int valueAt;
        private int markAt;
        private int lineAt;
        private int markEnd;
        private long presentMark = Long.MIN_VALUE;
        private long presentLine;

        /** @param markStart precedes the number in each mark, and consists of ASCII */
        public MarkedLines(String markStart, String file) {
            this(markStart, file, "");
        }

        /** Returns the headers of {@link LineHeader#ofRow}. */
        public static MarkedLines ofRows(String markStart, String file) {
            return new MarkedLines(markStart, file, ROW);
        }

        private MarkedLines(String markStart, String file, String beforeNumber) {
            this.markStart = markStart;
            this.file = MARK_END + file + ':' + beforeNumber;
        }

        /** Returns the same as {@link LineHeader#of}. No number may be negative. */
        public Header of(long markNumber, long line) {
            return moveTo(markNumber, line).header();
        }

        /** Sets the present value. Those of consecutive lines usually differ only in two digits. */
        public MarkedLines moveTo(long markNumber, long line) {
            boolean isNext = markNumber == presentMark + 1 && line == presentLine + 1;
            if (!isNext || !increment(markAt, markEnd, 'z') || !increment(lineAt, encoded.size(), '9')) {
                encode(Long.toString(markNumber, RADIX), Long.toString(line));
            }
            presentMark = markNumber;
            presentLine = line;
            return this;
        }

        /** Returns false if the number needs another digit. */
        private boolean increment(int from, int to, char largest) {
            byte[] text = encoded.array();
            int at = to - 1;
            while (text[at] == largest) {
                if (at == from) {
                    return false;
                }
                text[at--] = '0';
            }
            text[at] = (byte) (text[at] == '9' ? 'a' : text[at] + 1);
            return true;
        }

        private void encode(String mark, String line) {
            byte[] value = (markStart + mark + file + line).getBytes(UTF_8);
            encoded.clear();
            encoded.writeVarlong(1);
            encoded.writeVarlong(KEY.length());
            encoded.writeUtf8(KEY);
            encoded.writeVarlong(value.length);
            valueAt = encoded.size();
            encoded.write(value, 0, value.length);
            markAt = valueAt + markStart.length();
            markEnd = markAt + mark.length();
            lineAt = encoded.size() - line.length();
        }

        /** Returns a header with the present value. */
        public Header header() {
            return new RecordHeader(KEY, Arrays.copyOfRange(encoded.array(), valueAt, encoded.size()));
        }

        /** Returns the headers of a record that has only the present one, with their number. The caller must not change them. */
        public ByteSink encoded() {
            return encoded;
        }

        /** Returns the size of the present value. */
        public int length() {
            return encoded.size() - valueAt;
        }
    }

    /** @param line counted from 1 */
    public static Header of(String file, long line) {
        return new RecordHeader(KEY, (file + ':' + line).getBytes(UTF_8));
    }

    /** Returns the header of a row whose columns readers are to compare with their classes. */
    public static Header ofFirstRow(String file, long line) {
        return new RecordHeader(KEY, (file + ':' + line + FIRST_ROW).getBytes(UTF_8));
    }

    /** Returns a copy of the header of a later row, for which that row takes the place of the first one. */
    public static Header asFirstRow(Header line) {
        return new RecordHeader(KEY, (new String(line.value(), UTF_8) + FIRST_ROW).getBytes(UTF_8));
    }

    /** Returns the header of a row of Parquet, which is counted from 1. {@code isFirst} means the same as {@link #ofFirstRow}. */
    public static Header ofRow(String file, long row, boolean isFirst) {
        String text = file + ':' + ROW + row;
        return new RecordHeader(KEY, (isFirst ? text + FIRST_ROW : text).getBytes(UTF_8));
    }

    /** Returns a copy of the header of a line, which makes readers refuse a text such as {@code 12.000} for any number. */
    public static Header withAmbiguousNumber(Header line) {
        byte[] value = line.value();
        byte[] longer = Arrays.copyOf(value, value.length + 1);
        longer[value.length] = FIRST_ROW;
        longer[isFirstRow(line) ? value.length - 1 : value.length] = AMBIGUOUS_NUMBER;
        return new RecordHeader(KEY, longer);
    }

    /** Returns true for the value of a header of {@link #withAmbiguousNumber}. The length may be negative. */
    public static boolean hasAmbiguousNumber(byte[] value, int at, int length) {
        int last = isFirstRow(value, at, length) ? length - 2 : length - 1;
        return last >= 0 && value[at + last] == AMBIGUOUS_NUMBER;
    }

    /** Returns true for a header of {@link #ofFirstRow}. */
    public static boolean isFirstRow(Header header) {
        byte[] value = header.value();
        return value != null && isFirstRow(value, 0, value.length);
    }

    /** Does the same for the value of a header. */
    public static boolean isFirstRow(byte[] value, int at, int length) {
        return length > 0 && value[at + length - 1] == FIRST_ROW;
    }

    /** Returns true if the value of a header names a line, and is not that of {@link #ofFirstRow}. */
    public static boolean isOfLaterRow(byte[] value, int at, int length) {
        return length > 0 && value[at + length - 1] != MARK_END && !isFirstRow(value, at, length);
    }

    /** Returns the header of a record if it names a line, or null. */
    public static @Nullable Header find(List<Header> headers) {
        Header header = findAny(headers);
        byte[] value = header == null ? null : header.value();
        return value != null && value.length > 0 && value[value.length - 1] == MARK_END ? null : header;
    }

    /** Returns the header of a record, also if it has only a mark, or null. */
    public static @Nullable Header findAny(List<Header> headers) {
        for (int i = 0; i < headers.size(); i++) {
            if (KEY.equals(headers.get(i).key())) {
                return headers.get(i);
            }
        }
        return null;
    }

    /** Returns a text such as {@code orders.csv line 17}, or null if there is no valid header. */
    public static @Nullable String describe(@Nullable Header header) {
        byte[] value = header == null ? null : header.value();
        if (header == null || value == null) {
            return null;
        }
        int flags = (isFirstRow(header) ? 1 : 0) + (hasAmbiguousNumber(value, 0, value.length) ? 1 : 0);
        String text = new String(value, 0, value.length - flags, UTF_8);
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            return null;
        }
        String number = text.substring(colon + 1);
        return text.substring(text.lastIndexOf(MARK_END, colon) + 1, colon)
                + (number.startsWith(ROW) ? " row " + number.substring(ROW.length()) : " line " + number);
    }

    /** Returns the name of the file of a record, or null if it has none. */
    public static @Nullable String fileOf(List<Header> headers) {
        String text = find(headers) instanceof Header header && header.value() != null
                ? new String(header.value(), UTF_8)
                : "";
        int colon = text.lastIndexOf(':');
        return colon < 0 ? null : text.substring(text.lastIndexOf(MARK_END, colon) + 1, colon);
    }

    /** Returns the end of a position in a message, such as {@code , from orders.csv line 17}, or an empty text. */
    public static String suffix(@Nullable Header header) {
        String line = describe(header);
        return line == null ? "" : ", from " + line;
    }
}
