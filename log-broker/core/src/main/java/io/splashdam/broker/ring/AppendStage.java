package io.splashdam.broker.ring;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Admission;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Assigns offsets to batches, writes them to their segments and passes them to the flush stage. Appends are
 * accumulated, so that each partition is written once per group.
 *
 * <p>Owned by the append thread, or by the caller of the inline ring. An expected failure, such as a full disk, rejects
 * only the appends concerned. After an unexpected error, memory and disk may differ. The data directory is then marked
 * as failed and all pending appends are rejected.
 */
final class AppendStage {
    private static final RepeatLog log = RepeatLog.of(AppendStage.class);
    private static final String NO_JOURNAL_SPACE = "The disk has no space left for the journal.";

    private final LogDirectory directory;
    private final Consumer<AppendGroup> next;
    private final ByteBudget budget;
    private final InstantSource clock;
    private final long gatherMaxBytes;

    private final List<Gathered> gathered = new ArrayList<>();
    private final List<Partition> touched = new ArrayList<>();
    private final BatchView view = new BatchView();
    /** The group that is being written, until the flush stage has received it. */
    private AppendGroup currentGroup = new AppendGroup();

    private long gatheredBytes;
    private long nowMs;

    /** An accumulated append whose partition has not been written yet. */
    private record Gathered(Partition partition, RingRequest.OfAppend request) {}

    /** @param next receives the written groups in order */
    AppendStage(
            LogDirectory directory,
            Consumer<AppendGroup> next,
            ByteBudget budget,
            InstantSource clock,
            long gatherMaxBytes) {
        this.directory = directory;
        this.next = next;
        this.budget = budget;
        this.clock = clock;
        this.gatherMaxBytes = gatherMaxBytes;
    }

    /** Appends batches to one partition. They are written later, with the other accumulated appends. */
    void append(Partition partition, ByteBuffer batches, AppendRule rule, AppendCallback reply) {
        var request = new RingRequest.OfAppend(budget, batches.remaining(), reply);
        try {
            append(partition, batches, rule, request);
        } catch (RuntimeException | Error e) {
            failUnexpectedly(e, request);
        }
    }

    private void append(Partition partition, ByteBuffer batches, AppendRule rule, RingRequest.OfAppend request) {
        int bytes = batches.remaining();
        if (gathered.isEmpty()) {
            nowMs = clock.millis();
        }
        if (directory.isFailed()) {
            request.fail(ErrorCode.KAFKA_STORAGE_ERROR, failure());
            return;
        }
        if (partition.isDurable() && directory.journal().isShortOfSpace()) {
            request.fail(ErrorCode.KAFKA_STORAGE_ERROR, NO_JOURNAL_SPACE);
            return;
        }
        String refusal = isInput(partition, rule) ? directory.writeOutage().admitInput(bytes) : null;
        if (refusal != null) {
            request.fail(ErrorCode.KAFKA_STORAGE_ERROR, refusal);
            return;
        }
        // The log of a closed partition belongs to another thread, so the caller must not inspect it.
        ErrorCode unmet = partition.isClosed() ? ErrorCode.NONE : request.checkPrecondition();
        if (!unmet.isNone()) {
            request.fail(unmet, "The batch conflicts with another request that was in progress. Send it again.");
            return;
        }
        Admission admission = admit(partition, batches, rule, request.owner());
        request.setResult(admission.baseOffset(), admission.logAppendTimeMs());
        if (rule.requiresAllReplicas()) {
            // A duplicate waits too, because the original may not be committed yet.
            request.requireCommit(
                    partition.leadership(), partition.log().appender().stagedEndOffset());
        }
        switch (admission.status()) {
            case REJECTED -> request.fail(admission.error(), admission.message());
            case DUPLICATE -> gathered.add(new Gathered(partition, request));
            case STAGED -> gather(partition, bytes, request);
        }
    }

    /** Coordinators and followers continue on a nearly full disk, so that readers can commit and transactions can end. */
    private static boolean isInput(Partition partition, AppendRule rule) {
        return rule.addsRecords() && !TopicImage.isInternal(partition.log().id().topic());
    }

    private void gather(Partition partition, int bytes, RingRequest.OfAppend request) {
        if (partition.writer().markForWrite()) {
            touched.add(partition);
        }
        gathered.add(new Gathered(partition, request));
        gatheredBytes += bytes;
        if (gatheredBytes >= gatherMaxBytes) {
            writeGathered();
        }
    }

