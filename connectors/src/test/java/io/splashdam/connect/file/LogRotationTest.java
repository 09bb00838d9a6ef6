package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.InterceptedFileSystem;
import io.splashdam.connect.InterceptedFileSystem.Call;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.connector.Source;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Each line of a log is read once and in order, whatever a rotation scheme does to its files while the source is stopped. */
class LogRotationTest {
    private static final String LONG = " of a line that is long enough to tell this file from others by its content";

    @TempDir
    Path temp;

    private Path directory;
    private long nowMs = 1_000_000;
    private long writtenMs = 1_700_000_000_000L;
    private final CollectingOutput out = new CollectingOutput();

    @BeforeEach
    void createDirectory() throws IOException {
        directory = Files.createDirectory(temp.resolve("logs"));
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private LogFiles tail() {
        return LogFiles.of(file("app.log")).withRotationWaitMs(100).withClock(() -> Instant.ofEpochMilli(nowMs));
    }

    /** Appends a line, and sets the time of the file as if a second had passed since the last one. */
    private void write(String line) throws IOException {
        write(file("app.log"), line);
    }

    private void write(Path path, String line) throws IOException {
        Files.writeString(path, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        touch(path);
    }

    private void touch(Path path) throws IOException {
        writtenMs += 1000;
        Files.setLastModifiedTime(path, FileTime.fromMillis(writtenMs));
    }

    private void rename(String from, String to) throws IOException {
        Files.move(file(from), file(to));
    }

    private void compress(String name) throws IOException {
        compress(file(name), file(name + ".gz"));
    }

    /** Compresses a file as gzip does. The result gets the time of the original, which is then deleted. */
    private static void compress(Path from, Path to) throws IOException {
        try (OutputStream gzip = new GZIPOutputStream(Files.newOutputStream(to))) {
            Files.copy(from, gzip);
        }
        Files.setLastModifiedTime(to, Files.getLastModifiedTime(from));
        Files.delete(from);
    }

    private void read(Source source) throws IOException {
        for (int i = 0; i < 40; i++) {
            source.poll(out, 1 << 20);
            nowMs += 60;
        }
    }

    private void startAndRead() throws IOException {
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
        }
    }

    private List<String> firstWords() {
        return out.values.stream().map(line -> line.split(" ", 2)[0]).toList();
    }

    @Test
    void twoRotationsWithinTheWaitLoseNoFile() throws IOException {
        write("A");
        try (Source source = TestSource.of(tail()).open(out)) {
            source.poll(out, 1 << 20);
            rename("app.log", "app.log.1");
            write("B");
            source.poll(out, 1 << 20);
            rename("app.log.1", "app.log.2");
            rename("app.log", "app.log.1");
            write("C");
            read(source);
        }
        assertThat(out.values).containsExactly("A", "B", "C");
    }

    @Test
    void filesWithSimilarNamesAreNotSuccessors() throws IOException {
        write("A");
        startAndRead();
        for (String name :
                List.of("app.log.err", "app.log.swp", "app.log~", "app.log.1.swp", "app-2.log", "my-app.log.1")) {
            write(file(name), "foreign");
        }
        rename("app.log", "app.log.1");
        write("B");
        startAndRead();
        assertThat(out.values).containsExactly("A", "B");
    }

    @Test
    void numberedFilesAreReadInOrder() throws IOException {
        write("A");
        startAndRead();
        for (String line : List.of("B", "C", "D", "E")) {
            for (int i = 3; i >= 1; i--) {
                if (Files.exists(file("app.log." + i))) {
                    rename("app.log." + i, "app.log." + (i + 1));
                }
            }
            rename("app.log", "app.log.1");
            write(line);
        }
        startAndRead();
        assertThat(out.values).containsExactly("A", "B", "C", "D", "E");
    }

    @Test
    void filesThatWereWrittenAtTheSameTimeAreOrderedByTheirNumbers() throws IOException {
        write("A");
        startAndRead();
        rename("app.log", "app.log.3");
        write(file("app.log.2"), "B");
        write(file("app.log.1"), "C");
        write("D");
        for (String name : List.of("app.log", "app.log.1", "app.log.2", "app.log.3")) {
            Files.setLastModifiedTime(file(name), FileTime.fromMillis(writtenMs));
        }
        startAndRead();
        assertThat(out.values).containsExactly("A", "B", "C", "D");
    }

    @Test
    void theRestOfACompressedFileIsRead() throws IOException {
        write("A1" + LONG);
        startAndRead();
        write("A2");
        rename("app.log", "app.log.1");
        compress("app.log.1");
        write("B");
        rename("app.log", "app.log.2");
        compress("app.log.2");
        write("C");
        startAndRead();
        startAndRead();
        assertThat(firstWords()).containsExactly("A1", "A2", "B", "C");
    }

    @Test
    void aFileThatIsCompressedAfterItWasReadIsNotReadAgain() throws IOException {
        write("A");
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            rename("app.log", "app.log.1");
            write("B");
            read(source);
            compress("app.log.1");
            read(source);
            rename("app.log", "app.log.1");
            rename("app.log.1.gz", "app.log.2.gz");
            write("C");
            read(source);
        }
        startAndRead();
        assertThat(out.values).containsExactly("A", "B", "C");
    }

