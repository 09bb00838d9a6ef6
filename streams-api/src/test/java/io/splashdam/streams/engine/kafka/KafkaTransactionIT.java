package io.splashdam.streams.engine.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.CommitFailure;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class KafkaTransactionIT {
    /**
     * The group already has these offsets, so they do not prove that the commit succeeded. To assume this would lose
     * the records that a punctuation has written.
     */
    @Test
    void aCommitIsNotFoundInOffsetsThatHaveNotMoved() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            String bootstrap = splashdam.listen(0);
            KafkaCluster cluster = KafkaCluster.at(bootstrap, Map.of());
            MockProducer<byte[], byte[]> producer =
                    new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
            producer.commitTransactionException = new TimeoutException("no answer");
            KafkaTransaction transaction = new KafkaTransaction(
                    cluster,
                    ClientSettings.of(bootstrap, Map.of()),
                    "app",
                    "app-1",
                    KafkaTransaction.Owner.MEMBER,
                    () -> producer,
                    () -> new ConsumerGroupMetadata("app"));
            transaction.open();
            transaction.unchangedOffsets(Map.of(new TopicPartition("in", 0), 7L));
            assertThatThrownBy(transaction::commit).isInstanceOf(CommitFailure.class);
            transaction.abort();
            transaction.close();
            assertThat(producer.closed()).isTrue();
            cluster.close();
        }
    }
}
