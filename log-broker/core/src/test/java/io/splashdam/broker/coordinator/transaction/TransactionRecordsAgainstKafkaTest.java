package io.splashdam.broker.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.coordinator.transaction.TransactionLog;
import org.apache.kafka.coordinator.transaction.TransactionMetadata;
import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;
import org.apache.kafka.server.common.TransactionVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Passes each state of a transaction to Kafka's coordinator and back, as two elections in a mixed cluster do. */
class TransactionRecordsAgainstKafkaTest {
    static List<Transaction> states() {
        Transaction empty = Transaction.first(7, 60_000, 1);
        Transaction ongoing = empty.withPartitions(
                List.of(new TopicPartition("a", 0), new TopicPartition("a", 3), new TopicPartition("b", 1)),
                Transaction.VERSION_2,
                2);
        Transaction aborting = ongoing.prepared(false, 3);
        Transaction rotating = ongoing.preparedWithNextEpoch(true, 8, 3);
        return List.of(empty, ongoing, aborting, aborting.completed(4), rotating, rotating.completed(4));
    }

    @ParameterizedTest
    @MethodSource("states")
    void aStateSurvivesTheRoundTrip(Transaction ours) {
        CoordinatorRecord record = TransactionRecords.of("t", ours);
        var read = (TransactionLog.TxnRecord)
                TransactionLog.read(ByteBuffer.wrap(record.key()), ByteBuffer.wrap(record.value()));
        TransactionMetadata theirs = read.metadata();

        assertThat(TransactionLog.keyToBytes("t")).isEqualTo(record.key());
        assertThat(theirs.state().stateName()).isEqualTo(ours.state().kafkaName());
        assertThat(rewritten(theirs, TransactionVersion.TV_2)).isEqualTo(ours);
        // Version 0 of the record has no tagged fields.
        assertThat(rewritten(theirs, TransactionVersion.TV_0))
                .usingRecursiveComparison()
                .ignoringFields("previousProducerId", "nextProducerId", "clientVersion")
                .isEqualTo(ours);
    }

    private static Transaction rewritten(TransactionMetadata state, TransactionVersion level) {
        TxnTransitMetadata all = state.prepareNoTransit();
        TxnTransitMetadata next = new TxnTransitMetadata(
                all.producerId(),
                all.prevProducerId(),
                all.nextProducerId(),
                all.producerEpoch(),
                all.lastProducerEpoch(),
                all.txnTimeoutMs(),
                all.txnState(),
                all.topicPartitions(),
                all.txnStartTimestamp(),
                all.txnLastUpdateTimestamp(),
                level == TransactionVersion.TV_0 ? level : all.clientTransactionVersion());
        return TransactionRecords.read(TransactionLog.valueToBytes(next, level));
    }
}