    @Test
    void aFileThatIsBeingCompressedIsReadOnce() throws IOException {
        write("A" + LONG);
        startAndRead();
        rename("app.log", "app.log.1");
        write("B" + LONG);
        Path whole = temp.resolve("whole.gz");
        try (OutputStream gzip = new GZIPOutputStream(Files.newOutputStream(whole))) {
            Files.copy(file("app.log.1"), gzip);
        }
        byte[] compressed = Files.readAllBytes(whole);
        Files.write(file("app.log.1.gz"), java.util.Arrays.copyOf(compressed, compressed.length / 2));
        startAndRead();
        Files.write(file("app.log.1.gz"), compressed);
        startAndRead();
        Files.delete(file("app.log.1"));
        startAndRead();
        assertThat(firstWords()).containsExactly("A", "B");
        assertThat(out.rejected).isEmpty();
    }

    @Test
    void datedNamesOfLogbackAndLog4jAreRead() throws IOException {
        write("A1");
        startAndRead();
        write("A2");
        rename("app.log", "app.2026-12-21.0.log");
        write("B");
        rename("app.log", "app.2026-12-22.0.log");
        compress("app.2026-12-22.0.log");
        write("C");
        rename("app.log", "app-2026-12-23.log");
        write("D");
        startAndRead();
        assertThat(out.values).containsExactly("A1", "A2", "B", "C", "D");
    }

    @Test
    void logrotatesDateextIsRead() throws IOException {
        write("A");
        startAndRead();
        rename("app.log", "app.log-20261221");
        write("B");
        rename("app.log", "app.log-20261222");
        write("C");
        startAndRead();
        assertThat(out.values).containsExactly("A", "B", "C");
    }

    @Test
    void anotherDirectoryIsReadWhenItIsNamed() throws IOException {
        write("A1");
        LogFiles tail = tail().withRotatedFiles(List.of("archive/*/app-*.log.gz"));
        try (Source source = TestSource.of(tail).open(out)) {
            read(source);
        }
        write("A2" + LONG);
        Path archive = Files.createDirectories(file("archive/2026-12"));
        compress(file("app.log"), archive.resolve("app-12-21-2026-1.log.gz"));
        write("B");
        compress(file("app.log"), archive.resolve("app-12-22-2026-1.log.gz"));
        write("C");
        try (Source source = TestSource.of(tail).open(out)) {
            read(source);
        }
        assertThat(firstWords()).containsExactly("A1", "A2", "B", "C");
    }

    @Test
    void copytruncateWhileStoppedLosesNothing() throws IOException {
        write("A1" + LONG);
        startAndRead();
        write("A2");
        copyAndTruncate("app.log.2");
        write("B");
        copyAndTruncate("app.log.1");
        write("C");
        startAndRead();
        assertThat(firstWords()).containsExactly("A1", "A2", "B", "C");
    }

    private void copyAndTruncate(String copy) throws IOException {
        Files.copy(file("app.log"), file(copy));
        touch(file(copy));
        Files.writeString(file("app.log"), "");
    }

