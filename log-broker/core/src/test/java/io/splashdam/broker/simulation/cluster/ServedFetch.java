package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.follower.LeaderConnection.Diverged;
import io.splashdam.broker.follower.LeaderConnection.Fetched;
import io.splashdam.broker.follower.LeaderConnection.OutOfRange;
import io.splashdam.broker.follower.LeaderConnection.Position;
import io.splashdam.broker.follower.LeaderConnection.Records;
import io.splashdam.broker.follower.LeaderConnection.Refused;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.partition.FetchCheck;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.ProgressListener;
import io.splashdam.broker.replication.FollowerFetch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Serves one fetch request of a follower, with the same calls as the server's Fetch API. */
final class ServedFetch implements ProgressListener {
    private final Timeline time;
    private final SimulatedBroker leader;
    private final int followerId;
    private final long brokerEpoch;
    private final List<Position> positions;
    private final List<Partition> watched = new ArrayList<>();
    private final CompletableFuture<Map<TopicIdPartition, Fetched>> response = new CompletableFuture<>();
    private boolean isFirstRead = true;
    private boolean hasProgress;

    ServedFetch(Timeline time, SimulatedBroker leader, int followerId, long brokerEpoch, List<Position> positions) {
        this.time = time;
        this.leader = leader;
        this.followerId = followerId;
        this.brokerEpoch = brokerEpoch;
        this.positions = positions;
    }

    CompletionStage<Map<TopicIdPartition, Fetched>> serve(int maxWaitMs) {
        tryComplete(false);
        if (!response.isDone()) {
            positions.forEach(each -> watched.add(find(each)));
            leader.waitingFetches.add(this);
            leader.process.after(maxWaitMs, () -> tryComplete(true));
            watched.forEach(each -> each.addProgressListener(this));
        }
        return response;
    }

    /** Only sets a flag, because the order in which listeners are called depends on their identity hashes. */
    @Override
    public void onProgress(Partition partition) {
        hasProgress = true;
    }

    /** Reads again if a partition has reported progress. Returns whether the response has been sent. */
    boolean poll() {
        if (hasProgress) {
            hasProgress = false;
            tryComplete(false);
        }
        return response.isDone();
    }

    private void tryComplete(boolean isExpired) {
        if (response.isDone()) {
            return;
        }
        Map<TopicIdPartition, Fetched> results = new LinkedHashMap<>();
        boolean isDue = isExpired;
        for (Position position : positions) {
            Fetched result = read(position);
            results.put(position.id(), result);
            if (!(result instanceof Records records) || records.batches().hasRemaining()) {
                isDue = true;
                time.trace(() ->
                        "fetch of " + followerId + " from " + leader.process.host() + ": " + position + " " + result);
            }
        }
        isFirstRead = false;
        if (isDue) {
            watched.forEach(each -> each.removeProgressListener(this));
            response.complete(results);
        }
    }

    private @Nullable Partition find(Position position) {
        return leader.partitions.leader(position.id().topicId(), position.id().partition());
    }

    private Fetched read(Position position) {
        Partition partition = find(position);
        if (partition == null) {
            return new Refused(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        FetchCheck check =
                partition.checkFollowerFetch(position.leaderEpoch(), position.offset(), position.lastFetchedEpoch());
        if (check.diverging() != null) {
            time.count("divergence", partition);
            return new Diverged(check.diverging());
        }
        if (check.error() == ErrorCode.OFFSET_OUT_OF_RANGE) {
            time.count("fetch out of range", partition);
            return new OutOfRange(partition.startOffset(), partition.flushedEnd());
        }
        ErrorCode error = check.isValid() && isFirstRead
                ? partition
                        .leadership()
                        .onFetch(new FollowerFetch(
                                followerId, brokerEpoch, position.offset(), position.logStartOffset()))
                : check.error();
        long cleanedTo = partition.log().cleanedTo();
        try {
            return error.isNone()
                    ? new Records(
                            batches(partition, position.offset()),
                            partition.highWatermark(),
                            partition.startOffset(),
                            partition.log().deletions().afterRead(cleanedTo))
                    : new Refused(error);
        } catch (CorruptLogException e) {
            time.count("damage fetched", e.getMessage());
            return new Refused(ErrorCode.KAFKA_STORAGE_ERROR);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ByteBuffer batches(Partition partition, long offset) throws IOException {
        return offset >= partition.readableEnd(IsolationLevel.FOLLOWER)
                ? ByteBuffer.allocate(0)
                : Batches.take(partition.read(offset, time.between(1, 2_000), IsolationLevel.FOLLOWER, true));
    }
}
