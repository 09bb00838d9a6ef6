package io.splashdam.broker.ring;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes written groups durable and acknowledges them. All groups in the queue become one journal entry with one force.
 * Then the requests are completed, or passed to the leaders of their partitions to wait for followers.
 *
 * <p>Owned by the flush thread, and by the append thread while the flush thread is idle. With the inline ring it is
 * owned by the caller.
 */
final class FlushStage {
    private static final RepeatLog log = RepeatLog.of(FlushStage.class);

    private final LogDirectory directory;
    private final FlushQueue flushQueue;
    private final JournalSpace journalSpace;
    private final long maxFlushBytes;

    private final List<AppendGroup> groups = new ArrayList<>();
    private final List<WrittenBatches> entry = new ArrayList<>();

    /** Waits for space in the journal, which checkpoints free. */
    interface JournalSpace {
        /**
         * Blocks until the journal has space for the entry.
         *
         * @throws IOException if no space can become free, because the data directory has failed or the broker is
         *     stopping
         */
        void await(List<WrittenBatches> entry) throws IOException;
    }

    FlushStage(LogDirectory directory, FlushQueue flushQueue, JournalSpace journalSpace) {
        this.directory = directory;
        this.flushQueue = flushQueue;
        this.journalSpace = journalSpace;
        this.maxFlushBytes = directory.journal().maxEntryBytes() / 2;
    }

    /** Flushes the groups in the queue. Returns their number. */
    int doWork() {
        flushQueue.take(groups, maxFlushBytes);
        int count = groups.size();
        if (count > 0) {
            flush();
        }
        return count;
    }

    /** Flushes one group that did not go through the queue. */
    void flush(AppendGroup group) {
        groups.add(group);
        flush();
    }

    private void flush() {
        try {
            makeDurable();
        } catch (RuntimeException | Error e) {
            failUnexpectedly(e);
        } finally {
            groups.clear();
            entry.clear();
        }
    }

    private void makeDurable() {
        for (int i = 0; i < groups.size(); i++) {
            groups.get(i).collectDurable(entry);
        }
        if (!entry.isEmpty() && directory.isFailed()) {
            failAll("The data directory has failed and rejects writes until a restart: " + directory.failureReason());
            return;
        }
        try {
            if (!entry.isEmpty()) {
                journalSpace.await(entry);
                directory.journal().commit(entry);
            }
        } catch (IOException e) {
            failForce(e);
            return;
        }
        directory.journal().writtenEnds().write();
        advanceFlushedEnds();
        completeRequests();
    }

    private void advanceFlushedEnds() {
        for (AppendGroup group : groups) {
            for (int i = 0; i < group.written().size(); i++) {
                group.partitions().get(i).onFlushed(group.written().get(i));
            }
        }
    }

    private void completeRequests() {
        for (AppendGroup group : groups) {
            for (RingRequest ringRequest : group.requests()) {
                ringRequest.complete();
            }
            for (Partition partition : group.partitions()) {
                notifyListeners(partition);
            }
        }
    }

    /** Notifies the partition's listeners. Their exceptions are logged and do not stop the thread. */
    private static void notifyListeners(Partition partition) {
        try {
            partition.notifyProgressListeners();
        } catch (RuntimeException e) {
            log.error("A listener for new records of {} threw an exception", partition, e);
        }
    }

    /**
     * Handles a failed force. It is never retried, because the operating system may have dropped the unwritten pages.
     * None of these groups is acknowledged or becomes visible, and the data directory rejects writes until a restart.
     */
    private void failForce(IOException cause) {
        directory.fail(cause);
        log.error(
                "event=force.failed The journal could not be forced to the disk. Writes are rejected from now on; "
                        + "acknowledged records remain readable. Check the disk (free space, kernel log), then "
                        + "restart: recovery keeps every acknowledged record.",
                cause);
        failAll("The disk failed before the batches were durable: " + cause.getMessage());
    }

    /**
     * Handles an unexpected error, after which it is not known which batches are durable. Acknowledged requests stay
     * valid, all others are rejected, and the data directory rejects writes until a restart.
     *
     * @throws Error {@code e} itself if it is one, so that the thread that runs the stage can handle it
     */
    private void failUnexpectedly(Throwable e) {
        directory.fail(e);
        log.error(
                EventLine.of("flush.failed")
                        .with("error", e)
                        .with("remedy", "restart: recovery keeps every acknowledged record; please report this error")
                        .toString(),
                e);
        failAll("An unexpected error occurred before the batches were durable: " + e);
        if (e instanceof Error error) {
            throw error;
        }
    }

    private void failAll(String message) {
        Error thrown = null;
        for (AppendGroup group : groups) {
            try {
                group.failAll(ErrorCode.KAFKA_STORAGE_ERROR, message);
            } catch (Error e) {
                thrown = e;
            }
        }
        if (thrown != null) {
            throw thrown;
        }
    }
}
