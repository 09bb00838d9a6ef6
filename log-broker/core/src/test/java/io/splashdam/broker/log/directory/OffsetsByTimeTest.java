package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.compaction.CleanablePart;
import io.splashdam.broker.compaction.Expiry;
import io.splashdam.broker.log.CompactionConfig;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.cleaner.CleanerConfig;
import io.splashdam.broker.log.cleaner.LogCleaner;
import io.splashdam.broker.log.cleaner.LogCleaning;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Finds offsets by timestamp among the visible records. Deleted records and records above the limit of the reader are
 * ignored.
 */
class OffsetsByTimeTest {
    private static final long SEED = Long.getLong("times.seed", 1);
    private static final int STEPS = 400;
    private static final int EPOCH = 3;
    private static final LogConfig COMPACTED = LogConfigBuilder.from(LogFixture.FSYNC)
            .withCompaction(new CompactionConfig(0.01, 0, Long.MAX_VALUE, 1_000), false)
            .build();

    @TempDir
    Path root;

    private LogFixture open() throws IOException {
        return new LogFixture(new FileDisk(root), COMPACTED);
    }

    @Test
    void theGreatestTimestampIsThatOfAnExistingRecord() throws IOException {
        LogFixture logFixture = open();
        logFixture.append(3, 100, 1_000);
        logFixture.append(3, 100, 9_000);
        logFixture.append(3, 100, 5_000);

        assertThat(logFixture.log.maxTimestamp(Long.MAX_VALUE)).isEqualTo(new TimestampedOffset(9_002, 5, EPOCH));
        assertThat(logFixture.log.maxTimestamp(3)).isEqualTo(new TimestampedOffset(1_002, 2, EPOCH));
        logFixture.log.retention().advanceStartOffset(5);
        assertThat(logFixture.log.maxTimestamp(Long.MAX_VALUE)).isEqualTo(new TimestampedOffset(9_002, 5, EPOCH));
        logFixture.log.retention().advanceStartOffset(6);
        assertThat(logFixture.log.maxTimestamp(Long.MAX_VALUE)).isEqualTo(new TimestampedOffset(5_002, 8, EPOCH));
        logFixture.log.retention().advanceStartOffset(9);
        assertThat(logFixture.log.maxTimestamp(Long.MAX_VALUE)).isNull();
        logFixture.directory.close();
    }

    /**
     * Compares the results with a search through all records, after random appends, deletions, compactions and
     * restarts.
     */
    @Test
    void resultsEqualASearchThroughAllRecords() throws IOException {
        Random random = new Random(SEED);
        LogFixture logFixture = open();
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(20)) {
                case 0 -> {
                    long end = logFixture.log.endOffset();
                    logFixture
                            .log
                            .retention()
                            .advanceStartOffset(end - random.nextLong(end - logFixture.log.startOffset() + 1));
                }
                case 1 -> clean(logFixture);
                case 2 -> {
                    logFixture.directory.close();
                    logFixture = open();
                }
                default -> logFixture.append(1 + random.nextInt(5), 50, random.nextInt(100_000));
            }
            check(logFixture.log, random, step);
        }
        logFixture.directory.close();
    }

    private static void check(PartitionLog log, Random random, int step) throws IOException {
        String repeat = "step " + step + ", repeat with -Dtest=OffsetsByTimeTest -Dtimes.seed=" + SEED;
        List<Long> limits = new ArrayList<>();
        List<TimestampedOffset> all = readAll(log, limits);
        long limit = random.nextBoolean() ? Long.MAX_VALUE : limits.get(random.nextInt(limits.size()));
        long timestampMs = random.nextInt(100_000);
        List<TimestampedOffset> readable =
                all.stream().filter(each -> each.offset() < limit).toList();
        assertThat(log.maxTimestamp(limit))
                .as(repeat)
                .isEqualTo(readable.stream()
                        .max(Comparator.comparingLong(TimestampedOffset::timestampMs)
                                .thenComparing(Comparator.comparingLong(TimestampedOffset::offset)
                                        .reversed()))
                        .orElse(null));
        assertThat(log.offsetForTime(timestampMs, limit))
                .as(repeat)
                .isEqualTo(readable.stream()
                        .filter(each -> each.timestampMs() >= timestampMs)
                        .findFirst()
                        .orElse(null));
    }

    /**
     * Reads all records.
     *
     * @param limits receives the end offset of each batch, which is where a high watermark or last stable offset can be
     */
    private static List<TimestampedOffset> readAll(PartitionLog log, List<Long> limits) throws IOException {
        List<TimestampedOffset> all = new ArrayList<>();
        BatchView batch = new BatchView();
        long offset = log.startOffset();
        limits.add(offset);
        while (offset < log.endOffset()) {
            LogSlice slice = log.read(offset, 1 << 20, Long.MAX_VALUE, true);
            ByteBuffer bytes = slice.read();
            slice.release();
            if (!bytes.hasRemaining()) {
                break;
            }
            for (int at = 0; at < bytes.limit(); at += batch.sizeBytes()) {
                RecordCursor cursor = new RecordCursor().open(batch.wrap(bytes, at));
                while (cursor.next()) {
                    if (cursor.record().offset() >= log.startOffset()) {
                        all.add(new TimestampedOffset(
                                cursor.record().timestampMs(), cursor.record().offset(), EPOCH));
                    }
                }
                offset = batch.nextOffset();
                limits.add(offset);
            }
        }
        return all;
    }

    private static void clean(LogFixture logFixture) throws IOException {
        logFixture.directory.checkpointer().checkpointNow();
        LogCleaner cleaner = logFixture.directory.cleaner();
        CleanablePart part = cleaner.cleanablePart(logFixture.log, logFixture.log.endOffset(), 2_000_000);
        if (part.dirtyBytes() == 0) {
            return;
        }
        CleanerConfig memory = new CleanerConfig(1 << 20, 4096);
        LogCleaning cleaning = cleaner.begin(
                logFixture.log,
                part,
                logFixture.log.appender().cleaningSnapshot(),
                memory,
                LogCleaning.Throttle.UNLIMITED,
                Expiry.at(2_000_000));
        while (cleaning.step()) {
            // Runs until the cleaning has ended.
        }
        cleaner.finished(cleaning);
    }
}
