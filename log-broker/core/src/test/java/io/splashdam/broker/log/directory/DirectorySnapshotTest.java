package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.backup.BackupFile;
import io.splashdam.broker.compaction.Expiry;
import io.splashdam.broker.log.CompactionConfig;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.cleaner.CleanerConfig;
import io.splashdam.broker.log.cleaner.LogCleaner;
import io.splashdam.broker.log.cleaner.LogCleaning;
import io.splashdam.broker.log.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a copy of a snapshot can be opened, and contains the log as it was when the snapshot was taken. */
class DirectorySnapshotTest {
    private static final LogConfig COMPACTED = LogConfigBuilder.from(LogFixture.FSYNC)
            .withCompaction(new CompactionConfig(0.1, 0, Long.MAX_VALUE, 1_000), false)
            .build();
    private static final long NOW_MS = 2_000_000;

    @TempDir
    private Path data;

    @TempDir
    private Path links;

    @TempDir
    private Path copy;

    @Test
    void laterAppendsAndDeletionsDoNotChangeTheSnapshot() throws IOException {
        LogFixture original = withRecords(LogFixture.FSYNC);
        try (original.directory;
                DirectorySnapshot snapshot = original.directory.snapshot()) {
            snapshot.take();
            original.append(3, 100, 5000);
            original.log.retention().advanceStartOffset(200);
            copy(snapshot);
        }

        var restored = new LogFixture(new FileDisk(copy), LogFixture.FSYNC);
        try (restored.directory) {
            assertThat(restored.log.startOffset()).isZero();
            assertThat(restored.readAll()).isEqualTo(300);
        }
    }

    @Test
    void segmentThatCompactionHasEmptiedIsIncluded() throws IOException {
        LogFixture original = withRecords(COMPACTED);
        compact(original);
        assertThat(original.log.segments().all()[0].sizeBytes()).isZero();
        try (original.directory;
                DirectorySnapshot snapshot = original.directory.snapshot()) {
            snapshot.take();
            copy(snapshot);
        }

        var restored = new LogFixture(new FileDisk(copy), COMPACTED);
        try (restored.directory) {
            assertThat(restored.log.startOffset()).isZero();
            assertThat(restored.log.endOffset()).isEqualTo(300);
            assertThat(restored.log.sizeBytes()).isEqualTo(original.log.sizeBytes());
        }
    }

    private LogFixture withRecords(LogConfig config) throws IOException {
        var fixture = new LogFixture(new FileDisk(data), config);
        for (int i = 0; i < 100; i++) {
            fixture.append(3, 100, 1000 + i);
        }
        fixture.directory.checkpointer().checkpointNow();
        return fixture;
    }

    private static void compact(LogFixture fixture) throws IOException {
        LogCleaner cleaner = fixture.directory.cleaner();
        LogCleaning cleaning = cleaner.begin(
                fixture.log,
                cleaner.cleanablePart(fixture.log, fixture.log.endOffset(), NOW_MS),
                fixture.log.appender().cleaningSnapshot(),
                new CleanerConfig(1 << 20, 4096),
                LogCleaning.Throttle.UNLIMITED,
                Expiry.at(NOW_MS));
        while (cleaning.step()) {
            // Runs until the cleaning has ended.
        }
        cleaner.finished(cleaning);
    }

    private void copy(DirectorySnapshot snapshot) throws IOException {
        Files.copy(data.resolve(DirectoryIdentity.FILE), copy.resolve(DirectoryIdentity.FILE));
        for (BackupFile file : snapshot.link(links)) {
            Path target = copy.resolve(file.path());
            Files.createDirectories(target.getParent());
            Files.write(target, Arrays.copyOf(Files.readAllBytes(links.resolve(file.path())), (int) file.bytes()));
        }
    }
}
