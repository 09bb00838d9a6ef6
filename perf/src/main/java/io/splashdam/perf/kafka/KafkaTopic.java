package io.splashdam.perf.kafka;

import io.splashdam.perf.load.TopicPlan;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.KafkaFailures;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Manages the topic that a load uses. It is created if it does not exist, and then deleted at the end. */
public final class KafkaTopic implements AutoCloseable {
    private static final int TIMEOUT_MS = 30_000;

    private final ConnectOptions connect;
    private final String name;
    private final boolean isRemoved;
    private final int partitions;
    private final String durability;

    private KafkaTopic(ConnectOptions connect, String name, boolean isRemoved, int partitions, String durability) {
        this.connect = connect;
        this.name = name;
        this.isRemoved = isRemoved;
        this.partitions = partitions;
        this.durability = durability;
    }

    /** Creates the topic if necessary, and reads its settings. */
    public static KafkaTopic prepare(ConnectOptions connect, TopicPlan plan) {
        String name = plan.name() != null
                ? plan.name()
                : "perf-" + UUID.randomUUID().toString().substring(0, 8);
        try (Admin admin = connect.admin(TIMEOUT_MS)) {
            boolean isNew = createIfAbsent(admin, connect, plan, name);
            Map<String, TopicDescription> found = KafkaFailures.await(
                    admin.describeTopics(List.of(name)).allTopicNames(),
                    "describing '" + name + "'",
                    connect.bootstrap());
            int partitions = found.values().iterator().next().partitions().size();
            return new KafkaTopic(connect, name, isNew && !plan.isKept(), partitions, durability(admin, connect, name));
        }
    }

    private static boolean createIfAbsent(Admin admin, ConnectOptions connect, TopicPlan plan, String name) {
        String durability = plan.durability();
        var topic = new NewTopic(name, Optional.of(plan.partitions()), Optional.empty())
                .configs(durability == null ? Map.of() : Map.of("durability", durability));
        try {
            KafkaFailures.await(
                    admin.createTopics(List.of(topic)).all(), "creating topic '" + name + "'", connect.bootstrap());
            return true;
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.CONFLICT) {
                throw failure;
            }
            return false;
        }
    }

    /**
     * Returns the durability of the topic. Apache Kafka has no such setting. On both products, a topic that is flushed
     * after each message counts as {@code fsync}.
     */
    private static String durability(Admin admin, ConnectOptions connect, String name) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        Map<ConfigResource, Config> configs = KafkaFailures.await(
                admin.describeConfigs(List.of(resource)).all(), "describing '" + name + "'", connect.bootstrap());
        if ("1".equals(value(configs.get(resource), "flush.messages"))) {
            return "fsync";
        }
        return Objects.requireNonNullElse(value(configs.get(resource), "durability"), "os");
    }

    private static @Nullable String value(@Nullable Config config, String key) {
        ConfigEntry entry = config == null ? null : config.get(key);
        return entry == null ? null : entry.value();
    }

    ConnectOptions connect() {
        return connect;
    }

    String name() {
        return name;
    }

    int partitions() {
        return partitions;
    }

    List<TopicPartition> topicPartitions() {
        return IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(name, partition))
                .toList();
    }

    /** Returns {@code fsync} or {@code os}. */
    public String durability() {
        return durability;
    }

    @Override
    public void close() {
        if (isRemoved) {
            try (Admin admin = connect.admin(TIMEOUT_MS)) {
                KafkaFailures.await(
                        admin.deleteTopics(List.of(name)).all(), "deleting topic '" + name + "'", connect.bootstrap());
            }
        }
    }
}
