package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a file is identified by its name and content, and not by its inode or time
 * (docs/internals/design/files.md).
 */
@DisabledOnOs(OS.WINDOWS)
class CopiedFilesTest {
    /** Ways to replace {@code d/in} with a copy. A running source polls at each semicolon. */
    private static final List<String> COPIES = List.of(
            "cp -p d/in x && mv x d/in",
            "cp d/in x && rm d/in; cp x d/in",
            "cp d/in x && : > d/in; head -c 3 x > d/in; cat x > d/in",
            "mv d/in d/in~; : > d/in; cat d/in~ > d/in",
            "mv d/in d/in~; cp d/in~ d/in; rm d/in~",
            "tar cf x d && rm -r d && tar xf x",
            "cp -R d x && rm d/in*; for f in x/in*\ndo head -c 3 $f > d/${f#x/}\ndone; cp x/in* d",
            "mv d d.old && cp -Rp d.old d",
            "tar cf x d && mv d d.bak && tar xf x");

    @TempDir
    Path temp;

    private final CollectingOutput out = new CollectingOutput();
    private long nowMs;
    private Source source;

    static Stream<Arguments> copies() {
        return COPIES.stream()
                .flatMap(copy -> Stream.of(false, true)
                        .flatMap(isRunning -> Stream.of(9, 30_000).map(n -> Arguments.of(copy, isRunning, n))));
    }

    /** The rotated file has the latest time, and the active file ends within a line. */
    @ParameterizedTest
    @MethodSource("copies")
    void aLogContinuesInItsCopy(String copy, boolean isRunning, int lines) throws Exception {
        shell("mkdir d && seq 3 > d/in");
        run(tail("d/in"));
        shell("mv d/in d/in.1 && seq 4 " + lines + " > d/in && printf ha >> d/in && touch -t 203701010000 d/in.1");
        read();

        replace(copy, isRunning, tail("d/in"));
        shell("cp d/in y && echo lf >> y && mv y d/in");
        read();
        shell("mv d/in.1 d/in.2 && mv d/in d/in.1 && echo last > d/in");
        run(tail("d/in"));

        assertLines(lines, "half", "last");
    }

    @ParameterizedTest
    @MethodSource("copies")
    void aFileOfADirectoryContinuesInItsCopy(String copy, boolean isRunning, int lines) throws Exception {
        shell("mkdir d && seq " + lines + " > d/in");
        begin(1);
        replace(copy, isRunning, inbox());
        assertLines(lines);
    }

    @ParameterizedTest
    @CsvSource({
        "cp -p d/in x && mv x d/in, 3000",
        "cp -R d x && rm -r d && mv x d, 3000",
        "touch -t 203701010000 d/in, 3000",
        "seq 3001 6000 > x && mv x d/in, 6000",
        "cp -p d/in d/tomorrow, 6000"
    })
    void aFileThatWasCommittedButNotMovedIsOnlyReadAgainIfItDiffers(String change, int records) throws Exception {
        shell("mkdir d && seq 3000 > d/in");
        begin(1 << 20);
        replace(change, false, inbox());
        assertThat(out.values.size()).isEqualTo(records);
        assertThat(temp.resolve("d/in")).doesNotExist();
    }

    @Test
    void aLongerCopyInADirectoryCompletesTheLastLine() throws Exception {
        shell("mkdir d && seq 3 > d/in && printf ha >> d/in");
        begin(1);
        replace("cp d/in x && echo lf >> x && mv x d/in", true, inbox());
        assertLines(3, "half");
    }

    @ParameterizedTest
    @CsvSource({
        "cp -p d/in x && mv x d/in, d/in, 123",
        "mv d e && echo 4 >> e/in, e/in, 1234",
        "true, d/./in, 123",
        "cp -p d/in d/tomorrow, d/tomorrow, 123123",
        "cp -p d/in d/tomorrow && rm d/in, d/tomorrow, 123123",
        "cp -Rp d tomorrow, tomorrow/in, 123123",
        "cp -p d/in d/tomorrow && rm d/in && ln -s tomorrow d/in, d/in, 123123",
        "mv d/in d/in.1 && seq 3 > d/in, d/in, 123123",
        "cp d/in d/in.1 && seq 1 2 7 > d/in, d/in, 1231357",
        "mv d/in d/in.1 && gzip d/in.1 && seq 1 2 7 > d/in, d/in, 1231357",
        "mv d/in d/in-20270101 && seq 4 > d/in, d/in, 1231234",
        "seq 1 2 7 > x && mv x d/in, d/in, 1231357",
        "seq 1 4 5 > x && mv x d/in, d/in, 12315"
    })
    void nameAndContentIdentifyAFile(String change, String path, String expected) throws Exception {
        shell("mkdir d && seq 3 > d/in");
        run(TestSource.of(tail("d/in")).once());
        replace(change, false, TestSource.of(tail(path)).once());
        run(tail(path));
        assertThat(String.join("", out.values)).isEqualTo(expected);
    }