    @Test
    void aCopyThatHasNotReplacedItsOriginalYetIsNotRead() throws IOException {
        write("A" + LONG);
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            Files.copy(file("app.log"), file("app.log.1"));
            touch(file("app.log.1"));
            read(source);
            write("B");
            read(source);
            Files.writeString(file("app.log"), "");
            read(source);
            write("C");
            read(source);
        }
        startAndRead();
        assertThat(firstWords()).containsExactly("A", "B", "C");
    }

    @Test
    void aProgramThatLeavesAHoleAfterATruncationIsFollowed() throws IOException {
        write("A" + LONG);
        try (Source source = TestSource.of(tail()).open(out);
                RandomAccessFile program = new RandomAccessFile(file("app.log").toFile(), "rw")) {
            read(source);
            long position = program.length();
            Files.copy(file("app.log"), file("app.log.1"));
            program.setLength(0);
            program.seek(position);
            program.write("B\n".getBytes(StandardCharsets.UTF_8));
            read(source);
            program.write("C\n".getBytes(StandardCharsets.UTF_8));
            read(source);
        }
        startAndRead();
        assertThat(firstWords()).containsExactly("A", "B", "C");
    }

    @Test
    void aFileThatIsWrittenAnewUpToTheSameLengthIsReadAgain() throws IOException {
        write("one");
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            Files.writeString(file("app.log"), "two\n");
            read(source);
            Files.delete(file("app.log"));
            write("six");
            read(source);
        }
        Files.writeString(file("app.log"), "ten\n");
        startAndRead();
        assertThat(out.values).containsExactly("one", "two", "six", "ten");
    }

    @Test
    void filesWithTheSameLongHeaderAreDifferentFiles() throws IOException {
        String header = "#Software: a server with a long header ".repeat(60);
        for (String line : List.of("A", "B", "C")) {
            write(header);
            write(line);
            startAndRead();
            Files.deleteIfExists(file("app.log.1"));
            rename("app.log", "app.log.1");
        }
        write(header);
        write("D");
        startAndRead();
        assertThat(out.values).containsExactly(header, "A", header, "B", header, "C", header, "D");
    }

    @Test
    void linesThatAreWrittenAfterTheNextFileWasBegunAreRead() throws IOException {
        write("A1");
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            rename("app.log", "app.log.1");
            write("B");
            read(source);
            write(file("app.log.1"), "A2");
            read(source);
        }
        write(file("app.log.1"), "A3");
        startAndRead();
        assertThat(out.values).containsExactly("A1", "B", "A2", "A3");
    }

    @Test
    void aLineIsNotSplitWhileTheProgramStillWritesToTheRenamedFile() throws IOException {
        write("A");
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            rename("app.log", "app.log.1");
            Files.createFile(file("app.log"));
            Files.writeString(file("app.log.1"), "half", StandardOpenOption.APPEND);
            read(source);
            Files.writeString(file("app.log.1"), " and half\n", StandardOpenOption.APPEND);
            read(source);
            write("B");
            read(source);
        }
        assertThat(out.values).containsExactly("A", "half and half", "B");
    }

    @Test
    void aDirectoryThatWasRenamedIsFound() throws IOException {
        write("A1");
        startAndRead();
        write("A2");
        rename("app.log", "app.log.1");
        write("B");
        Files.move(directory, temp.resolve("logs.old"));
        Files.createDirectory(directory);
        write("C");
        startAndRead();
        assertThat(out.values).containsExactly("A1", "A2", "B", "C");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege.")
    void aSymbolicLinkThatLeadsToAnotherFileIsFollowed() throws IOException {
        Path pod = Files.createDirectories(temp.resolve("pods/web"));
        write(pod.resolve("0.log"), "A1");
        Files.createSymbolicLink(file("app.log"), pod.resolve("0.log"));
        startAndRead();
        write(pod.resolve("0.log"), "A2");
        Files.move(pod.resolve("0.log"), pod.resolve("0.log.20261223-060810"));
        write(pod.resolve("0.log"), "B");
        write(pod.resolve("1.log"), "C");
        Files.delete(file("app.log"));
        Files.createSymbolicLink(file("app.log"), pod.resolve("1.log"));
        startAndRead();
        assertThat(out.values).containsExactly("A1", "A2", "B", "C");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege.")
    void aLinkedDirectoryThatIsSwitchedIsFollowed() throws IOException {
        Path first = Files.createDirectories(temp.resolve("releases/1"));
        Path second = Files.createDirectories(temp.resolve("releases/2"));
        Path current = temp.resolve("current");
        Files.createSymbolicLink(current, first);
        LogFiles tail = LogFiles.of(current.resolve("app.log"))
                .withRotationWaitMs(100)
                .withClock(() -> Instant.ofEpochMilli(nowMs));
        write(first.resolve("app.log"), "A1");
        try (Source source = TestSource.of(tail).open(out)) {
            read(source);
        }
        write(first.resolve("app.log"), "A2");
        write(second.resolve("app.log"), "B");
        Files.delete(current);
        Files.createSymbolicLink(current, second);
        try (Source source = TestSource.of(tail).open(out)) {
            read(source);
        }
        assertThat(out.values).containsExactly("A1", "A2", "B");
    }

    @Test
    void filesThatWereRotatedBeforeTheFirstStartAreNotRead() throws IOException {
        write(file("app.log.2"), "X");
        write(file("app.log.1"), "Y" + LONG);
        write("A");
        startAndRead();
        compress("app.log.1");
        rename("app.log", "app.log.1");
        write("B");
        startAndRead();
        assertThat(out.values).containsExactly("A", "B");
    }

    @Test
    void positionsInUnreleasedFormatsAreRefused() throws IOException {
        write("A");
        for (String rest : List.of("head 3 crc 7", "READING gzip pieces 3:7")) {
            out.offsets.put(file("app.log").toString(), "inode 1 byte 3 line 2 " + rest);
            assertThatThrownBy(this::startAndRead).hasMessageContaining("does not have the format of a followed file");
        }
    }

    @Test
    void everyFileOfATableHasItsOwnHeader() throws IOException {
        LogFiles tail = tail().as(CsvLines.of("id"));
        write("id,name");
        write("1,Ann");
        try (Source source = TestSource.of(tail).open(out)) {
            read(source);
        }
        rename("app.log", "app.log.1");
        compress("app.log.1");
        write("name,id");
        write("Bob,2");
        try (Source source = TestSource.of(tail).open(out)) {
            read(source);
        }
        assertThat(out.keys).containsExactly("1", "2");
        assertThat(out.rejected).isEmpty();
    }

    @Test
    void aDamagedFileIsRejectedAndTheNextIsRead() throws IOException {
        write("A");
        startAndRead();
        rename("app.log", "app.log.2");
        write(("B" + LONG + "\n").repeat(3000));
        rename("app.log", "app.log.1");
        compress("app.log.1");
        byte[] compressed = Files.readAllBytes(file("app.log.1.gz"));
        Files.write(file("app.log.1.gz"), java.util.Arrays.copyOf(compressed, compressed.length / 2));
        touch(file("app.log.1.gz"));
        write("C");
        startAndRead();
        assertThat(out.values).endsWith("C");
        assertThat(out.rejected).singleElement().asString().contains("app.log.1.gz: ends within its compressed data");
    }

    @Test
    void aFileThatIsDeletedAndCreatedAnewIsFollowed() throws IOException {
        Files.createFile(file("app.log"));
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            Files.delete(file("app.log"));
            write("A");
            read(source);
            Files.delete(file("app.log"));
            read(source);
            nowMs += 100_000;
            read(source);
            write("B");
            read(source);
        }
        assertThat(out.values).containsExactly("A", "B");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Without inodes, a new file is not told from a deleted one.")
    void linesOfADeletedFileThatIsStillOpenAreRead() throws IOException {
        write("A1");
        try (Source source = TestSource.of(tail()).open(out);
                OutputStream program = Files.newOutputStream(file("app.log"), StandardOpenOption.APPEND)) {
            read(source);
            Files.delete(file("app.log"));
            Files.createFile(file("app.log"));
            read(source);
            nowMs += 100_000;
            read(source);
            program.write("A2\n".getBytes(StandardCharsets.UTF_8));
            read(source);
            write("B");
            read(source);
        }
        assertThat(out.values).containsExactly("A1", "A2", "B");
    }

    @Test
    void removedFilesAreForgotten() throws IOException {
        write("A");
        startAndRead();
        for (String line : List.of("B", "C", "D")) {
            Files.deleteIfExists(file("app.log.1"));
            rename("app.log", "app.log.1");
            write(line);
            startAndRead();
        }
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            nowMs += 100_000;
            read(source);
        }
        assertThat(out.values).containsExactly("A", "B", "C", "D");
        // The offsets describe the active file, its predecessor, the real path, the setting rotated.files, and the
        // samples.
        assertThat(out.offsets).hasSize(5);
    }

    @Test
    void anArchiveThatWasUnavailableForADayIsNotReadAgain() throws IOException {
        Path archive = Files.createDirectory(temp.resolve("archive"));
        try (Source source = TestSource.of(tail().withRotatedFiles(List.of("../archive/*.log.gz")))
                .open(out)) {
            read(source);
            write("A");
            compress(file("app.log"), archive.resolve("a.log.gz"));
            write("B");
            read(source);
            Files.move(archive, temp.resolve("unmounted"));
            read(source);
            nowMs += 86_400_000;
            read(source);
            Files.move(temp.resolve("unmounted"), archive);
            read(source);
        }
        assertThat(out.values).containsExactly("A", "B");
    }

    @Test
    void anUnreadableRotatedFileIsReadWhenItsPermissionsAllowIt() throws IOException {
        write("A");
        startAndRead();
        rename("app.log", "app.log.2");
        write(file("app.log.1"), "B");
        write(file("secret.log"), "foreign");
        write("C");
        Path restricted = InterceptedFileSystem.intercept(file("app.log"), (call, path) -> {
            if (call == Call.OPEN && !path.endsWith("app.log")) {
                throw new AccessDeniedException(path.toString());
            }
        });
        try (Source source =
                TestSource.of(LogFiles.of(restricted).withRotationWaitMs(0)).open(out)) {
            read(source);
        }
        assertThat(out.values).containsExactly("A", "C");
        startAndRead();
        assertThat(out.values).containsExactly("A", "C", "B");
    }

    @Test
    void aBacklogCostsAFewOpensPerFile() throws IOException {
        write("first");
        startAndRead();
        int files = 900;
        for (int i = files; i > 0; i--) {
            compress(file("app.log"), file("app.log." + i + ".gz"));
            write("line " + i + LONG);
        }
        AtomicInteger opens = new AtomicInteger();
        Path counted = InterceptedFileSystem.intercept(
                file("app.log"), (call, path) -> opens.addAndGet(call == Call.OPEN ? 1 : 0));
        try (Source source =
                TestSource.of(LogFiles.of(counted).withRotationWaitMs(0)).open(out)) {
            read(source);
            read(source);
        }
        assertThat(out.values).hasSize(files + 1).doesNotHaveDuplicates();
        assertThat(opens).hasValueLessThan(4 * files);
    }

    @Test
    void aFileThatIsDecompressedByHandIsNotReadAgain() throws IOException {
        write("A");
        startAndRead();
        compress(file("app.log"), file("app.log.1.gz"));
        write("B");
        startAndRead();
        write(file("app.log.1"), "A");
        Files.delete(file("app.log.1.gz"));
        startAndRead();
        assertThat(out.values).containsExactly("A", "B");
    }

    @Test
    void filesWithEqualContentAreAllRead() throws IOException {
        write("done" + LONG);
        startAndRead();
        for (int i = 3; i > 0; i--) {
            rename("app.log", "app.log." + i);
            write("done" + LONG);
        }
        rename("app.log", "app.log.0");
        write("failed");
        startAndRead();
        assertThat(firstWords()).containsExactly("done", "done", "done", "done", "failed");
    }

    @Test
    void aCopyThatIsShorterThanWhatWasReadIsNotReadAfterARestart() throws IOException {
        write("A" + LONG);
        startAndRead();
        touch(Files.copy(file("app.log"), file("app.log.1")));
        write("B");
        startAndRead();
        Files.writeString(file("app.log"), "");
        compress("app.log.1");
        write("C");
        startAndRead();
        assertThat(firstWords()).containsExactly("A", "B", "C");
    }

    @Test
    void aProgramThatKeepsWritingToARotatedFileDoesNotBlockTheActiveOne() throws IOException {
        write("old");
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            rename("app.log", "app.log.1");
            write("new");
            for (int i = 0; i < 20; i++) {
                write(file("app.log.1"), "old");
                source.poll(out, 1 << 20);
                nowMs += 60;
            }
            assertThat(out.values).contains("new");
            read(source);
        }
        assertThat(out.values).hasSize(22);
    }

    @Test
    void aFileThatWasEmptyAtItsRotationIsReadBeforeTheNext() throws IOException {
        Files.createFile(file("app.log"));
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            rename("app.log", "app.log.2");
            Files.createFile(file("app.log"));
            read(source);
            write(file("app.log.2"), "A");
            write("B");
            compress(file("app.log"), file("app.log.1.gz"));
            write("C");
            read(source);
        }
        assertThat(out.values).containsExactly("A", "B", "C");
    }

    @Test
    void numberedLogsOfOtherProgramsAreNotRotatedFiles() throws IOException {
        write(file("2.log"), "A");
        try (Source source =
                TestSource.of(LogFiles.of(file("2.log")).withRotationWaitMs(0)).open(out)) {
            read(source);
            write(file("1.log"), "foreign");
            write(file("2.log"), "B");
            read(source);
        }
        assertThat(out.values).containsExactly("A", "B");
    }

    @Test
    void theDirectoryOfAnotherInstanceIsNotTheRenamedOne() throws IOException {
        write("A");
        Path other = Files.createDirectory(temp.resolve("logs-2")).resolve("app.log");
        write(other, "foreign");
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            rename("app.log", "app.log.1");
            write("B");
            for (int i = 0; i < 10; i++) {
                write(other, "foreign");
                read(source);
            }
        }
        assertThat(out.values).containsExactly("A", "B");
    }

    /** The file system gives the inode of a deleted file to the next one. */
    @Test
    void anEmptyLogDoesNotContinueInAnotherLogThatHasItsInode() throws IOException {
        Files.createFile(file("app.log"));
        startAndRead();
        rename("app.log", "access.log");
        write(file("access.log"), "foreign");
        write("A");
        startAndRead();
        assertThat(out.values).containsExactly("A");
    }

    @Test
    void aDamagedCompressedFileIsRejectedAndReadingGoesOn() throws IOException {
        write("A");
        startAndRead();
        byte[] random = new byte[5000];
        new Random(1).nextBytes(random);
        write(file("app.log.1"), Base64.getEncoder().encodeToString(random));
        compress("app.log.1");
        byte[] damaged = Files.readAllBytes(file("app.log.1.gz"));
        Arrays.fill(damaged, 200, 260, (byte) 0xff);
        Files.write(file("app.log.1.gz"), damaged);
        touch(file("app.log.1.gz"));
        write("B");
        startAndRead();
        assertThat(out.values).containsExactly("A", "B");
        assertThat(out.rejected).singleElement().asString().contains("app.log.1.gz", "damaged");
    }

    @Test
    void addingRotatedFilesDoesNotSendTheArchiveAgain() throws IOException {
        Path archive = Files.createDirectory(temp.resolve("archive"));
        for (String name : List.of("A", "B")) {
            write(name + LONG);
            startAndRead();
            Files.move(file("app.log"), archive.resolve("app-" + name + ".log"));
        }
        write("C" + LONG);
        startAndRead();
        nowMs += 30 * 86_400_000L;
        startAndRead();
        try (Source source = TestSource.of(tail().withRotatedFiles(List.of(archive + "/app-*.log")))
                .open(out)) {
            read(source);
        }
        assertThat(firstWords()).containsExactly("A", "B", "C");
    }

    private static String numberedLines(int count) {
        return IntStream.range(0, count).mapToObj(i -> i + LONG).collect(Collectors.joining("\n"));
    }

    /** Compresses the log before the program has closed it, as logrotate does without {@code delaycompress}. */
    private void compressWhileOpen(Source source) throws IOException {
        try (OutputStream program = Files.newOutputStream(file("app.log"), StandardOpenOption.APPEND)) {
            read(source);
            write("early");
            compress(file("app.log"), file("app.log.1.gz"));
            program.write("late\n".getBytes(StandardCharsets.UTF_8));
            write("next");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Without inodes, a new file is not told from a deleted one.")
    void aShortFileThatWasCompressedBeforeItsLastLineIsNotReadAgain() throws IOException {
        write("first");
        try (Source source = TestSource.of(tail()).open(out)) {
            compressWhileOpen(source);
            read(source);
        }
        startAndRead();
        assertThat(out.values).containsExactly("first", "early", "late", "next");
    }

    @Test
    void aLongFileThatWasCompressedBeforeItsLastLineIsNotReadAgainAfterARestart() throws IOException {
        write(numberedLines(5000));
        try (Source source = TestSource.of(tail()).open(out)) {
            compressWhileOpen(source);
            source.poll(out, 1 << 20);
        }
        startAndRead();
        assertThat(firstWords()).hasSize(5003).endsWith("early", "late", "next");
    }

    @Test
    void aTruncationIsNoticedWhileALongHoleIsSkipped() throws IOException {
        try (Source source = TestSource.of(tail()).open(out);
                RandomAccessFile program = new RandomAccessFile(file("app.log").toFile(), "rw")) {
            program.seek(1 << 20);
            program.writeBytes("A\n");
            source.poll(out, 1000);
            copyAndTruncate("app.log.1");
            program.writeBytes("B\n");
            read(source);
        }
        assertThat(out.values).containsExactly("A", "B");
    }

    @Test
    void aFileWithAShorterHoleIsNotACopyOfADeletedFile() throws IOException {
        write(file("app.log.3"), "\0".repeat(200_000) + "skipped");
        write("A");
        startAndRead();
        copyAndTruncate("app.log.2");
        write("\0".repeat(100_000) + "B");
        copyAndTruncate("app.log.1");
        Files.delete(file("app.log.3"));
        write("C");
        startAndRead();
        assertThat(out.values).containsExactly("A", "B", "C");
    }

    @Test
    void aCopyThatIsShorterThanWhatWasReadGetsOnePosition() throws IOException {
        write("A" + LONG);
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            touch(Files.copy(file("app.log"), file("app.log.1")));
            write("B");
            read(source);
            Files.writeString(file("app.log"), "");
            read(source);
            write("C");
            read(source);
        }
        assertThat(firstWords()).containsExactly("A", "B", "C");
        assertThat(out.offsets.values())
                .filteredOn(offset -> offset.startsWith("inode"))
                .as("the positions of the truncated file, its copy and the active file")
                .hasSize(3);
    }

    @Test
    void anAbsentLogIsNotScannedWithEachPoll() throws IOException {
        write(file("app.log.1"), numberedLines(1000));
        AtomicInteger calls = new AtomicInteger();
        Path counted = InterceptedFileSystem.intercept(
                file("app.log"), (call, path) -> calls.addAndGet(path.endsWith("app.log") ? 0 : 1));
        try (Source source =
                TestSource.of(LogFiles.of(counted).withClock(tail().clock())).open(out)) {
            source.poll(out, 1 << 20);
            calls.set(0);
            source.poll(out, 1 << 20);
            assertThat(calls).hasValue(0);
            write("A");
            source.poll(out, 1 << 20);
        }
        assertThat(out.values).containsExactly("A");
    }

    @Test
    void anUnfinishedFileWithTheSameHeaderIsNotACopyOfADeletedFile() throws IOException {
        write("header\nA");
        try (Source source = TestSource.of(tail()).open(out)) {
            read(source);
            Files.delete(file("app.log"));
            Files.writeString(file("app.log.1"), "hea");
            read(source);
            write(file("app.log.1"), "der\nB");
            write("C");
            read(source);
        }
        assertThat(out.values).containsExactly("header", "A", "header", "B", "C");
    }

    @Test
    void aGlobDoesNotMatchFilesWithAnUnsupportedCompression() throws IOException {
        write("A");
        try (Source source =
                TestSource.of(tail().withRotatedFiles(List.of("app.log.*"))).open(out)) {
            read(source);
            rename("app.log", "app.log.1");
            write("B");
            read(source);
            write(file("app.log.2.xz"), "compressed bytes");
            Files.delete(file("app.log.1"));
            read(source);
        }
        assertThat(out.values).containsExactly("A", "B");
    }
}
