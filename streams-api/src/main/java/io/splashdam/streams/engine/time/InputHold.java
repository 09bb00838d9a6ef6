package io.splashdam.streams.engine.time;

import static io.splashdam.streams.engine.watermark.HeldTimes.NOTHING;
import static io.splashdam.streams.engine.watermark.WatermarkInput.NONE;

import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.source.Snapshot;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.HeldTimes;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds time for the records of an input partition that have not been processed, so that they cannot become late
 * (docs/internals/design/time.md).
 *
 * <pre>
 *   processed │ in the log, scanned                          │ on their way
 *             │ a record behind its partition holds its time │ {@link Arrivals} guess their time
 * </pre>
 *
 * <p>Pure. Owned by the stream thread.
 *
 * <p>A record is behind its partition if an earlier record is newer by more than the shortest grace period. With one
 * minute and the timestamps 12:10, 12:09:30 and 12:02, only the last record holds time. The wait for arrivals does not
 * count down while fetched records cannot be processed, and begins again after a restart or a rebalance.
 */
public final class InputHold {
    private static final int MAX_RANGES = 256;

    /** A task that is behind looks for new records this often within a wait. */
    private static final int SCANS_PER_WAIT = 4;

    /** The entry in the metadata for the hold of the arrivals. A scan is not committed, because the next run may extract other times. */
    private static final String ARRIVED = CommitMetadata.OF_INPUT + "arrived";

    /** The entry in the metadata of a partition that {@link #holdsNewest}. */
    private static final String AWAITED = CommitMetadata.OF_INPUT + "awaited";

    private final InputWait wait;
    private final Arrivals arrivals;
    private final UnreadTimes unread = new UnreadTimes(MAX_RANGES);

    private Scan scan = Scan.FIRST;

    /** The offset of the first record that has not been processed. */
    private long position;

    /** The records before this offset have been scanned. */
    private long scannedOffset;

    /** The {@link Arrivals#elapsedMs} at which the last scan ended. */
    private long scannedAtMs;

    /** The records from this offset on did not exist when the task or its pipeline started. */
    private long firstArrivalOffset;

    /** The number of the latest snapshot that a scan has found. */
    private long snapshotNumber;

    /** The offset at which that snapshot begins, if a service has copied it. Another file may follow it, even if it existed at the start. */
    private long serviceSnapshotOffset = Long.MAX_VALUE;

    /** True if the first scan reads what existed at a start, and not a later snapshot. */
    private boolean scansExisting = true;

    /** The greatest scanned timestamp of each writer. Each writer has an order of its own. */
    private final Map<Long, long[]> scannedMs = new HashMap<>();

    /** The entry of {@link #lastWriter} in {@link #scannedMs}, or null. */
    private long @Nullable [] ofLastWriter;

    private long lastWriter;

    /** What the scan holds, whether it is running or has ended. */
    private long scanHeldMs = NONE;

    private long newestMs = NONE;
    private long newestScannedMs = NONE;

    /** The {@link Arrivals#elapsedMs} until which the partition holds {@link #newestMs}. */
    private long activeUntilMs;

    /**
     * True if time was held before the start or the pause, until the records before {@link #firstArrivalOffset} are processed. The
     * hold was meant for them, and other partitions may have run ahead meanwhile, so they need it even if they are sorted.
     */
    private boolean continuesHold;

    private boolean isCommittedAsAwaited;

    /** The time that a limit of the input holds. */
    private long limitMs = NOTHING;

    /** Says which scan the partition needs. */
    public enum Scan {
        /** The task has started or resumed. Its records wait for this scan, so that sorted input needs no hold. */
        FIRST,

        /** The task has fallen behind. Only time waits for this scan. */
        FURTHER,

        NONE
    }

    public InputHold(InputWait wait, Arrivals arrivals) {
        this.wait = wait;
        this.arrivals = arrivals;
    }

