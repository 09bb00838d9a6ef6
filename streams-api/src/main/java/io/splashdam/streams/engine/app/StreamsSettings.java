package io.splashdam.streams.engine.app;

import io.splashdam.broker.config.NearestKey;
import io.splashdam.broker.config.NumericSetting;
import io.splashdam.streams.AppConfig;
import io.splashdam.streams.StoreKind;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.runtime.Exchange;
import io.splashdam.streams.engine.runtime.ProcessingGuarantee;
import io.splashdam.streams.engine.stores.QuerySettings;
import io.splashdam.streams.engine.stores.StoreSettings;
import io.splashdam.streams.engine.stores.TableFormats;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.processor.TimestampExtractor;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parses the settings of an application. Each instance is used once. */
public final class StreamsSettings {
    private static final Logger log = LoggerFactory.getLogger(StreamsSettings.class);

    private static final List<String> KNOWN = List.of(
            "application.id",
            "state.dir",
            "default.dsl.store",
            "processing.guarantee",
            "commit.interval.ms",
            "commit.idle.interval.ms",
            "statestore.cache.max.bytes",
            "commit.max.bytes",
            "topology.optimization",
            "state.memory",
            "state.flush.interval.ms",
            "auto.offset.reset",
            "num.stream.threads",
            "num.standby.replicas",
            "acceptable.recovery.lag",
            "group.protocol",
            "max.warmup.replicas",
            "probing.rebalance.interval.ms",
            "rack.aware.assignment.non_overlap_cost",
            "rack.aware.assignment.strategy",
            "rack.aware.assignment.tags",
            "rack.aware.assignment.traffic_cost",
            "task.assignor.class",
            "exchange",
            "repartition.purge.interval.ms",
            "deserialization.exception.handler",
            "default.deserialization.exception.handler",
            "processing.exception.handler",
            "production.exception.handler",
            "default.production.exception.handler",
            "errors.dead.letter.queue.topic.name",
            "default.key.serde",
            "default.value.serde",
            "default.timestamp.extractor",
            "dsl.store.suppliers.class",
            "default.client.supplier",
            "default.interactive.query.isolation.level",
            "dsl.store.format",
            "enable.transactional.statestores",
            "ensure.explicit.internal.resource.naming",
            "max.task.idle.ms",
            "processing.exception.handler.global.enabled",
            "processor.wrapper.class",
            "windowstore.changelog.additional.retention.ms",
            "cache.max.bytes.buffering",
            "application.server",
            "built.in.metrics.version",
            "rocksdb.config.setter",
            "state.server.login.required",
            // Not used with an embedded broker.
            "bootstrap.servers");

    private static final String BY_DURATION = "(?i)^by_duration:";

    /** Settings of Kafka Streams that have no effect here. */
    private static final Set<String> WITHOUT_MEANING = Set.of(
            "allow.os.group.write.access",
            "buffered.records.per.partition",
            "log.summary.interval.ms",
            "poll.ms",
            "state.cleanup.delay.ms",
            "state.cleanup.dir.max.age.ms",
            "statestore.uncommitted.max.bytes",
            "task.timeout.ms",
            "upgrade.from");

    /** An unknown name is treated as a typing error if its edit distance to a known one is below this limit. */
    private static final int MISTYPED_BELOW = 5;

    private final Map<String, String> settings = new HashMap<>();
    private final Map<String, ?> asGiven;

    /** @param settings the values may be strings, numbers, classes or serdes */
    public StreamsSettings(Map<String, ?> settings) {
        settings.forEach((key, value) -> this.settings.put(
                key,
                value instanceof Class<?> type
                        ? type.getName()
                        : String.valueOf(value).trim()));
        this.asGiven = settings;
    }

    /**
     * Creates a parser for the settings. The defaults of a {@link Properties} object are included. The relocated
     * artifact throws the exceptions of {@link StreamsConfig} here.
     */
    public static StreamsSettings of(Map<?, ?> settings) {
        return of(settings, Map.of());
    }

    /** Creates a parser like {@link #of(Map)}, for settings of which a topology overrides some. */
    public static StreamsSettings of(Map<?, ?> settings, Map<String, Object> overrides) {
        Map<String, Object> all = new HashMap<>();
        if (settings instanceof Properties properties) {
            properties.stringPropertyNames().forEach(name -> all.put(name, properties.getProperty(name)));
        }
        settings.forEach((name, value) -> all.put(name.toString(), value));
        all.putAll(overrides);
        all.values().removeIf(Objects::isNull);
        return new StreamsSettings(Profile.isKafkaStreams() ? CompatibleSettings.checked(all) : all);
    }

