package io.splashdam.streams.engine.settings;

import static org.apache.kafka.common.config.ConfigDef.Range.atLeast;

import io.splashdam.broker.config.NearestKey;
import io.splashdam.state.rocksdb.RocksMemory;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.errors.DefaultProductionExceptionHandler;
import io.splashdam.streams.errors.LogAndFailExceptionHandler;
import io.splashdam.streams.errors.LogAndFailProcessingExceptionHandler;
import io.splashdam.streams.processor.FailOnInvalidTimestamp;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import io.splashdam.streams.processor.internals.NoOpProcessorWrapper;
import io.splashdam.streams.state.BuiltInDslStoreSuppliers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidList;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.config.ConfigDef.Validator;
import org.jspecify.annotations.Nullable;

/**
 * Defines each setting of an application: its name, type, default and valid values. The README of the module describes
 * Splashdam's own. Thread-safe.
 */
public final class SettingDefinitions {
    /** An unknown name is treated as a typing error if its edit distance to a known one is below this limit. */
    private static final int MISTYPED_BELOW = 5;

    private static final Validator UPGRADE_VERSIONS = ValidString.in(
            null, "2.4", "2.5", "2.6", "2.7", "2.8", "3.0", "3.1", "3.2", "3.3", "3.4", "3.5", "3.6", "3.7", "3.8",
            "3.9", "4.0", "4.1", "4.2", "4.3");

    private static final SettingDefinitions OWN = new SettingDefinitions().own();
    private static final SettingDefinitions OF_KAFKA_STREAMS = new SettingDefinitions().ofKafkaStreams();
    private static final SettingDefinitions OF_CLIENTS = new SettingDefinitions().ofClientsAndSerdes();
    private static final SettingDefinitions WITHOUT_EFFECT = new SettingDefinitions().withoutEffect();

    private final ConfigDef keys = new ConfigDef();

    private SettingDefinitions() {}

    private SettingDefinitions own() {
        define("cluster.timeout.ms", Type.LONG, null);
        define("commit.idle.interval.ms", Type.LONG, -1L, atLeast(-1));
        define("commit.max.bytes", Type.LONG, 4L << 20, atLeast(1));
        define("create.missing.topics", Type.BOOLEAN, false);
        define("exchange", Type.STRING, null, ValidString.in(null, "local", "topic"));
        define("state.flush.interval.ms", Type.LONG, 30_000L, atLeast(1));
        define("state.memory", Type.LONG, RocksMemory.DEFAULT_BYTES, atLeast(1 << 20));
        define("state.server.login.required", Type.BOOLEAN, true);
        return this;
    }

