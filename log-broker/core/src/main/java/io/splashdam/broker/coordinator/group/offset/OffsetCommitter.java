package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.DecisionBuilder;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.classic.ClassicGroupState;
import io.splashdam.broker.coordinator.group.classic.ClassicMember;
import io.splashdam.broker.coordinator.group.classic.ClassicRebalance;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import io.splashdam.broker.coordinator.group.offset.CommitRequest.PartitionCommit;
import io.splashdam.broker.limit.KeyedLedger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Handles OffsetCommit and TxnOffsetCommit. Only a member of the current generation can commit offsets. If a group has
 * no members, clients without a generation can commit too.
 *
 * <p>This check fences members that were removed between their last poll and the commit. They receive UNKNOWN_MEMBER_ID
 * or ILLEGAL_GENERATION, or STALE_MEMBER_EPOCH in the consumer or streams protocol, and nothing is written.
 */
public final class OffsetCommitter {
    private final GroupConfig config;
    private final int maxDecisionBytes;
    private final ClassicRebalance classicRebalance;
    private final GroupStore store;
    private final KeyedLedger memory;

    /** Creates the handler for one shard. */
    public OffsetCommitter(
            GroupConfig config,
            int maxDecisionBytes,
            ClassicRebalance classicRebalance,
            GroupStore store,
            KeyedLedger memory) {
        this.config = config;
        this.maxDecisionBytes = maxDecisionBytes;
        this.classicRebalance = classicRebalance;
        this.store = store;
        this.memory = memory;
    }

    /**
     * Handles OffsetCommit for a classic group.
     *
     * @param group null if the group does not exist yet
     */
    public CommitResponse commit(@Nullable ClassicGroup group, CommitRequest request, DecisionBuilder decisionBuilder) {
        ErrorCode error = check(group, request);
        if (!error.isNone()) {
            return CommitResponse.failed(error, request.offsets().size());
        }
        renewSession(group, request, decisionBuilder);
        return write(request, decisionBuilder);
    }

    /** Validates a commit for a group with the consumer or streams protocol, and adds its records to the decision. */
    public CommitResponse commit(EpochGroup group, CommitRequest request, DecisionBuilder decisionBuilder) {
        ErrorCode error = check(group, request);
        return error.isNone()
                ? write(request, decisionBuilder)
                : CommitResponse.failed(error, request.offsets().size());
    }

    /**
     * Handles TxnOffsetCommit. The member id and generation are checked if the request contains them (KIP-447). Older
     * clients do not send them, and are fenced only by their producer epoch. During a rebalance a member can still
     * commit, because it has already processed these records.
     *
     * @param classic null if there is no classic group
     * @param consumers null if there is no group with the consumer or streams protocol
     */
    public CommitResponse commitInTransaction(
            @Nullable ClassicGroup classic,
            @Nullable EpochGroup consumers,
            CommitRequest request,
            DecisionBuilder decisionBuilder) {
        boolean hasMember =
                request.generation() >= 0 || !request.memberId().isEmpty() || request.groupInstanceId() != null;
        boolean isShareGroup = consumers != null && !consumers.commitsOffsets();
        ErrorCode error = !hasMember && !isShareGroup
                ? ErrorCode.NONE
                : consumers != null ? check(consumers, request) : checkNamed(classic, request);
        if (!error.isNone()) {
            return CommitResponse.failed(error, request.offsets().size());
        }
        renewSession(classic, request, decisionBuilder);
        long more = 0;
        for (PartitionCommit each : request.offsets()) {
            more += PendingOffsets.sizeBytes(keyOf(request, each), metadataOf(each));
        }
        return memory.admit(request.groupId(), more)
                ? write(request, each -> true, decisionBuilder)
                : CommitResponse.failed(
                        ErrorCode.INVALID_COMMIT_OFFSET_SIZE, request.offsets().size());
    }

    private static ErrorCode checkNamed(@Nullable ClassicGroup group, CommitRequest request) {
        if (group == null) {
            return request.generation() < 0 ? ErrorCode.NONE : ErrorCode.GROUP_ID_NOT_FOUND;
        }
        if (request.generation() < 0 && group.isIn(ClassicGroupState.EMPTY)) {
            return ErrorCode.NONE;
        }
        ErrorCode error = group.check(request.memberId(), request.groupInstanceId());
        boolean isStale = error.isNone() && request.generation() != group.generation();
        return isStale ? ErrorCode.ILLEGAL_GENERATION : error;
    }

    /**
     * Checks a commit for a group with the consumer or streams protocol. A commit with an earlier epoch is valid if the member has
     * owned the partitions since then. It was sent before the member received the new epoch.
     */
    private static ErrorCode check(EpochGroup group, CommitRequest request) {
        if (!group.commitsOffsets()) {
            return ErrorCode.GROUP_ID_NOT_FOUND;
        }
        if (request.generation() < 0 && group.isEmpty()) {
            return ErrorCode.NONE;
        }
        EpochGroup.Member member = group.member(request.memberId());
        if (member == null) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        if (!member.usesClassicProtocol() && !request.supportsMemberEpochs()) {
            return ErrorCode.UNSUPPORTED_VERSION;
        }
        if (request.generation() == member.epoch()) {
            return ErrorCode.NONE;
        }
        boolean isStale = request.generation() > member.epoch()
                || request.offsets().stream().anyMatch(each -> !wasOwned(group, request, each));
        return isStale ? staleEpoch(member) : ErrorCode.NONE;
    }