    private Admission admit(Partition partition, ByteBuffer batches, AppendRule rule, Owner owner) {
        try {
            return partition.writer().admit(batches, rule, owner, nowMs);
        } catch (RuntimeException e) {
            log.error("{}: appends were rejected because of an unexpected error", partition, e);
            Admission refused = Admission.unexpected(e);
            // It is not known which batches were staged before the error, so all of them are dropped.
            partition.writer().discardStaged();
            touched.remove(partition);
            failAllOf(partition, refused.error(), refused.message());
            return refused;
        }
    }

    /** Writes the accumulated appends and passes them to the flush stage. */
    void finishGathering() {
        try {
            writeGathered();
        } catch (RuntimeException | Error e) {
            failUnexpectedly(e, null);
        }
    }

    private void writeGathered() {
        if (gathered.isEmpty()) {
            return;
        }
        AppendGroup group = begin();
        for (Partition partition : touched) {
            write(partition, group);
        }
        for (Gathered append : gathered) {
            group.addRequest(append.request());
        }
        gathered.clear();
        touched.clear();
        gatheredBytes = 0;
        if (!group.isEmpty()) {
            next.accept(group);
        }
    }

    private AppendGroup begin() {
        currentGroup = new AppendGroup();
        return currentGroup;
    }

    /**
     * Marks the data directory as failed and rejects all pending appends. It is no longer known whether memory and disk
     * agree, so writes are rejected until a restart recovers the state from the disk.
     *
     * @param request the request that was being processed, if any
     * @throws Error {@code e} itself if it is one, so that the thread that runs the stage can handle it
     */
    private void failUnexpectedly(Throwable e, @Nullable RingRequest request) {
        directory.fail(e);
        log.error(
                EventLine.of("append.failed")
                        .with("error", e)
                        .with("remedy", "restart: recovery keeps every acknowledged record; please report this error")
                        .toString(),
                e);
        AppendGroup waiting = currentGroup;
        gathered.forEach(append -> waiting.addRequest(append.request()));
        gathered.clear();
        touched.clear();
        gatheredBytes = 0;
        if (request != null) {
            waiting.addRequest(request);
        }
        waiting.failAll(ErrorCode.KAFKA_STORAGE_ERROR, failure());
        if (e instanceof Error error) {
            throw error;
        }
    }

    private void write(Partition partition, AppendGroup group) {
        try {
            requireSpace(partition);
            group.add(partition, partition.writer().writeStaged(nowMs));
        } catch (IOException e) {
            reportFailedWrite(partition, e);
            failAllOf(partition, ErrorCode.KAFKA_STORAGE_ERROR, writeFailure(partition, e));
        }
    }

    private void requireSpace(Partition partition) throws IOException {
        try {
            directory.writeOutage().requireSpace(partition.log().appender().stagedBytes());
        } catch (IOException e) {
            partition.writer().discardStaged();
            throw e;
        }
    }

    private void failAllOf(Partition partition, ErrorCode error, String message) {
        gathered.removeIf(append -> {
            boolean isOf = append.partition() == partition;
            if (isOf) {
                append.request().fail(error, message);
            }
            return isOf;
        });
    }

    /** Appends the batches of an atomic group. They form a group of their own. */
    void appendGroup(AtomicGroup batches, int bytes, AtomicGroupCallback reply) {
        finishGathering();
        long[] baseOffsets = new long[batches.parts().size()];
        var request = new RingRequest.OfGroup(budget, bytes, reply, baseOffsets);
        try {
            appendGroup(batches, baseOffsets, request);
        } catch (RuntimeException | Error e) {
            failUnexpectedly(e, request);
        }
    }

    private void appendGroup(AtomicGroup batches, long[] baseOffsets, RingRequest.OfGroup request) {
        nowMs = clock.millis();
        if (directory.isFailed()) {
            request.fail(ErrorCode.KAFKA_STORAGE_ERROR, failure());
            return;
        }
        if (directory.journal().isShortOfSpace()) {
            request.fail(ErrorCode.KAFKA_STORAGE_ERROR, NO_JOURNAL_SPACE);
            return;
        }
        if (!batches.parts().isEmpty() && batches.parts().get(0).partition().isReplicated()) {
            request.fail(ErrorCode.INVALID_REQUEST, "Atomic appends are not supported on a node of a cluster.");
            return;
        }
        AtomicGroup.Rejection rejection = batches.fence().check();
        if (rejection != null) {
            request.fail(rejection.error(), rejection.message());
            return;
        }
        for (int i = 0; i < baseOffsets.length; i++) {
            PartitionBatches part = batches.parts().get(i);
            if (batches.isTransaction()) {
                bindToEntry(part);
            }
            Admission admission = admit(part.partition(), part.batches(), part.rule(), Owner.NONE);
            if (admission.status() != Admission.AdmissionStatus.STAGED) {
                dropStaged();
                reject(request, part.partition(), admission);
                return;
            }
            baseOffsets[i] = admission.baseOffset();
            if (part.partition().writer().markForWrite()) {
                touched.add(part.partition());
            }
        }
        writeGroup(batches.isTransaction() || isAnyDurable(), request);
    }

