package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Describes, creates and changes the topics of a {@link KafkaCluster}. Thread-safe. */
final class KafkaTopics {
    private static final long AUTO_CREATE_TIMEOUT_MS = 20_000;

    private final SharedAdminClient admin;
    private final Map<String, String> firstTopicIds = new ConcurrentHashMap<>();

    KafkaTopics(SharedAdminClient admin) {
        this.admin = admin;
    }

    /** Returns the number of partitions of a topic, or -1 if it does not exist. */
    int partitionCount(String topic) {
        TopicDescription description = description(topic);
        return description == null ? -1 : description.partitions().size();
    }

    /** Returns the partitions of a topic, or none if it does not exist. */
    List<TopicPartitionInfo> partitions(String topic) {
        TopicDescription description = description(topic);
        return description == null ? List.of() : description.partitions();
    }

    private @Nullable TopicDescription description(String topic) {
        try {
            return admin.callForTopics(
                            Set.of(topic),
                            "describing topic " + topic,
                            client -> client.describeTopics(List.of(topic)).allTopicNames())
                    .get(topic);
        } catch (LogAccessFailure e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return null;
            }
            throw e;
        }
    }

    /** Implements {@link LogClient#topicId}. */
    String id(String topic) {
        return idOf(topic, description(topic));
    }

    /** Implements {@link LogClient#knownTopicId}. */
    String knownId(String topic) {
        Map<String, TopicDescription> found = admin.callOrNull(
                "describing topic " + topic,
                client -> client.describeTopics(List.of(topic)).allTopicNames(),
                UnknownTopicOrPartitionException.class);
        return idOf(topic, found == null ? null : found.get(topic));
    }

    private String idOf(String topic, @Nullable TopicDescription description) {
        if (description == null || description.topicId().equals(Uuid.ZERO_UUID)) {
            return "";
        }
        Uuid id = description.topicId();
        String text = new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()).toString();
        firstTopicIds.putIfAbsent(topic, text);
        return text;
    }

    /** Implements {@link LogClient#isCreatedAgain}. */
    boolean isCreatedAgain(String topic) {
        String id = id(topic);
        return !id.equals(firstTopicIds.getOrDefault(topic, id));
    }

    /** Implements {@link LogClient#topics}. */
    Set<String> names() {
        return admin.call("listing topics", client -> client.listTopics().names());
    }

    /** Implements {@link LogClient#autoCreate}. */
    boolean autoCreate(String topic, ClientSettings settings) {
        Map<String, Object> config = settings.producer();
        config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, Math.min(AUTO_CREATE_TIMEOUT_MS, settings.timeoutMs()));
        try (Producer<byte[], byte[]> producer = settings.clients().producer(config)) {
            return !producer.partitionsFor(topic).isEmpty();
        } catch (TimeoutException e) {
            // A producer cannot tell a broker that refuses from one that is slow.
            return false;
        } catch (KafkaException e) {
            throw KafkaFailure.of(settings, "creating topic " + topic, e);
        }
    }

    /** Implements {@link LogClient#createTopicIfAbsent}. */
    Map<String, String> createIfAbsent(
            String topic,
            int partitions,
            Map<String, String> wanted,
            Map<String, String> required,
            ClientSettings settings) {
        if (partitionCount(topic) >= 0) {
            return wanted;
        }
        Map<String, String> others = new HashMap<>(wanted);
        String given = others.remove(LogClient.REPLICATION_FACTOR);
        short replicas = given == null ? settings.replicationFactor() : Short.parseShort(given);
        Map<String, String> granted = new TopicCreation(admin, topic, partitions, replicas).create(others, required);
        return granted == null || granted.equals(others) ? wanted : granted;
    }

    /** Implements {@link LogClient#growTopic}. */
    void grow(String topic, int partitions) {
        String what = "adding partitions to topic " + topic;
        for (long sinceMs = InstantSource.system().millis(); partitionCount(topic) < partitions; ) {
            // The controller refuses if the topic has grown already, which a broker may learn later.
            admin.callOrNull(
                    what,
                    client -> client.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions)))
                            .all(),
                    InvalidPartitionsException.class);
            admin.backOff(sinceMs, what);
        }
    }

    /** Implements {@link LogClient#setTopicSetting}. */
    void set(String topic, String key, String value) {
        String what = "setting " + key + " of topic " + topic;
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.call(
                what,
                client -> client.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                        .all());
        long sinceMs = InstantSource.system().millis();
        // The value never appears if another client changes it again.
        for (int tries = 0; tries < 10 && !value.equals(settings(topic).get(key)); tries++) {
            admin.backOff(sinceMs, what);
        }
    }

    /** Implements {@link LogClient#topicSettings}. */
    Map<String, String> settings(String topic) {
        Map<String, String> found = new HashMap<>();
        configIfAllowed(topic).entries().forEach(entry -> found.put(entry.name(), entry.value()));
        // A partition has more replicas while it is being moved.
        partitions(topic).stream()
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .ifPresent(replicas -> found.put(LogClient.REPLICATION_FACTOR, Integer.toString(replicas)));
        return found;
    }

    /** Returns the settings of a topic, or none if the application is not allowed to read them. */
    Config configIfAllowed(String topic) {
        try {
            return config(topic);
        } catch (LogAccessFailure e) {
            if (e.getCause() instanceof AuthorizationException) {
                return new Config(List.of());
            }
            throw e;
        }
    }

    Config config(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Config found = admin.callForTopics(
                        Set.of(topic),
                        "reading the settings of topic " + topic,
                        client -> client.describeConfigs(List.of(resource)).all())
                .get(resource);
        return found == null ? new Config(List.of()) : found;
    }
}
