package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.log.LogClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * Derives the settings of Kafka's clients from a {@link StreamsConfig} by the rules of Kafka Streams. They are for
 * clients that an application creates itself; {@link ClientSettings} has those of the engine's clients. Immutable.
 */
public final class ClientConfigs {
    /** The default of {@code transaction.timeout.ms} with exactly-once processing. */
    public static final int TRANSACTION_TIMEOUT_MS = LogClient.TRANSACTION_TIMEOUT_MS;

    private static final int MAX_IN_FLIGHT_REQUESTS = 5;
    private static final Map<String, Object> FIXED_FOR_CONSUMERS =
            Map.of("enable.auto.commit", "false", "group.protocol", "classic", "allow.auto.create.topics", "false");

    /** The settings of the application that Kafka Streams passes to the assignor of its main consumers. */
    private static final List<String> OF_ASSIGNOR = List.of(
            "upgrade.from",
            "replication.factor",
            "application.server",
            "num.standby.replicas",
            "acceptable.recovery.lag",
            "max.warmup.replicas",
            "probing.rebalance.interval.ms",
            "windowstore.changelog.additional.retention.ms",
            "rack.aware.assignment.non_overlap_cost",
            "rack.aware.assignment.strategy",
            "rack.aware.assignment.tags",
            "rack.aware.assignment.traffic_cost",
            "task.assignor.class");

    private final StreamsConfig config;
    private final boolean isExactlyOnce;

    /** Creates the settings of an application's clients. */
    public ClientConfigs(StreamsConfig config) {
        this.config = config;
        this.isExactlyOnce =
                StreamsConfig.EXACTLY_ONCE_V2.equals(config.getString(StreamsConfig.PROCESSING_GUARANTEE_CONFIG));
    }

    /** Returns the settings of a member of a group. */
    public Map<String, Object> mainConsumer(String groupId, String clientId, int threadIndex) {
        Map<String, Object> all = consumer(StreamsConfig.MAIN_CONSUMER_PREFIX, clientId);
        all.put(StreamsConfig.APPLICATION_ID_CONFIG, groupId);
        all.put(ConsumerConfig.GROUP_ID_CONFIG, groupId);
        all.computeIfPresent(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, (key, id) -> id + "-" + threadIndex);
        Map<String, ?> values = config.values();
        OF_ASSIGNOR.forEach(key -> all.put(key, values.get(key)));
        all.putAll(config.originalsWithPrefix(StreamsConfig.TOPIC_PREFIX, false));
        return all;
    }

    /** Returns the settings of a consumer that has no group, and whose own settings have a prefix. */
    public Map<String, Object> consumerWithoutGroup(String prefix, String clientId) {
        Map<String, Object> all = consumer(prefix, clientId);
        all.remove(ConsumerConfig.GROUP_ID_CONFIG);
        all.remove(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
        all.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        return all;
    }

    private Map<String, Object> consumer(String prefix, String clientId) {
        Map<String, Object> all = given(ConsumerConfig.configNames(), StreamsConfig.CONSUMER_PREFIX);
        all.putIfAbsent(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, "1000");
        all.putIfAbsent(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        if (isExactlyOnce) {
            all.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
            all.putIfAbsent("internal.throw.on.fetch.stable.offset.unsupported", true);
        }
        all.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, config.originals().get(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG));
        all.putAll(config.originalsWithPrefix(prefix));
        all.putAll(FIXED_FOR_CONSUMERS);
        return finished(all, clientId);
    }

    /**
     * Returns the settings of a producer.
     *
     * @throws ConfigException if exactly-once processing is combined with too many requests in flight
     */
    public Map<String, Object> producer(String clientId) {
        Map<String, Object> all = given(ProducerConfig.configNames(), StreamsConfig.PRODUCER_PREFIX);
        all.putIfAbsent(ProducerConfig.LINGER_MS_CONFIG, "100");
        if (isExactlyOnce) {
            String key = ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
            if (ConfigDef.parseType(key, all.get(key), ConfigDef.Type.INT) instanceof Integer count
                    && count > MAX_IN_FLIGHT_REQUESTS) {
                throw new ConfigException(
                        key, count, "exactly_once_v2 allows at most " + MAX_IN_FLIGHT_REQUESTS + "; lower it");
            }
            all.putIfAbsent(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Integer.MAX_VALUE);
            all.putIfAbsent(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TRANSACTION_TIMEOUT_MS);
            all.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
            all.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        }
        all.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, config.originals().get(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG));
        return finished(all, clientId);
    }

    /** Returns the settings of an admin client. */
    public Map<String, Object> admin(String clientId) {
        Map<String, Object> all = given(AdminClientConfig.configNames(), StreamsConfig.ADMIN_CLIENT_PREFIX);
        all.putIfAbsent(StreamsConfig.ENABLE_METRICS_PUSH_CONFIG, true);
        return finished(all, clientId);
    }

    /** Returns the application's own settings and those of one kind of client. */
    private Map<String, Object> given(Set<String> names, String prefix) {
        Set<String> known = new HashSet<>(config.values().keySet());
        known.addAll(ConsumerConfig.configNames());
        known.addAll(ProducerConfig.configNames());
        known.addAll(AdminClientConfig.configNames());
        Map<String, Object> all = new HashMap<>(config.originals());
        all.keySet().removeIf(key -> !names.contains(key) && (known.contains(key) || hasClientPrefix(key)));
        all.putAll(config.originalsWithPrefix(prefix));
        return all;
    }

    private static boolean hasClientPrefix(String key) {
        return Stream.of(
                        StreamsConfig.CONSUMER_PREFIX, StreamsConfig.PRODUCER_PREFIX, StreamsConfig.ADMIN_CLIENT_PREFIX)
                .anyMatch(key::startsWith);
    }

    private static Map<String, Object> finished(Map<String, Object> all, String clientId) {
        all.put(StreamsConfig.CLIENT_ID_CONFIG, clientId);
        all.put("bootstrap.resolve.timeout.ms", 0L);
        return all;
    }
}
