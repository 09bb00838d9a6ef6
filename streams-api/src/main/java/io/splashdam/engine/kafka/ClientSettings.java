package io.splashdam.engine.kafka;

import io.splashdam.config.NumericSetting;
import io.splashdam.engine.runtime.ProcessingGuarantee;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/**
 * Creates the settings of the official Kafka clients. The user's settings override our defaults. Settings that are
 * required for correctness override those of the user.
 *
 * <p>As in Kafka Streams, a key with the prefix {@code consumer.}, {@code producer.} or {@code admin.} applies to that
 * client only.
 *
 * @param bootstrap addresses of the cluster in the form {@code host:port}, separated by commas
 * @param timeoutMs {@code cluster.timeout.ms}: the application stops if the cluster does not respond for longer
 * @param replicationFactor {@code replication.factor} of the topics that are created here; -1 for the cluster's default
 * @param userSettings the user's settings for the clients
 * @param clients creates the clients
 */
record ClientSettings(
        String bootstrap,
        long timeoutMs,
        short replicationFactor,
        Map<String, Object> userSettings,
        KafkaClients clients) {
    static final String TIMEOUT = "cluster.timeout.ms";
    private static final List<String> PREFIXES =
            List.of("main.consumer.", "restore.consumer.", "global.consumer.", "consumer.", "producer.", "admin.");

    private static final int DEFAULT_MAX_REQUEST_BYTES = 1_048_576;
    private static final String REPLICATION = "replication.factor";
    private static final long DEFAULT_TIMEOUT_MS = 60_000;

    /** A client notices a silent broker only by this timeout. Kafka's 30 s would stall tasks long after the failover. */
    private static final long MAX_REQUEST_TIMEOUT_MS = 10_000;

    /** Applies to the first attempt and then doubles. With Kafka's 10 s, one silent broker would expire a transaction. */
    private static final long CONNECT_TIMEOUT_MS = 2_000;

    private static final int LINGER_MS = 100;

    /**
     * The shortest timeout that brokers allow by default. The tasks of a failed member are not processed during this
     * time.
     */
    private static final int SESSION_TIMEOUT_MS = 6_000;

    /**
     * How long an unfinished transaction of a failed member can block readers at most. Same value as in Kafka Streams.
     */
    private static final int TRANSACTION_TIMEOUT_MS = ClientConfigs.TRANSACTION_TIMEOUT_MS;

    private static final int BATCH_BYTES = 128 * 1024;
    private static final int POLL_RECORDS = 16 * 1024;

    ClientSettings {
        if (timeoutMs < 1000) {
            throw new IllegalArgumentException(TIMEOUT + "=" + timeoutMs + ": expected at least 1000");
        }
        userSettings = Map.copyOf(userSettings);
    }

    static ClientSettings of(String bootstrap, Map<String, ?> config) {
        return of(bootstrap, config, new KafkaClients());
    }

    static ClientSettings of(String bootstrap, Map<String, ?> config, KafkaClients clients) {
        Map<String, Object> userSettings = new HashMap<>(config);
        Object timeout = userSettings.remove(TIMEOUT);
        Object replication = userSettings.remove(REPLICATION);
        return new ClientSettings(
                bootstrap,
                NumericSetting.number(TIMEOUT, timeout, DEFAULT_TIMEOUT_MS),
                (short) NumericSetting.number(REPLICATION, replication, -1),
                userSettings,
                clients);
    }

    /** Returns the settings for the clients of a stream thread. */
    ClientSettings ofThread(int number) {
        return new ClientSettings(bootstrap, timeoutMs, replicationFactor, userSettings, clients.ofThread(number));
    }

    /** Client settings that the application's own settings determine. */
    private static final Set<String> APPLICATION_SETTINGS = Set.of("client.id", "group.id", "group.protocol");

    /** Returns true if a key is a setting of one of the clients, has a client's prefix, or belongs to this class. */
    static boolean isSetting(String key) {
        return !APPLICATION_SETTINGS.contains(key) && isKnown(key);
    }

    private static boolean isKnown(String key) {
        return key.equals(TIMEOUT)
                || key.equals(REPLICATION)
                || PREFIXES.stream().anyMatch(key::startsWith)
                || ConsumerConfig.configNames().contains(key)
                || ProducerConfig.configNames().contains(key)
                || AdminClientConfig.configNames().contains(key);
    }

    Map<String, Object> admin() {
        Map<String, Object> all = base("admin.");
        all.putIfAbsent(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) timeoutMs);
        return all;
    }

    long adminRequestTimeoutMs() {
        return NumericSetting.number("request.timeout.ms", admin().get("request.timeout.ms"), timeoutMs);
    }

    /** Returns the settings of a consumer that reads records to process. */
    Map<String, Object> mainConsumer(IsolationLevel isolation) {
        return consumer(isolation, "main.consumer.");
    }

    /** Returns the settings of a consumer that restores stores. */
    Map<String, Object> restoreConsumer(IsolationLevel isolation) {
        return consumer(isolation, "restore.consumer.");
    }

    /**
     * Returns the settings of a consumer without a group. It commits nothing, and reports an offset that is out of
     * range instead of resetting it.
     */
    private Map<String, Object> consumer(IsolationLevel isolation, String prefix) {
        Map<String, Object> all = base("consumer.", prefix);
        all.putIfAbsent(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, POLL_RECORDS);
        all.putIfAbsent(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) timeoutMs);
        all.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation.toString().toLowerCase(Locale.ROOT));
        all.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        all.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        all.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        all.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteBufferDeserializer.class);
        all.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteBufferDeserializer.class);
        all.remove(ConsumerConfig.GROUP_ID_CONFIG);
        return all;
    }

    /**
     * Returns the settings of a group member.
     *
     * @param instance the {@code group.instance.id}
     * @param assignor the class that assigns the partitions
     * @param assignorConfig additional settings, which the assignor reads
     */
    Map<String, Object> member(
            IsolationLevel isolation,
            String group,
            String instance,
            Class<?> assignor,
            Map<String, Object> assignorConfig) {
        Map<String, Object> all = mainConsumer(isolation);
        all.putIfAbsent(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, SESSION_TIMEOUT_MS);
        long sessionMs =
                NumericSetting.number("session.timeout.ms", all.get(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG), 0);
        all.putIfAbsent(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, (int) Math.max(1, sessionMs / 4));
        // The consumer protocol (KIP-848) does not support client-side assignors.
        all.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");
        all.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        all.put(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, instance);
        all.put(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, List.of(assignor.getName()));
        all.putAll(assignorConfig);
        return all;
    }

    /** Returns the settings of a member of a streams group. It is static only if the user has set an instance id. */
    Map<String, Object> streamsMember(IsolationLevel isolation, String group, int number) {
        Map<String, Object> all = mainConsumer(isolation);
        // Kafka's consumer does not know the value streams. Its other arguments choose the protocol.
        all.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");
        all.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        all.computeIfPresent(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, (key, instance) -> instance + "-" + number);
        return all;
    }

    /** Returns the {@code client.rack} of the consumers of source topics. */
    Optional<String> rack() {
        return Optional.ofNullable(base("consumer.", "main.consumer.").get(ConsumerConfig.CLIENT_RACK_CONFIG))
                .map(String::valueOf)
                .filter(rack -> !rack.isEmpty());
    }

    /**
     * Returns the isolation level of the sources. As in Kafka Streams, at-least-once processing reads uncommitted
     * records unless {@code isolation.level} is set.
     */
    IsolationLevel isolation(ProcessingGuarantee guarantee) {
        Object chosen = base("consumer.", "main.consumer.").get(ConsumerConfig.ISOLATION_LEVEL_CONFIG);
        boolean isCommittedOnly = guarantee == ProcessingGuarantee.EXACTLY_ONCE
                || chosen != null && chosen.toString().equalsIgnoreCase("read_committed");
        return isCommittedOnly ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED;
    }

    Map<String, Object> producer() {
        Map<String, Object> all = base("producer.");
        all.putIfAbsent(ProducerConfig.LINGER_MS_CONFIG, LINGER_MS);
        all.putIfAbsent(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
        all.putIfAbsent(ProducerConfig.MAX_BLOCK_MS_CONFIG, timeoutMs);
        long lingerMs = NumericSetting.number("linger.ms", all.get(ProducerConfig.LINGER_MS_CONFIG), LINGER_MS);
        long requestMs =
                NumericSetting.number("request.timeout.ms", all.get(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG), 0);
        all.putIfAbsent(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, (int) Math.max(timeoutMs, lingerMs + requestMs));
        all.put(ProducerConfig.ACKS_CONFIG, "all");
        all.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        all.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        all.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        return all;
    }

    /** Returns true if the producer chooses partitions by another rule than the hash of the key. */
    boolean hasPartitioner() {
        Map<String, Object> all = base("producer.");
        return all.containsKey(ProducerConfig.PARTITIONER_CLASS_CONFIG)
                || Boolean.parseBoolean(String.valueOf(all.get(ProducerConfig.PARTITIONER_IGNORE_KEYS_CONFIG)));
    }

    /** Returns the producer's {@code max.request.size}. */
    int maxRecordBytes() {
        return (int) NumericSetting.number(
                ProducerConfig.MAX_REQUEST_SIZE_CONFIG,
                base("producer.").get(ProducerConfig.MAX_REQUEST_SIZE_CONFIG),
                DEFAULT_MAX_REQUEST_BYTES);
    }

    Map<String, Object> producer(String transactionalId) {
        Map<String, Object> all = producer();
        all.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId);
        return all;
    }

    /**
     * Returns the settings of a group member's producer. Other members may have to wait for its transactions, so the
     * timeout is short.
     */
    Map<String, Object> memberProducer(String transactionalId) {
        Map<String, Object> all = producer(transactionalId);
        all.putIfAbsent(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TRANSACTION_TIMEOUT_MS);
        return all;
    }

    /**
     * Returns the settings that apply to all clients, overridden by those with the given prefixes. Later prefixes
     * override earlier ones.
     */
    private Map<String, Object> base(String... prefixes) {
        Map<String, Object> all = new HashMap<>();
        all.put("request.timeout.ms", (int) Math.min(MAX_REQUEST_TIMEOUT_MS, timeoutMs - 500));
        all.put("socket.connection.setup.timeout.ms", CONNECT_TIMEOUT_MS);
        userSettings.forEach((key, value) -> {
            if (PREFIXES.stream().noneMatch(key::startsWith)) {
                all.put(key, value);
            }
        });
        for (String prefix : prefixes) {
            userSettings.forEach((key, value) -> {
                if (key.startsWith(prefix)) {
                    all.put(key.substring(prefix.length()), value);
                }
            });
        }
        all.put("bootstrap.servers", bootstrap);
        return all;
    }
}
