package io.splashdam.broker.coordinator.share;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.ShareCoordinatorConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.Completion;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.CoordinatorShard;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.DeleteEarlierRecords;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.coordinator.share.SharePersister.Result;
import io.splashdam.broker.coordinator.share.ShareStore.Entry;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides the requests for the share partitions in one partition of {@code __share_group_state}. Pure, and owned by the
 * coordinator's thread.
 *
 * <p>A write is fenced by two epochs. The leader epoch grows when a new leader of the partition reads the state. The
 * state epoch grows when the group coordinator resets the state.
 */
final class ShareShard implements CoordinatorShard {
    private final ShareStore store;
    private final PruneSchedule pruning;
    private final Supplier<ClusterImage> image;

    /** The response to a request, and the records that must be committed before it. */
    private record Outcome(Result result, List<CoordinatorRecord> records) {
        static Outcome of(ErrorCode error) {
            return new Outcome(Result.of(error), List.of());
        }

        static Outcome written(CoordinatorRecord record) {
            return new Outcome(Result.of(ErrorCode.NONE), List.of(record));
        }
    }

    ShareShard(ShareCoordinatorConfig config, Supplier<ClusterImage> image, Budget budget) {
        this.store = new ShareStore(config.updatesPerSnapshot(), budget);
        // Kafka has one timer for the snapshots and one for the deletion. Here they are one step.
        this.pruning = new PruneSchedule(Math.max(config.pruneIntervalMs(), config.coldSnapshotIntervalMs()));
        this.image = image;
    }

    Decision handle(StateRequest request, PendingRequest<Result> pendingRequest, ClockReading now) {
        Outcome outcome = decide(request, store.find(request.key()), now.wallMs());
        return new Decision(outcome.records(), List.of(new Completion<>(pendingRequest, outcome.result())));
    }

    private Outcome decide(StateRequest request, @Nullable Entry entry, long wallMs) {
        return switch (request) {
            case StateRequest.Write write ->
                entry == null ? Outcome.of(ErrorCode.INVALID_REQUEST) : write(write, entry, wallMs);
            case StateRequest.Read read ->
                entry == null ? Outcome.of(ErrorCode.INVALID_REQUEST) : read(read, entry, wallMs);
            case StateRequest.Initialize initialize -> initialize(initialize, entry, wallMs);
            case StateRequest.Delete _, StateRequest.ReadSummary _
            when !exists(request.key()) -> Outcome.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            case StateRequest.Delete _ ->
                entry == null ? Outcome.of(ErrorCode.NONE) : Outcome.written(ShareRecords.tombstone(request.key()));
            case StateRequest.ReadSummary _ -> entry == null ? Outcome.of(ErrorCode.NONE) : summarize(entry);
        };
    }

    private Outcome write(StateRequest.Write write, Entry entry, long wallMs) {
        ErrorCode refusal =
                check(write.key(), entry, write.leaderEpoch(), write.change().stateEpoch());
        if (!refusal.isNone()) {
            return Outcome.of(refusal);
        }
        ShareState next = entry.state().with(write.change());
        if (!store.admitChange(write.key(), entry, next)) {
            return Outcome.of(ErrorCode.POLICY_VIOLATION);
        }
        int leaderEpoch = entry.current().leaderEpoch();
        return Outcome.written(
                store.isSnapshotDue(entry)
                        ? snapshot(write.key(), entry, leaderEpoch, next, wallMs)
                        : update(
                                write.key(),
                                entry,
                                leaderEpoch,
                                next,
                                write.change().batches()));
    }

    private Outcome read(StateRequest.Read read, Entry entry, long wallMs) {
        ShareState state = entry.state();
        ErrorCode refusal = check(read.key(), entry, read.leaderEpoch(), state.stateEpoch());
        if (!refusal.isNone()) {
            return Outcome.of(refusal);
        }
        // Kafka's response has no delivery complete count, and the result must not depend on the coordinator's place.
        Result result = new Result(
                ErrorCode.NONE,
                new ShareState(
                        state.stateEpoch(),
                        state.startOffset(),
                        ShareState.UNKNOWN,
                        state.exhaustedCount(),
                        state.batches()));
        if (read.leaderEpoch() == entry.highestLeaderEpoch()) {
            return new Outcome(result, List.of());
        }
        CoordinatorRecord fence = store.isSnapshotDue(entry)
                ? snapshot(read.key(), entry, read.leaderEpoch(), state, wallMs)
                : update(read.key(), entry, read.leaderEpoch(), state, List.of());
        return new Outcome(result, List.of(fence));
    }