    private static boolean wasOwned(EpochGroup group, CommitRequest request, PartitionCommit commit) {
        Integer since = group.ownedSince(request.memberId(), commit.topic(), commit.topicId(), commit.partition());
        return since != null && request.generation() >= since;
    }

    /** Returns the error for an old epoch in the protocol that the member uses. */
    static ErrorCode staleEpoch(EpochGroup.Member member) {
        return member.usesClassicProtocol() ? ErrorCode.ILLEGAL_GENERATION : ErrorCode.STALE_MEMBER_EPOCH;
    }

    private static ErrorCode check(@Nullable ClassicGroup group, CommitRequest request) {
        if (group == null) {
            if (request.generation() < 0) {
                return ErrorCode.NONE;
            }
            return request.supportsMemberEpochs() ? ErrorCode.GROUP_ID_NOT_FOUND : ErrorCode.ILLEGAL_GENERATION;
        }
        if (request.generation() < 0 && group.isIn(ClassicGroupState.EMPTY)) {
            return ErrorCode.NONE;
        }
        ErrorCode error = group.check(request.memberId(), request.groupInstanceId());
        if (!error.isNone()) {
            return error;
        }
        if (request.generation() != group.generation()) {
            return ErrorCode.ILLEGAL_GENERATION;
        }
        // The member has joined the new generation, but has no assignment yet. The offsets belong to its previous
        // assignment.
        return group.isIn(ClassicGroupState.COMPLETING_REBALANCE) ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE;
    }

    private void renewSession(@Nullable ClassicGroup group, CommitRequest request, DecisionBuilder decisionBuilder) {
        ClassicMember classicMember = group == null ? null : group.member(request.memberId());
        if (classicMember != null) {
            classicRebalance.renewSession(classicMember, decisionBuilder);
        }
    }

    /** Writes the offsets. At the memory limit, those that need no more memory than their predecessors are written. */
    private CommitResponse write(CommitRequest request, DecisionBuilder decisionBuilder) {
        ToLongFunction<PartitionCommit> growth =
                each -> Math.max(0, store.growthBy(keyOf(request, each), metadataOf(each)));
        long more = 0;
        for (PartitionCommit each : request.offsets()) {
            more += growth.applyAsLong(each);
        }
        boolean fits = memory.admit(request.groupId(), more);
        return write(request, each -> fits || growth.applyAsLong(each) == 0, decisionBuilder);
    }

    private static OffsetCommitRecords.Key keyOf(CommitRequest request, PartitionCommit commit) {
        return new OffsetCommitRecords.Key(request.groupId(), commit.topic(), commit.partition());
    }

    private static String metadataOf(PartitionCommit commit) {
        return Objects.requireNonNullElse(commit.metadata(), "");
    }

    private CommitResponse write(
            CommitRequest request, Predicate<PartitionCommit> isAdmitted, DecisionBuilder decisionBuilder) {
        List<ErrorCode> errors = new ArrayList<>(request.offsets().size());
        List<CoordinatorRecord> records = new ArrayList<>(request.offsets().size());
        long bytes = 0;
        for (PartitionCommit each : request.offsets()) {
            String metadata = metadataOf(each);
            if (metadata.length() > config.offsetMetadataMaxBytes()) {
                errors.add(ErrorCode.OFFSET_METADATA_TOO_LARGE);
                continue;
            }
            if (!isAdmitted.test(each)) {
                errors.add(ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
                continue;
            }
            CoordinatorRecord record = OffsetCommitRecords.commit(
                    keyOf(request, each), committed(each, metadata, request.retentionMs(), decisionBuilder.now()));
            records.add(record);
            bytes += record.sizeBytes();
            errors.add(ErrorCode.NONE);
            if (bytes > maxDecisionBytes) {
                // A commit must be written completely or not at all, so it must fit into one batch.
                return CommitResponse.failed(
                        ErrorCode.INVALID_COMMIT_OFFSET_SIZE, request.offsets().size());
            }
        }
        records.forEach(decisionBuilder::append);
        return new CommitResponse(errors);
    }

    private static CommittedOffset committed(
            PartitionCommit commit, String metadata, long retentionMs, ClockReading now) {
        long expireTimestampMs =
                retentionMs == CommitRequest.BROKER_RETENTION ? CommittedOffset.NO_EXPIRY : now.wallMs() + retentionMs;
        return new CommittedOffset(
                commit.offset(), commit.leaderEpoch(), metadata, now.wallMs(), expireTimestampMs, commit.topicId());
    }
}
