package io.splashdam.app.records;

import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.Notation;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Describes the window at the end of each key, in the formats of Kafka Streams.
 *
 * <pre>
 *   time window   key | start:8        in a changelog, followed by sequence:4
 *   session       key | end:8 | start:8
 * </pre>
 *
 * @param sizeMs the size of time windows; 0 if it is unknown
 */
record KeyWindow(boolean isSession, long sizeMs, boolean hasSequence) {
    static final String HELP = "Print the keys with their windows: session, the size of time windows (PT1H or ms),"
            + " or time to print only their start.";

    static final KeyWindow SESSION = new KeyWindow(true, 0, false);

    /** A key for {@code -o json}. Times are milliseconds since 1970, and {@code end} is null if it is unknown. */
    record WindowedKey(Object key, long start, @Nullable Long end) {}

    /** Parses the option {@code --key-window}. */
    static final class Converter implements ITypeConverter<KeyWindow> {
        @Override
        public KeyWindow convert(String text) {
            return switch (text.toLowerCase(Locale.ROOT)) {
                case "session" -> SESSION;
                case "time" -> ofSize(0);
                default -> ofSize(sizeMs(text));
            };
        }

        private static long sizeMs(String text) {
            long sizeMs;
            try {
                sizeMs = text.matches("[0-9]+")
                        ? Long.parseLong(text)
                        : Duration.parse(text).toMillis();
            } catch (NumberFormatException | DateTimeParseException | ArithmeticException e) {
                sizeMs = 0;
            }
            if (sizeMs <= 0) {
                throw new TypeConversionException(
                        "unknown window '" + text + "'; use session, time, or a size such as PT1H");
            }
            return sizeMs;
        }
    }

    static KeyWindow ofSize(long sizeMs) {
        return new KeyWindow(false, sizeMs, false);
    }

    /** Returns these windows as the changelog of a window or session store has them. */
    KeyWindow inChangelog() {
        return new KeyWindow(isSession, sizeMs, !isSession);
    }

    /** Returns the notation {@code KEY@START/END}, with the key in the given notation. */
    Notation around(Notation inner) {
        return new Notation() {
            @Override
            public byte[] print(byte[] bytes) {
                long startMs = startMs(bytes);
                Long endMs = endMs(bytes, startMs);
                String window =
                        "@" + Instant.ofEpochMilli(startMs) + (endMs == null ? "" : "/" + Instant.ofEpochMilli(endMs));
                var text = new ByteArrayOutputStream();
                text.writeBytes(inner.print(key(bytes)));
                text.writeBytes(window.getBytes(StandardCharsets.UTF_8));
                return text.toByteArray();
            }

            @Override
            public Object value(byte[] bytes) {
                long startMs = startMs(bytes);
                return new WindowedKey(inner.value(key(bytes)), startMs, endMs(bytes, startMs));
            }
        };
    }

    private int keyBytes(byte[] bytes) {
        return bytes.length - (isSession ? 2 * Long.BYTES : Long.BYTES) - (hasSequence ? Integer.BYTES : 0);
    }

    private byte[] key(byte[] bytes) {
        return Arrays.copyOf(bytes, keyBytes(bytes));
    }

    private long startMs(byte[] bytes) {
        int at = keyBytes(bytes);
        if (at >= 0) {
            ByteBuffer view = ByteBuffer.wrap(bytes);
            long startMs = view.getLong(isSession ? at + Long.BYTES : at);
            // Text has no zero byte here, and would be printed as a time in millions of years.
            if (bytes[at] == 0 && startMs >= 0 && startMs <= view.getLong(at)) {
                return startMs;
            }
        }
        throw new ByteFormat.Mismatch(
                "a key of " + bytes.length + " bytes does not end with a " + (isSession ? "session" : "time window"));
    }

    private @Nullable Long endMs(byte[] bytes, long startMs) {
        if (isSession) {
            return ByteBuffer.wrap(bytes).getLong(keyBytes(bytes));
        }
        // The sum is negative for unlimited windows.
        return startMs + sizeMs > startMs ? Long.valueOf(startMs + sizeMs) : null;
    }
}
