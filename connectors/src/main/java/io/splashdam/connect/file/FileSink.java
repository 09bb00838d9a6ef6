package io.splashdam.connect.file;

import io.splashdam.connect.Sink;
import io.splashdam.connect.SinkConnector;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Writes the values of topics as lines into files that are never changed, exactly once: {@code FileSink.into(Path.of("out"))}.
 *
 * <pre>
 *   orders-0-00000000000000000000-00000000000000000999.txt      partition, first and last offset
 * </pre>
 *
 * Each partition has one open file, {@code *.tmp}, to which the commits append. It gets its final name when it is large or old enough,
 * and when the sink stops. Other programs may remove files with final names.
 *
 * @param extension the extension of the file names, such as {@code jsonl}
 * @param rollBytes {@code roll.bytes}: the commit with which a file reaches this size is its last one
 * @param rollMs {@code roll.ms}: the time after its first record at which a file gets its final name; 0 for a file per commit
 */
public record FileSink(Path directory, String extension, long rollBytes, long rollMs) implements SinkConnector {
    /** The default of {@code roll.bytes}. */
    public static final long ROLL_BYTES = 128 << 20;

    /** The default of {@code roll.ms}. */
    public static final int ROLL_MS = 60_000;

    public FileSink {
        if (!extension.matches("[a-zA-Z0-9]{1,20}") || extension.equals("tmp")) {
            throw new IllegalArgumentException("extension=" + extension + ": expected letters and digits, not tmp");
        }
        if (rollBytes < 1) {
            throw new IllegalArgumentException("roll.bytes=" + rollBytes + ": expected at least 1");
        }
        if (rollMs < 0) {
            throw new IllegalArgumentException("roll.ms=" + rollMs + ": expected at least 0");
        }
    }

    public static FileSink into(Path directory) {
        return new FileSink(directory, "txt", ROLL_BYTES, ROLL_MS);
    }

    /** Returns a copy with another {@link #rollBytes}. */
    public FileSink withRollBytes(long bytes) {
        return new FileSink(directory, extension, bytes, rollMs);
    }

    /** Returns a copy with another {@link #rollMs}. */
    public FileSink withRollMs(long ms) {
        return new FileSink(directory, extension, rollBytes, ms);
    }

    @Override
    public String resetAdvice() {
        return "rename directory " + directory + ", or the sink refuses to start."
                + " Deleting it loses the results whose input is not read again";
    }

    @Override
    public Sink open(Context context) throws IOException {
        return FileSinkWriter.open(this, context);
    }

    @Override
    public Decoding decoding() {
        return Decoding.VALUES;
    }

    @Override
    public String system() {
        return "files in " + directory;
    }
}