    /** A relative path is the same in the copy of a project. The original has received another line since. */
    @Test
    void theCopyOfAProjectDoesNotFollowTheOriginal() throws Exception {
        temp = temp.toRealPath();
        shell("mkdir d && seq 3 > d/in");
        run(tail("d/in"));
        out.offsets.put(
                temp.resolve("d/in") + "\tpath", temp.resolve("original/in").toString());
        replace("mv d original && cp -R original d && echo other >> original/in", false, tail("d/in"));
        assertLines(3);
    }

    @Test
    void aCompressedFileIsNoCopyOfItsShorterBackup() throws Exception {
        shell("mkdir d && seq 90000 > d/in");
        run(tail("d/in"));
        replace("mv d d.old && cp -Rp d.old d", false, tail("d/in"));
        replace("echo rest >> d/in && mv d/in d/in.1 && gzip d/in.1 && echo last > d/in", false, tail("d/in"));
        assertLines(90_000, "rest", "last");
    }

    @Test
    void theCompleteCopyOfADamagedFileIsReadFromItsBeginning() throws Exception {
        shell("mkdir d && seq 90000 | gzip > x && head -c 99999 x > d/in.gz");
        run(TestSource.of(inbox()).once());
        assertThat(out.rejected).singleElement().asString().contains("a complete copy", "a second time");
        out.values.clear();
        replace("mv x d/in.gz", false, inbox());
        assertLines(90_000);
    }

    @Test
    void theLineEndThatAnEditorAddsIsNoRecord() throws Exception {
        shell("mkdir d && printf 1 > d/in");
        run(TestSource.of(tail("d/in")).once());
        replace(
                "seq 2 > x && echo >> x && mv x d/in",
                false,
                TestSource.of(tail("d/in")).once());
        assertLines(2, "");
    }

    @Test
    void positionsWithoutAnActiveFileContinueInACopy() throws Exception {
        shell("mkdir d && seq 3 > d/in");
        run(tail("d/in"));
        out.offsets.replaceAll((key, offset) -> offset.replaceFirst("(missing -1).*", "$1"));
        replace(COPIES.get(0), false, tail("d/in"));
        assertLines(3);
    }

    private LogFiles tail(String path) {
        return LogFiles.of(temp.resolve(path)).withClock(() -> Instant.ofEpochMilli(nowMs));
    }

    private DataFiles inbox() {
        return DataFiles.feed(temp.resolve("d"))
                .withoutIds()
                .movingTo(temp.resolve("d").resolve("done"))
                .withClock(() -> Instant.ofEpochMilli(nowMs));
    }

    /** Reads the first bytes in the directory, and moves no file. */
    private void begin(int bytes) throws IOException {
        stop();
        source = TestSource.of(inbox()).open(out);
        source.poll(out, bytes);
        nowMs += inbox().settleMs();
        source.poll(out, bytes);
        assertThat(out.values).isNotEmpty();
    }

    private void replace(String commands, boolean isRunning, SourceConnector connector) throws Exception {
        if (!isRunning) {
            stop();
            shell(commands);
            run(connector);
            return;
        }
        for (String command : commands.split(";", -1)) {
            shell(command);
            for (int i = 0; i < 3; i++) {
                source.poll(out, 1);
                nowMs += 250;
            }
        }
        read();
    }

    private void run(SourceConnector connector) throws IOException {
        stop();
        source = TestSource.of(connector).open(out);
        read();
    }

    private void read() throws IOException {
        for (int i = 0; i < 12; i++) {
            source.poll(out, 1 << 20);
            source.onCommitted();
            nowMs += 600;
        }
    }

    @AfterEach
    void stop() throws IOException {
        if (source != null) {
            source.close();
        }
    }

    private void shell(String commands) throws Exception {
        Path errors = temp.resolve("errors");
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", commands).directory(temp.toFile());
        assertThat(shell.redirectError(errors.toFile()).start().waitFor())
                .as(Files.readString(errors))
                .isZero();
    }

    private void assertLines(int numbered, String... others) {
        Stream<String> numbers = IntStream.rangeClosed(1, numbered).mapToObj(String::valueOf);
        assertThat(out.values.size()).isEqualTo(numbered + others.length);
        assertThat(out.values)
                .isEqualTo(Stream.concat(numbers, Stream.of(others)).toList());
    }
}
