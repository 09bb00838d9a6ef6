package io.splashdam.broker.coordinator.host;

import static io.splashdam.broker.cluster.ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
import static io.splashdam.broker.cluster.ErrorCode.COORDINATOR_NOT_AVAILABLE;
import static io.splashdam.broker.cluster.ErrorCode.NONE;
import static io.splashdam.broker.cluster.ErrorCode.NOT_COORDINATOR;
import static io.splashdam.broker.cluster.ErrorCode.NOT_ENOUGH_REPLICAS;
import static io.splashdam.broker.cluster.ErrorCode.REBALANCE_IN_PROGRESS;
import static io.splashdam.broker.coordinator.host.CoordinatorNode.A;
import static io.splashdam.broker.coordinator.host.CoordinatorNode.OFFSETS;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.AppendOutcome;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.ShardLog;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.ListGroupsResponse;
import io.splashdam.broker.coordinator.group.classic.SyncRequest;
import io.splashdam.broker.coordinator.group.offset.OffsetCommitRecords;
import io.splashdam.broker.coordinator.transaction.ListedTransactions;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that shards are loaded and given up with the leadership of their partitions. */
class CoordinatorElectionTest {
    private final CoordinatorNode node = new CoordinatorNode();
    private final GroupCoordinator groups = node.coordinators.groups();

    @BeforeEach
    void elect() {
        node.elect(A, 2);
        node.elect(OFFSETS, 1);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void aBrokerIsNoCoordinatorBeforeTheTopicExists() {
        TransactionCoordinator transactions = node.coordinators.transactions();
        assertThat(node.answer(transactions.describe("t")).error()).isEqualTo(NOT_COORDINATOR);
        assertThat(node.answer(transactions.list())).isEqualTo(new ListedTransactions(NONE, List.of()));
    }

    @Test
    void aResignationFailsWaitingRequestsAndDropsGroupsAndTimers() {
        node.isFollowerFetching = false;
        CompletableFuture<ErrorCode> waiting = commit(7);
        var listed = node.send(groups.admin().listGroupsOnHeap());
        assertThat(waiting).isNotDone();
        assertThat(listed).isNotDone();

        node.elect(OFFSETS, 2);

        assertThat(waiting).isCompletedWithValue(NOT_COORDINATOR);
        assertThat(listed).isCompletedWithValue(new ListGroupsResponse(NONE, List.of()));
        assertThat(commit(8)).isCompletedWithValue(NOT_COORDINATOR);
        assertThat(groups.pendingBytes()).isZero();
        assertThat(groups.nextDeadlineMs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aRequestOfOneEpochIsNotWrittenInTheNext() {
        var queued = groups.commitOffsets(node.commitRequest(7));
        node.elect(OFFSETS, 1);
        assertThat(node.answer(queued).errors()).containsExactly(NOT_COORDINATOR);
        assertThat(node.partition(OFFSETS).endOffset()).isZero();
    }

    @Test
    void aNewCoordinatorWaitsForTheRecordsAboveTheHighWatermark() {
        node.isFollowerFetching = false;
        assertThat(commit(7)).isNotDone();
        node.elect(OFFSETS, 1);
        node.advance(5_000);
        assertThat(node.fetchOffsets().error()).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(node.answer(groups.syncGroup(new SyncRequest("g", 1, "m", null, null, null, List.of())))
                        .error())
                .isEqualTo(REBALANCE_IN_PROGRESS);

        node.isFollowerFetching = true;
        node.advance(10);

        assertThat(node.committedOffsets()).containsExactly(7L);
    }

    @Test
    void anAppendWithAnUnknownOutcomeIsLoadedOnceItIsCommitted() {
        node.isFollowerFetching = false;
        CompletableFuture<ErrorCode> unknown = commit(7);
        node.setIsr(OFFSETS, 1);
        assertThat(node.answer(unknown)).isEqualTo(COORDINATOR_NOT_AVAILABLE);
        node.advance(5_000);
        assertThat(node.fetchOffsets().error()).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);

        node.setIsr(OFFSETS, 1, 2);
        node.isFollowerFetching = true;
        node.advance(10);

        assertThat(node.committedOffsets()).containsExactly(7L);
        assertThat(commit(8)).isCompletedWithValue(NONE);
    }

    @Test
    void theBatchBehindARejectedOneIsRejectedToo() {
        ShardLog log = new ReplicatedShardLog(node.partition(OFFSETS), node.ring, node.clock);
        List<CoordinatorRecord> records = List.of(OffsetCommitRecords.tombstone("g", "a", 0));
        List<AppendOutcome> outcomes = new ArrayList<>();
        node.setIsr(OFFSETS, 1);
        log.append(0, records, null, outcomes::add);
        node.setIsr(OFFSETS, 1, 2);

        log.append(0, records, null, outcomes::add);

        assertThat(outcomes).hasSize(2).containsOnly(new AppendOutcome.Failed(NOT_ENOUGH_REPLICAS));
        assertThat(node.partition(OFFSETS).endOffset()).isZero();
    }

    @Test
    void offsetsOfATopicThatWasDeletedWithoutACoordinatorAreDeleted() {
        assertThat(commit(7)).isCompletedWithValue(NONE);
        node.elect(OFFSETS, PartitionImage.NO_LEADER);
        node.delete(A);
        node.elect(OFFSETS, 1);
        assertThat(node.committedOffsets()).isEmpty();
    }

    @Test
    void keysOfAClusterHaveTheSamePartitionsAsInKafka() {
        ClusterImage image =
                ClusterImage.empty("c", 1).withTopic(new TopicImage(new UUID(1, 1), OFFSETS.topic(), 50, Map.of(), 0));
        ShardPartitioner partitioner = ShardPartitioner.ofCluster(() -> image, OFFSETS.topic());
        // The hash codes are zero, positive, negative and Integer.MIN_VALUE.
        for (String key : List.of("", "g", "my-group", "polygenelubricants")) {
            assertThat(partitioner.partitionFor(key)).isEqualTo(Utils.abs(key.hashCode()) % 50);
        }
    }

    private CompletableFuture<ErrorCode> commit(long offset) {
        return node.send(groups.commitOffsets(node.commitRequest(offset))
                .thenApply(response -> response.errors().get(0)));
    }
}