    private ErrorCode check(SharePartitionKey key, Entry entry, int leaderEpoch, int stateEpoch) {
        if (leaderEpoch < entry.highestLeaderEpoch()) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        }
        if (stateEpoch < entry.state().stateEpoch()) {
            return ErrorCode.FENCED_STATE_EPOCH;
        }
        return exists(key) ? ErrorCode.NONE : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private static CoordinatorRecord snapshot(
            SharePartitionKey key, Entry entry, int leaderEpoch, ShareState next, long wallMs) {
        int epoch = entry.current().snapshotEpoch() + 1;
        return ShareRecords.of(key, new ShareSnapshot(epoch, leaderEpoch, next, wallMs, wallMs), entry.owner());
    }

    private static CoordinatorRecord update(
            SharePartitionKey key, Entry entry, int leaderEpoch, ShareState next, List<StateBatch> changed) {
        int epoch = entry.current().snapshotEpoch();
        List<StateBatch> batches = StateBatches.combine(List.of(), changed, next.startOffset());
        return ShareRecords.of(key, new ShareUpdate(epoch, leaderEpoch, next.withBatches(batches)));
    }

    private Outcome initialize(StateRequest.Initialize request, @Nullable Entry entry, long wallMs) {
        if (entry != null && request.stateEpoch() < entry.state().stateEpoch()) {
            return Outcome.of(ErrorCode.FENCED_STATE_EPOCH);
        }
        if (!exists(request.key())) {
            return Outcome.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        if (entry == null && !store.admitNew(request.key(), request.owner())) {
            return Outcome.of(ErrorCode.POLICY_VIOLATION);
        }
        int completeCount = request.startOffset() == ShareState.UNKNOWN ? ShareState.UNKNOWN : 0;
        ShareState state = new ShareState(request.stateEpoch(), request.startOffset(), completeCount, 0, List.of());
        int epoch = entry == null ? 0 : entry.current().snapshotEpoch() + 1;
        Owner owner = entry == null ? request.owner() : entry.owner();
        return Outcome.written(
                ShareRecords.of(request.key(), new ShareSnapshot(epoch, 0, state, wallMs, wallMs), owner));
    }

    private static Outcome summarize(Entry entry) {
        ShareState summary = entry.state().withBatches(List.of());
        return new Outcome(new Result(ErrorCode.NONE, summary, entry.current().leaderEpoch()), List.of());
    }

    private boolean exists(SharePartitionKey key) {
        return key.existsIn(image.get());
    }

    /** Deletes the share partitions of topics that no longer exist. */
    Decision onTopicDeleted(PendingRequest<ErrorCode> pendingRequest) {
        return new Decision(tombstonesOfDeletedTopics(), List.of(new Completion<>(pendingRequest, ErrorCode.NONE)));
    }

    /** A missing topic cannot be a new one, because the metadata is newer than that of all earlier coordinators. */
    private List<CoordinatorRecord> tombstonesOfDeletedTopics() {
        ClusterImage now = image.get();
        return store.all().keySet().stream()
                .filter(key -> now.topic(key.topicId()) == null)
                .map(ShareRecords::tombstone)
                .toList();
    }

    @Override
    public void replay(CoordinatorRecord record, ClockReading now) {
        pruning.onRecord();
        store.replay(record);
    }

    @Override
    public Owner ownerOf(CoordinatorRecord record) {
        return record.owner();
    }

    @Override
    public Decision onLoaded(ClockReading now) {
        pruning.onLoaded(now.nowMs());
        return new Decision(tombstonesOfDeletedTopics(), List.of());
    }

    @Override
    public long nextDeadlineMs() {
        return pruning.deadlineMs(store.all().size());
    }

    /** Writes a snapshot of each share partition, so that all earlier records can be deleted. */
    @Override
    public Decision onTime(ClockReading now) {
        pruning.onPruned(now.nowMs());
        List<CoordinatorRecord> snapshots = new ArrayList<>();
        store.all()
                .forEach((key, entry) ->
                        snapshots.add(ShareRecords.of(key, entry.current().repeatedAt(now.wallMs()), entry.owner())));
        return new Decision(snapshots, List.of(), List.of(new DeleteEarlierRecords()), null);
    }

    @Override
    public void onUnloaded() {
        store.close();
    }
}