    private static void reject(RingRequest.OfGroup request, Partition partition, Admission admission) {
        boolean isRefused = admission.status() == Admission.AdmissionStatus.REJECTED;
        request.fail(
                isRefused ? admission.error() : ErrorCode.DUPLICATE_SEQUENCE_NUMBER,
                partition + ": "
                        + (isRefused
                                ? admission.message()
                                : "the batch was written before, or the marker has no open transaction to end."));
    }

    /**
     * Marks the batches of a topic with {@code durability=os} as valid only together with their journal entry. Recovery
     * drops them if the entry is missing. Logs of topics with {@code durability=fsync} need no mark, because recovery
     * truncates them after the last journal entry.
     */
    private void bindToEntry(PartitionBatches part) {
        if (!part.partition().isDurable()) {
            ByteBuffer bytes = part.batches();
            for (int at = bytes.position(); at < bytes.limit(); at += view.sizeBytes()) {
                view.wrap(bytes, at).bindToJournalEntry();
            }
        }
    }

    private boolean isAnyDurable() {
        for (Partition partition : touched) {
            if (partition.isDurable()) {
                return true;
            }
        }
        return false;
    }

    private void dropStaged() {
        for (Partition partition : touched) {
            partition.writer().discardStaged();
        }
        touched.clear();
    }

    private void writeGroup(boolean isOneEntry, RingRequest.OfGroup request) {
        AppendGroup group = begin();
        if (isOneEntry) {
            group.requireSingleEntry();
        }
        for (int i = 0; i < touched.size(); i++) {
            Partition partition = touched.get(i);
            try {
                group.add(partition, partition.writer().writeStaged(nowMs, isOneEntry));
            } catch (IOException e) {
                reportFailedWrite(partition, e);
                touched.subList(i + 1, touched.size())
                        .forEach(rest -> rest.writer().discardStaged());
                truncateWritten(group);
                touched.clear();
                request.fail(ErrorCode.KAFKA_STORAGE_ERROR, writeFailure(partition, e));
                return;
            }
        }
        touched.clear();
        group.addRequest(request);
        next.accept(group);
    }

    /** Truncates the partitions that an atomic group had written before one of them failed. */
    private void truncateWritten(AppendGroup group) {
        for (int i = 0; i < group.written().size(); i++) {
            WrittenBatches writtenBatches = group.written().get(i);
            try {
                writtenBatches.log().truncator().truncateTo(writtenBatches.baseOffset());
            } catch (IOException e) {
                directory.fail(e);
                return;
            }
        }
    }

    /** Runs a task after everything that was published before it has been written. */
    void run(AppendTask task) {
        finishGathering();
        var request = new RingRequest.OfTask(budget, task);
        try {
            runNow(task);
            AppendGroup afterwards = begin();
            afterwards.addRequest(request);
            next.accept(afterwards);
        } catch (RuntimeException | Error e) {
            failUnexpectedly(e, request);
        }
    }

    private void runNow(AppendTask task) {
        try {
            task.run(clock.millis());
        } catch (RuntimeException e) {
            log.error("A task on the append thread threw an exception", e);
        }
    }

    /**
     * Starts rejecting writes until the disk accepts them again. A failed partition is left out: it rejects writes
     * until a restart, even if the disk recovers.
     */
    private void reportFailedWrite(Partition partition, IOException e) {
        if (!partition.log().isFailed()) {
            directory.writeOutage().begin(partition, e);
        }
    }

    private static String writeFailure(Partition partition, IOException e) {
        return "Could not write the batches for " + partition + " to the disk: " + e.getMessage();
    }

    private String failure() {
        return "The data directory has failed and rejects writes until a restart: " + directory.failureReason();
    }
}
