package io.splashdam.broker.maintenance;

import io.splashdam.broker.compaction.CleanablePart;
import io.splashdam.broker.compaction.Expiry;
import io.splashdam.broker.config.CleaningConfig;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.CleaningSnapshot;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.cleaner.LogCleaner;
import io.splashdam.broker.log.cleaner.LogCleaning;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.ring.AppendTask;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Progress.Trait;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.broker.supervision.Supervised;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the log cleaner on its own thread. Compacts one log at a time, within the configured I/O limit. Logs that have
 * exceeded {@code max.compaction.lag.ms} come first, then those with the highest dirty ratio. Sleeps while no log has
 * to be compacted.
 *
 * <p>The methods for metrics, configuration and shutdown may be called by any thread.
 */
public final class LogCleanerThread implements Supervised, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LogCleanerThread.class);
    private static final RepeatLog errors = RepeatLog.of(LogCleanerThread.class);

    private static final int VIEW_TIMEOUT_MS = 1_000;

    /** A follower learns the high watermark only with its next fetch. */
    private static final long COMMIT_TIMEOUT_NS = 2_000_000_000L;

    private final LogDirectory directory;
    private final Partitions partitions;
    private final Ring ring;
    private final ExpiryClock clock;
    private final Readers readers;
    private final CleanerThrottle throttle;
    private volatile CleaningConfig config;
    private final Progress progress = new Progress(Trait.LONG_STEPS, Trait.NOT_NEEDED_TO_FOLLOW);
    private final Thread thread = progress.newThread("splashdam-cleaner", true, this::run);

    /** Logs with an error that was already reported. They are not compacted until the next start. */
    private final Set<PartitionLog> damaged = ConcurrentHashMap.newKeySet();

    private boolean isClosed;

    private record Candidate(Partition partition, CleanablePart part) {}

    /** Finds the offset from which an application still has to read a partition. */
    public interface Readers {
        /** Completes with {@link Long#MAX_VALUE} if no application reads the partition. */
        CompletionStage<Long> unreadFrom(String topic, int partition);
    }

    public LogCleanerThread(
            LogDirectory directory,
            Partitions partitions,
            Ring ring,
            ExpiryClock clock,
            Readers readers,
            CleaningConfig config) {
        this.readers = readers;
        this.directory = directory;
        this.partitions = partitions;
        this.ring = ring;
        this.clock = clock;
        this.config = config;
        this.throttle = new CleanerThrottle(config.maxBytesPerSecond());
    }

    public void start() {
        thread.start();
    }

    @Override
    public List<Progress> threads() {
        return List.of(progress);
    }

    /** Returns whether the cleaner's thread is running. */
    public boolean isAlive() {
        return thread.isAlive();
    }

    /**
     * Returns the number of partitions that are not compacted, because their logs are damaged.
     */
    public int uncleanablePartitions() {
        return (int) directory.logs().stream()
                .filter(each -> damaged.contains(each)
                        || (each.config().compact() && each.damage().isDamaged()))
                .count();
    }

    /**
     * Changes the configuration. The pause between rounds and the I/O limit change at once. A cleaning in progress
     * keeps its memory size.
     */
    public synchronized void reconfigure(CleaningConfig changed) {
        config = changed;
        throttle.setLimit(changed.maxBytesPerSecond());
        notifyAll();
    }

    private void run() {
        // The first round comes early, because a process that runs for seconds each day must compact its logs too.
        for (long pauseMs = config.backoffMs() / 10; awaitNextRound(pauseMs); pauseMs = config.backoffMs()) {
            try {
                while (cleanDirtiest()) {
                    // Repeat until no log is dirty enough.
                }
            } catch (RuntimeException | OutOfMemoryError e) {
                // After an OutOfMemoryError there may be enough memory for the next attempt.
                errors.error("Log compaction failed with an unexpected error and will be retried", e);
            }
        }
    }

    private synchronized boolean awaitNextRound(long pauseMs) {
        try {
            if (!isClosed) {
                Progress.idle();
                wait(Math.max(1, pauseMs));
                Progress.advance();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("Expected the cleaner thread not to be interrupted", e);
        }
        return !isClosed;
    }

    /** Cleans the first candidate that can be cleaned. Returns false if there is none. */
    boolean cleanDirtiest() {
        for (Candidate candidate : candidates()) {
            Progress.advance();
            if (throttle.isStopped() || directory.isFailed()) {
                return false;
            }
            if (clean(candidate)) {
                return true;
            }
        }
        return false;
    }

    private List<Candidate> candidates() {
        LogCleaner cleaner = directory.cleaner();
        long nowMs = clock.earliestMs();
        List<Candidate> due = new ArrayList<>();
        for (Partition partition : partitions.all()) {
            PartitionLog each = partition.log();
            if (each.config().compact()
                    && !partition.isClosed()
                    && each.damage().isSound()
                    && !damaged.contains(each)) {
                CleanablePart part = partOf(partition, cleaner, nowMs);

                if (part != null && cleaner.isDue(each, part)) {
                    due.add(new Candidate(partition, part));
                }
            }
        }
        due.sort(Comparator.comparing((Candidate candidate) -> !candidate.part().isOverdue())
                .thenComparing(candidate -> -candidate.part().dirtyRatio()));
        return due;
    }

    private @Nullable CleanablePart partOf(Partition partition, LogCleaner cleaner, long nowMs) {
        int truncations = partition.log().truncator().count();
        try {
            return cleaner.cleanablePart(partition.log(), partition.lastStableOffset(), nowMs);
        } catch (IOException e) {
            partition.log().onReadFailed(e, truncations);
            handleFailure(partition, e);
            return null;
        }
    }

    private boolean clean(Candidate candidate) {
        Partition partition = candidate.partition();
        long unreadFrom = readers.unreadFrom(partition.topic(), partition.number())
                .toCompletableFuture()
                .completeOnTimeout(0L, VIEW_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
        CleaningSnapshot view = snapshotOf(partition);
        if (view == null || !awaitCommit(partition, view)) {
            return false;
        }
        long startNs = System.nanoTime();
        Expiry expiry = clock.expiry(partition, unreadFrom);
        if (expiry.keptFrom() < partition.log().cleanedTo()) {
            errors.warn(EventLine.of("compaction.limited")
                    .with("partition", partition)
                    .with("offset", expiry.keptFrom())
                    .with("reason", "tombstones and markers are kept for a follower that fetches from this offset")
                    .toString());
        }
        LogCleaning cleaning =
                directory.cleaner().begin(partition.log(), candidate.part(), view, config.memory(), throttle, expiry);
        try {
            // Each step scans, copies or replaces segments.
            while (cleaning.step()) {
                if (cleaning.isWaiting()) {
                    throttle.pause();
                }
            }
            directory.cleaner().finished(cleaning);
        } catch (IOException | RuntimeException e) {
            handleFailure(partition, e);
            return false;
        }
        if (cleaning.isComplete()) {
            log.info(
                    "Compacted {} up to offset {}: {} bytes became {}, in {} ms",
                    partition,
                    cleaning.end(),
                    cleaning.bytesBefore(),
                    cleaning.bytesAfter(),
                    (System.nanoTime() - startNs) / 1_000_000);
        }
        return cleaning.isComplete();
    }

    /** Returns false if the log is not committed up to the snapshot in time. The next round tries again. */
    private boolean awaitCommit(Partition partition, CleaningSnapshot snapshot) {
        long startNs = System.nanoTime();
        while (!partition.isCommitted(snapshot)) {
            if (partition.isClosed() || throttle.isStopped() || System.nanoTime() - startNs > COMMIT_TIMEOUT_NS) {
                return false;
            }
            throttle.pause();
        }
        return true;
    }

    private void handleFailure(Partition partition, Exception e) {
        if (partition.isClosed()) {
            // The partition was deleted or truncated in the meantime.
            return;
        }
        if (e instanceof CorruptLogException && !partition.log().damage().isSound()) {
            // The log is compacted again when it has been repaired.
            return;
        }
        if (e instanceof CorruptLogException || e instanceof RuntimeException) {
            damaged.add(partition.log());
            errors.error("{}: compaction failed. The partition is not compacted until the next start", partition, e);
        } else {
            errors.warn("{}: compaction failed and will be retried: {}", partition, FailureText.of(e));
        }
    }

    /**
     * Requests the state of the log from the append thread. Returns null if the ring is full or does not respond in
     * time, or if the partition is closed.
     */
    private @Nullable CleaningSnapshot snapshotOf(Partition partition) {
        CompletableFuture<@Nullable CleaningSnapshot> future = new CompletableFuture<>();
        AppendTask snapshotTask = nowMs -> future.complete(
                partition.isClosed() ? null : partition.log().appender().cleaningSnapshot());
        if (!ring.tryRun(snapshotTask)) {
            return null;
        }
        try {
            return future.get(VIEW_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // The next round retries.
            return null;
        } catch (InterruptedException e) {
            throw new IllegalStateException("Expected the cleaner thread not to be interrupted", e);
        }
    }

    /**
     * Stops the cleaner, and returns when it has closed its files. A cleaning in progress is abandoned and starts again
     * later.
     */
    @Override
    public void close() {
        throttle.stop();
        synchronized (this) {
            isClosed = true;
            notifyAll();
        }
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
