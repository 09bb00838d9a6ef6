package io.splashdam.broker.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.compaction.CleanablePart;
import io.splashdam.broker.compaction.Expiry;
import io.splashdam.broker.log.CompactionConfig;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.directory.LogCorrupter;
import io.splashdam.broker.log.directory.LogFixture;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.record.BatchDamage;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.record.RecordCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Segments are cleaned while the log is in use. Checks the remaining records, readers of replaced segments, and
 * restarts.
 */
class LogCleaningTest {
    private static final LogConfig COMPACTED = LogConfigBuilder.from(LogFixture.FSYNC)
            .withCompaction(new CompactionConfig(0.1, 0, Long.MAX_VALUE, 1_000), false)
            .build();
    private static final CleanerConfig MEMORY = new CleanerConfig(1 << 20, 4096);
    private static final long NOW_MS = 2_000_000;

    @TempDir
    Path root;

    private LogFixture open(LogConfig config) throws IOException {
        return new LogFixture(new FileDisk(root), config);
    }

    /** Batches of three records with the keys 0 to 2. */
    private static void fill(LogFixture logFixture, int batches) throws IOException {
        for (int i = 0; i < batches; i++) {
            logFixture.append(3, 100, 1000 + i * 10L);
        }
        logFixture.directory.checkpointer().checkpointNow();
    }

    private static LogCleaning clean(LogFixture logFixture) throws IOException {
        logFixture.directory.checkpointer().checkpointNow();
        LogCleaner cleaner = logFixture.directory.cleaner();
        CleanablePart part = cleaner.cleanablePart(logFixture.log, logFixture.log.endOffset(), NOW_MS);
        LogCleaning cleaning = cleaner.begin(
                logFixture.log,
                part,
                logFixture.log.appender().cleaningSnapshot(),
                MEMORY,
                LogCleaning.Throttle.UNLIMITED,
                Expiry.at(NOW_MS));
        while (cleaning.step()) {
            // Runs until the cleaning has ended.
        }
        cleaner.finished(cleaning);
        return cleaning;
    }

    /** Reads the log like a consumer and returns the key by offset. */
    private static Map<Long, String> keys(LogFixture logFixture) throws IOException {
        Map<Long, String> keys = new LinkedHashMap<>();
        BatchView batch = new BatchView();
        RecordCursor cursor = new RecordCursor();
        long offset = logFixture.log.startOffset();
        while (offset < logFixture.log.endOffset()) {
            LogSlice slice = logFixture.log.read(offset, 1000, Long.MAX_VALUE, true);
            ByteBuffer bytes = slice.read();
            slice.release();
            for (int at = 0; at < bytes.limit(); at += batch.sizeBytes()) {
                assertThat(batch.wrap(bytes, at).isValid()).isTrue();
                cursor.open(batch);
                while (cursor.next()) {
                    keys.put(
                            cursor.record().offset(),
                            StandardCharsets.UTF_8.decode(cursor.record().key()).toString());
                }
                offset = batch.nextOffset();
            }
        }
        return keys;
    }

    @Test
    void onlyTheNewestRecordOfEachKeyIsKeptBelowTheActiveSegment() throws IOException {
        LogFixture logFixture = open(COMPACTED);
        fill(logFixture, 100);
        long before = logFixture.log.sizeBytes();
        long activeBase = logFixture.log.end().segment().baseOffset();

        LogCleaning cleaning = clean(logFixture);

        assertThat(cleaning.isComplete()).isTrue();
        assertThat(cleaning.end()).isEqualTo(activeBase);
        assertThat(logFixture.log.sizeBytes()).isLessThan(before / 3);
        Map<Long, String> keys = keys(logFixture);
        assertThat(keys.keySet()).startsWith(activeBase - 3, activeBase - 2, activeBase - 1, activeBase);
        assertThat(keys).hasSize((int) (300 - activeBase + 3));
        logFixture.directory.close();
        LogFixture again = open(COMPACTED);
        assertThat(keys(again)).isEqualTo(keys);
        assertThat(again.log.cleanedTo()).isEqualTo(activeBase);
        assertThat(again.log.endOffset()).isEqualTo(300);
        again.directory.close();
    }

    @Test
    void theCleanerCheckpointHasKafkasFormat() throws IOException {
        LogFixture logFixture = open(COMPACTED);
        fill(logFixture, 100);

        LogCleaning cleaning = clean(logFixture);

        assertThat(Files.readString(root.resolve("logs/cleaner-offset-checkpoint")))
                .startsWith("0\n1\nt 0 " + cleaning.end() + "\nchecksum=");
        logFixture.directory.close();
        assertThat(open(COMPACTED).report.strayDirectories()).isEmpty();
    }

