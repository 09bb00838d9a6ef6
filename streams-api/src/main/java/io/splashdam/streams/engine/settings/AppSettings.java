package io.splashdam.streams.engine.settings;

import io.splashdam.broker.storage.Schemes;
import io.splashdam.streams.KafkaClientSupplier;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.commit.CommitSchedule;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.MinimumCommit;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.MemberSettings;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.Semantics;
import io.splashdam.streams.engine.plan.ThreadPlan;
import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.stores.StoreSettings;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.state.BuiltInDslStoreSuppliers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the engine the values of a {@link StreamsConfig} in its own types. Immutable. */
public final class AppSettings {
    private static final long BACKLOG_COMMIT_INTERVAL_MS = 1_000;

    /** A setting of the consumer, which the engine applies itself. */
    static final String OFFSET_RESET = "auto.offset.reset";

    private static final Logger log = LoggerFactory.getLogger(AppSettings.class);
    private static final Pattern APPLICATION_ID = Pattern.compile("[a-zA-Z0-9_-][a-zA-Z0-9._-]{0,199}");

    /** Kafka Streams also notices new topics whenever its consumer has another reason to refresh its metadata. */
    private static final long MAX_TOPIC_CHECK_INTERVAL_MS = 30_000;

    private static final long MIN_TOPIC_CHECK_INTERVAL_MS = 50;

    private final StreamsConfig config;
    private final Map<String, Object> given;
    private final Map<String, Object> values;
    private final Map<String, String> misspelled;
    private final PlugIns plugIns;
    private final OffsetReset offsetReset;
    private final ExceptionHandlers handlers;
    private final DefaultSerdes serdes;
    private final @Nullable TimestampExtractor timestampExtractor;

    /**
     * Checks the settings, and creates the serdes and handlers that they name.
     *
     * @throws ConfigException if a setting is invalid
     */
    public AppSettings(StreamsConfig config) {
        this.config = config;
        given = Map.copyOf(config.originals());
        misspelled = SettingDefinitions.misspelled(given.keySet());
        // Kafka Streams accepts every name.
        if (!misspelled.isEmpty() && !Profile.isKafkaStreams()) {
            throw new ConfigException(String.join(" ", misspelled.values()));
        }
        StoreSettings.check(given);
        values = new HashMap<>(config.values());
        values.putAll(SettingDefinitions.ownValues(withoutForeignExchange(given)));
        checkRanges();
        offsetReset = parseOffsetReset(keyOfMainConsumer(OFFSET_RESET));
        plugIns = new PlugIns(config, given);
        handlers = plugIns.handlers();
        serdes = new DefaultSerdes(plugIns.serde("default.key.serde"), plugIns.serde("default.value.serde"), given);
        timestampExtractor = plugIns.timestampExtractor();
    }

    /**
     * Logs the settings that are accepted although they have no effect.
     *
     * @param logClient null in the test driver
     * @param usesClientSupplier true if {@link #clientSupplier} creates the clients
     */
    public void logWarnings(@Nullable LogClient logClient, boolean usesClientSupplier) {
        warnings(logClient, usesClientSupplier).forEach(warning -> log.warn("{}: {}", applicationId(), warning));
    }

    List<String> warnings(@Nullable LogClient logClient, boolean usesClientSupplier) {
        Set<String> others = new HashSet<>(given.keySet());
        others.removeAll(misspelled.keySet());
        List<String> all = new ArrayList<>(misspelled.values());
        all.addAll(new UnusedSettings(this, logClient, usesClientSupplier).warnings(others));
        return all;
    }

    /** Kafka Streams does not have the setting {@code exchange}, so that its applications may use the name. */
    private static Map<String, Object> withoutForeignExchange(Map<String, Object> given) {
        Object value = given.get("exchange");
        if (!Profile.isKafkaStreams() || value == null || value.toString().matches("(?i) *(local|packed|topic) *")) {
            return given;
        }
        log.warn("exchange={} is not local, packed or topic, and is left to the application", value);
        Map<String, Object> others = new HashMap<>(given);
        others.remove("exchange");
        return others;
    }

    /** The definitions of Kafka Streams accept these values, although no application can run with them. */
    private void checkRanges() {
        if (!APPLICATION_ID.matcher(applicationId()).matches()) {
            throw new ConfigException(
                    "application.id",
                    applicationId(),
                    "expected letters, digits, '.', '_' and '-', at most 200, not beginning with '.'");
        }
        ConfigDef.Range.atLeast(1).ensureValid("num.stream.threads", threads());
        ConfigDef.Range.atLeast(0).ensureValid("num.standby.replicas", number("num.standby.replicas"));
        ConfigDef.Range.atLeast(1).ensureValid("commit.max.bytes", maxCommitBytes());
    }

