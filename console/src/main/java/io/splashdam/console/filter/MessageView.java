package io.splashdam.console.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.console.WindowedKeys;
import io.splashdam.broker.record.RecordView;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Gives the conditions of a filter access to the current record. */
final class MessageView {
    /** Limits a request to some seconds. Each condition scans the JSON, and a selected array once for each level in it. */
    private static final long MAX_SCANNED_BYTES = 1L << 30;

    private static final byte[] DECODED_KEY = "{\"key\":".getBytes(UTF_8);
    private static final Substring DECODED_START = Substring.of(",\"start\":".getBytes(UTF_8));

    final Part key;
    final Part value;

    /** The key without its window. It is found when a condition needs it. */
    private final Part keyInWindow;

    private @Nullable Boolean hasWindow;

    int partition;
    long offset;

    private byte[] bytes = {};
    private int position;
    private long scannedBytes;

    /** Represents the key or the value. */
    final class Part {
        private final Format format;
        private int from;
        private int size;

        /** Null until a condition needs a field. */
        private @Nullable Boolean isJson;

        private Part(Format format) {
            this.format = format;
        }

        private void move(int start, int length) {
            from = start;
            size = length;
            isJson = null;
        }

        boolean matches(Comparison comparison) {
            return comparison.accepts(format, bytes, from, size);
        }

        boolean hasField(JsonPath path, BytesPredicate predicate) {
            if (size < 0) {
                return false;
            }
            if (isJson == null) {
                isJson = JsonPath.isJson(bytes, from, from + size);
            }
            return isJson && path.anyMatch(bytes, from, from + size, predicate);
        }

        boolean wasNotJson() {
            return isJson != null && !isJson;
        }
    }

    MessageView(Format keyFormat, Format valueFormat) {
        key = new Part(keyFormat);
        value = new Part(valueFormat);
        keyInWindow = new Part(keyFormat);
    }

    /** Counts the work on JSON, and throws an {@link IllegalArgumentException} if it is too much. */
    void onScan(int sizeBytes) {
        scannedBytes += sizeBytes;
        if (scannedBytes > MAX_SCANNED_BYTES) {
            throw new IllegalArgumentException("The message at offset " + offset
                    + " is too large or too deeply nested for so many fields; use fewer, or search for text.");
        }
    }

    void wrap(int number, RecordView record) {
        partition = number;
        offset = record.offset();
        hasWindow = null;
        bytes = record.buffer().array();
        key.move(record.buffer().arrayOffset() + record.keyPosition(), record.keyBytes());
        value.move(record.buffer().arrayOffset() + record.valuePosition(), record.valueBytes());
    }

    /** Returns the key without its window, or the whole key if it has none. */
    Part plainKey() {
        return hasWindow() ? keyInWindow : key;
    }

    /** Returns true if the key seems to end with a window. The format {@code hex} turns this guess off. */
    boolean hasWindow() {
        if (hasWindow == null) {
            WindowedKeys.Parts parts =
                    key.format == Format.HEX ? null : WindowedKeys.split(bytes, key.from, key.from + key.size);
            hasWindow = parts != null;
            if (parts != null) {
                keyInWindow.move(parts.from(), parts.to() - parts.from());
            }
        }
        return hasWindow;
    }

    /** Tests the text that is displayed for a key with a window. */
    boolean matchesWindowedKey(Comparison comparison) {
        String displayed = comparison.mayNameWindow() && hasWindow()
                ? WindowedKeys.describe(bytes, key.from, key.from + key.size)
                : null;
        if (displayed == null) {
            return false;
        }
        byte[] text = displayed.getBytes(UTF_8);
        return comparison.accepts(Format.TEXT, text, 0, text.length);
    }

    /** Returns true if the key has a schema and a window, and so has been decoded to an object with {@code key} and {@code start}. */
    boolean hasDecodedWindow() {
        int end = key.from + DECODED_KEY.length;
        return key.size > DECODED_KEY.length
                && Arrays.equals(bytes, key.from, end, DECODED_KEY, 0, DECODED_KEY.length)
                && DECODED_START.test(bytes, end, key.from + key.size);
    }

    /** Tests the headers with a name or, if it is null, the names and values of all headers. */
    boolean hasHeader(byte @Nullable [] name, Comparison comparison) {
        boolean isMissing = true;
        position = value.from + Math.max(0, value.size);
        for (int left = readVarint(); left > 0; left--) {
            int size = readVarint();
            if (name == null && comparison.accepts(Format.TEXT, bytes, position, size)) {
                return true;
            }
            boolean isWanted = name == null || Arrays.equals(bytes, position, position + size, name, 0, name.length);
            position += size;
            size = readVarint();
            if (isWanted && comparison.accepts(Format.AUTO, bytes, position, size)) {
                return true;
            }
            position += Math.max(0, size);
            isMissing &= !isWanted;
        }
        return isMissing && comparison.acceptsNull();
    }

    private int readVarint() {
        int zigzag = 0;
        int shift = 0;
        do {
            zigzag |= (bytes[position] & 0x7f) << shift;
            shift += 7;
        } while (bytes[position++] < 0);
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }
}
