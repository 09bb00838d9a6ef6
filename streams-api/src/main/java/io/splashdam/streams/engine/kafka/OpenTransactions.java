package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogAccessFailure;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and aborts open transactions, which prevent others from reading the committed records after them. Thread-safe.
 */
final class OpenTransactions {
    private static final Logger log = LoggerFactory.getLogger(OpenTransactions.class);

    /** All brokers are asked for their transactions, including one that has just failed. */
    private static final int LIST_TIMEOUT_MS = 3_000;

    private final SharedAdminClient admin;

    OpenTransactions(SharedAdminClient admin) {
        this.admin = admin;
    }

    /** Returns those of the partitions whose last stable offset is lower than their high watermark. */
    Set<TopicPartition> partitionsIn(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> committed =
                admin.offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
        Map<TopicPartition, Long> written =
                admin.offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        return written.keySet().stream()
                .filter(partition -> !Objects.equals(written.get(partition), committed.get(partition)))
                .collect(Collectors.toSet());
    }

    /** Aborts the open transactions on these partitions and fences their producers. A failover can prevent it. */
    void abort(Set<TopicPartition> partitions) {
        try {
            fenceProducers(partitions);
        } catch (LogAccessFailure e) {
            if (!(e.getCause() instanceof RetriableException)) {
                throw e;
            }
            log.info(
                    "The transactions on {} could not be aborted yet: {}",
                    partitions,
                    e.getCause().getMessage());
        }
    }

    private void fenceProducers(Set<TopicPartition> partitions) {
        Set<org.apache.kafka.common.TopicPartition> kafkaPartitions =
                partitions.stream().map(KafkaOffsets::toKafka).collect(Collectors.toSet());
        Map<org.apache.kafka.common.TopicPartition, PartitionProducerState> states = admin.call(
                "describing the producers of " + partitions,
                client -> client.describeProducers(kafkaPartitions).all());
        Set<Long> producers = states.values().stream()
                .flatMap(state -> state.activeProducers().stream())
                .filter(producer -> producer.currentTransactionStartOffset().isPresent())
                .map(producer -> producer.producerId())
                .collect(Collectors.toSet());
        if (producers.isEmpty()) {
            return;
        }
        Collection<TransactionListing> listed = admin.call(
                "listing the transactions on " + partitions,
                client -> client.listTransactions(new ListTransactionsOptions()
                                .filterProducerIds(producers)
                                .timeoutMs(LIST_TIMEOUT_MS))
                        .all());
        Set<String> ids =
                listed.stream().map(TransactionListing::transactionalId).collect(Collectors.toSet());
        log.info("Aborting the transactions of {}, which prevent {} from being read", ids, partitions);
        admin.call(
                "aborting the transactions of " + ids,
                client -> client.fenceProducers(ids).all());
    }
}