    private SettingDefinitions ofKafkaStreams() {
        // The other artifact can use an embedded broker.
        boolean needsBrokers = Profile.isKafkaStreams();
        define("acceptable.recovery.lag", Type.LONG, 10000L, atLeast(0));
        define("application.id", Type.STRING, ConfigDef.NO_DEFAULT_VALUE);
        define("application.server", Type.STRING, "", SettingRules::checkEndpoint);
        define("bootstrap.servers", Type.LIST, needsBrokers ? ConfigDef.NO_DEFAULT_VALUE : "", list(!needsBrokers));
        define("built.in.metrics.version", Type.STRING, "latest", ValidString.in(StreamsConfig.METRICS_LATEST));
        define("cache.max.bytes.buffering", Type.LONG, 10485760L, atLeast(0));
        define("commit.interval.ms", Type.LONG, Profile.ACTIVE.commitIntervalMs(), atLeast(0));
        define("default.client.supplier", Type.CLASS, DefaultKafkaClientSupplier.class);
        define("default.deserialization.exception.handler", Type.CLASS, LogAndFailExceptionHandler.class);
        define("default.dsl.store", Type.STRING, "rocksDB", ValidString.in("rocksDB", "in_memory"));
        define(
                "default.interactive.query.isolation.level",
                Type.STRING,
                "READ_UNCOMMITTED",
                anyCase("READ_UNCOMMITTED", "READ_COMMITTED"));
        define("default.key.serde", Type.CLASS, null);
        define("default.production.exception.handler", Type.CLASS, DefaultProductionExceptionHandler.class);
        define("default.timestamp.extractor", Type.CLASS, FailOnInvalidTimestamp.class);
        define("default.value.serde", Type.CLASS, null);
        define("deserialization.exception.handler", Type.CLASS, LogAndFailExceptionHandler.class);
        define("dsl.store.format", Type.STRING, "DEFAULT", anyCase("DEFAULT", "HEADERS"));
        define("dsl.store.suppliers.class", Type.CLASS, BuiltInDslStoreSuppliers.RocksDBDslStoreSuppliers.class);
        define("enable.transactional.statestores", Type.BOOLEAN, false);
        define("ensure.explicit.internal.resource.naming", Type.BOOLEAN, false);
        define("errors.dead.letter.queue.topic.name", Type.STRING, null);
        define("group.protocol", Type.STRING, "classic", anyCase("CLASSIC", "STREAMS"));
        define("max.task.idle.ms", Type.LONG, 0L);
        define("max.warmup.replicas", Type.INT, 2, atLeast(1));
        define("num.standby.replicas", Type.INT, 0);
        define("num.stream.threads", Type.INT, 1);
        define("probing.rebalance.interval.ms", Type.LONG, 600000L, atLeast(60_000));
        define("processing.exception.handler", Type.CLASS, LogAndFailProcessingExceptionHandler.class);
        define("processing.exception.handler.global.enabled", Type.BOOLEAN, false);
        define(
                "processing.guarantee",
                Type.STRING,
                Profile.ACTIVE.guarantee(),
                ValidString.in("at_least_once", "exactly_once_v2"));
        define("processor.wrapper.class", Type.CLASS, NoOpProcessorWrapper.class);
        define("production.exception.handler", Type.CLASS, DefaultProductionExceptionHandler.class);
        define("rack.aware.assignment.non_overlap_cost", Type.INT, null);
        define(
                "rack.aware.assignment.strategy",
                Type.STRING,
                "none",
                ValidString.in("none", "min_traffic", "balance_subtopology"));
        define(
                "rack.aware.assignment.tags",
                Type.LIST,
                "",
                ConfigDef.ListSize.atMostOfSize(StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE));
        define("rack.aware.assignment.traffic_cost", Type.INT, null);
        define("repartition.purge.interval.ms", Type.LONG, 30000L, atLeast(0));
        define("replication.factor", Type.INT, -1);
        define("rocksdb.config.setter", Type.CLASS, null);
        define(
                "state.dir",
                Type.STRING,
                Path.of(System.getProperty("java.io.tmpdir"), "splashdam-streams")
                        .toString());
        define("statestore.cache.max.bytes", Type.LONG, Profile.ACTIVE.cacheBytes(), atLeast(0));
        define("task.assignor.class", Type.STRING, null);
        define("topology.description.push.enabled", Type.BOOLEAN, true);
        define(
                "topology.optimization",
                Type.STRING,
                "none",
                (name, value) -> SettingRules.optimizations((String) value));
        define("windowstore.changelog.additional.retention.ms", Type.LONG, 86400000L);
        return this;
    }

    private SettingDefinitions ofClientsAndSerdes() {
        define("client.id", Type.STRING, "");
        define("config.providers", Type.LIST, "", list(true));
        define("connections.max.idle.ms", Type.LONG, 540000L);
        define("default.list.key.serde.inner", Type.CLASS, null);
        define("default.list.key.serde.type", Type.CLASS, null);
        define("default.list.value.serde.inner", Type.CLASS, null);
        define("default.list.value.serde.type", Type.CLASS, null);
        define("enable.metrics.push", Type.BOOLEAN, true);
        define("metadata.cluster.check.enable", Type.BOOLEAN, true);
        define("metadata.max.age.ms", Type.LONG, 300000L, atLeast(0));
        define("metadata.recovery.rebootstrap.trigger.ms", Type.LONG, 300000L, atLeast(0));
        define("metadata.recovery.strategy", Type.STRING, "rebootstrap", anyCase("NONE", "REBOOTSTRAP"));
        define("metric.reporters", Type.LIST, "org.apache.kafka.common.metrics.JmxReporter", list(true));
        define("metrics.num.samples", Type.INT, 2, atLeast(1));
        define("metrics.recording.level", Type.STRING, "INFO", ValidString.in("INFO", "DEBUG", "TRACE"));
        define("metrics.sample.window.ms", Type.LONG, 30000L, atLeast(0));
        define("receive.buffer.bytes", Type.INT, 32768, atLeast(-1));
        define("reconnect.backoff.max.ms", Type.LONG, 1000L, atLeast(0));
        define("reconnect.backoff.ms", Type.LONG, 50L, atLeast(0));
        define("request.timeout.ms", Type.INT, 40000, atLeast(0));
        define("retry.backoff.ms", Type.LONG, 100L, atLeast(0));
        define(
                "security.protocol",
                Type.STRING,
                "PLAINTEXT",
                anyCase("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"));
        define("send.buffer.bytes", Type.INT, 131072, atLeast(-1));
        define("window.size.ms", Type.LONG, null);
        define("windowed.inner.class.serde", Type.STRING, null);
        return this;
    }

