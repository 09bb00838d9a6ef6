package io.splashdam.broker.coordinator.host;

import static io.splashdam.broker.cluster.ErrorCode.CONCURRENT_TRANSACTIONS;
import static io.splashdam.broker.cluster.ErrorCode.COORDINATOR_NOT_AVAILABLE;
import static io.splashdam.broker.cluster.ErrorCode.NONE;
import static io.splashdam.broker.cluster.ErrorCode.NOT_COORDINATOR;
import static io.splashdam.broker.cluster.ErrorCode.OPERATION_NOT_ATTEMPTED;
import static io.splashdam.broker.cluster.ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
import static io.splashdam.broker.coordinator.host.CoordinatorNode.A;
import static io.splashdam.broker.coordinator.host.CoordinatorNode.OFFSETS;
import static io.splashdam.broker.coordinator.host.CoordinatorNode.STATES;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.group.offset.OffsetCommitRecords;
import io.splashdam.broker.coordinator.routing.TransactionVerifier;
import io.splashdam.broker.coordinator.routing.TransactionalWriter;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.ring.AppendCallback;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the races between markers and the first write of a transaction whose coordinator is on another broker. */
class RemoteVerificationIT {
    private final CoordinatorNode node = new CoordinatorNode();
    private final TransactionVerifier verifier = node.coordinators.verifier();
    private final TransactionalWriter version1 = new TransactionalWriter("t", 7, (short) 3, false);
    private final TransactionalWriter version2 = new TransactionalWriter("t", 7, (short) 3, true);
    private int coordinatorEpoch;

