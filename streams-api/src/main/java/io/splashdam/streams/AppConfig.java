package io.splashdam.streams;

import io.splashdam.state.rocksdb.RocksMemory;
import io.splashdam.streams.engine.app.StreamsSettings;
import io.splashdam.streams.engine.runtime.Exchange;
import io.splashdam.streams.engine.runtime.LogClient;
import io.splashdam.streams.engine.runtime.ProcessingGuarantee;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.processor.TimestampExtractor;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of an application. They are checked when the record is created, which throws an
 * {@link IllegalArgumentException} for an invalid one. Immutable. Kafka Streams does not have this class.
 *
 * <pre>{@code
 * AppConfig config = AppConfig.of("word-count")
 *         .withStateDir(Path.of("state"))
 *         .withDefaultSerdes(Serdes.String(), Serdes.String());
 * }</pre>
 *
 * @param applicationId {@code application.id}: the group whose offsets are committed, and the beginning of its topics' names
 * @param stateDir {@code state.dir}
 * @param store {@code default.dsl.store}
 * @param guarantee {@code processing.guarantee}: {@code exactly_once} (also {@code exactly_once_v2}) or {@code at_least_once}
 * @param commitIntervalMs {@code commit.interval.ms}: how long records may wait for a commit
 * @param idleCommitIntervalMs {@code commit.idle.interval.ms}: the same when all input has been read; {@link #AUTOMATIC}: what suits the
 *     log, a few milliseconds in the process of the broker, else {@code commit.interval.ms}
 * @param maxCacheBytes {@code statestore.cache.max.bytes}: heap for changed and lately used entries of all tables; 0 emits every update
 * @param maxCommitBytes {@code commit.max.bytes}: a commit comes early when its outputs have grown to this
 * @param stateMemoryBytes {@code state.memory}: native memory of all stores in this process; the first application's counts
 * @param stateFlushIntervalMs {@code state.flush.interval.ms}: a kill leaves at most this much to be replayed, and less when much has
 *     changed or nothing changes any more
 * @param offsetReset {@code auto.offset.reset}
 * @param exchange {@code exchange}: {@code local} or {@code topic}; null: {@code topic} on a cluster, else {@code local}
 * @param purgeIntervalMs {@code repartition.purge.interval.ms}: how often what has been read of repartition topics is deleted
 * @param handlers {@code deserialization.exception.handler}, {@code processing.exception.handler},
 *     {@code production.exception.handler}, {@code errors.dead.letter.queue.topic.name}
 * @param standbyReplicas {@code num.standby.replicas}: how many other processes keep a copy of each store ({@code exchange=topic})
 * @param threads {@code num.stream.threads}: under {@code exchange=local} unconnected parts of a topology run on as
 *     many threads as there are parts, up to this, and the remaining threads run stateless tasks before repartitionings;
 *     under {@code topic} tasks are shared by all threads of all instances
 * @param defaultTimestampExtractor {@code default.timestamp.extractor}: for topics that are read without one
 * @param given every setting as it was given: processors see them, and names that are the application's own
 */
public record AppConfig(
        String applicationId,
        Path stateDir,
        StoreKind store,
        ProcessingGuarantee guarantee,
        long commitIntervalMs,
        long idleCommitIntervalMs,
        long maxCacheBytes,
        long maxCommitBytes,
        long stateMemoryBytes,
        long stateFlushIntervalMs,
        OffsetReset offsetReset,
        @Nullable Exchange exchange,
        long purgeIntervalMs,
        ExceptionHandlers handlers,
        int standbyReplicas,
        int threads,
        @Nullable Serde<?> defaultKeySerde,
        @Nullable Serde<?> defaultValueSerde,
        @Nullable TimestampExtractor defaultTimestampExtractor,
        Map<String, Object> given) {
    /** A number that the application chooses by the log that it runs on. */
    public static final long AUTOMATIC = -1;

    private static final Pattern APPLICATION_ID = Pattern.compile("[a-zA-Z0-9._-]{1,200}");

    public AppConfig {
        if (!APPLICATION_ID.matcher(applicationId).matches() || applicationId.startsWith(".")) {
            throw new IllegalArgumentException("application.id=" + applicationId
                    + ": expected letters, digits, '.', '_' and '-', at most 200, not beginning with '.'");
        }
        atLeast("commit.interval.ms", 0, commitIntervalMs);
        atLeast("commit.idle.interval.ms", AUTOMATIC, idleCommitIntervalMs);
        atLeast("statestore.cache.max.bytes", 0, maxCacheBytes);
        atLeast("commit.max.bytes", 1, maxCommitBytes);
        atLeast("state.memory", 1 << 20, stateMemoryBytes);
        atLeast("state.flush.interval.ms", 1, stateFlushIntervalMs);
        atLeast("repartition.purge.interval.ms", 0, purgeIntervalMs);
        atLeast("num.standby.replicas", 0, standbyReplicas);
        atLeast("num.stream.threads", 1, threads);
        given = Map.copyOf(given);
    }

    private static void atLeast(String key, long least, long found) {
        if (found < least) {
            throw new IllegalArgumentException(key + "=" + found + ": expected at least " + least);
        }
    }

    /** Returns the default settings. Stores are in the temporary directory until {@link #withStateDir} is called. */
    public static AppConfig of(String applicationId) {
        return new AppConfig(
                applicationId,
                Path.of(System.getProperty("java.io.tmpdir"), "splashdam-streams"),
                StoreKind.ROCKSDB,
                ProcessingGuarantee.EXACTLY_ONCE,
                100,
                AUTOMATIC,
                16L << 20,
                4L << 20,
                RocksMemory.DEFAULT_BYTES,
                30_000,
                OffsetReset.EARLIEST,
                null,
                30_000,
                ExceptionHandlers.failing(),
                0,
                1,
                null,
                null,
                null,
                Map.of());
    }

    /** Parses settings. A name that looks like a misspelled setting is rejected. */
    public static AppConfig parse(Map<String, String> settings) {
        return new StreamsSettings(settings).config();
    }

    /** Parses settings whose values may also be numbers, classes and serdes. */
    public static AppConfig parse(Properties settings) {
        return StreamsSettings.of(settings).config();
    }

    /** Returns {@code application.server}, or an empty text if it is not set. */
    public String applicationServer() {
        return Objects.toString(given.get(StreamsConfig.APPLICATION_SERVER_CONFIG), "");
    }

    /** Returns the topic settings of changelogs and repartition topics. */
    public Map<String, String> topicSettings() {
        Map<String, String> settings = new HashMap<>();
        given.forEach((key, value) -> {
            if (key.startsWith(StreamsConfig.TOPIC_PREFIX)) {
                settings.put(key.substring(StreamsConfig.TOPIC_PREFIX.length()), value.toString());
            }
        });
        return settings;
    }

    /** Returns a copy with another {@code state.dir}. */
    public AppConfig withStateDir(Path directory) {
        return with(draft -> draft.stateDir = directory);
    }

    /** Returns a copy with another {@code default.dsl.store}. */
    public AppConfig withStore(StoreKind kind) {
        return with(draft -> draft.store = kind);
    }

    /** Returns a copy with another {@code processing.guarantee}. */
    public AppConfig withGuarantee(ProcessingGuarantee chosen) {
        return with(draft -> draft.guarantee = chosen);
    }

    /** Returns a copy with another {@code commit.interval.ms}, which also applies when all input has been read. */
    public AppConfig withCommitIntervalMs(long intervalMs) {
        return with(draft -> {
            draft.commitIntervalMs = intervalMs;
            draft.idleCommitIntervalMs = intervalMs;
        });
    }

    /** Returns a copy with another {@code commit.idle.interval.ms}. */
    public AppConfig withIdleCommitIntervalMs(long intervalMs) {
        return with(draft -> draft.idleCommitIntervalMs = intervalMs);
    }

    /** Returns a copy with another {@code statestore.cache.max.bytes}. */
    public AppConfig withMaxCacheBytes(long bytes) {
        return with(draft -> draft.maxCacheBytes = bytes);
    }

    /** Returns a copy with another {@code commit.max.bytes}. */
    public AppConfig withMaxCommitBytes(long bytes) {
        return with(draft -> draft.maxCommitBytes = bytes);
    }

    /** Returns a copy with another {@code state.memory}. */
    public AppConfig withStateMemoryBytes(long bytes) {
        return with(draft -> draft.stateMemoryBytes = bytes);
    }

    /** Returns a copy with another {@code state.flush.interval.ms}. */
    public AppConfig withStateFlushIntervalMs(long intervalMs) {
        return with(draft -> draft.stateFlushIntervalMs = intervalMs);
    }

    /** Returns a copy with another {@code auto.offset.reset}. */
    public AppConfig withOffsetReset(OffsetReset reset) {
        return with(draft -> draft.offsetReset = reset);
    }

    /** Returns a copy with another {@code exchange}. */
    public AppConfig withExchange(Exchange chosen) {
        return with(draft -> draft.exchange = chosen);
    }

    /** Returns a copy with another {@code repartition.purge.interval.ms}. */
    public AppConfig withPurgeIntervalMs(long intervalMs) {
        return with(draft -> draft.purgeIntervalMs = intervalMs);
    }

    /** Returns a copy with another {@code num.standby.replicas}. */
    public AppConfig withStandbyReplicas(int count) {
        return with(draft -> draft.standbyReplicas = count);
    }

    /** Returns a copy with another {@code num.stream.threads}. */
    public AppConfig withThreads(int count) {
        return with(draft -> draft.threads = count);
    }

    /** Returns a copy with other exception handlers. */
    public AppConfig withHandlers(ExceptionHandlers chosen) {
        return with(draft -> draft.handlers = chosen);
    }

    /** Returns a copy with other default serdes. All threads share these instances. */
    public AppConfig withDefaultSerdes(Serde<?> key, Serde<?> value) {
        return with(draft -> {
            draft.defaultKeySerde = key;
            draft.defaultValueSerde = value;
        });
    }

    /** Returns a copy with another {@code default.timestamp.extractor}. */
    public AppConfig withDefaultTimestampExtractor(TimestampExtractor extractor) {
        return with(draft -> draft.defaultTimestampExtractor = extractor);
    }

    private AppConfig with(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.config();
    }

    /** The same settings, to be changed. A new setting is named here, in the record's head and in {@link #of}. */
    private static final class Draft {
        private final String applicationId;
        private Path stateDir;
        private StoreKind store;
        private ProcessingGuarantee guarantee;
        private long commitIntervalMs;
        private long idleCommitIntervalMs;
        private long maxCacheBytes;
        private long maxCommitBytes;
        private long stateMemoryBytes;
        private long stateFlushIntervalMs;
        private OffsetReset offsetReset;
        private @Nullable Exchange exchange;
        private long purgeIntervalMs;
        private ExceptionHandlers handlers;
        private int standbyReplicas;
        private int threads;
        private @Nullable Serde<?> defaultKeySerde;
        private @Nullable Serde<?> defaultValueSerde;
        private @Nullable TimestampExtractor defaultTimestampExtractor;
        private final Map<String, Object> given;

        Draft(AppConfig from) {
            applicationId = from.applicationId;
            stateDir = from.stateDir;
            store = from.store;
            guarantee = from.guarantee;
            commitIntervalMs = from.commitIntervalMs;
            idleCommitIntervalMs = from.idleCommitIntervalMs;
            maxCacheBytes = from.maxCacheBytes;
            maxCommitBytes = from.maxCommitBytes;
            stateMemoryBytes = from.stateMemoryBytes;
            stateFlushIntervalMs = from.stateFlushIntervalMs;
            offsetReset = from.offsetReset;
            exchange = from.exchange;
            purgeIntervalMs = from.purgeIntervalMs;
            handlers = from.handlers;
            standbyReplicas = from.standbyReplicas;
            threads = from.threads;
            defaultKeySerde = from.defaultKeySerde;
            defaultValueSerde = from.defaultValueSerde;
            defaultTimestampExtractor = from.defaultTimestampExtractor;
            given = from.given;
        }

        AppConfig config() {
            return new AppConfig(
                    applicationId,
                    stateDir,
                    store,
                    guarantee,
                    commitIntervalMs,
                    idleCommitIntervalMs,
                    maxCacheBytes,
                    maxCommitBytes,
                    stateMemoryBytes,
                    stateFlushIntervalMs,
                    offsetReset,
                    exchange,
                    purgeIntervalMs,
                    handlers,
                    standbyReplicas,
                    threads,
                    defaultKeySerde,
                    defaultValueSerde,
                    defaultTimestampExtractor,
                    given);
        }
    }

    /** Returns {@code commit.idle.interval.ms}. If it is {@link #AUTOMATIC}, the log chooses it. */
    public long idleCommitIntervalMs(LogClient logClient) {
        return idleCommitIntervalMs == AUTOMATIC
                ? logClient.idleCommitIntervalMs(guarantee, commitIntervalMs)
                : idleCommitIntervalMs;
    }

    /** Returns the default serdes and the given settings, for the engine. */
    public DefaultSerdes serdes() {
        return new DefaultSerdes(defaultKeySerde, defaultValueSerde, given);
    }
}
