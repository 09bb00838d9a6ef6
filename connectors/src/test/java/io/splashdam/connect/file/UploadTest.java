package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.format.WholeFiles;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests files that are uploaded slowly, with pauses, with preserved times, or repeatedly under the same name. */
class UploadTest {
    private static final long SETTLE_MS = 1000;

    @TempDir
    Path directory;

    private long nowMs = 1_000_000;
    private final CollectingOutput out = new CollectingOutput();

    private DataFiles files() {
        return DataFiles.feed(directory)
                .withoutIds()
                .movingTo(directory.resolve("done"))
                .as(new WholeFiles())
                .withSettleMs(SETTLE_MS)
                .withClock(() -> Instant.ofEpochMilli(nowMs));
    }

    private DataFiles lines() {
        return files().as(new TextLines(false));
    }

    private void append(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private void append(String name, String text) throws IOException {
        append(directory.resolve(name), text);
    }

    /** Polls and commits for a time. */
    private void read(Source source, long ms) throws IOException {
        for (long until = nowMs + ms; nowMs < until; nowMs += 100) {
            source.poll(out, 1 << 20);
            source.onCommitted();
        }
    }

    private void openAndRead(SourceConnector watch, long ms) throws IOException {
        try (Polled source = TestSource.of(watch).open(out)) {
            read(source, ms);
        }
    }

    @Test
    void aFileIsReadWhenItHasStoppedGrowing() throws IOException {
        try (Polled source = TestSource.of(lines()).open(out)) {
            for (int i = 0; i < 10; i++) {
                append("a", "line " + i + "\n");
                read(source, SETTLE_MS - 200);
                assertThat(out.values).isEmpty();
            }
            read(source, 3 * SETTLE_MS);
        }
        assertThat(out.values).hasSize(10);
    }

    @Test
    void modificationTimesAreNotComparedWithTheClock() throws IOException {
        FileTime longAgo = FileTime.fromMillis(1_000_000_000_000L);
        FileTime future = FileTime.fromMillis(4_000_000_000_000L);
        try (Polled source = TestSource.of(lines()).open(out)) {
            for (int i = 0; i < 5; i++) {
                append("past", "past " + i + "\n");
                Files.setLastModifiedTime(directory.resolve("past"), longAgo);
                append("present", "future " + i + "\n");
                Files.setLastModifiedTime(directory.resolve("present"), future);
                read(source, SETTLE_MS - 200);
                assertThat(out.values).isEmpty();
            }
            read(source, 3 * SETTLE_MS);
        }
        assertThat(out.values).hasSize(10).startsWith("past 0").endsWith("future 4");
    }

    @Test
    void theRestOfAnUploadThatPausedIsReadAfterTheFileWasMoved() throws IOException {
        Path file = directory.resolve("a");
        try (Polled source = TestSource.of(lines()).open(out);
                OutputStream upload = Files.newOutputStream(file)) {
            upload.write("one\ntwo\n".getBytes(StandardCharsets.UTF_8));
            read(source, 3 * SETTLE_MS);
            assertThat(directory.resolve("done/a")).exists();
            upload.write("three\nfour\n".getBytes(StandardCharsets.UTF_8));
            read(source, 3 * SETTLE_MS);
            upload.write("five\n".getBytes(StandardCharsets.UTF_8));
        }
        openAndRead(lines(), 3 * SETTLE_MS);
        openAndRead(lines(), 3 * SETTLE_MS);
        assertThat(out.values).containsExactly("one", "two", "three", "four", "five");
    }

    @Test
    void aWholeFileThatWasIncompleteIsSentAgain() throws IOException {
        try (Polled source = TestSource.of(files()).open(out);
                OutputStream upload = Files.newOutputStream(directory.resolve("a"))) {
            upload.write("half".getBytes(StandardCharsets.UTF_8));
            read(source, 3 * SETTLE_MS);
            upload.write(" and half".getBytes(StandardCharsets.UTF_8));
            read(source, 3 * SETTLE_MS);
        }
        assertThat(out.keys).containsExactly("a", "a");
        assertThat(out.values).containsExactly("half", "half and half");
    }

    @Test
    void whatIsWrittenBetweenReadingAndMovingIsRead() throws IOException {
        append("a", "one\n");
        try (Polled source = TestSource.of(lines()).open(out)) {
            source.poll(out, 1 << 20);
            nowMs += SETTLE_MS;
            source.poll(out, 1 << 20);
            assertThat(out.values).containsExactly("one");
            append("a", "two\n");
            source.onCommitted();
            assertThat(directory.resolve("a")).exists();
            read(source, 3 * SETTLE_MS);
        }
        assertThat(out.values).containsExactly("one", "two");
        assertThat(directory.resolve("done/a")).hasContent("one\ntwo\n");
    }

    @Test
    void theSameNameWithOtherContentIsAnotherFile() throws IOException {
        append("a", "one\n");
        try (Polled source = TestSource.of(lines()).open(out)) {
            read(source, 3 * SETTLE_MS);
            append("a", "one\n");
            read(source, 3 * SETTLE_MS);
            append("a", "two\n");
            source.poll(out, 1 << 20);
            nowMs += SETTLE_MS;
            source.poll(out, 1 << 20);
            Path upload = Files.writeString(directory.resolve(".upload"), "three\n");
            Files.move(upload, directory.resolve("a"), StandardCopyOption.REPLACE_EXISTING);
            read(source, 3 * SETTLE_MS);
        }
        assertThat(out.values).containsExactly("one", "one", "two", "three");
    }

    @Test
    void aFileThatIsTouchedWhileItIsReadIsNotReadTwice() throws IOException {
        append("a", "one\ntwo\nthree\n");
        try (Polled source = TestSource.of(lines()).open(out)) {
            source.poll(out, 1 << 20);
            nowMs += SETTLE_MS;
            source.poll(out, 1);
        }
        assertThat(out.values).containsExactly("one");
        Files.setLastModifiedTime(directory.resolve("a"), FileTime.fromMillis(1_000_000_000_000L));
        openAndRead(lines(), 3 * SETTLE_MS);
        assertThat(out.values).containsExactly("one", "two", "three");
    }

    @Test
    void aFileThatIsOverwrittenWhileItIsReadIsReadAgain() throws IOException {
        append("a", ("old " + "x".repeat(100) + "\n").repeat(5000));
        try (Polled source = TestSource.of(lines()).open(out)) {
            source.poll(out, 1 << 20);
            nowMs += SETTLE_MS;
            source.poll(out, 1);
            Files.writeString(directory.resolve("a"), "new\n");
            read(source, 3 * SETTLE_MS);
        }
        assertThat(out.values).endsWith("new");
        assertThat(directory.resolve("done/a")).hasContent("new\n");
    }

    @Test
    void unfinishedUploadsAreRecognizedByTheirNames() throws IOException {
        List<String> unfinished =
                List.of(".data.csv.Xa1b2C", "data.filepart", "data.PART", "data.csv.tmp", "data~", ".data.swp");
        for (String name : unfinished) {
            append(name, "half");
        }
        openAndRead(lines(), 3 * SETTLE_MS);
        assertThat(out.values).isEmpty();
        assertThat(unfinished)
                .allSatisfy(name -> assertThat(directory.resolve(name)).exists());
    }

    @Test
    void anIncompleteCompressedFileWaitsForItsRest() throws IOException {
        StringBuilder text = new StringBuilder();
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            text.append(random.nextLong()).append('\n');
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.toString().getBytes(StandardCharsets.UTF_8));
        }
        byte[] compressed = bytes.toByteArray();
        Files.write(directory.resolve("a.gz"), Arrays.copyOf(compressed, compressed.length / 2));
        openAndRead(lines(), 3 * SETTLE_MS);
        Files.write(directory.resolve("a.gz"), compressed);
        openAndRead(lines(), 3 * SETTLE_MS);
        assertThat(out.values).isEqualTo(text.toString().lines().toList());
        assertThat(out.rejected).isEmpty();
        assertThat(directory.resolve("done/a.gz")).exists();
    }

    @Test
    void filesAreMovedToAnotherFileSystem() throws IOException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(
                Files.isWritable(memory) && !Files.getFileStore(memory).equals(Files.getFileStore(directory)),
                "needs a second file system");
        Path done = Files.createTempDirectory(memory, "done");
        try {
            append("a", "one\n");
            openAndRead(lines().movingTo(done), 3 * SETTLE_MS);
            openAndRead(lines().movingTo(done), 3 * SETTLE_MS);
            assertThat(out.values).containsExactly("one");
            assertThat(done.resolve("a")).hasContent("one");
            assertThat(directory.resolve("a")).doesNotExist();
        } finally {
            Files.deleteIfExists(done.resolve("a"));
            Files.delete(done);
        }
    }

    @Test
    void aFileIsMovedAfterTheCommitAlsoIfTheProcessIsKilledBefore() throws IOException {
        append("b.eml", "second");
        append("a.eml", "first\nwith lines");
        try (Polled source = TestSource.of(files()).once().open(out)) {
            source.poll(out, 1 << 20);
            assertThat(source.isExhausted()).isTrue();
        }
        assertThat(directory.resolve("a.eml")).exists();

        openAndRead(TestSource.of(files()).once(), 300);

        assertThat(out.keys).containsExactly("a.eml", "b.eml");
        assertThat(out.values).containsExactly("first\nwith lines", "second");
        assertThat(directory.resolve("done/a.eml")).hasContent("first\nwith lines");
        assertThat(directory.resolve("a.eml")).doesNotExist();
    }

    @Test
    void theSameFileArrivesAgainAfterAKillThatFollowedTheMove() throws IOException {
        for (int i = 0; i < 3; i++) {
            append("a", "one");
            openAndRead(TestSource.of(lines()).once(), 100);
        }

        assertThat(out.values).containsExactly("one", "one", "one");
        assertThat(directory.resolve("done/a.2")).exists();
    }

    @Test
    void aWholeFileThatIsTooLargeIsRejectedOnceAndKept() throws IOException {
        append("large", "x".repeat(11));
        append("small", "x".repeat(10));

        openAndRead(files().withMaxRecordBytes(10), 3 * SETTLE_MS);

        assertThat(out.values).containsExactly("xxxxxxxxxx");
        assertThat(out.rejected)
                .singleElement()
                .asString()
                .contains("large: has 11 bytes, more than max.record.bytes=10");
        assertThat(directory.resolve("done/large")).exists();
    }

    @Test
    void theOffsetsDoNotGrowWithTheFiles() throws IOException {
        List<Integer> counts = new ArrayList<>();
        for (int run = 0; run < 2; run++) {
            for (int i = 0; i < 250; i++) {
                append(run + "-" + i, "line\n");
            }
            openAndRead(lines(), 2 * SETTLE_MS);
            counts.add(out.offsets.size());
        }

        assertThat(out.values).hasSize(500);
        assertThat(counts.get(1)).isEqualTo(counts.get(0));
    }

    @Test
    void aNewReadingKeepsTheRecordsOfMovedFiles() throws IOException {
        append("a", "one\n");
        openAndRead(TestSource.of(lines()).once(), 300);

        assertThat(out.records)
                .noneMatch(TestSource.of(lines()).review(out.offsets).isReplaced());
    }

    @Test
    @DisabledOnOs(
            value = OS.WINDOWS,
            disabledReason = "Without inodes, a file that has been moved and has grown is not recognized after a kill.")
    void whateverPausesAndRestartsThereAreEveryLineComesOnce() throws IOException {
        for (long seed = 1; seed <= 40; seed++) {
            uploads(seed);
        }
    }

    /** Uploads write whole lines, with pauses that are often longer than the settling time, into whatever name the file has by then. */
    private void uploads(long seed) throws IOException {
        Random random = new Random(seed);
        Path inbox = Files.createDirectory(directory.resolve("seed-" + seed));
        DataFiles watch = DataFiles.feed(inbox)
                .movingTo(inbox.resolve("done"))
                .as(new TextLines(false))
                .withSettleMs(SETTLE_MS)
                .withClock(() -> Instant.ofEpochMilli(nowMs));
        CollectingOutput got = new CollectingOutput();
        Map<String, OutputStream> uploads = new HashMap<>();
        Map<String, List<String>> written = new HashMap<>();
        Polled source = TestSource.of(watch).open(got);
        for (int step = 0; step < 200; step++) {
            String name = "file-" + random.nextInt(6);
            switch (random.nextInt(4)) {
                case 0 -> {
                    if (!uploads.containsKey(name)) {
                        uploads.put(name, Files.newOutputStream(inbox.resolve(name)));
                        written.put(name, new ArrayList<>());
                    }
                    String line = name + " line " + written.get(name).size();
                    written.get(name).add(line);
                    uploads.get(name).write((line + "\n").getBytes(StandardCharsets.UTF_8));
                }
                case 1, 2 -> {
                    nowMs += random.nextInt(400);
                    source.poll(got, 1 + random.nextInt(60));
                    if (random.nextBoolean()) {
                        source.onCommitted();
                    }
                }
                default -> {
                    if (random.nextInt(3) == 0) {
                        source.close();
                        source = TestSource.of(watch).open(got);
                    }
                }
            }
        }
        for (OutputStream upload : uploads.values()) {
            upload.close();
        }
        for (int i = 0; i < 100; i++) {
            nowMs += 200;
            source.poll(got, 1 << 20);
            source.onCommitted();
        }
        source.close();
        assertThat(got.values)
                .as("seed %d", seed)
                .containsExactlyInAnyOrderElementsOf(
                        written.values().stream().flatMap(List::stream).toList());
        written.forEach((name, lines) -> assertThat(got.values.stream().filter(line -> line.startsWith(name + " ")))
                .as("seed %d", seed)
                .containsExactlyElementsOf(lines));
        try (Stream<Path> left = Files.list(inbox)) {
            assertThat(left.filter(Files::isRegularFile)).as("seed %d", seed).isEmpty();
        }
    }
}
