package io.splashdam.streams.engine.plan;

import io.splashdam.broker.config.setting.NumericSetting;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.metrics.AppMetrics;
import io.splashdam.streams.engine.operator.Skips;
import io.splashdam.streams.engine.order.ReplayTimes;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.time.ApplicationClock;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.errors.ExceptionHandlers;
import java.time.Duration;
import java.util.Objects;

/**
 * Holds the application settings that an engine needs.
 *
 * @param taskGroup the name of the sub-topologies that commit together; must be the same in every run of the
 *     application
 * @param exchange how records with new keys reach the tasks that own these keys
 * @param purgeIntervalMs how often processed records of repartition topics and expired ones of changelogs are deleted
 * @param handlers decide what happens to records that cannot be read, processed or written
 * @param cache the heap size for changed and recently used entries of all stores; with 0, tables forward every
 *     update
 * @param maxCommitBytes a commit begins early when its outputs have reached this size
 */
public record EngineConfig(
        String applicationId,
        String taskGroup,
        ProcessingGuarantee guarantee,
        ExchangeMode exchange,
        long purgeIntervalMs,
        DefaultSerdes serdes,
        ExceptionHandlers handlers,
        Skips skips,
        ReplayTimes replayTimes,
        ApplicationClock applicationClock,
        AppMetrics metrics,
        OffsetReset offsetReset,
        CacheSize cache,
        long maxCommitBytes) {

    public static final long DEFAULT_MAX_AHEAD_MS = 3_600_000;
    public static final long DEFAULT_WAITING_BYTES = 32 << 20;
    public static final int DEFAULT_METADATA_BYTES = 4096;

    /** Returns a copy with other exception handlers. */
    public EngineConfig withHandlers(ExceptionHandlers others) {
        return new EngineConfig(
                applicationId,
                taskGroup,
                guarantee,
                exchange,
                purgeIntervalMs,
                serdes,
                others,
                skips,
                replayTimes,
                applicationClock,
                metrics,
                offsetReset,
                cache,
                maxCommitBytes);
    }

    /** Returns a copy with another exchange. */
    public EngineConfig withExchange(ExchangeMode other) {
        return new EngineConfig(
                applicationId,
                taskGroup,
                guarantee,
                other,
                purgeIntervalMs,
                serdes,
                handlers,
                skips,
                replayTimes,
                applicationClock,
                metrics,
                offsetReset,
                cache,
                maxCommitBytes);
    }

    /**
     * Creates the configuration of an application whose sub-topologies all commit together, with exactly-once
     * processing.
     */
    public EngineConfig(
            String applicationId,
            DefaultSerdes serdes,
            OffsetReset offsetReset,
            long maxCacheBytes,
            long maxCommitBytes) {
        this(
                applicationId,
                "0",
                ProcessingGuarantee.EXACTLY_ONCE,
                ExchangeMode.LOCAL,
                Long.MAX_VALUE,
                serdes,
                ExceptionHandlers.failing(),
                Skips.NONE,
                new ReplayTimes(),
                new ApplicationClock(),
                AppMetrics.unreported(true),
                offsetReset,
                CacheSize.fixed(maxCacheBytes),
                maxCommitBytes);
    }

    /** Returns true if tables forward only the last value of each key per commit. */
    public boolean isCaching() {
        return cache.bytes() > 0;
    }

    /** Returns {@code max.task.idle.ms}: how long a task waits for an empty partition. */
    public long maxTaskIdleMs() {
        return number(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG, 0);
    }

    /** Returns {@code processing.order.max.wait.ms}, which is negative if records wait without a limit. */
    public long maxOrderWaitMs() {
        return number("processing.order.max.wait.ms", -1);
    }

    /** Returns {@code timestamp.ahead.max.ms}: a timestamp that is further ahead of the wall clock advances no time. */
    public long maxTimestampAheadMs() {
        return number("timestamp.ahead.max.ms", DEFAULT_MAX_AHEAD_MS);
    }

    /** Returns {@code exchange.buffer.bytes}: the memory of a thread for records that wait for other writers. 0 if it is not set. */
    public long maxWaitingBytes() {
        String key = "exchange.buffer.bytes";
        return NumericSetting.bytes(key, serdes.appConfigs().get(key), 0);
    }

    /** Returns {@code offset.metadata.max.bytes}: what the brokers accept. */
    public int maxMetadataBytes() {
        return (int) number("offset.metadata.max.bytes", DEFAULT_METADATA_BYTES);
    }

    /** Returns {@code windowstore.changelog.additional.retention.ms}. */
    public long additionalWindowRetentionMs() {
        return number(
                StreamsConfig.WINDOW_STORE_CHANGE_LOG_ADDITIONAL_RETENTION_MS_CONFIG,
                Duration.ofDays(1).toMillis());
    }

    /** Returns true with {@code state.changes=warn}. */
    public boolean acceptsLostState() {
        Object value = serdes.appConfigs().get("state.changes");
        return value == null
                ? Profile.isKafkaStreams()
                : value.toString().strip().equals("warn");
    }

    private long number(String key, long byDefault) {
        return NumericSetting.number(key, serdes.appConfigs().get(key), byDefault);
    }

    /** Returns the topic from which a store is restored. */
    public String changelogTopic(StoreSpec store) {
        return changelogTopic(applicationId, store);
    }

    /** Returns the topic from which a store of the given application is restored. */
    public static String changelogTopic(String applicationId, StoreSpec store) {
        return Objects.requireNonNullElseGet(
                store.sourceTopic(), () -> changelogTopic(applicationId, store.storedName()));
    }

    /** Returns the name of the changelog of a store in the given application. */
    public static String changelogTopic(String applicationId, String store) {
        return applicationId + "-" + store + "-changelog";
    }

    /** Returns the name of the compacted topic that describes the stores and inputs of an application. */
    public static String definitionsTopic(String applicationId) {
        return applicationId + "-store-definitions";
    }
}
