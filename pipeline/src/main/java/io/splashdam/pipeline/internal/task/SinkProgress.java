package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.internal.metadata.MovedOffsets;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.pipeline.GroupOffsets;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Keeps the progress of a sink in its consumer group, and checks the positions of the target against it.
 *
 * <p>The metadata of an offset has the highest position that the target can have. A target beyond it has received
 * records that the log no longer has, although newer records may have taken their offsets
 * (docs/internals/design/connectors.md). Owned by the thread of the connector's task.
 */
public final class SinkProgress {
    private static final Logger log = EscapingLogger.of(SinkProgress.class);
    private static final String LIMIT = "@limit";

    /** The offset from which the target has been written. The entry is left out if that is 0. */
    private static final String FIRST = "@first";

    /** Says that the position of the target is void. The first commit of the sink removes the entry. */
    private static final String START_OVER = "@start.over";

    private static final String REMEDY =
            "give the sink a new name and a new table or directory. Keep the old target, which alone has the lost records";

    private final String group;
    private final LogClient logClient;
    private final GroupOffsets groupOffsets;
    private final Map<TopicPartition, Long> committed = new HashMap<>();

    /** The commits that the group had when the sink was opened. */
    private final Map<TopicPartition, Commit> opened;

    /** The offsets before which the target has all records. */
    private final Map<TopicPartition, Long> written = new HashMap<>();

    /** The offsets before which the open sink has received all records. It may not have saved them yet. */
    private final Map<TopicPartition, Long> received = new HashMap<>();

    private final Map<TopicPartition, Long> firstOffsets = new HashMap<>();
    private final Map<TopicPartition, OmittedOffsets> omitted = new HashMap<>();

    /** The offsets at which the sink would continue when it was opened. */
    private Map<TopicPartition, Long> positions = Map.of();

    private boolean isInTarget;

    /** Reads the offsets of the group. */
    SinkProgress(String group, GroupOffsets groupOffsets, LogClient logClient) {
        this.group = group;
        this.logClient = logClient;
        this.groupOffsets = groupOffsets;
        this.opened = groupOffsets.read();
        opened.forEach((partition, commit) -> committed.put(partition, commit.offset()));
    }

    /** Lets a stopped sink write some partitions from their beginning, even if its target has stored later positions. */
    public static void startOver(LogClient logClient, String group, List<TopicPartition> partitions) {
        Map<TopicPartition, Commit> commits = new HashMap<>();
        partitions.forEach(each -> commits.put(each, voidingTarget(logClient.beginningOffset(each))));
        if (!commits.isEmpty()) {
            logClient.admin().setOffsets(group, commits);
        }
    }

    /** Returns a commit after which a target that stores its position is written from the beginning of the partition. */
    public static Commit voidingTarget(long offset) {
        return Commit.at(offset).with(START_OVER, 1);
    }

    /** Returns the commit of a sink for a copy of its partition. */
    public static Commit moved(Commit commit, TopicPartition partition, MovedOffsets offsets) {
        Commit moved = new Commit(offsets.of(partition, commit.offset()), commit.metadata())
                .with(FIRST, offsets.of(partition, commit.entry(FIRST, 0)))
                .with(LIMIT, offsets.of(partition, commit.entry(LIMIT, Long.MAX_VALUE)));
        OmittedOffsets omitted = OmittedOffsets.of(commit);
        long from = omitted.isUnsent() ? 0 : offsets.of(partition, omitted.from());
        long end = offsets.of(partition, omitted.end());
        return omitted.equals(OmittedOffsets.NONE) ? moved : new OmittedOffsets(from, end).replaceIn(moved);
    }

    /** Reads the positions of the open sink. If its target stores none, those of the group apply. */
    void readPositions(Sink sink) throws IOException {
        Optional<Map<TopicPartition, Long>> stored = sink.positions();
        isInTarget = stored.isPresent();
        positions = Map.copyOf(stored.orElse(committed));
    }

    /** Returns true if the target stores the positions. */
    boolean isInTarget() {
        return isInTarget;
    }

    /** Returns the offsets that the group had when the sink was opened, or to which it has been set back. */
    Map<TopicPartition, Long> committed() {
        return Map.copyOf(committed);
    }

    /**
     * Returns the offset of the first record that the target lacks, or -1 if the sink has not read the partition before. A
     * target that has lost its position, such as a dropped table, lacks all records that it had received.
     */
    long reached(TopicPartition partition) {
        long byGroup = committed.getOrDefault(partition, -1L);
        return byGroup >= 0 && hasNoRecords(partition)
                ? entry(partition, FIRST, 0)
                : Math.max(positions.getOrDefault(partition, -1L), byGroup);
    }

    private boolean hasNoRecords(TopicPartition partition) {
        return isInTarget && !positions.containsKey(partition);
    }

    /** Refuses a target with a position in a partition that this sink has never read, because it would skip the records before. */
    void expectOwnPosition(TopicPartition partition) {
        long position = positions.getOrDefault(partition, 0L);
        if (position > 0 && !committed.containsKey(partition) && !groupOffsets.hasRead(partition)) {
            throw new PipelineException(
                    PipelineException.Reason.CONFLICT,
                    "the target of " + group + " contains " + partition + " up to offset " + position
                            + ", but another log has written it.\n"
                            + "Use that data directory or cluster, or delete the offsets in the target to write all records of this log");
        }
    }

    /** Returns the offsets of a partition that the sink does not write. */
    OmittedOffsets omitted(TopicPartition partition) {
        return omitted.computeIfAbsent(
                partition, any -> OmittedOffsets.of(opened.getOrDefault(partition, Commit.at(0))));
    }

