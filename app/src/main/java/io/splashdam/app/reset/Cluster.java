package io.splashdam.app.reset;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.TopicOffsets;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends the requests of a reset, and waits for their responses. */
final class Cluster implements AutoCloseable {
    private static final int MIN_CLUSTER_TIMEOUT_MS = 1_000;
    private static final long RETRY_NS = 100_000_000;

    private final ConnectOptions connect;
    private final int timeoutMs;
    private final Runnable afterClose;
    private final Admin admin;
    private final LogClient logClient;
    private final TopicOffsets offsets;

    Cluster(ConnectOptions connect, int timeoutMs, Runnable afterClose) {
        this.afterClose = afterClose;
        this.connect = connect;
        this.timeoutMs = timeoutMs;
        this.admin = connect.admin(timeoutMs);
        // A consumer waits for its last fetch when it is closed.
        Map<String, Object> config = connect.clientConfig(Map.of(
                "cluster.timeout.ms",
                Math.max(MIN_CLUSTER_TIMEOUT_MS, timeoutMs),
                "fetch.max.wait.ms",
                10,
                "enable.metrics.push",
                false));
        this.logClient = KafkaCluster.at(connect.bootstrap(), config);
        this.offsets = new TopicOffsets(admin, connect.bootstrap());
    }

    Set<String> topics() {
        return new TreeSet<>(await(admin.listTopics().names(), "listing topics"));
    }

    /** Returns the last value of each key of a compacted topic. */
    Map<String, String> values(String topic) {
        return CompactedTopic.read(logClient, topic);
    }

    Journal.Topic describe(String topic) {
        String operation = "describing topic " + topic;
        var partitions = await(admin.describeTopics(List.of(topic)).allTopicNames(), operation)
                .values()
                .iterator()
                .next()
                .partitions();
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Map<String, String> config = new TreeMap<>();
        await(admin.describeConfigs(List.of(resource)).all(), operation).values().stream()
                .flatMap(found -> found.entries().stream())
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .filter(entry -> !entry.name().endsWith(".throttled.replicas"))
                .forEach(entry -> config.put(entry.name(), entry.value()));
        return new Journal.Topic(partitions.size(), partitions.get(0).replicas().size(), config);
    }

    /** Returns an offset of each partition. It is the end if no record is as recent as requested. */
    Map<TopicPartition, Long> offsets(String topic, OffsetSpec spec) {
        Set<TopicPartition> partitions = offsets.partitionsOf(List.of(topic));
        Map<TopicPartition, Long> found = new TreeMap<>(TopicOffsets.BY_NAME);
        // The ends are read first, so that a record that arrives in between is not skipped.
        found.putAll(offsets.lookUp(partitions, OffsetSpec.latest()));
        offsets.lookUp(partitions, spec).forEach((partition, offset) -> {
            if (offset >= 0) {
                found.put(partition, offset);
            }
        });
        return found;
    }

    Collection<GroupListing> groups() {
        return await(admin.listGroups().all(), "listing groups");
    }

    /** Returns true if a consumer group has members. Unlike the list, this includes embedded ones. */
    boolean hasMembers(String group) {
        try {
            return await(admin.describeConsumerGroups(List.of(group)).all(), "describing group " + group)
                    .values()
                    .stream()
                    .anyMatch(found -> !found.members().isEmpty());
        } catch (CommandFailure failure) {
            if (failure.exitCode() == ExitCode.NOT_FOUND) {
                return false;
            }
            throw failure;
        }
    }

    /** Returns the topics of which a group has offsets. */
    Set<String> topicsReadBy(String group) {
        return logClient.latestCommittedOffsets(group).keySet().stream()
                .map(partition -> partition.topic())
                .collect(Collectors.toSet());
    }

    /** Returns the same for a group that is not reset. There are none if the user may not describe it. */
    Set<String> topicsReadByOther(String group) {
        try {
            return topicsReadBy(group);
        } catch (LogAccessFailure e) {
            if (e.getCause() instanceof AuthorizationException) {
                return Set.of();
            }
            throw e;
        }
    }

