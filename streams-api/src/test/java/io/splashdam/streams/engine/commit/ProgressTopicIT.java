package io.splashdam.streams.engine.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class ProgressTopicIT {
    @Test
    void waitForAnOpenTransactionEndsWithATimeoutOrAnInterrupt() {
        try (Splashdam broker = Splashdam.inMemory(Map.of());
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", broker.listen(0), "transactional.id", "open"),
                        new StringSerializer(),
                        new StringSerializer())) {
            LogClient log = Embedded.on(broker).unwrap(LogClient.class);
            var partition = new TopicPartition("progress", 0);
            log.createTopicIfAbsent("progress", 1, Map.of());
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>("progress", "value"));
            producer.flush();

            assertThat(catchThrowable(() -> ProgressTopic.awaitTransactions(log, partition, 20)))
                    .matches(LogAccessFailure::isTimeout);
            Thread.currentThread().interrupt();
            Throwable failure = catchThrowable(() -> ProgressTopic.awaitTransactions(log, partition, 20_000));
            assertThat(Thread.interrupted()).isTrue();
            assertThat(failure).isInstanceOf(InterruptException.class);

            producer.commitTransaction();
            ProgressTopic.awaitTransactions(log, partition, 20_000);
        }
    }
}