    private long entry(TopicPartition partition, String name, long otherwise) {
        return opened.getOrDefault(partition, Commit.at(0)).entry(name, otherwise);
    }

    /**
     * Returns the offset from which a partition is read.
     *
     * @throws IOException if the target has records that the log has lost, and cannot replace them
     */
    long start(TopicPartition partition, Sink sink, boolean isIdempotent) throws IOException {
        long beginning = logClient.beginningOffset(partition);
        long position = positions.getOrDefault(partition, beginning);
        boolean isAhead = isAhead(partition, position);

        boolean isUnchecked = position > beginning && !committed.containsKey(partition);
        if (isInTarget && entry(partition, START_OVER, 0) > 0 && position > beginning) {
            position = beginning;
            store(sink, partition, position);
        } else if (isIdempotent && (isAhead || isUnchecked)) {
            position = confirmed(partition);
            rewind(sink, partition, position);
        } else if (isAhead) {
            long end = logClient.endOffset(partition);
            throw new IOException("the target contains " + partition + " up to offset " + position + ", but the "
                    + (position > end
                            ? "topic ends at " + end
                            : "log has only passed it records up to " + limit(partition))
                    + "; if the log was restored from a backup or has lost records, " + REMEDY);
        } else if (isUnchecked) {
            log.warn(
                    "{} continues {} at offset {} of its target, which cannot be checked because the group has no"
                            + " offset. If the log was restored from a backup, {}",
                    group,
                    partition,
                    position,
                    REMEDY);
        }
        long start = Math.max(position, beginning);
        firstOffsets.put(partition, hasNoRecords(partition) ? start : entry(partition, FIRST, 0));
        written.put(partition, start);
        return start;
    }

    /** Returns true if a target with this position has received records that the log no longer has. */
    boolean isAhead(TopicPartition partition, long position) {
        long possible = Math.min(logClient.endOffset(partition), limit(partition));
        return position > Math.max(logClient.beginningOffset(partition), possible);
    }

    private long limit(TopicPartition partition) {
        return entry(partition, LIMIT, Long.MAX_VALUE);
    }

    /** Returns the offset up to which a target that is ahead is known to agree with the log. */
    long confirmed(TopicPartition partition) {
        long beginning = logClient.beginningOffset(partition);
        long offset = committed.getOrDefault(partition, beginning);
        return offset <= logClient.endOffset(partition) ? offset : beginning;
    }

    /** Commits lower offsets, before the target is rewound to them. */
    void setBack(Map<TopicPartition, Long> offsets) {
        commit(offsets);
        committed.putAll(offsets);
    }

    /** Stores the offset in the target at once, because the next {@link #announce} can make its old position look valid. */
    private void rewind(Sink sink, TopicPartition partition, long offset) throws IOException {
        log.warn(
                "{} writes {} again from offset {}, because its target is ahead of its group, as after a restore."
                        + " Changes by records that the log has lost remain until their keys are written again",
                group,
                partition,
                offset);
        store(sink, partition, offset);
    }

    private void store(Sink sink, TopicPartition partition, long offset) throws IOException {
        try {
            sink.write(List.of(), Map.of(partition, offset));
        } catch (RejectedRecords e) {
            throw new IllegalStateException("Expected " + group + " to store an offset, but it rejected records", e);
        }
    }

    /** Commits that the target is about to receive the records before these offsets. */
    void announce(Map<TopicPartition, Long> nextOffsets) {
        Map<TopicPartition, Long> unchanged = new HashMap<>(written);
        unchanged.keySet().retainAll(nextOffsets.keySet());
        commit(unchanged, nextOffsets);
    }

    /**
     * Commits that the sink has received the records before some offsets, as far as it has saved them.
     *
     * @param nextOffsets is empty if the sink has only saved earlier records
     * @param unsaved see {@link io.splashdam.pipeline.connector.BufferingSink#unsavedOffsets}
     */
    void commitSaved(Map<TopicPartition, Long> nextOffsets, Map<TopicPartition, Long> unsaved) {
        received.putAll(nextOffsets);
        Map<TopicPartition, Long> saved = new HashMap<>(received);
        saved.putAll(unsaved);
        saved.entrySet().removeAll(written.entrySet());
        if (!saved.isEmpty()) {
            commit(saved);
        }
    }

    /** Returns the offsets before which the target or the open sink has all records. */
    Map<TopicPartition, Long> received() {
        Map<TopicPartition, Long> offsets = new HashMap<>(written);
        offsets.putAll(received);
        return offsets;
    }

    /** Returns true if the record at an offset is not read again after a failure. */
    boolean isCommitted(TopicPartition partition, long offset) {
        return offset < written.getOrDefault(partition, 0L);
    }

    /** Commits that the target has the records before these offsets. */
    void commit(Map<TopicPartition, Long> nextOffsets) {
        commit(nextOffsets, nextOffsets);
        written.putAll(nextOffsets);
    }

    /** Commits the offsets of all partitions. Must not be called between {@link #announce} and its commit. */
    void renew(long nowMs) {
        commit(groupOffsets.renew(written, nowMs));
    }

    void renewIfDue(long nowMs) {
        if (groupOffsets.isRenewalDue(nowMs)) {
            renew(nowMs);
        }
    }

    private void commit(Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> limits) {
        Map<TopicPartition, Commit> commits = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            long limit = Math.max(limits.getOrDefault(partition, 0L), received.getOrDefault(partition, 0L));
            Commit commit = Commit.at(offset).with(LIMIT, limit);
            long first = firstOffsets.getOrDefault(partition, 0L);
            commits.put(partition, omitted(partition).addTo(first > 0 ? commit.with(FIRST, first) : commit));
        });
        groupOffsets.commit(commits);
    }
}
