package io.splashdam.spring;

import io.splashdam.pipeline.internal.command.Program;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.kafka.autoconfigure.KafkaConfigBuilder;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.util.StringUtils;

/**
 * Converts Spring's settings to the keys of a pipeline. The builder's keys take precedence over {@code spring.kafka.*}, except for
 * the address of the cluster, and {@code splashdam.*} takes precedence over both.
 *
 * @param defaults apply unless the builder has the same key
 * @param overrides replace the builder's keys
 */
record PipelineKeys(Map<String, String> defaults, Map<String, String> overrides) {
    private static final String REGISTRY_URL = "schema.registry.url";
    private static final String BOOTSTRAP_SERVERS = "bootstrap.servers";

    /** Returns the keys for the cluster of Spring's clients. The settings of its consumers and producers belong to these alone. */
    static PipelineKeys ofCluster(SplashdamProperties own, KafkaProperties kafka, KafkaConnectionDetails cluster) {
        Map<String, Object> client = KafkaConfigBuilder.of(kafka)
                .admin()
                .withConnectionDetails(cluster)
                .build();
        Map<String, String> defaults = new HashMap<>();
        if (client.remove(SslBundle.class.getName()) instanceof SslBundle bundle) {
            client.putAll(BundleEngineFactory.settingsFor(bundle));
        }
        client.forEach((key, value) -> defaults.put(key, text(value)));
        defaults.keySet().removeIf(key -> key.equals("client.id") || key.startsWith("spring."));

        Map<String, String> overrides = new HashMap<>();
        put(overrides, "bootstrap", defaults.remove(BOOTSTRAP_SERVERS));
        put(overrides, "replication.factor", own.replicationFactor());
        return new PipelineKeys(defaults, withShared(overrides, own));
    }

    /** Returns the keys for a broker that the pipeline opens. */
    static PipelineKeys ofEmbedded(SplashdamProperties own, KafkaProperties kafka) {
        Map<String, String> defaults = new HashMap<>();
        if (kafka.getProperties().containsKey(REGISTRY_URL) || StringUtils.hasText(own.schemaRegistryUrl())) {
            defaults.putAll(kafka.getProperties());
            defaults.keySet().removeIf(key -> !PipelineSettings.isOfRegistry(key));
        } else {
            defaults.put("broker.schemas.listener", "127.0.0.1:0");
        }

        Map<String, String> overrides = new HashMap<>();
        put(overrides, "embedded", own.embedded().directory());
        put(overrides, "listen", own.embedded().port());
        put(overrides, "schemas", own.embedded().schemas());
        own.embedded().properties().forEach((key, value) -> overrides.put("broker." + key, value));
        return new PipelineKeys(defaults, withShared(overrides, own));
    }

    /** Returns the keys for a broker that is a bean of the application. */
    static PipelineKeys ofOpenBroker(SplashdamProperties own) {
        return new PipelineKeys(Map.of(), withShared(new HashMap<>(), own));
    }

    private static Map<String, String> withShared(Map<String, String> keys, SplashdamProperties own) {
        keys.putAll(own.properties());
        put(keys, "num.stream.threads", own.threads());
        put(keys, "state.dir", own.stateDir());
        put(keys, "keep.input", own.keepInput());
        put(keys, REGISTRY_URL, own.schemaRegistryUrl());
        // YAML reads an unquoted off as false.
        put(keys, "console", "false".equals(own.console()) ? "off" : own.console());
        return keys;
    }

    /** An empty value counts as missing, as after <code>${DATA:}</code>. It would mean the working directory. */
    private static void put(Map<String, String> keys, String key, @Nullable Object value) {
        if (value != null && !value.toString().isBlank()) {
            keys.put(key, value.toString());
        }
    }

    private static String text(Object value) {
        return value instanceof Collection<?> list
                ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                : value.toString();
    }

    /** @param main gives the commands their name, and shows which lines of a stack trace are the user's */
    Program applyTo(Program program, Class<?> main) {
        return program.with(main, defaults, overrides);
    }

    /** Leaves out the values, which include passwords. */
    @Override
    public String toString() {
        return "the keys " + defaults.keySet() + " and " + overrides.keySet();
    }
}