    /** Aborts the open transactions with these ids, and fences their producers. */
    void fence(Predicate<String> isSelected) {
        List<String> ids = await(admin.listTransactions().all(), "listing transactions").stream()
                .map(TransactionListing::transactionalId)
                .filter(isSelected)
                .toList();
        await(admin.fenceProducers(ids).all(), "ending the transactions " + ids);
    }

    /** Sets the value of the {@link ResetMarker} of each application. */
    void mark(Collection<String> applicationIds, String value) {
        for (String id : applicationIds) {
            String topic = ResetMarker.topicOf(id);
            logClient.createTopicIfAbsent(topic, 1, Map.of("cleanup.policy", "compact"));
            write(List.of(new ProducerRecord<>(topic, 0, ResetMarker.KEY, value)), "recording the reset of " + id);
        }
    }

    /** Returns the keys in all partitions of a compacted topic. */
    List<String> keys(String topic) {
        return IntStream.range(0, logClient.partitionCount(topic))
                .boxed()
                .flatMap(partition -> CompactedTopic.read(logClient, topic, partition).keySet().stream())
                .toList();
    }

    /** Writes tombstones for the selected keys of a compacted topic. */
    void deleteKeys(String topic, Predicate<String> isSelected) {
        write(
                IntStream.range(0, logClient.partitionCount(topic))
                        .boxed()
                        .flatMap(partition -> CompactedTopic.read(logClient, topic, partition).keySet().stream()
                                .filter(isSelected)
                                .map(key -> new ProducerRecord<String, String>(topic, partition, key, null)))
                        .toList(),
                "deleting offsets in " + topic);
    }

    private void write(List<ProducerRecord<String, String>> records, String operation) {
        Map<String, Object> config = connect.clientConfig(Map.of("max.block.ms", timeoutMs, "linger.ms", 0));
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (var sent : records.stream().map(producer::send).toList()) {
                sent.get();
            }
        } catch (ExecutionException | KafkaException e) {
            throw KafkaFailures.of(e, operation, connect.bootstrap());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.FAILED, "interrupted", "repeat the reset");
        }
    }

    /** Deletes those of the topics that exist. */
    void delete(Set<String> topics) {
        Set<String> present = topics();
        present.retainAll(topics);
        await(admin.deleteTopics(present).all(), "deleting the topics " + present);
    }

    void create(String name, Journal.Topic topic) {
        var wanted = new NewTopic(name, topic.partitions(), (short) topic.replicationFactor()).configs(topic.config());
        awaitMetadata(
                ExitCode.CONFLICT,
                () -> await(admin.createTopics(List.of(wanted)).all(), "creating topic " + name));
    }

    void commit(String group, Map<TopicPartition, Long> next) {
        Map<TopicPartition, OffsetAndMetadata> all = new HashMap<>();
        next.forEach(
                (partition, offset) -> all.put(partition, new OffsetAndMetadata(offset, ResetMarker.OFFSET_METADATA)));
        if (!all.isEmpty()) {
            awaitMetadata(
                    ExitCode.NOT_FOUND,
                    () -> await(admin.alterConsumerGroupOffsets(group, all).all(), "setting the offsets of " + group));
        }
    }

    /** Repeats a request that fails with this code, because brokers learn of a change of topics after a delay. */
    private void awaitMetadata(ExitCode temporary, Runnable request) {
        long deadlineNs = System.nanoTime() + timeoutMs * 1_000_000L;
        while (true) {
            try {
                request.run();
                return;
            } catch (CommandFailure failure) {
                if (failure.exitCode() != temporary || System.nanoTime() > deadlineNs) {
                    throw failure;
                }
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    private <T> T await(KafkaFuture<T> future, String operation) {
        return KafkaFailures.await(future, operation, connect.bootstrap());
    }

    @Override
    public void close() {
        logClient.close();
        admin.close();
        afterClose.run();
    }
}
