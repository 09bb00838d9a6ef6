package io.splashdam.streams.engine.settings;

import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.kafka.ClientConfigs;
import io.splashdam.streams.engine.topology.Profile;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the settings whose validity depends on their syntax or on other settings. The rules are Kafka Streams'. */
public final class SettingRules {
    private static final Logger log = LoggerFactory.getLogger(SettingRules.class);
    private static final Set<String> OPTIMIZATIONS = Set.of(
            StreamsConfig.REUSE_KTABLE_SOURCE_TOPICS,
            StreamsConfig.MERGE_REPARTITION_TOPICS,
            StreamsConfig.SINGLE_STORE_SELF_JOIN);
    private static final String TRANSACTION_TIMEOUT = "producer.transaction.timeout.ms";

    private SettingRules() {}

    /** Throws a {@link ConfigException} if the settings contradict each other. */
    public static void check(StreamsConfig config) {
        checkTags(config.getClientTags(), config.getList(StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG));
        // The engine does not need this rule, because it commits before a transaction times out.
        if (Profile.isKafkaStreams()
                && StreamsConfig.EXACTLY_ONCE_V2.equals(config.getString(StreamsConfig.PROCESSING_GUARANTEE_CONFIG))) {
            checkTransactionTimeout(config);
        }
        if (config.getBoolean(StreamsConfig.ENABLE_METRICS_PUSH_CONFIG)) {
            checkMetricsPush(config.originals());
        }
    }

    /**
     * Logs the settings that only take effect while a topology is built, if it was built without them.
     *
     * @param optimizations those that the builder has applied
     * @param ofBuilder the settings of the builder, if it had any
     */
    public static void warnOfUnusedByBuilder(
            StreamsConfig config, Set<String> optimizations, @Nullable AbstractConfig ofBuilder) {
        String key = StreamsConfig.TOPOLOGY_OPTIMIZATION_CONFIG;
        if (config.originals().containsKey(key)
                && !optimizations(config.getString(key)).equals(optimizations)) {
            log.warn("{}: {}: no effect, unless it is passed to StreamsBuilder.build", config.applicationId(), key);
        }
        key = StreamsConfig.PROCESSOR_WRAPPER_CLASS_CONFIG;
        if (config.originals().containsKey(key)
                && (ofBuilder == null || !ofBuilder.getClass(key).equals(config.getClass(key)))) {
            log.warn("{}: {}: no effect, unless the builder gets it in a TopologyConfig", config.applicationId(), key);
        }
    }

    /** Implements {@link StreamsConfig#verifyTopologyOptimizationConfigs}. */
    public static Set<String> optimizations(String text) {
        Set<String> chosen = new HashSet<>(List.of(text.split("\\s*,\\s*")));
        if (text.equals(StreamsConfig.OPTIMIZE)) {
            return new HashSet<>(OPTIMIZATIONS);
        }
        if (text.equals(StreamsConfig.NO_OPTIMIZATION)) {
            return new HashSet<>();
        }
        if (!OPTIMIZATIONS.containsAll(chosen)) {
            throw new ConfigException(
                    StreamsConfig.TOPOLOGY_OPTIMIZATION_CONFIG,
                    text,
                    "expected none, all, or some of " + new TreeSet<>(OPTIMIZATIONS));
        }
        return chosen;
    }

    static void checkEndpoint(String name, @Nullable Object value) {
        if (!(value instanceof String endpoint) || !(endpoint.isBlank() || hasHostAndPort(endpoint))) {
            throw new ConfigException(name, value, "expected host:port or protocol://host:port");
        }
    }

    private static boolean hasHostAndPort(String endpoint) {
        try {
            return Utils.getHost(endpoint) != null && Utils.getPort(endpoint) != null;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static void checkTags(Map<String, String> tags, List<String> used) {
        if (tags.size() > StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE) {
            throw new ConfigException("There are " + tags.size() + " client.tag.* settings; keep at most "
                    + StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE);
        }
        if (!tags.keySet().containsAll(used)) {
            throw new ConfigException(
                    StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG,
                    used,
                    "each tag needs a value; set client.tag.<tag>");
        }
        tags.forEach((key, value) -> {
            checkTagPart(key, "key", key, StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_KEY_LENGTH);
            checkTagPart(key, "value", value, StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_VALUE_LENGTH);
        });
    }

    private static void checkTagPart(String key, String part, String text, int maxLength) {
        if (text.isBlank() || text.length() > maxLength) {
            throw new ConfigException(
                    StreamsConfig.CLIENT_TAG_PREFIX + key,
                    text,
                    "expected a tag " + part + " of 1 to " + maxLength + " characters");
        }
    }

    private static void checkTransactionTimeout(StreamsConfig config) {
        Object given = config.originals().getOrDefault(TRANSACTION_TIMEOUT, ClientConfigs.TRANSACTION_TIMEOUT_MS);
        long intervalMs = config.getLong(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG);
        if (ConfigDef.parseType(TRANSACTION_TIMEOUT, given, ConfigDef.Type.INT) instanceof Integer timeoutMs
                && timeoutMs < intervalMs) {
            throw new IllegalArgumentException(
                    "Transactions would time out after " + timeoutMs + " ms, before their commit after " + intervalMs
                            + " ms. Lower commit.interval.ms, or raise " + TRANSACTION_TIMEOUT + ".");
        }
    }

    /** The application's metrics are pushed by its main consumers and its admin client. */
    private static void checkMetricsPush(Map<String, Object> given) {
        String push = StreamsConfig.ENABLE_METRICS_PUSH_CONFIG;
        List<String> keys =
                List.of(StreamsConfig.MAIN_CONSUMER_PREFIX + push, StreamsConfig.ADMIN_CLIENT_PREFIX + push);
        for (String key :
                keys.stream().anyMatch(given::containsKey) ? keys : List.of(StreamsConfig.CONSUMER_PREFIX + push)) {
            if (String.valueOf(given.get(key)).equalsIgnoreCase("false")) {
                throw new ConfigException(key, false, "it contradicts " + push + "=true; set both to the same value");
            }
        }
    }
}