    private SettingDefinitions withoutEffect() {
        define("allow.os.group.write.access", Type.BOOLEAN, false);
        define("buffered.records.per.partition", Type.INT, 1000);
        define("log.summary.interval.ms", Type.LONG, 120000L);
        define("poll.ms", Type.LONG, 100L);
        define("state.cleanup.delay.ms", Type.LONG, 600000L);
        define("state.cleanup.dir.max.age.ms", Type.LONG, -1L);
        define("statestore.uncommitted.max.bytes", Type.LONG, 67108864L, atLeast(-1));
        define("task.timeout.ms", Type.LONG, 300000L, atLeast(0));
        define("upgrade.from", Type.STRING, null, UPGRADE_VERSIONS);
        return this;
    }

    /** Returns the definitions of {@link StreamsConfig}. The replacement of Kafka Streams has only those of the original. */
    public static ConfigDef ofProfile() {
        return Profile.isKafkaStreams()
                ? join(OF_KAFKA_STREAMS, OF_CLIENTS, WITHOUT_EFFECT)
                : join(OF_KAFKA_STREAMS, OF_CLIENTS, WITHOUT_EFFECT, OWN);
    }

    /** Returns the values of Splashdam's own settings. Both artifacts have them. */
    static Map<String, Object> ownValues(Map<String, Object> given) {
        return join(OWN).parse(given);
    }

    private static ConfigDef join(SettingDefinitions... groups) {
        ConfigDef all = new OwnSpellings(name -> !Profile.isKafkaStreams() || OWN.has(name));
        for (SettingDefinitions group : groups) {
            group.keys.configKeys().values().forEach(all::define);
        }
        return all;
    }

    /** Returns those of the names whose settings have no effect. */
    static List<String> withoutEffect(Set<String> given) {
        return given.stream().filter(WITHOUT_EFFECT::has).sorted().toList();
    }

    /**
     * Returns a message for each name that looks misspelled. Other unknown names are for Kafka's clients, or the
     * application's own.
     */
    static List<String> misspelled(Set<String> given) {
        // The clients have many similar names, so that their settings are no candidates.
        Set<String> candidates = new HashSet<>(OF_KAFKA_STREAMS.keys.names());
        candidates.addAll(OWN.keys.names());
        candidates.add(AppSettings.OFFSET_RESET);
        List<String> messages = new ArrayList<>();
        for (String name : given) {
            boolean isKnown = candidates.contains(name)
                    || OF_CLIENTS.has(name)
                    || WITHOUT_EFFECT.has(name)
                    || name.startsWith(StreamsConfig.TOPIC_PREFIX);
            String nearest =
                    isKnown ? null : NearestKey.find(name, candidates, Math.min(MISTYPED_BELOW, name.length() / 3));
            if (nearest != null) {
                messages.add(name + " is not a setting; did you mean " + nearest + "?");
            }
        }
        return messages;
    }

    private boolean has(String name) {
        return keys.names().contains(name);
    }

    private void define(String name, Type type, @Nullable Object defaultValue) {
        define(name, type, defaultValue, null);
    }

    private void define(String name, Type type, @Nullable Object defaultValue, @Nullable Validator validator) {
        keys.define(name, type, defaultValue, validator, ConfigDef.Importance.MEDIUM, "See docs/compatibility.md.");
    }

    private static Validator anyCase(String... values) {
        return ConfigDef.CaseInsensitiveValidString.in(values);
    }

    private static Validator list(boolean mayBeEmpty) {
        try {
            return ValidList.anyNonDuplicateValues(mayBeEmpty, false);
        } catch (NoSuchMethodError e) {
            // Quarkus 3.33 chooses kafka-clients 4.1, which does not check lists.
            return (name, value) -> {};
        }
    }
}