    private OffsetReset parseOffsetReset(String key) {
        String text = given.getOrDefault(key, "earliest").toString().trim();
        try {
            return switch (text.toLowerCase(Locale.ROOT)) {
                case "earliest" -> OffsetReset.EARLIEST;
                case "latest" -> OffsetReset.LATEST;
                case "none" -> OffsetReset.NONE;
                default ->
                    OffsetReset.byDurationMs(Duration.parse(text.replaceFirst("(?i)^by_duration:", ""))
                            .toMillis());
            };
        } catch (DateTimeParseException | TopologyException e) {
            throw new ConfigException(
                    key, text, "expected earliest, latest, none, or a duration as in by_duration:PT1H");
        }
    }

    /** Returns the most specific of the names under which a setting of the main consumers is given. */
    private String keyOfMainConsumer(String key) {
        return Stream.of(StreamsConfig.mainConsumerPrefix(key), StreamsConfig.consumerPrefix(key))
                .filter(given::containsKey)
                .findFirst()
                .orElse(key);
    }

    /** Returns all settings as they were given, including those of the clients and the application's own. */
    public Map<String, Object> given() {
        return given;
    }

    /** Returns a defined setting of the type {@code INT} or {@code LONG}. */
    public long number(String key) {
        return ((Number) Objects.requireNonNull(values.get(key), key)).longValue();
    }

    /** Returns {@code late.records.max.percent}. */
    public double maxLatePercent() {
        return (Double) Objects.requireNonNull(values.get("late.records.max.percent"));
    }

    /** Returns a defined setting of the type {@code BOOLEAN}. */
    public boolean isOn(String key) {
        return (Boolean) Objects.requireNonNull(values.get(key), key);
    }

    /** Returns a defined setting of the type {@code STRING} that has a default. */
    public String text(String key) {
        return (String) Objects.requireNonNull(values.get(key), key);
    }

    /** Returns a defined setting of the type {@code PASSWORD}, or an empty text. */
    public String secret(String key) {
        return values.get(key) instanceof Password password ? password.value() : "";
    }

    /** Returns a defined setting of the type {@code LIST}. */
    public List<String> list(String key) {
        return ((List<?>) Objects.requireNonNull(values.get(key), key))
                .stream().map(String::valueOf).toList();
    }

    public String applicationId() {
        return text("application.id");
    }

    /** Returns {@code bootstrap.servers}, or an empty text. */
    public String bootstrapServers() {
        return String.join(",", config.getList("bootstrap.servers"));
    }

    public int threads() {
        return (int) number("num.stream.threads");
    }

    public ProcessingGuarantee guarantee() {
        return text("processing.guarantee").equals(StreamsConfig.AT_LEAST_ONCE)
                ? ProcessingGuarantee.AT_LEAST_ONCE
                : ProcessingGuarantee.EXACTLY_ONCE;
    }

    /** Returns true if the stores of the DSL are in memory by default. */
    public boolean hasStoresInMemory() {
        return given.containsKey("dsl.store.suppliers.class")
                ? values.get("dsl.store.suppliers.class") == BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class
                : text("default.dsl.store").equals(StreamsConfig.IN_MEMORY);
    }

    public long maxCacheBytes() {
        boolean hasOldName =
                given.containsKey("cache.max.bytes.buffering") && !given.containsKey("statestore.cache.max.bytes");
        return number(hasOldName ? "cache.max.bytes.buffering" : "statestore.cache.max.bytes");
    }

    /** Returns {@code commit.max.bytes}. A thread has two buffers of this size, and a backlog needs fewer commits with larger ones. */
    public long maxCommitBytes() {
        long bytes = number("commit.max.bytes");
        return bytes >= 0 ? bytes : Math.clamp(Runtime.getRuntime().maxMemory() / 128, 4 << 20, 16 << 20);
    }

    /** Returns true if the application has chosen the size of the cache, which then does not grow. */
    public boolean isCacheSizeGiven() {
        return given.containsKey("statestore.cache.max.bytes") || given.containsKey("cache.max.bytes.buffering");
    }

    /** Returns {@code state.dir}. By default, the state of an embedded application is in the directory of its broker. */
    public Path stateDirectory(LogClient logClient) {
        HostBroker host = logClient.host();
        Path ofHost = host == null || given.containsKey("state.dir") ? null : host.stateDirectory();
        return ofHost != null ? ofHost : Schemes.expectDisk("state.dir", Schemes.path(text("state.dir")));
    }

    /** Returns the setting {@code exchange}, if it is given. */
    public Optional<ExchangeMode> exchange() {
        return Optional.ofNullable((String) values.get("exchange")).map(ExchangeMode::of);
    }

    /** Returns the exchange as far as it is known without reading the log. */
    public ExchangeMode exchange(LogClient logClient) {
        return exchange().orElseGet(() -> defaultExchange(logClient));
    }

