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
 * A commit creates one file per partition. For larger files, raise {@code commit.interval.ms} and {@code commit.max.bytes}. Files may be
 * removed by other programs, except for {@code *.tmp} files, which are incomplete.
 *
 * @param extension the extension of the file names, such as {@code jsonl}
 */
public record FileSink(Path directory, String extension) implements SinkConnector {
    public FileSink {
        if (!extension.matches("[a-zA-Z0-9]{1,20}") || extension.equals("tmp")) {
            throw new IllegalArgumentException("extension=" + extension + ": expected letters and digits, not tmp");
        }
    }

    public static FileSink into(Path directory) {
        return new FileSink(directory, "txt");
    }

    @Override
    public String resetAdvice() {
        return "rename or delete directory " + directory + " with its hidden files, or the sink refuses to start";
    }

    @Override
    public Sink open(Context context) throws IOException {
        return FileSinkWriter.open(this, context);
    }

    @Override
    public String system() {
        return "files in " + directory;
    }
}
