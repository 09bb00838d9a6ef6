package io.splashdam.broker.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.MemoryShardLog;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.limit.Budget;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that transaction timeouts depend only on the monotonic clock, even if the system time changes. */
class TransactionTimeoutTest {
    private static final int TIMEOUT_MS = 60_000;

    private final MemoryShardLog log = new MemoryShardLog(1);
    private final TransactionCoordinator coordinator = new TransactionCoordinator(
            BrokerConfig.defaults().transaction(),
            ShardPartitioner.of(1),
            1_000_000,
            (markers, term) -> CompletableFuture.completedFuture(Set.of()),
            () -> CompletableFuture.completedFuture(7L),
            () -> true,
            TransactionListener.NONE,
            Budget.unlimited());
    private long nowMs = 1_000;
    private long wallMs = 1_000_000;

    @BeforeEach
    void elect() {
        coordinator.elect(0, 0, log);
    }

    @Test
    void aJumpOfTheWallClockDoesNotAbortTransactions() {
        ProducerIdResponse producer = init();
        assertThat(add(producer, 0)).isEqualTo(ErrorCode.NONE);

        wallMs += Duration.ofDays(1).toMillis();
        assertThat(add(producer, 1)).isEqualTo(ErrorCode.NONE);
        pass(TIMEOUT_MS / 2);

        assertThat(state()).isEqualTo(TransactionState.ONGOING);
    }

    @Test
    void transactionsTimeOutEvenIfTheWallClockGoesBack() {
        ProducerIdResponse producer = init();
        assertThat(add(producer, 0)).isEqualTo(ErrorCode.NONE);

        pass(TIMEOUT_MS - 1);
        wallMs -= Duration.ofDays(1).toMillis();
        assertThat(add(producer, 1)).isEqualTo(ErrorCode.NONE);
        pass(1);

        assertThat(state()).isEqualTo(TransactionState.COMPLETE_ABORT);
    }

    private ProducerIdResponse init() {
        // Loads the content of the log.
        settle();
        return answer(coordinator.initProducer(
                new InitProducerRequest("id", TIMEOUT_MS, Transaction.NO_PRODUCER_ID, Transaction.NO_EPOCH)));
    }

    private ErrorCode add(ProducerIdResponse producer, int partition) {
        Set<TopicPartition> partitions = Set.of(new TopicPartition("t", partition));
        return answer(coordinator.add(
                        new AddPartitionsRequest("id", producer.producerId(), producer.epoch(), partitions, true)))
                .error();
    }

    private TransactionState state() {
        return answer(coordinator.describe("id")).transaction().state();
    }

    private void pass(int ms) {
        nowMs += ms;
        wallMs += ms;
        settle();
    }

    private <R> R answer(CompletionStage<R> stage) {
        settle();
        return stage.toCompletableFuture().getNow(null);
    }

    private void settle() {
        for (int i = 0; i < 10; i++) {
            coordinator.doWork(new ClockReading(nowMs, wallMs));
            log.commitAll();
        }
    }
}