    @Test
    void aReaderOfAReplacedSegmentCanContinue() throws IOException {
        LogFixture logFixture = open(COMPACTED);
        fill(logFixture, 100);
        LogSlice held = logFixture.log.read(0, 3000, Long.MAX_VALUE, true);
        ByteBuffer before = held.read();

        clean(logFixture);

        assertThat(held.read()).isEqualTo(before);
        held.release();
        logFixture.directory.close();
    }

    @Test
    void aSegmentFromWhichNothingIsRemovedIsNotCopied() throws IOException {
        LogFixture logFixture = open(COMPACTED);
        // Only the keys 0 to 2 of this batch are written again.
        logFixture.append(30, 100, 500);
        fill(logFixture, 30);
        clean(logFixture);
        Object first = firstFile();
        // This size is too small for merging the segment with another one.
        logFixture.log.reconfigure(
                LogConfigBuilder.from(COMPACTED).withSegmentBytes(2000).build());

        fill(logFixture, 30);
        LogCleaning cleaning = clean(logFixture);

        assertThat(cleaning.bytesAfter()).isLessThan(cleaning.bytesBefore());
        assertThat(firstFile()).isNotNull().isEqualTo(first);
        logFixture.directory.close();
    }

    private Object firstFile() throws IOException {
        Path path = root.resolve("logs/t-0/00000000000000000000.log");
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    @Test
    void timestampsAndEpochsAreFoundInACompactedLog() throws IOException {
        LogFixture logFixture = open(COMPACTED);
        fill(logFixture, 100);
        clean(logFixture);
        long oldest = keys(logFixture).keySet().iterator().next();

        assertThat(logFixture.log.offsetForTime(0, Long.MAX_VALUE))
                .isEqualTo(new TimestampedOffset(1000 + oldest / 3 * 10, oldest, 3));
        assertThat(logFixture.log.maxTimestamp(Long.MAX_VALUE)).isEqualTo(new TimestampedOffset(1992, 299, 3));
        assertThat(logFixture.log.endOffsetForEpoch(3).endOffset()).isEqualTo(300);
        logFixture.directory.close();
    }

    @Test
    void aTruncationAbortsTheCleaning() throws IOException {
        LogFixture logFixture = open(COMPACTED);
        fill(logFixture, 100);
        LogCleaner cleaner = logFixture.directory.cleaner();
        CleanablePart part = cleaner.cleanablePart(logFixture.log, logFixture.log.endOffset(), NOW_MS);
        LogCleaning cleaning = cleaner.begin(
                logFixture.log,
                part,
                logFixture.log.appender().cleaningSnapshot(),
                MEMORY,
                LogCleaning.Throttle.UNLIMITED,
                Expiry.at(NOW_MS));
        cleaning.step();
        cleaning.step();

        logFixture.log.truncator().truncateTo(290);

        while (cleaning.step()) {
            // No segment is replaced any more.
        }
        assertThat(cleaning.isComplete()).isFalse();
        // A batch is only truncated as a whole.
        assertThat(keys(logFixture)).hasSize(288);
        assertThat(LogCorrupter.files(root, ".cleaned")).isEmpty();
        logFixture.directory.close();
    }

    /** Apache Kafka accepts some of these batches. */
    @ParameterizedTest
    @EnumSource(Compression.class)
    void compactionReplacesABatchThatCannotBeReadByItsReadableRecords(Compression compression) throws IOException {
        LogFixture logFixture = open(COMPACTED);
        Map<String, Long> newest = new TreeMap<>();
        for (BatchDamage damage : BatchDamage.values()) {
            long baseOffset = logFixture.log.endOffset();
            ByteBuffer batch = damage.batch(compression, 1000);
            RecordCursor readable = RecordCursor.skippingDamage().open(new BatchView().wrap(batch, 0));
            while (readable.next()) {
                newest.put(
                        new String(readable.record().keyCopy(), StandardCharsets.UTF_8),
                        baseOffset + readable.record().offset());
            }
            assertThat(readable.damage()).as("%s", damage).isNotNull();
            logFixture.log.appender().stage(batch, 3, 1000);
            logFixture.commit(logFixture.log.appender().writeStaged(1000));
        }
        logFixture.append(1, 5000, 1000);
        long activeBase = logFixture.log.end().segment().baseOffset();

        LogCleaning cleaning = clean(logFixture);

        assertThat(cleaning.isComplete()).isTrue();
        Map<String, Long> found = new TreeMap<>();
        // This would fail at a batch that cannot be read.
        keys(logFixture).forEach((offset, key) -> {
            if (offset < activeBase) {
                found.put(key, offset);
            }
        });
        assertThat(found).isEqualTo(newest).isNotEmpty();
        logFixture.directory.close();
    }
}
