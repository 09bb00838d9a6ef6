package io.splashdam.connect.internal.file.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.storage.Schemes;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.format.TextLines;
import io.splashdam.pipeline.connector.SourceConnector.Context;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileComparisonTest {
    private static final int FILES = 100;

    @TempDir
    Path directory;

    @Test
    void aFeedReadsEachNewFileOnceHoweverManyFilesAreArchived() throws IOException {
        DataFileOptions feed = feed();
        for (int i = 0; i < FILES; i++) {
            Files.writeString(directory.resolve("old" + i), "old\n".repeat(1 + i));
        }
        var committed = new CollectingOutput();
        try (var source = new EventFileSource(feed, Map.of(), () -> {})) {
            assertThat(source.poll(committed, Long.MAX_VALUE)).isFalse();
        }
        String longest = "new\n".repeat(FILES);
        for (int i = 0; i < FILES; i++) {
            Files.delete(directory.resolve("old" + i));
            Files.writeString(directory.resolve("new" + i), longest);
        }

        FileComparison comparison =
                new EventOffsets(feed, committed.offsets).compare(new FileWatch(feed).list(), new GrowingFiles(feed));

        assertThat(comparison.positions()).hasSize(FILES);
        assertThat(comparison.checkedBytes()).isEqualTo((long) FILES * longest.length());
    }

    private DataFileOptions feed() {
        return new DataFileOptions(
                directory,
                Schemes.locate("path", directory),
                null,
                false,
                null,
                null,
                new TextLines(false),
                null,
                1_000,
                0,
                false,
                null,
                EventIds.UNDECLARED.withoutIds(),
                false,
                InstantSource.system(),
                Context.once("feed", Map.of()));
    }
}