    /**
     * Sets the offset of the first record.
     *
     * @param committed the metadata of that offset
     */
    public void startAt(long offset, CommitMetadata committed) {
        position = offset;
        scannedOffset = offset;
        newestMs = committed.partitionTimeMs();
        arrivals.resume(newestMs, committed.emittedMs().getOrDefault(ARRIVED, NOTHING));
        isCommittedAsAwaited = isAwaited(committed);
        continuesHold = wait.hasProducers()
                && (isCommittedAsAwaited || committed.emittedMs().containsKey(ARRIVED));
    }

    /** Adds what {@link #startAt} needs to the metadata of an offset. */
    public CommitMetadata addEntry(CommitMetadata metadata) {
        CommitMetadata all = isCommittedAsAwaited ? metadata.with(AWAITED, 1) : metadata;
        return arrivals.oldestMs() == NOTHING ? all : all.with(ARRIVED, arrivals.oldestMs());
    }

    /** Returns true if a partition held its newest time at a commit. */
    public static boolean isAwaited(CommitMetadata committed) {
        return committed.emittedMs().containsKey(AWAITED);
    }

    /** Sets a time that is held even if the input ends, or {@link HeldTimes#NOTHING}. */
    public void setLimitMs(long timeMs) {
        limitMs = timeMs;
    }

    /** Notes for a commit whether the partition holds its newest time. Returns true if that has changed. */
    boolean commitHold() {
        boolean hasChanged = isCommittedAsAwaited != holdsNewest();
        isCommittedAsAwaited = holdsNewest();
        return hasChanged;
    }

    public InputWait rule() {
        return wait;
    }

    public Scan neededScan() {
        return scan;
    }

    /** Called while the thread is paused. Records that arrive meanwhile are a backlog. */
    public void onPaused() {
        onSnapshot();
        scansExisting = true;
    }

    /** Called for a snapshot that a running source has found. It is scanned like a backlog, but more files may be on their way. */
    public void onSnapshot() {
        scan = Scan.FIRST;
        scanHeldMs = NONE;
    }

    /** Called if much more is unread than has been fetched, from an offset on. */
    public void onBacklog(long offset) {
        if (offset >= scannedOffset) {
            scanFurther();
        }
    }

    private void scanFurther() {
        if (scan == Scan.NONE && wait.hasProducers()) {
            scan = Scan.FURTHER;
            scanHeldMs = Math.min(heldMs(), newestMs);
        }
    }

    /** Called before a scan reads its first record. The wait of the arrivals may pass before it ends. */
    public void onScanBegun() {
        if (scansExisting && wait.hasProducers()) {
            continuesHold |= holdsNewest() || arrivals.oldestMs() != NOTHING;
        }
    }

    /** Returns the offset at which a scan continues. */
    public long scanOffset() {
        return Math.max(position, scannedOffset);
    }

    /** Returns the greatest timestamp that a writer has before {@link #scanOffset}, as far as it is known, or -1. */
    public long scannedTimeMs(long writer) {
        return timeOf(writer)[0];
    }

    long newestScannedMs() {
        return newestScannedMs;
    }

    private long[] timeOf(long writer) {
        if (ofLastWriter == null || writer != lastWriter) {
            ofLastWriter = scannedMs.computeIfAbsent(writer, any -> new long[] {newestMs});
            lastWriter = writer;
        }
        return ofLastWriter;
    }

    /**
     * Called for each scanned record whose timestamp can advance time.
     *
     * @param leastMs a logical time that the record has at least, or -1. After a replay, it can exceed all timestamps of the partition
     */
    public void onScanned(long writer, long offset, long timestampMs, long leastMs) {
        long[] latestMs = timeOf(writer);
        latestMs[0] = Math.max(latestMs[0], timestampMs);
        newestScannedMs = Math.max(newestScannedMs, timestampMs);
        if (Math.max(latestMs[0], leastMs) - timestampMs > wait.graceMs()) {
            unread.add(offset, timestampMs);
        }
    }

