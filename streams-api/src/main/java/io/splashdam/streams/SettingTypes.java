package io.splashdam.streams;

import io.splashdam.engine.app.Artifact;
import io.splashdam.streams.errors.DefaultProductionExceptionHandler;
import io.splashdam.streams.errors.LogAndFailExceptionHandler;
import io.splashdam.streams.errors.LogAndFailProcessingExceptionHandler;
import io.splashdam.streams.processor.FailOnInvalidTimestamp;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import io.splashdam.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.jspecify.annotations.Nullable;

/**
 * Defines the types and defaults of Kafka Streams' settings. The values are checked when an application is created.
 */
final class SettingTypes {
    private final ConfigDef all = new ConfigDef();

    private SettingTypes() {
        define("acceptable.recovery.lag", Type.LONG, 10000L);
        define("allow.os.group.write.access", Type.BOOLEAN, false);
        define("application.id", Type.STRING, ConfigDef.NO_DEFAULT_VALUE);
        define("application.server", Type.STRING, "");
        define("bootstrap.servers", Type.LIST, ConfigDef.NO_DEFAULT_VALUE);
        define("buffered.records.per.partition", Type.INT, 1000);
        define("built.in.metrics.version", Type.STRING, "latest");
        define("cache.max.bytes.buffering", Type.LONG, 10485760L);
        define("client.id", Type.STRING, "");
        define("commit.interval.ms", Type.LONG, Artifact.DEFAULTS.commitIntervalMs());
        define("config.providers", Type.LIST, "");
        define("connections.max.idle.ms", Type.LONG, 540000L);
        define("default.client.supplier", Type.CLASS, DefaultKafkaClientSupplier.class);
        define("default.deserialization.exception.handler", Type.CLASS, LogAndFailExceptionHandler.class);
        define("default.dsl.store", Type.STRING, "rocksDB");
        define("default.interactive.query.isolation.level", Type.STRING, "READ_UNCOMMITTED");
        define("default.key.serde", Type.CLASS, null);
        define("default.list.key.serde.inner", Type.CLASS, null);
        define("default.list.key.serde.type", Type.CLASS, null);
        define("default.list.value.serde.inner", Type.CLASS, null);
        define("default.list.value.serde.type", Type.CLASS, null);
        define("default.production.exception.handler", Type.CLASS, DefaultProductionExceptionHandler.class);
        define("default.timestamp.extractor", Type.CLASS, FailOnInvalidTimestamp.class);
        define("default.value.serde", Type.CLASS, null);
        define("deserialization.exception.handler", Type.CLASS, LogAndFailExceptionHandler.class);
        define("dsl.store.format", Type.STRING, "DEFAULT");
        define("dsl.store.suppliers.class", Type.CLASS, BuiltInDslStoreSuppliers.RocksDBDslStoreSuppliers.class);
        define("enable.metrics.push", Type.BOOLEAN, true);
        define("enable.transactional.statestores", Type.BOOLEAN, false);
        define("ensure.explicit.internal.resource.naming", Type.BOOLEAN, false);
        define("errors.dead.letter.queue.topic.name", Type.STRING, null);
        define("group.protocol", Type.STRING, "classic");
        define("log.summary.interval.ms", Type.LONG, 120000L);
        define("max.task.idle.ms", Type.LONG, 0L);
        define("max.warmup.replicas", Type.INT, 2);
        define("metadata.cluster.check.enable", Type.BOOLEAN, true);
        define("metadata.max.age.ms", Type.LONG, 300000L);
        define("metadata.recovery.rebootstrap.trigger.ms", Type.LONG, 300000L);
        define("metadata.recovery.strategy", Type.STRING, "rebootstrap");
        define("metric.reporters", Type.LIST, "org.apache.kafka.common.metrics.JmxReporter");
        define("metrics.num.samples", Type.INT, 2);
        define("metrics.recording.level", Type.STRING, "INFO");
        define("metrics.sample.window.ms", Type.LONG, 30000L);
        define("num.standby.replicas", Type.INT, 0);
        define("num.stream.threads", Type.INT, 1);
        define("poll.ms", Type.LONG, 100L);
        define("probing.rebalance.interval.ms", Type.LONG, 600000L);
        define("processing.exception.handler", Type.CLASS, LogAndFailProcessingExceptionHandler.class);
        define("processing.exception.handler.global.enabled", Type.BOOLEAN, false);
        define("processing.guarantee", Type.STRING, Artifact.DEFAULTS.guarantee());
        define("processor.wrapper.class", Type.CLASS, null);
        define("production.exception.handler", Type.CLASS, DefaultProductionExceptionHandler.class);
        define("rack.aware.assignment.non_overlap_cost", Type.INT, null);
        define("rack.aware.assignment.strategy", Type.STRING, "none");
        define("rack.aware.assignment.tags", Type.LIST, "");
        define("rack.aware.assignment.traffic_cost", Type.INT, null);
        define("receive.buffer.bytes", Type.INT, 32768);
        define("reconnect.backoff.max.ms", Type.LONG, 1000L);
        define("reconnect.backoff.ms", Type.LONG, 50L);
        define("repartition.purge.interval.ms", Type.LONG, 30000L);
        define("replication.factor", Type.INT, -1);
        define("request.timeout.ms", Type.INT, 40000);
        define("retry.backoff.ms", Type.LONG, 100L);
        define("rocksdb.config.setter", Type.CLASS, null);
        define("security.protocol", Type.STRING, "PLAINTEXT");
        define("send.buffer.bytes", Type.INT, 131072);
        define("state.cleanup.delay.ms", Type.LONG, 600000L);
        define("state.cleanup.dir.max.age.ms", Type.LONG, -1L);
        define("state.dir", Type.STRING, AppConfig.of("any").stateDir().toString());
        define("statestore.cache.max.bytes", Type.LONG, Artifact.DEFAULTS.cacheBytes());
        define("statestore.uncommitted.max.bytes", Type.LONG, 67108864L);
        define("task.assignor.class", Type.STRING, null);
        define("task.timeout.ms", Type.LONG, 300000L);
        define("topology.description.push.enabled", Type.BOOLEAN, true);
        define("topology.optimization", Type.STRING, "none");
        define("upgrade.from", Type.STRING, null);
        define("window.size.ms", Type.LONG, null);
        define("windowed.inner.class.serde", Type.STRING, null);
        define("windowstore.changelog.additional.retention.ms", Type.LONG, 86400000L);
    }

    static ConfigDef create() {
        return new SettingTypes().all;
    }

    private void define(String name, Type type, @Nullable Object defaultValue) {
        all.define(name, type, defaultValue, ConfigDef.Importance.MEDIUM, "See docs/from-kafka-streams.md.");
    }
}
