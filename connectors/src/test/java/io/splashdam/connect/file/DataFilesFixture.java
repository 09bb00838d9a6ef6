package io.splashdam.connect.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.io.TempDir;

/** Writes files, and runs sources on them with the offsets of the previous run. */
abstract class DataFilesFixture {
    @TempDir
    Path directory;

    final CollectingOutput out = new CollectingOutput();

    private final Instant start = Instant.now();

    /** The clock begins at the time of the files, and advances only by this much. */
    long skippedMs;

    final InstantSource clock = () -> start.plusMillis(skippedMs);

    DataFiles files(String glob) {
        return DataFiles.mirror(directory + "/" + glob).withClock(clock);
    }

    DataFiles feed(String glob) {
        return DataFiles.feed(directory + "/" + glob).withClock(clock);
    }

    /** Returns the values of the topic. */
    List<String> topic() {
        return out.records.stream()
                .map(record -> new String(record.value(), UTF_8))
                .toList();
    }

    /** Does what a recalculation does for a source that reads its files again. */
    void reread(SourceConnector connector) throws IOException {
        InputReview review = review(connector);
        out.records.removeIf(review.isReplaced());
        out.offsets.clear();
        out.offsets.putAll(review.offsets());
        run(connector);
    }

    Path path(String name) {
        return directory.resolve(name);
    }

    void write(String name, String text) throws IOException {
        Files.createDirectories(path(name).getParent());
        Files.writeString(path(name), text);
    }

    void append(String name, String text) throws IOException {
        Files.writeString(path(name), text, StandardOpenOption.APPEND);
    }

    void writeGzip(String name, String text) throws IOException {
        try (OutputStream gzip = new GZIPOutputStream(Files.newOutputStream(path(name)))) {
            gzip.write(text.getBytes(UTF_8));
        }
    }

    /** Runs to the end, and returns the new values. */
    List<String> run(SourceConnector connector) throws IOException {
        out.values.clear();
        out.keys.clear();
        try (Polled source = TestSource.of(connector).once().open(out)) {
            for (int i = 0; i < 10_000 && !source.isExhausted(); i++) {
                source.poll(out, 1 << 20);
            }
            assertThat(source.isExhausted()).isTrue();
        }
        return out.values;
    }

    /** Polls a service while some time passes, and returns the new values. */
    List<String> follow(Source source, long ms) throws IOException {
        out.values.clear();
        out.keys.clear();
        for (int i = 0; i < 4; i++) {
            skippedMs += ms / 4;
            source.poll(out, 1 << 20);
        }
        return out.values;
    }

    InputReview review(SourceConnector connector) throws IOException {
        return TestSource.of(connector).withHistory(out).review(Map.copyOf(out.offsets));
    }

    void accept(SourceConnector connector) throws IOException {
        Map<String, String> accepted = TestSource.of(connector).withHistory(out).accept(Map.copyOf(out.offsets));
        out.offsets.clear();
        out.offsets.putAll(accepted);
    }

    void assertNoFindings(SourceConnector connector) throws IOException {
        InputReview review = review(connector);
        assertThat(List.of(review.edits(), review.revisions(), review.obstacles()))
                .allMatch(List::isEmpty);
    }
}
