package io.splashdam.streams;

import static org.apache.kafka.common.config.ConfigDef.Range.atLeast;

import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.errors.DefaultProductionExceptionHandler;
import io.splashdam.streams.errors.LogAndFailExceptionHandler;
import io.splashdam.streams.errors.LogAndFailProcessingExceptionHandler;
import io.splashdam.streams.processor.FailOnInvalidTimestamp;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import io.splashdam.streams.processor.internals.NoOpProcessorWrapper;
import io.splashdam.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidList;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.config.ConfigDef.Validator;
import org.jspecify.annotations.Nullable;

/** Defines the types, defaults and valid values of Kafka Streams' settings. */
final class SettingTypes {
    private static final Validator UPGRADE_VERSIONS = ValidString.in(
            null, "2.4", "2.5", "2.6", "2.7", "2.8", "3.0", "3.1", "3.2", "3.3", "3.4", "3.5", "3.6", "3.7", "3.8",
            "3.9", "4.0", "4.1", "4.2", "4.3");

    private final ConfigDef all = new ConfigDef();

    private SettingTypes() {
        define("acceptable.recovery.lag", Type.LONG, 10000L, atLeast(0));
        define("allow.os.group.write.access", Type.BOOLEAN, false);
        define("application.id", Type.STRING, ConfigDef.NO_DEFAULT_VALUE);
        define("application.server", Type.STRING, "", SettingRules::checkEndpoint);
        define("bootstrap.servers", Type.LIST, ConfigDef.NO_DEFAULT_VALUE, list(false));
        define("buffered.records.per.partition", Type.INT, 1000);
        define("built.in.metrics.version", Type.STRING, "latest", ValidString.in(SettingNames.METRICS_LATEST));
        define("cache.max.bytes.buffering", Type.LONG, 10485760L, atLeast(0));
        define("client.id", Type.STRING, "");
        define("commit.interval.ms", Type.LONG, Profile.ACTIVE.commitIntervalMs(), atLeast(0));
        define("config.providers", Type.LIST, "", list(true));
        define("connections.max.idle.ms", Type.LONG, 540000L);
        define("default.client.supplier", Type.CLASS, DefaultKafkaClientSupplier.class);
        define("default.deserialization.exception.handler", Type.CLASS, LogAndFailExceptionHandler.class);
        define("default.dsl.store", Type.STRING, "rocksDB", ValidString.in("rocksDB", "in_memory"));
        define(
                "default.interactive.query.isolation.level",
                Type.STRING,
                "READ_UNCOMMITTED",
                anyCase("READ_UNCOMMITTED", "READ_COMMITTED"));
        define("default.key.serde", Type.CLASS, null);
        define("default.list.key.serde.inner", Type.CLASS, null);
        define("default.list.key.serde.type", Type.CLASS, null);
        define("default.list.value.serde.inner", Type.CLASS, null);
        define("default.list.value.serde.type", Type.CLASS, null);
        define("default.production.exception.handler", Type.CLASS, DefaultProductionExceptionHandler.class);
        define("default.timestamp.extractor", Type.CLASS, FailOnInvalidTimestamp.class);
        define("default.value.serde", Type.CLASS, null);
        define("deserialization.exception.handler", Type.CLASS, LogAndFailExceptionHandler.class);
        define("dsl.store.format", Type.STRING, "DEFAULT", anyCase("DEFAULT", "HEADERS"));
        define("dsl.store.suppliers.class", Type.CLASS, BuiltInDslStoreSuppliers.RocksDBDslStoreSuppliers.class);
        define("enable.metrics.push", Type.BOOLEAN, true);
        define("enable.transactional.statestores", Type.BOOLEAN, false);
        define("ensure.explicit.internal.resource.naming", Type.BOOLEAN, false);
        define("errors.dead.letter.queue.topic.name", Type.STRING, null);
        define("group.protocol", Type.STRING, "classic", anyCase("CLASSIC", "STREAMS"));
        define("log.summary.interval.ms", Type.LONG, 120000L);
        define("max.task.idle.ms", Type.LONG, 0L);
        define("max.warmup.replicas", Type.INT, 2, atLeast(1));
        define("metadata.cluster.check.enable", Type.BOOLEAN, true);
        define("metadata.max.age.ms", Type.LONG, 300000L, atLeast(0));
        define("metadata.recovery.rebootstrap.trigger.ms", Type.LONG, 300000L, atLeast(0));
        define("metadata.recovery.strategy", Type.STRING, "rebootstrap", anyCase("NONE", "REBOOTSTRAP"));
        define("metric.reporters", Type.LIST, "org.apache.kafka.common.metrics.JmxReporter", list(true));
        define("metrics.num.samples", Type.INT, 2, atLeast(1));
        define("metrics.recording.level", Type.STRING, "INFO", ValidString.in("INFO", "DEBUG", "TRACE"));
        define("metrics.sample.window.ms", Type.LONG, 30000L, atLeast(0));
        define("num.standby.replicas", Type.INT, 0);
        define("num.stream.threads", Type.INT, 1);
        define("poll.ms", Type.LONG, 100L);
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
                ConfigDef.ListSize.atMostOfSize(SettingNames.MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE));
        define("rack.aware.assignment.traffic_cost", Type.INT, null);
        define("receive.buffer.bytes", Type.INT, 32768, atLeast(-1));
        define("reconnect.backoff.max.ms", Type.LONG, 1000L, atLeast(0));
        define("reconnect.backoff.ms", Type.LONG, 50L, atLeast(0));
        define("repartition.purge.interval.ms", Type.LONG, 30000L, atLeast(0));
        define("replication.factor", Type.INT, -1);
        define("request.timeout.ms", Type.INT, 40000, atLeast(0));
        define("retry.backoff.ms", Type.LONG, 100L, atLeast(0));
        define("rocksdb.config.setter", Type.CLASS, null);
        define(
                "security.protocol",
                Type.STRING,
                "PLAINTEXT",
                anyCase("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"));
        define("send.buffer.bytes", Type.INT, 131072, atLeast(-1));
        define("state.cleanup.delay.ms", Type.LONG, 600000L);
        define("state.cleanup.dir.max.age.ms", Type.LONG, -1L);
        define("state.dir", Type.STRING, AppConfig.of("any").stateDir().toString());
        define("statestore.cache.max.bytes", Type.LONG, Profile.ACTIVE.cacheBytes(), atLeast(0));
        define("statestore.uncommitted.max.bytes", Type.LONG, 67108864L, atLeast(-1));
        define("task.assignor.class", Type.STRING, null);
        define("task.timeout.ms", Type.LONG, 300000L, atLeast(0));
        define("topology.description.push.enabled", Type.BOOLEAN, true);
        define(
                "topology.optimization",
                Type.STRING,
                "none",
                (name, value) -> SettingRules.optimizations((String) value));
        define("upgrade.from", Type.STRING, null, UPGRADE_VERSIONS);
        define("window.size.ms", Type.LONG, null);
        define("windowed.inner.class.serde", Type.STRING, null);
        define("windowstore.changelog.additional.retention.ms", Type.LONG, 86400000L);
    }

    static ConfigDef create() {
        return new SettingTypes().all;
    }

    private void define(String name, Type type, @Nullable Object defaultValue) {
        define(name, type, defaultValue, null);
    }

    private void define(String name, Type type, @Nullable Object defaultValue, @Nullable Validator validator) {
        all.define(name, type, defaultValue, validator, ConfigDef.Importance.MEDIUM, "See docs/compatibility.md.");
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