    /** Without the order of time, the planner does not place keys, so the producer's partitioner has to. */
    private ExchangeMode defaultExchange(LogClient logClient) {
        boolean isByTime = text("processing.order").equals("time") && number("max.task.idle.ms") >= 0;
        return logClient.hasOwnPartitioner() && !isByTime ? ExchangeMode.TOPIC : logClient.defaultExchange();
    }

    /**
     * Returns the settings that the planner needs.
     *
     * @param chosen the exchange that an earlier plan of this run has chosen, or null
     */
    public Semantics semantics(LogClient logClient, @Nullable ExchangeMode chosen, ProcessorTopology declared) {
        // Threads that share the partitions cannot pass the records of an inserted exchange in memory.
        boolean isSplit = threads() > 1
                && declared.repartitions().isEmpty()
                && !declared.storeNames().isEmpty()
                && !logClient.hasGroups();
        return new Semantics(
                applicationId(),
                text("processing.order").equals("time"),
                number("max.task.idle.ms") >= 0,
                guarantee(),
                isOn("backfill") ? InputWait.UNLIMITED : number("late.records.wait.ms"),
                exchange().filter(set -> set.hasTopics() || !isSplit).orElse(chosen),
                isSplit ? ExchangeMode.PACKED : defaultExchange(logClient),
                logClient.hasOwnPartitioner(),
                serdes(),
                new ThreadPlan.Setting(
                        threads(),
                        logClient.hasGroups(),
                        isOn("tasks.follow.threads") && exchange().isEmpty(),
                        mayBypass(logClient)));
    }

    /** Interceptors and partitioners expect to see the repartitioned records. */
    private boolean mayBypass(LogClient logClient) {
        return logClient.hasGroups()
                && threads() == 1
                && exchange().isEmpty()
                && !logClient.isIntercepted()
                && !logClient.hasOwnPartitioner()
                && !Profile.isKafkaStreams();
    }

    /** Returns the times between commits. A backlog or a bounded run lengthens them, unless the user or Kafka Streams has fixed the interval. */
    public CommitSchedule.Intervals commitIntervals(LogClient logClient) {
        long busyMs = number("commit.interval.ms");
        boolean isFixed = given.containsKey("commit.interval.ms") || Profile.isKafkaStreams();
        long backlogMs = isFixed ? busyMs : Math.min(BACKLOG_COMMIT_INTERVAL_MS, logClient.transactionTimeoutMs() / 4);
        MinimumCommit minimum = isFixed ? MinimumCommit.NONE : MinimumCommit.within(logClient.transactionTimeoutMs());
        return new CommitSchedule.Intervals(idleCommitIntervalMs(logClient), busyMs, backlogMs, minimum);
    }

    /** Returns {@code commit.idle.interval.ms}, or else a given {@code commit.interval.ms}, or else what suits the log. */
    private long idleCommitIntervalMs(LogClient logClient) {
        long busyMs = number("commit.interval.ms");
        boolean followsBusy = given.containsKey("commit.interval.ms") && !given.containsKey("commit.idle.interval.ms");
        long chosenMs = followsBusy ? busyMs : number("commit.idle.interval.ms");
        return chosenMs >= 0 ? chosenMs : logClient.idleCommitIntervalMs(guarantee(), busyMs);
    }

    /** Returns the time between two checks of the source topics. */
    public long topicCheckIntervalMs() {
        String key = keyOfMainConsumer("metadata.max.age.ms");
        long maxAgeMs = values.containsKey(key)
                ? number(key)
                : (Long) ConfigDef.parseType(key, given.get(key), ConfigDef.Type.LONG);
        return Math.max(MIN_TOPIC_CHECK_INTERVAL_MS, Math.min(MAX_TOPIC_CHECK_INTERVAL_MS, maxAgeMs));
    }

    /** Returns the topic settings of changelogs and repartition topics. */
    public Map<String, String> topicSettings() {
        Map<String, String> settings = new HashMap<>();
        config.originalsWithPrefix(StreamsConfig.TOPIC_PREFIX)
                .forEach((key, value) -> settings.put(key, value.toString()));
        return settings;
    }

    public OffsetReset offsetReset() {
        return offsetReset;
    }

    public ExceptionHandlers handlers() {
        return handlers;
    }

    public DefaultSerdes serdes() {
        return serdes;
    }

    /** Returns {@code default.timestamp.extractor}, or null if it is not set. */
    public @Nullable TimestampExtractor timestampExtractor() {
        return timestampExtractor;
    }

    /** Creates the {@code default.client.supplier}. */
    public KafkaClientSupplier clientSupplier() {
        return plugIns.configured("default.client.supplier", KafkaClientSupplier.class);
    }

    /**
     * Returns the settings of the application's group.
     *
     * @throws UnsupportedOperationException if the protocol does not support the topology
     */
    public MemberSettings ofMembers(ProcessorTopology topology) {
        return new MemberSettingsParser(config, plugIns).parse(topology);
    }
}
