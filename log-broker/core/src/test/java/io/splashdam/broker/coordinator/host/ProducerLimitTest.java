package io.splashdam.broker.coordinator.host;

import static io.splashdam.broker.cluster.ErrorCode.NONE;
import static io.splashdam.broker.cluster.ErrorCode.NOT_ENOUGH_REPLICAS;
import static io.splashdam.broker.cluster.ErrorCode.POLICY_VIOLATION;
import static io.splashdam.broker.coordinator.host.CoordinatorNode.A;
import static io.splashdam.broker.coordinator.host.CoordinatorNode.OFFSETS;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.ring.AppendCallback;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what producers can make a broker of a cluster remember. It has room for 64, and has issued the ids below 1,000. */
class ProducerLimitTest {
    private static final Owner EVE = Owner.named("eve");
    private static final Owner ALICE = Owner.named("alice");

    private final CoordinatorNode node = new CoordinatorNode();

    @BeforeEach
    void elect() {
        node.elect(A, 1);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void followerCopiesAboveTheLimitAndHasRoomForOthersAsLeader() {
        node.elect(A, 2);
        for (int id = 0; id < 100; id++) {
            ByteBuffer batch = batch(id, 0, 0).putLong(0, id).putInt(12, 1);
            assertThat(append(batch, AppendRule.COPY, Owner.NONE)).isEqualTo(NONE);
        }
        node.elect(A, 1);

        assertThat(node.producers.used()).isEqualTo(100);
        assertThat(produce(EVE, 0, 1)).isEqualTo(NONE);
        assertThat(produce(EVE, 100, 0)).isEqualTo(NONE);
        assertThat(produce(EVE, 101, 0)).isEqualTo(NONE);
        assertThat(produce(EVE, 102, 0)).isEqualTo(POLICY_VIOLATION);
        assertThat(produce(ALICE, 103, 0)).isEqualTo(NONE);
    }

    @Test
    void producersThatAreOnlyRefusedCountUntilTheNextMaintenance() {
        for (int id = 0; id < 48; id++) {
            assertThat(produce(EVE, id, 5)).isEqualTo(NOT_ENOUGH_REPLICAS);
        }
        assertThat(produce(EVE, 48, 5)).isEqualTo(POLICY_VIOLATION);

        node.partition(A).writer().expireProducers(0, 1);
        assertThat(node.producers.used()).isZero();
    }

    @Test
    void markersOfEmptyTransactionsWaitForRoomWithoutBlockingOthers() {
        node.elect(OFFSETS, 1);
        for (int id = 0; id < 48; id++) {
            assertThat(mark(id % 2 == 0 ? A : OFFSETS, id)).isEqualTo(NONE);
        }

        assertThat(mark(A, 48)).isEqualTo(NOT_ENOUGH_REPLICAS);
        assertThat(mark(OFFSETS, 48)).isEqualTo(NOT_ENOUGH_REPLICAS);
        assertThat(produce(ALICE, 49, 0)).isEqualTo(NONE);
        assertThat(mark(A, 49)).isEqualTo(NONE);
    }

    @Test
    void idFarAheadOfTheMetadataIsRefusedWithARetriableError() {
        assertThat(produce(EVE, 2_000, 0)).isEqualTo(NONE);
        assertThat(produce(EVE, 1L << 40, 0)).isEqualTo(NOT_ENOUGH_REPLICAS);
    }

    @Test
    void expiredProducersAreNotRestoredFromTheLog() throws IOException {
        for (int id = 0; id < 40; id++) {
            produce(EVE, id, 0);
        }
        node.partition(A).writer().expireProducers(1, 1);
        produce(EVE, 40, 0);
        produce(EVE, 41, 0);

        node.partition(A).log().truncator().truncateTo(41);

        assertThat(node.producers.used()).isEqualTo(1);
    }

    @Test
    void producersThatExpireInAnIdlePartitionAreNotRestoredEither() throws IOException {
        for (int id = 0; id < 80; id++) {
            append(batch(id, 0, id / 40), AppendRule.ACKS_ALL, Owner.NONE);
        }
        node.partition(A).writer().expireProducers(1, 1);
        node.partition(A).writer().expireProducers(2, 1);
        produce(EVE, 80, 0);
        produce(EVE, 81, 0);

        node.partition(A).log().truncator().truncateTo(81);

        assertThat(node.producers.used()).isEqualTo(1);
    }

    @Test
    void followerExpiresTransactionalProducersEarlyWithoutKnowingTheirUsers() {
        node.elect(A, 2);
        for (int id = 0; id < 56; id++) {
            ByteBuffer marker = new EndTransactionMarker(true, 0).toBatch(id, (short) 1, 0);
            append(marker.putLong(0, id).putInt(12, 1), AppendRule.COPY, Owner.NONE);
        }

        node.partition(A).log().appender().expireProducersEarly(0);
        node.partition(A).log().appender().expireProducersEarly(3_600_000);

        assertThat(node.producers.used()).isEqualTo(32);
    }

    @Test
    void timestampsCannotCreateASegmentForEachBatch() {
        for (long batch = 0; batch < 150; batch++) {
            append(batch(BatchView.NO_PRODUCER_ID, BatchView.NO_SEQUENCE, batch << 40), AppendRule.ACKS_LEADER, EVE);
        }

        PartitionLog log = node.partition(A).log();
        assertThat(log.endOffset()).isEqualTo(150);
        assertThat(log.segments().all()).hasSize(100);
    }

    @Test
    void abortedTransactionsRollTheSegment() {
        for (short epoch = 0; epoch <= 10_000; epoch++) {
            BatchBuilder builder = new BatchBuilder().producer(1, epoch, 0).transactional(true);
            builder.begin(ByteBuffer.allocate(128));
            builder.append(0, null, new byte[1]);
            append(builder.build(), AppendRule.VERIFIED_V2, EVE);
            append(
                    new EndTransactionMarker(false, 0).toBatch(1, (short) (epoch + 1), 0),
                    AppendRule.MARKER_V2,
                    Owner.NONE);
        }

        assertThat(node.partition(A).log().segments().all()).hasSize(2);
    }

    private ErrorCode mark(TopicPartition partition, long producerId) {
        var marker = new TransactionWrite.EndMarker(producerId, (short) 1, false, 0, true);
        return node.answer(node.coordinators.markers().write(partition, marker));
    }

    private ErrorCode produce(Owner owner, long producerId, int sequence) {
        return append(batch(producerId, sequence, 0), AppendRule.ACKS_ALL, owner);
    }

    private static ByteBuffer batch(long producerId, int sequence, long timestampMs) {
        BatchBuilder builder = new BatchBuilder().producer(producerId, (short) 0, sequence);
        builder.begin(ByteBuffer.allocate(128));
        builder.append(timestampMs, null, new byte[1]);
        return builder.build();
    }

    private ErrorCode append(ByteBuffer batch, AppendRule rule, Owner owner) {
        Reply reply = new Reply(owner, new CompletableFuture<>());
        node.ring.tryAppend(node.partition(A), batch, rule, reply);
        return node.answer(reply.error());
    }

    private record Reply(Owner owner, CompletableFuture<ErrorCode> error) implements AppendCallback {
        @Override
        public void onAppended(long baseOffset, long logAppendTimeMs) {
            error.complete(NONE);
        }

        @Override
        public void onRejected(ErrorCode code, String message) {
            error.complete(code);
        }
    }
}
