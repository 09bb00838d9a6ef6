package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogAccessFailure;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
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

    /** Implements {@link KafkaCluster#oldestTransactions}. A transactional id is only listed with DESCRIBE on it. */
    Map<TopicPartition, String> oldest(Set<TopicPartition> partitions) {
        Map<TopicPartition, List<Long>> producers = producers(partitions);
        Map<Long, String> ids = transactionalIds(producers);
        Map<TopicPartition, String> names = new HashMap<>();
        producers.forEach((partition, open) -> names.put(
                partition,
                ids.containsKey(open.get(0)) ? "transactional.id " + ids.get(open.get(0)) : "producer " + open.get(0)));
        return names;
    }

    /** Returns the producers of the open transactions, oldest first. Leaves out the partitions without any. */
    private Map<TopicPartition, List<Long>> producers(Set<TopicPartition> partitions) {
        Set<org.apache.kafka.common.TopicPartition> kafkaPartitions =
                partitions.stream().map(KafkaOffsets::toKafka).collect(Collectors.toSet());
        Map<org.apache.kafka.common.TopicPartition, PartitionProducerState> states = admin.call(
                "describing the producers of " + partitions,
                client -> client.describeProducers(kafkaPartitions).all());
        Map<TopicPartition, List<Long>> producers = new HashMap<>();
        states.forEach((partition, state) -> producers.put(
                KafkaOffsets.fromKafka(partition),
                state.activeProducers().stream()
                        .filter(each -> each.currentTransactionStartOffset().isPresent())
                        .sorted(Comparator.comparingLong(
                                each -> each.currentTransactionStartOffset().orElse(0)))
                        .map(each -> each.producerId())
                        .toList()));
        producers.values().removeIf(List::isEmpty);
        return producers;
    }

    private Map<Long, String> transactionalIds(Map<TopicPartition, List<Long>> producers) {
        if (producers.isEmpty()) {
            return Map.of();
        }
        Collection<TransactionListing> listed = admin.call(
                "listing the transactions on " + producers.keySet(),
                client -> client.listTransactions(new ListTransactionsOptions()
                                .filterProducerIds(producers.values().stream()
                                        .flatMap(List::stream)
                                        .toList())
                                .timeoutMs(LIST_TIMEOUT_MS))
                        .all());
        Map<Long, String> ids = new HashMap<>();
        listed.forEach(each -> ids.put(each.producerId(), each.transactionalId()));
        return ids;
    }

    private void fenceProducers(Set<TopicPartition> partitions) {
        Set<String> ids = Set.copyOf(transactionalIds(producers(partitions)).values());
        if (ids.isEmpty()) {
            return;
        }
        log.info("Aborting the transactions of {}, which prevent {} from being read", ids, partitions);
        admin.call(
                "aborting the transactions of " + ids,
                client -> client.fenceProducers(ids).all());
    }
}
