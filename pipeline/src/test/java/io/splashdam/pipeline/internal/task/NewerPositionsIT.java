package io.splashdam.pipeline.internal.task;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.GroupOffsets;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A task reads its positions before it opens its source or sink. */
class NewerPositionsIT {
    private static final String[] REFUSAL = {"format version 8", "reads up to 7", "use the newer version"};

    private final Splashdam broker = Splashdam.inMemory();
    private final LogClient log = Embedded.on(broker).unwrap(LogClient.class);
    private final Map<String, Object> client = Map.of("bootstrap.servers", broker.listen(0));

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void sourceRefusesThem() throws Exception {
        var records = new PipelineRecords(log, "app");
        records.create();
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(records.topic(), RecordType.PROGRESS, "@format", "8"))
                    .get();
        }

        assertThatThrownBy(() -> new SourceOffsets(records, "in").read(() -> true, 0))
                .hasMessageContainingAll(REFUSAL);
    }

    @Test
    void sinkRefusesThem() throws Exception {
        broker.client().createTopic("orders", 1, Map.of());
        var offset =
                new OffsetAndMetadata(0, CommitMetadata.NONE.with("@format", 8).encode());
        try (Admin admin = Admin.create(client)) {
            admin.alterConsumerGroupOffsets("app-out", Map.of(new TopicPartition("orders", 0), offset))
                    .all()
                    .get();
        }

        try (var transaction = log.transaction("app-out", "sink")) {
            var offsets = new GroupOffsets("app-out", List.of("orders"), log, transaction, "unused");
            assertThatThrownBy(() -> new SinkProgress("app-out", offsets, log)).hasMessageContainingAll(REFUSAL);
        }
    }
}
