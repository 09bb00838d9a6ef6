package io.splashdam.connect.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.FolderContent;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.internal.file.read.PathAndGlob;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector.Context;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.connector.Source;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the connectors for files on a file system with the paths of Windows, which has no inodes and cannot open a directory. */
class WindowsFilesTest {
    @AutoClose
    private final FileSystem windows = Jimfs.newFileSystem(Configuration.windows());

    private final CollectingOutput out = new CollectingOutput();
    private long nowMs = 1_700_000_000_000L;

    private Path write(String path, String line) throws IOException {
        Path file = windows.getPath(path).toAbsolutePath();
        Files.createDirectories(file.getParent());
        nowMs += 1000;
        return Files.setLastModifiedTime(Files.writeString(file, line + "\r\n"), FileTime.fromMillis(nowMs));
    }

    private void read(TestSource connector) throws IOException {
        try (Source source = connector.open(out)) {
            for (int i = 0; i < 40; i++) {
                source.poll(out, 1 << 20);
                nowMs += 60;
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"in\\*\\*.csv", "in/*/*.csv", "C:\\work\\in\\**\\*.CSV"})
    void aGlobMayHaveBackslashes(String pattern) throws IOException {
        write("in\\2026\\a.csv", "A");
        write("in\\2027\\b.csv", "B");
        write("in\\2027\\c.txt", "C");

        read(TestSource.of(DataFiles.of(PathAndGlob.parse(pattern, windows), false))
                .once());

        assertThat(out.values).containsExactly("A", "B");
    }

    @Test
    void theGlobOfABucketIsSplitAlthoughAColonIsForbidden() {
        PathAndGlob parts = PathAndGlob.parse("s3://bucket/in/*/*.csv", windows);

        assertThat(parts.path()).hasToString("s3:/bucket/in");
        assertThat(parts.path()
                        .getFileSystem()
                        .getPathMatcher("glob:" + parts.glob())
                        .matches(parts.path().getFileSystem().getPath("at=10:30/a.csv")))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"old\\*.log", "C:\\logs\\old\\*.log", "C:/logs/*/*.log"})
    void rotatedFilesAreFoundByAGlobOfWindows(String glob) throws IOException {
        write("C:\\logs\\old\\monday.log", "A");
        LogFiles log = LogFiles.of(write("C:\\logs\\app.log", "B"))
                .withRotatedFiles(List.of(glob))
                .withRotationWaitMs(100)
                .withClock(() -> Instant.ofEpochMilli(nowMs));
        read(TestSource.of(log));
        Files.writeString(log.path(), "B\r\nC\r\n");
        Files.move(log.path(), windows.getPath("C:\\logs\\old\\tuesday.log"));
        write("C:\\logs\\app.log", "D");

        read(TestSource.of(log));

        assertThat(out.values).endsWith("B", "C", "D").doesNotHaveDuplicates();
    }

    @Test
    void aSinkFinishesItsFiles() throws Exception {
        Path directory = windows.getPath("C:\\out");
        var orders = new TopicPartition("orders", 0);
        FileSink connector = FileSink.into(directory).as(FileSink.Format.CSV).withFolders(FileSink.Folders.HOUR);

        try (Sink sink = connector.open(new Context("p-out", List.of(orders), Map.of(), Map.of("orders", "id")))) {
            byte[] value = "{\"cents\":5}".getBytes(UTF_8);
            sink.write(List.of(new SinkRecord(orders, 0, 0, null, value, List.of())), Map.of(orders, 1L));
        }

        assertThat(FolderContent.files(directory, ".*\\.csv").values()).containsExactly("cents\n5\n");
    }

    @Test
    void aFeedReadsTheNextFileWithTheSameNameAndContent() throws IOException {
        for (int i = 0; i < 3; i++) {
            Path inbox = write("in\\a.txt", "A").getParent();
            DataFiles feed = DataFiles.feed(inbox).withoutIds().movingTo(windows.getPath("done"));
            try (Source source = TestSource.of(feed).once().open(out)) {
                while (source.poll(out, 1 << 20)) {
                    source.onCommitted();
                }
                source.onCommitted();
            }
        }

        assertThat(out.values).containsExactly("A", "A", "A");
        assertThat(windows.getPath("done\\a.txt.2")).exists();
    }
}
