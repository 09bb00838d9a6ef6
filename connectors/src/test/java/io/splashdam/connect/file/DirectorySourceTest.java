package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.TextLines;
import io.splashdam.pipeline.Source;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectorySourceTest {
    @TempDir
    Path directory;

    private final CollectingOutput out = new CollectingOutput();

    private DirectoryWatch watch() {
        return DirectoryWatch.of(directory).withSettleMs(0);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    @Test
    void aNewFileIsOneMessageAndIsMovedAfterTheCommit() throws IOException {
        write("b.eml", "second");
        write("a.eml", "first\nwith lines");
        write("c.tmp", "not finished");
        try (Source source = watch().open(out.offsets)) {
            source.poll(out, 1 << 20);
            assertThat(directory.resolve("a.eml")).exists();
            source.onCommitted();
            source.poll(out, 1 << 20);
        }
        assertThat(out.keys).containsExactly("a.eml", "b.eml");
        assertThat(out.values).containsExactly("first\nwith lines", "second");
        assertThat(directory.resolve("done/a.eml")).hasContent("first\nwith lines");
        assertThat(directory.resolve("a.eml")).doesNotExist();
        assertThat(directory.resolve("c.tmp")).exists();
        assertThat(out.offsets).doesNotContainKeys("a.eml", "b.eml");
    }

    @Test
    void killedBetweenCommitAndMoveItIsMovedLaterAndNotReadAgain() throws IOException {
        write("a", "first");
        try (Source source = watch().open(out.offsets)) {
            // The offsets are committed, but the process is killed before onCommitted is called.
            source.poll(out, 1 << 20);
        }
        try (Source source = watch().open(out.offsets)) {
            source.poll(out, 1 << 20);
        }
        assertThat(out.values).containsExactly("first");
        assertThat(directory.resolve("done/a")).exists();
    }

    @Test
    void aFileWhoseTimeIsSetBackBeforeTheCommitIsSentOnce() throws IOException {
        write("a", "first");
        try (Source source = watch().open(out.offsets)) {
            source.poll(out, 1 << 20);
            Files.setLastModifiedTime(directory.resolve("a"), FileTime.fromMillis(1000));
            source.poll(out, 1 << 20);
            source.onCommitted();
            source.poll(out, 1 << 20);
        }
        assertThat(out.values).containsExactly("first");
        assertThat(directory.resolve("done/a")).exists();
    }

    @Test
    void theLimitForRecordsCanBeRaised() throws IOException {
        write("a", "x".repeat(600_000) + "\n");
        try (Source source =
                watch().as(new TextLines(false)).withMaxRecordBytes(700_000).open(out.offsets)) {
            source.poll(out, 1 << 20);
        }
        assertThat(out.values).singleElement().asString().hasSize(600_000);
    }

    @Test
    void anotherFileOfTheSameNameIsAnotherMessage() throws IOException {
        write("a", "first");
        try (Source source = watch().open(out.offsets)) {
            source.poll(out, 1 << 20);
            Files.delete(directory.resolve("a"));
            write("a", "another one");
            source.onCommitted();
            source.poll(out, 1 << 20);
            source.onCommitted();
        }
        assertThat(out.values).containsExactly("first", "another one");
    }

    @Test
    void aFileThatIsTooLargeGoesAsideWithItsName() throws IOException {
        write("large", "x".repeat(11));
        write("small", "x".repeat(10));
        try (Source source = watch().withMaxFileBytes(10).open(out.offsets)) {
            source.poll(out, 1 << 20);
            source.onCommitted();
        }
        assertThat(out.values).containsExactly("xxxxxxxxxx");
        assertThat(out.rejected)
                .singleElement()
                .asString()
                .contains("large: has 11 bytes, more than max.file.bytes=10; it is moved to");
        assertThat(directory.resolve("bad/large")).exists();
    }

    @Test
    void filesOfRecordsGoOnInTheMiddle() throws IOException {
        write("1", "a\nb\nc");
        write("2", "d\n");
        DirectoryWatch watch = watch().as(new TextLines(false)).deleting().once();
        int opened = 0;
        boolean isOver = false;
        while (!isOver && opened++ < 50) {
            try (Source source = watch.open(out.offsets)) {
                source.poll(out, 1);
                source.onCommitted();
                source.poll(new CollectingOutput(), 0);
                isOver = out.values.size() == 4 && !Files.exists(directory.resolve("2"));
            }
        }
        assertThat(out.values).containsExactly("a", "b", "c", "d");
        assertThat(directory.resolve("1")).doesNotExist();
    }

    @Test
    void filesThatAreMovedBackAfterARestoreContinueAtTheBackup() throws IOException {
        write("1", "a\nb\n");
        write("2", "c\n");
        DirectoryWatch watch = watch().as(new TextLines(false));
        try (Source source = watch.open(out.offsets)) {
            source.poll(out, 1);
            // The backup lacks the results of this poll.
            source.poll(new CollectingOutput(), 1 << 20);
            source.onCommitted();
        }
        Files.move(directory.resolve("done/1"), directory.resolve("1"));
        Files.copy(directory.resolve("done/2"), directory.resolve("2"));
        try (Source source = watch.open(out.offsets)) {
            source.poll(out, 1 << 20);
        }
        assertThat(out.values).containsExactly("a", "b", "c");
    }

    @Test
    void aDirectoryThatIsReadOnceEnds() throws IOException {
        write("a", "first");
        try (Source source = watch().once().open(out.offsets)) {
            for (int i = 0; i < 4; i++) {
                source.poll(out, 1 << 20);
                source.onCommitted();
            }
            assertThat(source.isExhausted()).isTrue();
        }
    }

    @Test
    void aFileWhoseHeaderCannotBeReadGoesAsideAndTheOthersAreRead() throws IOException {
        Files.write(directory.resolve("a.csv"), "id,größe\n1,2\n".getBytes(StandardCharsets.ISO_8859_1));
        write("b.csv", "id\n7\n");
        try (Source source = watch().as(CsvLines.of(null)).open(out.offsets)) {
            for (int i = 0; i < 3; i++) {
                source.poll(out, 1 << 20);
                source.onCommitted();
            }
        }
        assertThat(out.values).containsExactly("{\"id\":\"7\"}");
        assertThat(out.rejected).singleElement().asString().contains("a.csv", "line 1", "charset");
        assertThat(directory.resolve("bad/a.csv")).exists();
    }
}
