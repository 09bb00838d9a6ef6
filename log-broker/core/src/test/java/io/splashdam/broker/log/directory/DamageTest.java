package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.LastHeader;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.record.BatchBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damaged files: what a torn write can explain is truncated, everything else is reported. */
class DamageTest {
    @TempDir
    Path root;

    private LogFixture open(LogConfig config) throws IOException {
        return new LogFixture(new FileDisk(root), config);
    }

    private Path file(String ending, int index) throws IOException {
        List<Path> files = LogCorrupter.files(root, ending);
        return files.get(index < 0 ? files.size() + index : index);
    }

    @Test
    void tornTailIsCutAtTheLastAcknowledgedBatch() throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        for (int i = 0; i < 5; i++) {
            logFixture.append(2, 100, 1000 + i);
        }
        // These records are never committed.
        logFixture.write(3, 100, 2000);
        logFixture.kill();
        LogCorrupter.append(file(".log", -1), new byte[] {1, 2, 3});

        LogFixture again = open(LogFixture.FSYNC);

        assertThat(again.readAll()).isEqualTo(10);
        assertThat(again.report.truncatedBytes()).isGreaterThan(3);
        again.directory.close();
    }

    @Test
    void osLogsKeepAllValidBatches() throws IOException {
        LogFixture logFixture = open(LogFixture.OS);
        for (int i = 0; i < 40; i++) {
            logFixture.append(2, 100, 1000 + i);
        }
        logFixture.kill();
        Path last = file(".log", -1);
        LogCorrupter.flipByte(last, Files.size(last) - 5);

        LogFixture again = open(LogFixture.OS);

        assertThat(again.readAll()).isEqualTo(78);
        again.directory.close();
    }

    /** Recovery may have filled a gap over two segments and crashed before it deleted the second one. */
    @Test
    void aSegmentWhoseOffsetsAFilledGapCoversIsDeleted() throws IOException {
        LogFixture logFixture = open(LogFixture.OS);
        for (int i = 0; i < 4; i++) {
            // Each batch fills a segment.
            logFixture.append(1, 3_000, 1000 + i);
        }
        logFixture.kill();
        Files.write(file(".log", 1), BatchBuilder.empty(1, 3, 3).array());

        LogFixture again = open(LogFixture.OS);

        assertThat(again.readAll()).isEqualTo(4);
        assertThat(LogCorrupter.files(root, ".log"))
                .extracting(path -> LogFiles.offsetOf(path.getFileName().toString(), LogFiles.LOG))
                .containsExactly(0L, 1L, 3L);
        again.directory.close();
    }

    @Test
    void lostSegmentDataIsRestoredFromTheJournal() throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        for (int i = 0; i < 40; i++) {
            logFixture.append(2, 100, 1000 + i);
        }
        logFixture.kill();
        for (Path segment : LogCorrupter.files(root, ".log")) {
            LogCorrupter.fill(segment, (byte) 0);
        }
        Files.delete(file(".log", -1));

        LogFixture again = open(LogFixture.FSYNC);

        assertThat(again.readAll()).isEqualTo(80);
        again.directory.close();
    }

    /** Finds the entry by its magic number, because the alignment depends on the file system. */
    private int secondEntryPosition() throws IOException {
        return Files.readString(file(".journal", 0), StandardCharsets.ISO_8859_1)
                .indexOf("SDJE", 1);
    }

    @Test
    void aTornLastEntryIsIgnored() throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        logFixture.append(2, 100, 1000);
        logFixture.append(2, 100, 1001);
        logFixture.kill();
        // The header is only copied after a successful force.
        Files.delete(root.resolve(LastHeader.PATH));
        LogCorrupter.flipByte(file(".journal", 0), secondEntryPosition() + 200);
        LogCorrupter.truncate(file(".log", 0), Files.size(file(".log", 0)) - 1);

        LogFixture again = open(LogFixture.FSYNC);

        assertThat(again.readAll()).isEqualTo(2);
        again.directory.close();
    }

    @Test
    void aLastEntryThatTheDiskHasLostIsRestoredFromItsHeaderAndTheSegment() throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        logFixture.append(2, 100, 1000);
        byte[] beforeTheWrite = Files.readAllBytes(file(".journal", 0));
        logFixture.append(2, 100, 1001);
        logFixture.kill();
        Files.write(file(".journal", 0), beforeTheWrite);

        LogFixture again = open(LogFixture.FSYNC);

        assertThat(again.readAll()).isEqualTo(4);
        again.directory.close();
    }

    @Test
    void aDamagedEntryThatHadBeenForcedIsReported() throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        logFixture.append(2, 100, 1000);
        logFixture.append(2, 100, 1001);
        logFixture.append(2, 100, 1002);
        logFixture.kill();
        LogCorrupter.flipByte(file(".journal", 0), secondEntryPosition() + 60);

        assertThatThrownBy(() -> open(LogFixture.FSYNC))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("journal/00.journal")
                .hasMessageContaining("entry 2");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void damagedBatchesThatAForcedEntryRefersToAreReported(int segment) throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        // Batches of more than 8 KiB are not in the journal entry, which only refers to them.
        logFixture.append(2, 6_000, 1000);
        logFixture.append(2, 6_000, 1001);
        logFixture.kill();
        LogCorrupter.flipByte(file(".log", segment), 3_000);

        assertThatThrownBy(() -> open(LogFixture.FSYNC))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("refers to");
    }

    @Test
    void tornBatchesThatOnlyTheLastEntryRefersToAreTruncated() throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        logFixture.append(2, 6_000, 1000);
        logFixture.append(2, 6_000, 1001);
        logFixture.kill();
        Files.delete(root.resolve(LastHeader.PATH));
        LogCorrupter.flipByte(file(".log", 1), 3_000);

        LogFixture again = open(LogFixture.FSYNC);

        assertThat(again.readAll()).isEqualTo(2);
        again.directory.close();
    }

    @Test
    void aSegmentShorterThanItsCheckpointIsReported() throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        logFixture.append(2, 100, 1000);
        logFixture.directory.checkpointer().checkpointNow();
        logFixture.kill();
        LogCorrupter.truncate(file(".log", 0), 100);

        assertThatThrownBy(() -> open(LogFixture.FSYNC))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("00000000000000000000.log at position 100");
    }

    @Test
    void damageBelowTheCheckpointIsReportedToReaders() throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        for (int i = 0; i < 40; i++) {
            logFixture.append(2, 100, 1000 + i);
        }
        logFixture.directory.close();
        LogCorrupter.fill(file(".log", 1), (byte) 7);

        LogFixture again = open(LogFixture.FSYNC);

        assertThatThrownBy(again::readAll)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("at position 0");
        again.kill();
    }

    @Test
    void damagedIndexesAreRebuilt() throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        for (int i = 0; i < 60; i++) {
            logFixture.append(2, 100, 1000 + i);
        }
        logFixture.directory.close();
        LogCorrupter.fill(file(".index", 0), (byte) 7);
        LogCorrupter.fill(file(".index", 1), (byte) 0);
        LogCorrupter.truncate(file(".index", 2), 5);
        LogCorrupter.flipByte(file(".index", 3), 6);
        Files.delete(file(".timeindex", 1));

        LogFixture again = open(LogFixture.FSYNC);

        assertThat(again.readAll()).isEqualTo(120);
        for (long offset = 0; offset < 120; offset++) {
            LogSlice slice = again.log.read(offset, 1, Long.MAX_VALUE, true);
            assertThat(slice.firstBatchOffset()).isEqualTo(offset / 2 * 2);
            slice.release();
        }
        assertThat(again.log.offsetForTime(1030, Long.MAX_VALUE)).isEqualTo(new TimestampedOffset(1030, 59, 3));
        again.directory.close();
    }

    @Test
    void aDamagedCheckpointIsReported() throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        logFixture.append(2, 100, 1000);
        logFixture.directory.close();
        LogCorrupter.flipByte(root.resolve("checkpoint"), 20);

        assertThatThrownBy(() -> open(LogFixture.FSYNC))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("checkpoint");
    }

    @Test
    void damagedProducerSnapshotsAreRebuilt() throws IOException {
        LogFixture logFixture = open(LogFixture.FSYNC);
        for (int i = 0; i < 40; i++) {
            logFixture.log.appender().stage(Batches.of(2, 100, 1000 + i, 7, i * 2), 3, 1000);
            logFixture.commit(logFixture.log.appender().writeStaged(1000));
        }
        logFixture.directory.close();
        for (Path snapshot : LogCorrupter.files(root, ".snapshot")) {
            LogCorrupter.fill(snapshot, (byte) 1);
        }

        LogFixture again = open(LogFixture.FSYNC);

        assertThat(again.log.appender().producers())
                .isEqualTo(logFixture.log.appender().producers());
        assertThat(again.log.appender().producers().producerCount()).isEqualTo(1);
        again.directory.close();
    }
}
