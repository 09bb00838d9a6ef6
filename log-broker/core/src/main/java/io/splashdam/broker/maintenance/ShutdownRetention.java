package io.splashdam.broker.maintenance;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Applies retention when a single node stops, because a short run never reaches a periodic check
 * (docs/internals/design/retention.md). Only logs that have grown are affected, and they keep unread and recently
 * written records. Used by the thread that stops the broker.
 */
public final class ShutdownRetention implements AutoCloseable {
    /** Results with old timestamps can be examined for this long after their run. */
    private static final long RECENT_MS = TimeUnit.DAYS.toMillis(1);

    private static final long READERS_TIMEOUT_MS = 1_000;

    private final Map<Partition, Long> endsAtStart = new HashMap<>();
    private final Maintenance maintenance;
    private final LogCleanerThread.Readers readers;
    private final ExpiryClock clock;

    public ShutdownRetention(
            Partitions partitions, Maintenance maintenance, LogCleanerThread.Readers readers, ExpiryClock clock) {
        this.maintenance = maintenance;
        this.readers = readers;
        this.clock = clock;
        partitions.all().forEach(each -> endsAtStart.put(each, each.endOffset()));
    }

    @Override
    public void close() {
        Map<Partition, CompletableFuture<Long>> keptFrom = new HashMap<>();
        endsAtStart.forEach((partition, end) -> {
            long recentFrom = partition.endOffset() > end ? recentFrom(partition.log()) : 0;
            if (recentFrom > partition.startOffset()) {
                keptFrom.put(
                        partition,
                        readers.unreadFrom(partition.topic(), partition.number())
                                .thenApply(unreadFrom -> Math.min(unreadFrom, recentFrom))
                                .toCompletableFuture()
                                .completeOnTimeout(0L, READERS_TIMEOUT_MS, TimeUnit.MILLISECONDS));
            }
        });
        keptFrom.forEach((partition, offset) -> maintenance.runBelow(partition, offset.join()));
    }

    private long recentFrom(PartitionLog log) {
        Path root = log.disk().root();
        long sinceMs = clock.earliestMs() - RECENT_MS;
        for (Segment segment : log.segments().all()) {
            if (root == null
                    || root.resolve(segment.stem() + LogFiles.LOG).toFile().lastModified() > sinceMs) {
                return segment.baseOffset();
            }
        }
        // The file system disagrees with the clock, because this run has written a segment.
        return 0;
    }
}
