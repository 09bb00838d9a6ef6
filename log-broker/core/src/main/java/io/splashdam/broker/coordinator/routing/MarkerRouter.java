package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.ShardTerm;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.transaction.MarkerSender;
import io.splashdam.broker.coordinator.transaction.MarkerWriter;
import io.splashdam.broker.coordinator.transaction.WriteMarkers;
import io.splashdam.broker.supervision.RepeatLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Sends the markers of this broker's transaction coordinator to the leaders of their partitions. Thread-safe. */
public final class MarkerRouter implements MarkerSender {
    private static final RepeatLog LOG = RepeatLog.of(MarkerRouter.class);

    private final Leaders leaders;
    private final MarkerWriter local;
    private final @Nullable PeerQueues<TransactionPeers.Markers, Map<TopicPartition, ErrorCode>> remote;

    /**
     * Creates a router.
     *
     * @param peers null on a single node
     */
    public MarkerRouter(Leaders leaders, MarkerWriter local, @Nullable TransactionPeers peers) {
        this.leaders = leaders;
        this.local = local;
        this.remote = peers == null
                ? null
                : new PeerQueues<>(peers::writeTxnMarkers, each -> each.marker().producerId(), Map.of());
    }

    @Override
    public CompletionStage<Set<TopicPartition>> send(WriteMarkers markers, ShardTerm term) {
        if (!term.isActive()) {
            return CompletableFuture.completedFuture(markers.partitions());
        }
        TransactionWrite.EndMarker marker = new TransactionWrite.EndMarker(
                markers.producerId(),
                markers.epoch(),
                markers.isCommit(),
                term.coordinatorEpoch(),
                markers.isVersion2());
        Map<Integer, Set<TopicPartition>> byLeader = byLeader(markers.partitions());
        Set<TopicPartition> existing = new TreeSet<>();
        byLeader.values().forEach(existing::addAll);
        List<CompletionStage<Map<TopicPartition, ErrorCode>>> results = new ArrayList<>();
        byLeader.forEach((leader, partitions) -> results.addAll(sendTo(leader, marker, partitions, term)));
        CompletionStage<Set<TopicPartition>> unmarked = CompletableFuture.completedFuture(existing);
        for (CompletionStage<Map<TopicPartition, ErrorCode>> result : results) {
            unmarked = unmarked.thenCombine(result, (partitions, errors) -> removeDone(partitions, errors, markers));
        }
        return unmarked;
    }

    /**
     * Groups partitions by their leader, and leaves out those of deleted topics. A missing topic cannot be a new one: a
     * coordinator adds only partitions that it knows, and its metadata is newer than that of its predecessors.
     */
    private Map<Integer, Set<TopicPartition>> byLeader(Set<TopicPartition> partitions) {
        Map<Integer, Set<TopicPartition>> byLeader = new TreeMap<>();
        for (TopicPartition each : partitions) {
            PartitionImage state = leaders.stateOf(each);
            if (state != null) {
                byLeader.computeIfAbsent(state.leader(), id -> new TreeSet<>()).add(each);
            }
        }
        return byLeader;
    }

    private List<CompletionStage<Map<TopicPartition, ErrorCode>>> sendTo(
            int leader, TransactionWrite.EndMarker marker, Set<TopicPartition> partitions, ShardTerm term) {
        if (leader == PartitionImage.NO_LEADER) {
            return List.of();
        }
        if (remote == null || leaders.isThisBroker(leader)) {
            return partitions.stream()
                    .map(each -> local.write(each, marker).thenApply(error -> Map.of(each, error)))
                    .toList();
        }
        BooleanSupplier isCurrent =
                () -> term.isActive() && partitions.stream().allMatch(each -> leaders.isLeader(leader, each));
        return List.of(remote.send(leader, new TransactionPeers.Markers(marker, partitions), isCurrent));
    }

    private Set<TopicPartition> removeDone(
            Set<TopicPartition> unmarked, Map<TopicPartition, ErrorCode> errors, WriteMarkers markers) {
        errors.forEach((partition, error) -> {
            if (isDone(markers, partition, error)) {
                unmarked.remove(partition);
            }
        });
        return unmarked;
    }

    /**
     * Returns whether a partition needs no further attempt. UNKNOWN_TOPIC_OR_PARTITION does not prove that, because the
     * receiver's metadata may be stale. A fenced coordinator leaves the transaction to its successor, if it can have one.
     */
    private boolean isDone(WriteMarkers markers, TopicPartition partition, ErrorCode error) {
        boolean isOutdated = error == ErrorCode.INVALID_PRODUCER_EPOCH
                || (error == ErrorCode.TRANSACTION_COORDINATOR_FENCED && !leaders.isCluster());
        if (isOutdated) {
            LOG.warn(
                    "{}: the marker of transactional id {} (producer {}, epoch {}) was rejected as outdated: {}",
                    partition,
                    markers.transactionalId(),
                    markers.producerId(),
                    markers.epoch(),
                    error);
        }
        return error.isNone() || isOutdated;
    }

    /** Ends the attempts that wait for a broker that is no longer the leader. */
    public void onMetadataChanged() {
        if (remote != null) {
            remote.abandonObsolete();
        }
    }
}