    @BeforeEach
    void elect() {
        node.elect(A, 1);
        node.elect(OFFSETS, 1);
        coordinatorEpoch = node.elect(STATES, 2);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void aMarkerDuringTheVerificationRejectsTheBatch() {
        CompletableFuture<ErrorCode> produced = produce(version1, 0);
        receiveMarker(A, version1, coordinatorEpoch);
        respond(A, NONE);
        assertThat(produced).isCompletedWithValue(CONCURRENT_TRANSACTIONS);
        assertThat(node.partition(A).lastStableOffset())
                .isEqualTo(node.partition(A).endOffset());
    }

    @Test
    void theMarkerOfThePreviousTransactionDoesNotRejectTheBatch() {
        CompletableFuture<ErrorCode> produced = produce(version2, 0);
        receiveMarker(A, version2, coordinatorEpoch);
        respond(A, NONE);
        assertThat(produced).isCompletedWithValue(NONE);
    }

    @Test
    void theProducerDoesNotNoticeSlowMarkersOfThePreviousTransaction() {
        CompletableFuture<ErrorCode> produced = produce(version2, 0);
        respond(A, CONCURRENT_TRANSACTIONS);
        receiveMarker(A, version2, coordinatorEpoch);
        respond(A, CONCURRENT_TRANSACTIONS);
        respond(A, NONE);
        assertThat(produced).isCompletedWithValue(NONE);
    }

    @Test
    void theProducerLearnsOfATransactionThatDoesNotEnd() {
        CompletableFuture<ErrorCode> produced = produce(version2, 0);
        for (int i = 0; i < 10; i++) {
            respond(A, CONCURRENT_TRANSACTIONS);
        }
        assertThat(produced).isCompletedWithValue(CONCURRENT_TRANSACTIONS);
    }

    @Test
    void theConsentOfAReplacedCoordinatorDoesNotCount() {
        receiveMarker(A, version1, coordinatorEpoch + 1);
        CompletableFuture<ErrorCode> produced = produce(version1, 0);
        respond(A, NONE);
        assertThat(produced).isCompletedWithValue(COORDINATOR_NOT_AVAILABLE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSecondBatchDoesNotOvertakeARetriedFirstOne(boolean isVersion2) {
        TransactionalWriter writer = isVersion2 ? version2 : version1;
        var results =
                Stream.of(0, 1, 0, 1).map(sequence -> produce(writer, sequence)).toList();
        List.of(NOT_COORDINATOR, NONE, NONE, NONE).forEach(error -> respond(A, error));
        assertThat(results.stream().map(node::answer))
                .containsExactly(NOT_COORDINATOR, OUT_OF_ORDER_SEQUENCE_NUMBER, NONE, NONE);
    }

    @Test
    void theSecondBatchDoesNotOvertakeOneThatArrivedBeforeTheElection() {
        CompletableFuture<ErrorCode> second = produce(version1, 1);
        respond(A, NONE);
        assertThat(second).isCompletedWithValue(ErrorCode.NOT_ENOUGH_REPLICAS);
    }

    @Test
    void aSilentCoordinatorIsAwaitedOnlyUntilItIsReplaced() {
        CompletableFuture<ErrorCode> produced = produce(version2, 0);
        node.elect(STATES, 3);
        assertThat(produced).isCompletedWithValue(COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void aCoordinatorWithStaleMetadataCausesARetry() {
        CompletableFuture<ErrorCode> produced = produce(version2, 0);
        respond(A, OPERATION_NOT_ATTEMPTED);
        assertThat(produced).isCompletedWithValue(COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void pendingOffsetsSurviveAnElection() {
        commitPendingOffset();
        node.elect(OFFSETS, 1);
        assertThat(node.committedOffsets()).isEmpty();
        receiveMarker(OFFSETS, version1, coordinatorEpoch);
        assertThat(node.committedOffsets()).containsExactly(42L);
    }

    @Test
    void aTombstoneOfKafkaDeletesAPendingOffset() {
        commitPendingOffset();
        new ReplicatedShardLog(node.partition(OFFSETS), node.ring, node.clock)
                .append(0, List.of(OffsetCommitRecords.tombstone("g", A.topic(), 0)), null, outcome -> {});
        node.elect(OFFSETS, 1);
        receiveMarker(OFFSETS, version1, coordinatorEpoch);
        assertThat(node.committedOffsets()).isEmpty();
    }

    @Test
    void aMarkerDuringTheVerificationRejectsOffsets() {
        var committed = verifier.commitOffsets(version1, node.commitRequest(42), Owner.NONE);
        receiveMarker(OFFSETS, version1, coordinatorEpoch);
        respond(OFFSETS, NONE);
        assertThat(node.answer(committed).errors()).containsExactly(CONCURRENT_TRANSACTIONS);
        assertThat(node.partition(OFFSETS).lastStableOffset())
                .isEqualTo(node.partition(OFFSETS).endOffset());
    }

    @Test
    void aVerificationDoesNotOutlastTheLeaderEpoch() {
        var committed = verifier.commitOffsets(version1, node.commitRequest(42), Owner.NONE);
        node.elect(OFFSETS, 2);
        node.elect(OFFSETS, 1);
        respond(OFFSETS, NONE);
        assertThat(node.answer(committed).errors()).containsExactly(NOT_COORDINATOR);
    }

    private void commitPendingOffset() {
        var committed = verifier.commitOffsets(version1, node.commitRequest(42), Owner.NONE);
        respond(OFFSETS, NONE);
        assertThat(node.answer(committed).errors()).containsExactly(NONE);
    }

    private void respond(TopicPartition partition, ErrorCode error) {
        node.respond(node.sentVerifications.remove(), Map.of(partition, error));
    }

    private void receiveMarker(TopicPartition to, TransactionalWriter of, int senderEpoch) {
        var marker = new TransactionWrite.EndMarker(of.producerId(), of.epoch(), true, senderEpoch, of.isVersion2());
        assertThat(node.answer(node.coordinators.markers().write(to, marker))).isEqualTo(NONE);
    }

    private CompletableFuture<ErrorCode> produce(TransactionalWriter writer, int sequence) {
        BatchBuilder builder = new BatchBuilder();
        builder.producer(writer.producerId(), writer.epoch(), sequence);
        builder.transactional(true).begin(ByteBuffer.allocate(128));
        builder.append(0, new byte[1], new byte[1]);
        Partition partition = node.partition(A);
        AppendRule rule = writer.isVersion2() ? AppendRule.VERIFIED_V2 : AppendRule.VERIFIED;
        CompletableFuture<ErrorCode> result = new CompletableFuture<>();
        verifier.verify(writer, Map.of(partition, sequence), verification -> {
            if (verification.errorOf(partition).isNone()) {
                node.ring.tryAppend(
                        partition,
                        builder.build(),
                        rule,
                        new Reply(() -> verification.checkAppend(partition, sequence), result));
            } else {
                result.complete(verification.errorOf(partition));
            }
        });
        return result;
    }

    private record Reply(Supplier<ErrorCode> precondition, CompletableFuture<ErrorCode> result)
            implements AppendCallback {
        @Override
        public ErrorCode checkPrecondition() {
            return precondition.get();
        }

        @Override
        public void onAppended(long baseOffset, long logAppendTimeMs) {
            result.complete(NONE);
        }

        @Override
        public void onRejected(ErrorCode error, String message) {
            result.complete(error);
        }
    }
}
