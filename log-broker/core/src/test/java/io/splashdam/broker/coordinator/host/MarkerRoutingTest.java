package io.splashdam.broker.coordinator.host;

import static io.splashdam.broker.cluster.ErrorCode.NONE;
import static io.splashdam.broker.cluster.ErrorCode.NOT_LEADER_OR_FOLLOWER;
import static io.splashdam.broker.cluster.ErrorCode.TRANSACTION_COORDINATOR_FENCED;
import static io.splashdam.broker.coordinator.host.CoordinatorNode.A;
import static io.splashdam.broker.coordinator.host.CoordinatorNode.B;
import static io.splashdam.broker.coordinator.host.CoordinatorNode.OFFSETS;
import static io.splashdam.broker.coordinator.host.CoordinatorNode.STATES;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.routing.TransactionPeers;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import io.splashdam.broker.coordinator.transaction.EndTransactionRequest;
import io.splashdam.broker.coordinator.transaction.InitProducerRequest;
import io.splashdam.broker.coordinator.transaction.ProducerIdResponse;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.coordinator.transaction.TransactionState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that a transaction is complete only when the leaders of all its partitions have committed their markers. */
class MarkerRoutingTest {
    private final CoordinatorNode node = new CoordinatorNode();
    private final TransactionCoordinator transactions = node.coordinators.transactions();

    @BeforeEach
    void elect() {
        node.elect(A, 2);
        node.elect(B, 2);
        node.elect(STATES, 1);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void markersGoToLocalAndRemoteLeaders() {
        node.elect(B, 1);
        commit("t", A, B);
        var sent = node.sentMarkers.remove();
        var marker = new TransactionWrite.EndMarker(
                0, (short) 1, true, node.partition(STATES).leaderEpoch(), true);
        assertThat(sent.batch()).containsExactly(new TransactionPeers.Markers(marker, Set.of(A)));
        assertThat(node.partition(B).highWatermark()).isEqualTo(1);
        assertThat(state()).isEqualTo(TransactionState.PREPARE_COMMIT);

        node.respond(sent, Map.of(A, NONE));

        assertThat(state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void markersThatArriveDuringARequestShareTheNextOne() {
        List.of("t", "u", "v").forEach(id -> commit(id, A));
        node.respond(node.sentMarkers.remove(), Map.of(A, NONE));
        assertThat(node.sentMarkers.remove().batch()).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "UNKNOWN_TOPIC_OR_PARTITION",
                "NOT_LEADER_OR_FOLLOWER",
                "REQUEST_TIMED_OUT",
                "TRANSACTION_COORDINATOR_FENCED"
            })
    void onlyTheFailedPartitionIsTriedAgain(ErrorCode error) {
        commit("t", A, B);
        node.respond(node.sentMarkers.remove(), Map.of(A, error, B, NONE));
        node.advance(10);
        assertThat(state()).isEqualTo(TransactionState.PREPARE_COMMIT);
        assertThat(node.sentMarkers.remove().batch().get(0).partitions()).containsExactly(A);
    }

    @Test
    void aSilentLeaderDoesNotDelayTheMarkerForItsSuccessor() {
        commit("t", A);
        node.elect(A, 3);
        node.advance(10);
        assertThat(node.sentMarkers).extracting(CoordinatorNode.Sent::brokerId).containsExactly(2, 3);
    }

    @Test
    void anOfflinePartitionIsAwaitedUntilItsTopicIsDeleted() {
        node.elect(A, PartitionImage.NO_LEADER);
        commit("t", A);
        node.advance(1_000);
        assertThat(state()).isEqualTo(TransactionState.PREPARE_COMMIT);

        node.delete(A);
        node.advance(1_000);

        assertThat(state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void aFormerCoordinatorStopsTrying() {
        commit("t", A);
        node.sentMarkers.remove().response().completeExceptionally(new IOException("Connection reset"));
        node.run();
        node.elect(STATES, 2);
        node.advance(1_000);
        assertThat(node.sentMarkers).isEmpty();
    }

    @Test
    void aNewCoordinatorCompletesAPreparedTransactionWithItsOwnMarkers() {
        commit("t", A);
        int epoch = node.elect(STATES, 1);
        node.respond(node.sentMarkers.remove(), Map.of(A, NONE));
        assertThat(state()).isEqualTo(TransactionState.PREPARE_COMMIT);

        var again = node.sentMarkers.remove();
        node.respond(again, Map.of(A, NONE));

        assertThat(again.batch().get(0).marker().coordinatorEpoch()).isEqualTo(epoch);
        assertThat(state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void aReplacedGroupCoordinatorDoesNotAcknowledgeAMarkerWithoutPendingOffsets() {
        node.elect(OFFSETS, 1);
        node.isFollowerFetching = false;
        CompletableFuture<ErrorCode> written = receiveOffsetsMarker(5);
        node.elect(OFFSETS, 2);
        assertThat(written).isCompletedWithValue(NOT_LEADER_OR_FOLLOWER);
        assertThat(receiveOffsetsMarker(5)).isCompletedWithValue(NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aFencedMarkerDoesNotReloadTheGroups() {
        node.elect(OFFSETS, 1);
        assertThat(receiveOffsetsMarker(5)).isCompletedWithValue(NONE);
        assertThat(receiveOffsetsMarker(4)).isCompletedWithValue(TRANSACTION_COORDINATOR_FENCED);
        assertThat(node.coordinators.groups().isLoaded()).isTrue();
    }

    private CompletableFuture<ErrorCode> receiveOffsetsMarker(int coordinatorEpoch) {
        return node.send(node.coordinators
                .markers()
                .write(OFFSETS, new TransactionWrite.EndMarker(7, (short) 1, true, coordinatorEpoch, true)));
    }

    private void commit(String id, TopicPartition... partitions) {
        ProducerIdResponse producer =
                node.answer(transactions.initProducer(new InitProducerRequest(id, 60_000, -1, (short) -1)));
        node.answer(transactions.add(
                new AddPartitionsRequest(id, producer.producerId(), producer.epoch(), Set.of(partitions), true)));
        var end = new EndTransactionRequest(id, producer.producerId(), producer.epoch(), true, true);
        assertThat(node.answer(transactions.endTransaction(end)).error()).isEqualTo(NONE);
    }

    private TransactionState state() {
        return node.answer(transactions.describe("t")).transaction().state();
    }
}