    /** Called for each scanned record that names a snapshot. */
    public void onScannedSnapshot(long offset, Snapshot snapshot) {
        if (snapshot.number() > snapshotNumber && wait.hasProducers()) {
            snapshotNumber = snapshot.number();
            serviceSnapshotOffset = snapshot.isBounded() ? Long.MAX_VALUE : offset;
        }
    }

    /** Called for each scanned record that is not ordered by its timestamp. Newer records of other partitions can precede it. */
    public void onScannedRow(long offset, long timestampMs) {
        unread.add(offset, timestampMs);
    }

    /** Called when all records before an offset have been scanned. */
    public void onScannedTo(long offset) {
        scannedOffset = offset;
    }

    public void onScanEnded() {
        if (scansExisting) {
            scansExisting = false;
            firstArrivalOffset = scannedOffset;
            if (position >= scannedOffset) {
                awaitFirstArrival();
            }
        }
        scan = Scan.NONE;
        scannedAtMs = arrivals.elapsedMs();
        onPosition(position);
    }

    /** The task may have started between the batches that a producer sends to different partitions. */
    private void awaitFirstArrival() {
        if (wait.isExchanged()) {
            long untilMs = arrivals.elapsedMs() + Math.min(wait.waitMs(), InputWait.LONG_MS);
            activeUntilMs = Math.max(activeUntilMs, untilMs);
        }
    }

    /**
     * Returns the time by which a record is ordered. In an unsorted versioned table, a row of December may precede a row of January. Both are then
     * read in January, so that the events of January find their row.
     */
    public long orderedMs(long offset, long timestampMs) {
        return wait.readsRowsEarly() ? Math.min(timestampMs, unread.oldestMs(offset)) : timestampMs;
    }

    /** Called before a record of a producer is processed, if its timestamp can advance time. */
    public void onRecord(long offset, long timestampMs) {
        boolean isArrival = offset >= firstArrivalOffset;
        boolean mayBeFollowed = isArrival || offset >= serviceSnapshotOffset;
        arrivals.onRecord(timestampMs, mayBeFollowed);
        newestMs = Math.max(newestMs, timestampMs);
        // The wait passes while the task works through what it has scanned, and more can arrive behind that meanwhile.
        if (mayBeFollowed
                && offset < scannedOffset
                && arrivals.elapsedMs() - scannedAtMs > wait.waitMs() / SCANS_PER_WAIT) {
            scanFurther();
        }
        if (isArrival && wait.isExchanged()) {
            // Without the inserted exchange, the windows of this partition would wait for it.
            activeUntilMs = arrivals.elapsedMs() + InputWait.LONG_MS;
        }
    }

    /** See {@link Arrivals#onQueued}. */
    public void onQueued(long sinceMs) {
        arrivals.onQueued(sinceMs);
    }

    /** Called when all records before an offset have been processed, and their results have left the exchanges in memory. */
    public void onPosition(long offset) {
        position = offset;
        unread.removeBefore(offset);
        if (scan == Scan.NONE) {
            scanHeldMs = unread.oldestMs();
        }
        if (scan == Scan.NONE && offset >= scannedOffset) {
            scannedMs.clear();
            ofLastWriter = null;
        }
        if (continuesHold && !scansExisting && offset >= firstArrivalOffset) {
            continuesHold = false;
            awaitFirstArrival();
        }
    }

    /** Returns the time that windows must not pass, or {@link HeldTimes#NOTHING}. */
    long heldMs() {
        long heldMs = Math.min(Math.min(scanHeldMs, limitMs), arrivals.heldMs());
        return holdsNewest() ? Math.min(heldMs, newestMs) : heldMs;
    }

    private boolean holdsNewest() {
        return continuesHold || (arrivals.elapsedMs() < activeUntilMs && !arrivals.hasEnded());
    }
}
