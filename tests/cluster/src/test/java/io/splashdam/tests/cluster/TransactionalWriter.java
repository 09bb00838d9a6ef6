package io.splashdam.tests.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongSerializer;

/**
 * Runs numbered transactions, and aborts some of them. Each writes its number to all partitions and commits it as the offset
 * of a group. No timeout is short enough to expire, so the outcome of every transaction is known.
 */
final class TransactionalWriter extends PacedClient {
    static final String TOPIC = "transactions";
    static final String GROUP = "transaction-numbers";
    static final TopicPartition OFFSET_KEY = new TopicPartition(TOPIC, 0);

    private static final int TIMEOUT_MS = 600_000;

    private final KafkaProducer<Long, Long> producer;
    private final Random random;
    private final List<Long> committed = Collections.synchronizedList(new ArrayList<>());
    private long number;

    TransactionalWriter(ProcessCluster cluster, long seed) {
        super("the transactional producer", 50);
        random = new Random(seed);
        Map<String, Object> own = Map.of(
                "transactional.id",
                "writer-" + seed,
                "transaction.timeout.ms",
                TIMEOUT_MS,
                "delivery.timeout.ms",
                TIMEOUT_MS,
                "max.block.ms",
                TIMEOUT_MS);
        producer = new KafkaProducer<>(cluster.clientConfig(own), new LongSerializer(), new LongSerializer());
    }

    @Override
    @SuppressWarnings("removal")
    void step() {
        if (number++ == 0) {
            producer.initTransactions();
        }
        producer.beginTransaction();
        for (int partition = 0; partition < Load.PARTITIONS; partition++) {
            var _ = producer.send(new ProducerRecord<>(TOPIC, partition, null, number));
        }
        producer.sendOffsetsToTransaction(
                Map.of(OFFSET_KEY, new OffsetAndMetadata(number)), new ConsumerGroupMetadata(GROUP));
        // An abort would discard records that have not been sent yet.
        producer.flush();
        if (random.nextInt(5) == 0) {
            producer.abortTransaction();
        } else {
            producer.commitTransaction();
            committed.add(number);
        }
    }

    /** Returns the numbers of the committed transactions, in their order. */
    List<Long> committed() {
        return List.copyOf(committed);
    }

    @Override
    BooleanSupplier nextProgress() {
        int inProgress = committed.size() + 1;
        return () -> committed.size() > inProgress;
    }

    @Override
    void release() {
        producer.close(Duration.ZERO);
    }
}