    public AppConfig config() {
        settings.keySet().forEach(StreamsSettings::check);
        QuerySettings.defaultLevel(settings);
        TableFormats.isHeaders(settings);
        String id = settings.get("application.id");
        if (id == null) {
            throw new IllegalArgumentException("application.id is missing: expected the name of the application");
        }
        AppConfig byDefault = AppConfig.of(id);
        ProcessingGuarantee guarantee = guarantee("processing.guarantee");
        long commitIntervalMs = number(
                "commit.interval.ms",
                guarantee == ProcessingGuarantee.EXACTLY_ONCE
                        ? Profile.EXACTLY_ONCE_COMMIT_INTERVAL_MS
                        : Profile.ACTIVE.commitIntervalMs());
        TimestampExtractor extractor =
                HandlerSettings.timestampExtractor(settings.get("default.timestamp.extractor"), asGiven);
        return new AppConfig(
                id,
                Path.of(settings.getOrDefault("state.dir", byDefault.stateDir().toString())),
                store(byDefault.store()),
                guarantee,
                commitIntervalMs,
                number("commit.idle.interval.ms", number("commit.interval.ms", byDefault.idleCommitIntervalMs())),
                bytes("statestore.cache.max.bytes", bytes("cache.max.bytes.buffering", Profile.ACTIVE.cacheBytes())),
                bytes("commit.max.bytes", byDefault.maxCommitBytes()),
                bytes("state.memory", byDefault.stateMemoryBytes()),
                number("state.flush.interval.ms", byDefault.stateFlushIntervalMs()),
                choice(keyOfMainConsumer("auto.offset.reset"), byDefault.offsetReset()),
                exchange(),
                number("repartition.purge.interval.ms", byDefault.purgeIntervalMs()),
                HandlerSettings.of(settings, asGiven),
                NumericSetting.int32(
                        "num.standby.replicas", settings.get("num.standby.replicas"), byDefault.standbyReplicas()),
                NumericSetting.int32("num.stream.threads", settings.get("num.stream.threads"), byDefault.threads()),
                SerdeSettings.serde("default.key.serde", asGiven),
                SerdeSettings.serde("default.value.serde", asGiven),
                extractor,
                new HashMap<>(asGiven));
    }

    private static void check(String key) {
        if (WITHOUT_MEANING.contains(key)) {
            log.warn("{} has no effect here", key);
        } else if (!KNOWN.contains(key) && !key.startsWith(StreamsConfig.TOPIC_PREFIX)) {
            String nearest = NearestKey.find(key, KNOWN, Math.min(MISTYPED_BELOW, key.length() / 3));
            if (nearest != null && Profile.isKafkaStreams()) {
                // Kafka Streams accepts every name.
                log.warn("{} is not a setting; did you mean {}?", key, nearest);
            } else if (nearest != null) {
                throw new IllegalArgumentException(key + " is not a setting; did you mean " + nearest + "?");
            }
            log.debug("{} is for Kafka's clients, or the application's own", key);
        }
    }

    private @Nullable Exchange exchange() {
        String text = settings.get("exchange");
        return text == null
                ? null
                : switch (text.toLowerCase(Locale.ROOT)) {
                    case "local" -> Exchange.LOCAL;
                    case "topic" -> Exchange.TOPIC;
                    default -> {
                        if (!Profile.isKafkaStreams()) {
                            throw new IllegalArgumentException("exchange=" + text + ": expected local or topic");
                        }
                        // Kafka Streams does not have this setting, so the name may be the application's own.
                        log.warn("exchange={} is neither local nor topic, and is left to the application", text);
                        yield null;
                    }
                };
    }

    private long bytes(String key, long byDefault) {
        return NumericSetting.bytes(key, settings.get(key), byDefault);
    }

    private long number(String key, long byDefault) {
        return NumericSetting.number(key, settings.get(key), byDefault);
    }

    /** Parses the store type from {@code dsl.store.suppliers.class} or the older {@code default.dsl.store}. */
    private StoreKind store(StoreKind byDefault) {
        StoreSettings.check(asGiven);
        String suppliers = settings.get("dsl.store.suppliers.class");
        if (suppliers != null) {
            return suppliers.endsWith("$InMemoryDslStoreSuppliers") ? StoreKind.IN_MEMORY : StoreKind.ROCKSDB;
        }
        String text = settings.getOrDefault("default.dsl.store", byDefault.name());
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "rocksdb" -> StoreKind.ROCKSDB;
            case "in_memory" -> StoreKind.IN_MEMORY;
            default ->
                throw new IllegalArgumentException("default.dsl.store=" + text + ": expected rocksDB or in_memory");
        };
    }

    private ProcessingGuarantee guarantee(String key) {
        String text = settings.getOrDefault(key, Profile.ACTIVE.guarantee());
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "exactly_once", "exactly_once_v2" -> ProcessingGuarantee.EXACTLY_ONCE;
            case "at_least_once" -> ProcessingGuarantee.AT_LEAST_ONCE;
            default ->
                throw new IllegalArgumentException(
                        key + "=" + text + ": expected exactly_once (or exactly_once_v2) or at_least_once");
        };
    }

    /** Returns the most specific of the names under which a setting of the main consumers is given. */
    private String keyOfMainConsumer(String key) {
        return Stream.of(StreamsConfig.mainConsumerPrefix(key), StreamsConfig.consumerPrefix(key))
                .filter(settings::containsKey)
                .findFirst()
                .orElse(key);
    }

    private OffsetReset choice(String key, OffsetReset byDefault) {
        String text = settings.get(key);
        if (text == null) {
            return byDefault;
        }
        try {
            return switch (text.toLowerCase(Locale.ROOT)) {
                case "earliest" -> OffsetReset.EARLIEST;
                case "latest" -> OffsetReset.LATEST;
                case "none" -> OffsetReset.NONE;
                default ->
                    OffsetReset.byDurationMs(
                            Duration.parse(text.replaceFirst(BY_DURATION, "")).toMillis());
            };
        } catch (DateTimeParseException | TopologyException e) {
            throw new IllegalArgumentException(
                    key + "=" + text + ": expected earliest, latest, none, or a duration as in by_duration:PT1H", e);
        }
    }
}
