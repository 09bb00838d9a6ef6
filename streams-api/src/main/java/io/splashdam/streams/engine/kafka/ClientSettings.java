package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.config.setting.NumericSetting;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.topology.Profile;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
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

    /** Kafka Streams replaces these by the unprefixed setting. */
    static final Set<String> IGNORED = Set.of("consumer.bootstrap.servers", "producer.bootstrap.servers");

    private static final int DEFAULT_MAX_REQUEST_BYTES = 1_048_576;
    private static final String METRICS_PUSH = AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG;
    private static final AtomicInteger ADMIN_NUMBERS = new AtomicInteger();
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

    private static final long DEFAULT_BUFFER_BYTES = 32 << 20;
    private static final int BATCH_BYTES = 128 * 1024;
    private static final int MIN_BATCH_BYTES = 4 * 1024;
    private static final int POLL_RECORDS = 16 * 1024;

    /**
     * Records for about one time slice. More of them would survive collections, and make the heap grow
     * (docs/internals/design/exchange.md).
     */
    private static final int MAIN_POLL_RECORDS = 2 * 1024;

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
        return new ClientSettings(
                bootstrap,
                number(config, TIMEOUT, DEFAULT_TIMEOUT_MS),
                (short) number(config, REPLICATION, -1),
                Map.copyOf(config),
                clients);
    }

    ClientSettings withClients(KafkaClients other) {
        return new ClientSettings(bootstrap, timeoutMs, replicationFactor, userSettings, other);
    }

    /** Returns true if short reads may use a consumer of another application, because no code of this one sees it. */
    boolean sharesConsumers() {
        // Programs for Kafka Streams count their clients and read their metrics.
        return !Profile.isKafkaStreams() && !isIntercepted(ConsumerRole.RESTORE);
    }

    /** Returns the same as {@link #sharesConsumers} for short writes. */
    boolean sharesProducers() {
        return !Profile.isKafkaStreams() && !isProducerIntercepted() && !hasOwnPartitioner();
    }

    /** Returns the settings for the clients of a stream thread. */
    ClientSettings ofThread(int number) {
        return withClients(clients.ofThread(number));
    }

    /**
     * Returns settings for a producer that writes so many partitions in turn. If their batches did not fit into its
     * buffer, it would send each of them nearly empty (curve {@code tasks} of {@code perf scale}).
     */
    ClientSettings forOutputPartitions(int partitions) {
        long bufferBytes = number(given("producer."), ProducerConfig.BUFFER_MEMORY_CONFIG, DEFAULT_BUFFER_BYTES);
        long batchBytes = Math.max(MIN_BATCH_BYTES, bufferBytes / 2 / Math.max(1, partitions));
        return batchBytes < BATCH_BYTES
                ? withDefaults(Map.of(ProducerConfig.BATCH_SIZE_CONFIG, (int) batchBytes))
                : this;
    }

    /** Returns these settings together with those of an application, which they override. */
    ClientSettings withDefaults(Map<String, ?> ofApplication) {
        Map<String, Object> all = new HashMap<>(ofApplication);
        // All clients would have the same id.
        all.remove(ConsumerConfig.CLIENT_ID_CONFIG);
        all.putAll(userSettings);
        return of(bootstrap, all, clients);
    }

    Map<String, Object> admin() {
        Map<String, Object> all = given("admin.");
        addConnectionDefaults(all, 0);
        long requestMs = number(all, AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, 0);
        all.putIfAbsent(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, int32(Math.max(timeoutMs, requestMs)));
        return all;
    }

    /** Returns true if the Admin client may push the reports for the console of the brokers. */
    boolean pushesReports() {
        return ClientVersion.IS_CURRENT
                && Boolean.parseBoolean(given("admin.")
                        .getOrDefault(METRICS_PUSH, true)
                        .toString()
                        .trim());
    }

    /** Returns the settings of an Admin client that pushes reports. Brokers recognize it by its id. */
    Map<String, Object> reportingAdmin() {
        Map<String, Object> all = admin();
        all.put(METRICS_PUSH, true);
        all.compute(
                AdminClientConfig.CLIENT_ID_CONFIG,
                (key, id) -> id == null ? "splashdam-admin-" + ADMIN_NUMBERS.incrementAndGet() : id + "-admin");
        return all;
    }

    long adminRequestTimeoutMs() {
        return number(admin(), AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, timeoutMs);
    }

    /**
     * Returns the settings of a consumer without a group. It commits nothing, and reports an offset that is out of
     * range instead of resetting it.
     */
    Map<String, Object> consumer(ConsumerRole role, IsolationLevel isolation) {
        Map<String, Object> all = given("consumer.", role.prefix);
        // A fetch must not time out while the broker waits for records.
        addConnectionDefaults(all, number(all, ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 0));
        all.putIfAbsent(
                ConsumerConfig.MAX_POLL_RECORDS_CONFIG, role == ConsumerRole.MAIN ? MAIN_POLL_RECORDS : POLL_RECORDS);
        all.putIfAbsent(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, int32(timeoutMs));
        all.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation.toString().toLowerCase(Locale.ROOT));
        all.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        all.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        all.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        // The consumer protocol (KIP-848) has no client-side assignors, and the consumer does not know the value
        // streams.
        all.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");
        // Buffers refer to the fetched bytes, whereas each array is a copy. The application's code expects arrays.
        Class<?> deserializer = isIntercepted(role) ? ByteArrayDeserializer.class : ByteBufferDeserializer.class;
        all.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, deserializer);
        all.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, deserializer);
        all.remove(ConsumerConfig.GROUP_ID_CONFIG);
        all.remove(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
        return all;
    }

    /** Returns true if the application's code may see and change the records of a consumer. */
    boolean isIntercepted(ConsumerRole role) {
        return isIntercepted(given("consumer.", role.prefix));
    }

    private boolean isIntercepted(Map<String, Object> ofClient) {
        String key = ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG;
        return !clients.isDefault()
                || ConfigDef.parseType(key, ofClient.get(key), ConfigDef.Type.LIST) instanceof List<?> classes
                        && !classes.isEmpty();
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
        Map<String, Object> all = consumer(ConsumerRole.MAIN, isolation);
        long heartbeatMs = number(all, ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, 0);
        all.putIfAbsent(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, int32(Math.max(SESSION_TIMEOUT_MS, 3 * heartbeatMs)));
        long sessionMs = number(all, ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, 0);
        all.putIfAbsent(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, int32(Math.max(1, sessionMs / 4)));
        all.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        all.put(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, instance);
        all.put(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, List.of(assignor.getName()));
        all.putAll(assignorConfig);
        return all;
    }

    /** Returns the settings of a member of a streams group. It is static only if the user has set an instance id. */
    Map<String, Object> streamsMember(IsolationLevel isolation, String group, int number) {
        Map<String, Object> all = consumer(ConsumerRole.MAIN, isolation);
        all.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        instanceId(number).ifPresent(id -> all.put(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, id));
        return all;
    }

    /** Returns the {@code group.instance.id} of a stream thread, if the user has set one. */
    Optional<String> instanceId(int number) {
        return Optional.ofNullable(
                        given("consumer.", ConsumerRole.MAIN.prefix).get(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG))
                .map(id -> id + "-" + number);
    }

    /** Returns the {@code client.rack} of the consumers of source topics. */
    Optional<String> rack() {
        return Optional.ofNullable(given("consumer.", ConsumerRole.MAIN.prefix).get(ConsumerConfig.CLIENT_RACK_CONFIG))
                .map(String::valueOf)
                .filter(rack -> !rack.isEmpty());
    }

    /**
     * Returns the isolation level of the sources. At-least-once processing may choose {@code isolation.level}. The
     * default is that of the embedded log, except in the artifact that replaces Kafka Streams.
     */
    IsolationLevel isolation(ConsumerRole role, ProcessingGuarantee guarantee) {
        Object chosen = given("consumer.", role.prefix).get(ConsumerConfig.ISOLATION_LEVEL_CONFIG);
        boolean isCommittedOnly = guarantee == ProcessingGuarantee.EXACTLY_ONCE
                || (chosen == null
                        ? !Profile.isKafkaStreams()
                        : chosen.toString().equalsIgnoreCase("read_committed"));
        return isCommittedOnly ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED;
    }

    Map<String, Object> producer() {
        Map<String, Object> all = given("producer.");
        addConnectionDefaults(all, 0);
        all.putIfAbsent(ProducerConfig.LINGER_MS_CONFIG, LINGER_MS);
        // A smaller buffer must still have room for a batch for each partition.
        if (number(all, ProducerConfig.BUFFER_MEMORY_CONFIG, DEFAULT_BUFFER_BYTES) >= DEFAULT_BUFFER_BYTES) {
            all.putIfAbsent(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
        }
        all.putIfAbsent(ProducerConfig.MAX_BLOCK_MS_CONFIG, timeoutMs);
        long attemptMs = number(all, ProducerConfig.LINGER_MS_CONFIG, 0)
                + number(all, ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, 0);
        all.putIfAbsent(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, int32(Math.max(timeoutMs, attemptMs)));
        all.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        all.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        all.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        return all;
    }

    /** Returns true if the application's code may see and change the records of a producer. */
    boolean isProducerIntercepted() {
        return isIntercepted(given("producer."));
    }

    boolean hasOwnPartitioner() {
        Map<String, Object> all = given("producer.");
        return all.containsKey(ProducerConfig.PARTITIONER_CLASS_CONFIG)
                || Boolean.parseBoolean(String.valueOf(all.get(ProducerConfig.PARTITIONER_IGNORE_KEYS_CONFIG))
                        .trim());
    }

    /** Returns true if the producer compresses its batches. */
    boolean isCompressing() {
        return !"none".equals(given("producer.").getOrDefault(ProducerConfig.COMPRESSION_TYPE_CONFIG, "none"));
    }

    /** Returns true if the user has chosen how the producer compresses, which may be not at all. */
    boolean hasCompressionType() {
        return given("producer.").containsKey(ProducerConfig.COMPRESSION_TYPE_CONFIG);
    }

    /** Returns the producer's {@code max.request.size}. */
    int maxRequestBytes() {
        return int32(number(given("producer."), ProducerConfig.MAX_REQUEST_SIZE_CONFIG, DEFAULT_MAX_REQUEST_BYTES));
    }

    Map<String, Object> producer(String transactionalId) {
        Map<String, Object> all = producer();
        all.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId);
        all.put(ProducerConfig.ACKS_CONFIG, "all");
        all.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        return all;
    }

    /**
     * Returns the settings of a producer that uses gzip, the only codec that all clients read without a further package
     * (docs/internals/design/exchange.md).
     */
    Map<String, Object> compressingProducer(String transactionalId) {
        Map<String, Object> all = producer(transactionalId);
        all.putIfAbsent(ProducerConfig.COMPRESSION_TYPE_CONFIG, "gzip");
        all.putIfAbsent("compression.gzip.level", 1);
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

    /** Returns {@code transaction.timeout.ms} of a group member's producer. */
    long transactionTimeoutMs() {
        return transactionTimeoutMs(TRANSACTION_TIMEOUT_MS);
    }

    long transactionTimeoutMs(long defaultMs) {
        String key = ProducerConfig.TRANSACTION_TIMEOUT_CONFIG;
        return NumericSetting.number(key, given("producer.").get(key), defaultMs);
    }

    /**
     * Returns the settings that apply to all clients, overridden by those with the given prefixes. Later prefixes
     * override earlier ones.
     */
    private Map<String, Object> given(String... prefixes) {
        Map<String, Object> all = new HashMap<>();
        userSettings.forEach((key, value) -> {
            if (PREFIXES.stream().noneMatch(key::startsWith)) {
                all.put(key, value);
            }
        });
        all.put("bootstrap.servers", bootstrap);
        for (String prefix : prefixes) {
            userSettings.forEach((key, value) -> {
                if (key.startsWith(prefix) && !IGNORED.contains(key)) {
                    all.put(key.substring(prefix.length()), value);
                }
            });
        }
        return all;
    }

    /** @param brokerWaitMs how long a broker may hold a request on purpose */
    private void addConnectionDefaults(Map<String, Object> all, long brokerWaitMs) {
        all.putIfAbsent("request.timeout.ms", int32(Math.min(MAX_REQUEST_TIMEOUT_MS, timeoutMs - 500) + brokerWaitMs));
        all.putIfAbsent("socket.connection.setup.timeout.ms", CONNECT_TIMEOUT_MS);
    }

    private static long number(Map<String, ?> all, String key, long byDefault) {
        return NumericSetting.number(key, all.get(key), byDefault);
    }

    private static int int32(long value) {
        return (int) Math.min(Integer.MAX_VALUE, value);
    }
}
