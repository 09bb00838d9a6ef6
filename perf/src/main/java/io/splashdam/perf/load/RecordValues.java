package io.splashdam.perf.load;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Holds the values that a load sends, and returns them in turn. They are prepared before the run. Immutable.
 *
 * <p>Generated values consist of random letters and digits, which LZ4 and Snappy cannot compress. Use real payloads to
 * compare codecs.
 */
public final class RecordValues {
    /** At most this many bytes are generated, or read from a file. */
    public static final int MAX_BYTES = 64 << 20;

    /** Several times the size of a large batch, so that a codec does not find the same value twice in one. */
    private static final int GENERATED_BYTES = 4 << 20;

    private static final int MIN_VARIANTS = 1 << 10;
    private static final int MAX_VARIANTS = 1 << 16;
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789 ";

    private final byte[][] values;

    /** Generates values of one size. */
    public RecordValues(int recordBytes, RandomGenerator random) {
        this(generate(recordBytes, recordBytes, random));
    }

    private RecordValues(byte[][] values) {
        this.values = values;
    }

    /** Generates values whose sizes are uniformly distributed from {@code minBytes} to {@code maxBytes}, inclusive. */
    public static RecordValues ofSizes(int minBytes, int maxBytes, RandomGenerator random) {
        return new RecordValues(generate(minBytes, maxBytes, random));
    }

    /**
     * Reads one value from each line of a file that is not empty. Only complete lines within the first {@link
     * #MAX_BYTES} are used.
     *
     * @throws IOException if the file cannot be read, or has no such line
     */
    public static RecordValues ofLines(Path file) throws IOException {
        byte[] text;
        try (InputStream in = Files.newInputStream(file)) {
            text = in.readNBytes(MAX_BYTES);
        }
        List<byte[]> lines = new ArrayList<>();
        for (int from = 0, at = 0; at <= text.length; at++) {
            if (at < text.length ? text[at] == '\n' : text.length < MAX_BYTES) {
                int end = at > from && text[at - 1] == '\r' ? at - 1 : at;
                if (end > from) {
                    lines.add(Arrays.copyOfRange(text, from, end));
                }
                from = at + 1;
            }
        }
        if (lines.isEmpty()) {
            throw new IOException("it contains no line");
        }
        return new RecordValues(lines.toArray(byte[][]::new));
    }

    private static byte[][] generate(int minBytes, int maxBytes, RandomGenerator random) {
        int largest = Math.max(1, maxBytes);
        int wanted = Math.max(MIN_VARIANTS, Math.min(MAX_VARIANTS, GENERATED_BYTES / largest));
        byte[][] values = new byte[Math.max(1, Math.min(wanted, MAX_BYTES / largest))][];
        for (int variant = 0; variant < values.length; variant++) {
            byte[] value = new byte[minBytes + random.nextInt(maxBytes - minBytes + 1)];
            random.nextBytes(value);
            for (int i = 0; i < value.length; i++) {
                value[i] = (byte) LETTERS.charAt((value[i] & 0xFF) % LETTERS.length());
            }
            values[variant] = value;
        }
        return values;
    }

    /** Returns the value for a record. The array must not be modified. */
    public byte[] value(long index) {
        return values[(int) (index & Integer.MAX_VALUE) % values.length];
    }
}
