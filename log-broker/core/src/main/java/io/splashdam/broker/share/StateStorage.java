package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.ShareOffsetReset;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.log.segment.TimestampedOffset;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.ReadFailures;
import io.splashdam.broker.share.delivery.SharePartition;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads the state of a share partition from its coordinator, and stores the changes. Owned by the share thread.
 *
 * <p>Only one request to the coordinator is in flight, so changes are stored in their order. All changes that occur
 * meanwhile become the next write. If a write fails, the state is discarded, and the next fetch loads it again
 * (docs/internals/design/coordinators.md).
 */
final class StateStorage {
    private final ShareContext context;
    private final SharePartitionKey key;
    private final Partition leader;
    private final ShareEvents events;
    private final Runnable onChange;

    private @Nullable SharePartition state;
    private ErrorCode loadError = ErrorCode.NONE;
    private boolean isBusy;
    private boolean isCheckingForReset;
    private boolean isClosed;

    /** Is completed when the write in flight, or the last one, has ended. */
    private CompletableFuture<ErrorCode> lastWrite = CompletableFuture.completedFuture(ErrorCode.NONE);

    private CompletableFuture<ErrorCode> nextWrite = new CompletableFuture<>();

    /**
     * Creates the storage without loading anything.
     *
     * @param onChange is called after each response of the coordinator, and must call {@link #store}
     */
    StateStorage(ShareContext context, SharePartitionKey key, Partition leader, ShareEvents events, Runnable onChange) {
        this.context = context;
        this.key = key;
        this.leader = leader;
        this.events = events;
        this.onChange = onChange;
    }

    /** Returns the state, or null if it is not loaded. */
    @Nullable
    SharePartition state() {
        return state;
    }

    /** Returns the error that members receive for the last load, or NONE if they should just fetch again. */
    ErrorCode loadError() {
        return loadError;
    }

    boolean isBusy() {
        return isBusy;
    }

    /** Begins to load the state, unless it is loaded or being loaded. */
    void load() {
        if (state == null && !isBusy) {
            call(context.persister().read(key, leader.leaderEpoch()), this::onRead);
        }
    }

    private void onRead(SharePersister.Result result) {
        ShareState stored = result.state();
        if (!result.error().isNone()) {
            onLoadFailed(result.error());
        } else if (stored.startOffset() == ShareState.UNKNOWN) {
            storeFirstOffset(stored);
        } else {
            activate(new SharePartition(stored, stored.startOffset(), events));
        }
    }

    /** Delivers nothing before the choice is durable. After a crash, {@code latest} would skip records otherwise. */
    private void storeFirstOffset(ShareState stored) {
        SharePartition chosen;
        try {
            chosen = new SharePartition(stored, firstOffset(), events);
        } catch (IOException e) {
            loadError = ReadFailures.report(leader, leader.startOffset(), e);
            return;
        }
        call(context.persister().write(key, leader.leaderEpoch(), chosen.takeChange()), error -> {
            if (error.isNone()) {
                activate(chosen);
            } else {
                onLoadFailed(error);
            }
        });
    }

    private long firstOffset() throws IOException {
        ShareOffsetReset reset = context.offsetResetOf(key.groupId());
        if (reset instanceof ShareOffsetReset.Earliest) {
            return leader.startOffset();
        }
        IsolationLevel isolation = context.isolationOf(key.groupId());
        long endOffset = leader.readableEnd(isolation);
        if (reset instanceof ShareOffsetReset.ByDuration duration) {
            long sinceMs = Math.max(0, context.thread().now().wallMs() - duration.durationMs());
            TimestampedOffset first = leader.offsetForTime(sinceMs, isolation);
            return first == null ? endOffset : first.offset();
        }
        return endOffset;
    }

    private void activate(SharePartition loaded) {
        state = loaded;
        loadError = ErrorCode.NONE;
        isCheckingForReset = false;
        lastWrite = CompletableFuture.completedFuture(ErrorCode.NONE);
        events.onLoaded(loaded.startOffset());
    }

    /** Kafka's consumer throws an exception if a fetch has the error of a coordinator. */
    private void onLoadFailed(ErrorCode error) {
        events.onStorageFailed(error);
        ErrorCode forMembers = errorForMembers(error);
        loadError = forMembers == ErrorCode.COORDINATOR_NOT_AVAILABLE ? ErrorCode.NONE : forMembers;
    }

    /**
     * Compares the stored state with this one, because a new member has appeared. The group may have been reset or
     * deleted while the session of a member that no longer responds kept this state in memory.
     */
    void checkForReset() {
        isCheckingForReset = true;
        store();
    }

    /** Returns whether the result of {@link #checkForReset} is outstanding. No records may be delivered meanwhile. */
    boolean isCheckingForReset() {
        return isCheckingForReset;
    }

    /** Sends the next request to the coordinator, if one is due and none is in flight. */
    void store() {
        SharePartition current = state;
        if (current == null || isBusy) {
            return;
        }
        if (isCheckingForReset) {
            call(context.persister().readSummary(key), result -> onSummary(current, result));
        } else if (current.hasChange()) {
            lastWrite = nextWrite;
            nextWrite = new CompletableFuture<>();
            call(context.persister().write(key, leader.leaderEpoch(), current.takeChange()), this::onWritten);
        }
    }

    private void onSummary(SharePartition current, SharePersister.Result result) {
        isCheckingForReset = false;
        ShareState stored = result.state();
        boolean isReset = stored.stateEpoch() != current.stateEpoch() || stored.startOffset() == ShareState.UNKNOWN;
        if (result.error().isNone() && isReset) {
            discard(ErrorCode.INVALID_RECORD_STATE);
            load();
        }
    }

    private void onWritten(ErrorCode error) {
        if (error.isNone()) {
            lastWrite.complete(error);
        } else {
            events.onStorageFailed(error);
            discard(errorForMembers(error));
        }
    }

    /** Returns a result that is completed when all changes so far are durable, or have failed. */
    CompletableFuture<ErrorCode> whenDurable() {
        return state != null && state.hasChange() ? nextWrite : lastWrite;
    }

    private void discard(ErrorCode error) {
        state = null;
        CompletableFuture<ErrorCode> unsent = nextWrite;
        nextWrite = new CompletableFuture<>();
        lastWrite.complete(error);
        unsent.complete(error);
    }

    private static ErrorCode errorForMembers(ErrorCode error) {
        return switch (error) {
            case FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH -> ErrorCode.NOT_LEADER_OR_FOLLOWER;
            case UNKNOWN_TOPIC_OR_PARTITION -> error;
            case COORDINATOR_NOT_AVAILABLE,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    NOT_COORDINATOR,
                    NETWORK_EXCEPTION,
                    REQUEST_TIMED_OUT -> ErrorCode.COORDINATOR_NOT_AVAILABLE;
            default -> ErrorCode.UNKNOWN_SERVER_ERROR;
        };
    }

    private <R> void call(CompletionStage<R> request, Consumer<R> onResponse) {
        isBusy = true;
        var _ = request.thenAccept(response -> context.thread().execute(() -> {
            if (!isClosed) {
                isBusy = false;
                onResponse.accept(response);
                onChange.run();
            }
        }));
    }

    void close() {
        isClosed = true;
        isBusy = true;
        discard(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }
}
