package io.splashdam.broker.config;

import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.config.setting.ConfigDescription;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.ConfigProblems;
import io.splashdam.broker.config.setting.ConfigProviders;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.config.setting.NearestKey;
import io.splashdam.broker.config.setting.Secret;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Budgets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds the validated settings of a broker. Immutable. Components receive only the part that they need, such as
 * {@link #ring} or {@link #group}.
 *
 * <pre>{@code
 * BrokerConfig config = BrokerConfig.of(Map.of("log.retention.ms", "7d", "ring.max.bytes", "128mb"));
 * }</pre>
 */
public final class BrokerConfig {
    private static final String KAFKA_INTERNAL_TOPIC_PARTITIONS = "50";

    private final Settings settings;
    private final Map<String, String> foreign;
    private final Machine machine;
    private final List<String> warnings;
    private final int nodeId;
    private final NetworkConfig network;
    private final RingConfig ring;
    private final QuotaConfig quota;
    private final StorageConfig storage;
    private final CleaningConfig cleaning;
    private final FetchConfig fetch;
    private final GroupConfig group;
    private final ConsoleConfig console;
    private final TransactionConfig transaction;
    private final @Nullable ClusterConfig cluster;
    private final AuthenticationConfig authentication;

    private BrokerConfig(Settings settings, Map<String, String> foreign, List<String> warnings, Machine machine) {
        this.settings = settings;
        this.foreign = Map.copyOf(foreign);
        this.machine = machine;
        this.warnings = List.copyOf(warnings);
        this.nodeId = nodeId(settings);
        this.network = NetworkConfig.of(settings, Listeners.of(settings, foreign), machine);
        this.ring = RingConfig.of(settings);
        this.quota = QuotaConfig.of(settings);
        this.storage = StorageConfig.of(settings);
        this.cleaning = CleaningConfig.of(settings, machine);
        this.fetch = FetchConfig.of(settings);
        this.group = GroupConfig.of(settings);
        this.console = ConsoleConfig.of(settings);
        this.transaction = TransactionConfig.of(settings);
        this.cluster = cluster(settings, foreign, Listeners.of(settings, foreign));
        this.authentication = authentication(settings, foreign);
        if (cluster != null && cluster.controllerListener() != null) {
            authorizer().checkForController();
        }
    }

    /** Returns true if a broker has a setting with this name. */
    public static boolean isSetting(String key) {
        return BrokerSettings.find(key) != null;
    }

    /** Returns the default configuration. Some defaults depend on the cores and the heap size of this process. */
    public static BrokerConfig defaults() {
        return of(Map.of());
    }

    /**
     * Returns a configuration with the given settings. All others have their defaults.
     *
     * @throws ConfigException if settings are invalid or unknown. The message lists all of them, in the order of their
     *     keys.
     */
    public static BrokerConfig of(Map<String, String> given) {
        return of(given, Map.of(), List.of(), Machine.ofThisProcess());
    }

    /**
     * Returns a configuration with the given settings.
     *
     * @param origins the source of each value, which is added to messages; keys may be missing
     * @param notes further warnings about the configuration, which precede all others in {@link #warnings}
     * @throws ConfigException if settings are invalid or unknown. The message lists all of them, in the order of their
     *     keys.
     */
    static BrokerConfig of(
            Map<String, String> given, Map<String, String> origins, List<String> notes, Machine machine) {
        ConfigProblems problems = new ConfigProblems();
        Map<String, String> known = new HashMap<>();
        Map<String, String> foreign = new TreeMap<>();
        ConfigProviders.resolveAll(given, System.getenv(), problems).forEach((key, value) -> {
            Setting setting = BrokerSettings.find(key);
            if (setting != null) {
                problems.check(() -> known.put(key, setting.canonical(value)));
            } else {
                foreign.put(key, value);
                problems.check(() -> checkForeign(key, value));
            }
        });
        fillNodeId(known);
        Settings settings = new Settings(known);
        checkParts(settings, foreign, machine, problems);
        problems.throwAll(origins);
        List<String> warnings = new ArrayList<>(notes);
        AuthenticationConfig authentication = authentication(settings, foreign);
        warnings.addAll(AuthorizerConfig.of(settings).warnings(authentication.isEnabled()));
        warnings.addAll(KafkaConfigWarnings.of(foreign, Listeners.of(settings, foreign)));
        warnings.addAll(authentication.warnings());
        return new BrokerConfig(
                Roles.of(foreign) == Roles.SINGLE_NODE ? settings : withClusterDefaults(known),
                foreign,
                warnings,
                machine);
    }

    /** A Kafka broker assumes its own number of partitions for an internal topic that is created after its start. */
    private static Settings withClusterDefaults(Map<String, String> given) {
        Map<String, String> all = new HashMap<>(given);
        all.putIfAbsent(BrokerSettings.OFFSETS_TOPIC_PARTITIONS.name(), KAFKA_INTERNAL_TOPIC_PARTITIONS);
        all.putIfAbsent(BrokerSettings.TRANSACTION_TOPIC_PARTITIONS.name(), KAFKA_INTERNAL_TOPIC_PARTITIONS);
        all.putIfAbsent(ShareSettings.TOPIC_PARTITIONS.name(), KAFKA_INTERNAL_TOPIC_PARTITIONS);
        return new Settings(all);
    }

    /** Validates the parts separately, so that all errors are reported and not only the first. */
    private static void checkParts(
            Settings settings, Map<String, String> foreign, Machine machine, ConfigProblems problems) {
        problems.check(() -> nodeId(settings));
        problems.check(() -> dataDirectory(settings));
        problems.check(() -> authentication(settings, foreign).check());
        problems.check(() -> NetworkConfig.limits(settings, machine));
        problems.check(() -> RingConfig.of(settings));
        problems.check(() -> QuotaConfig.of(settings));
        problems.check(() -> AuthorizerConfig.of(settings));
        problems.check(() -> CleaningConfig.of(settings, machine));
        problems.check(() -> GroupConfig.of(settings));
        problems.check(() -> ConsoleConfig.of(settings));
        problems.check(() -> schemasListener(settings));
        // The defaults for topics must be valid together.
        problems.check(() -> TopicConfig.of(settings, Map.of()));
    }

    /**
     * Returns a copy with dynamic settings (KIP-226), which take precedence over the settings from the start of the
     * broker.
     *
     * @param toAll the dynamic settings of all brokers
     * @param toThis the dynamic settings of this broker, which take precedence over those of all brokers
     */
    BrokerConfig withDynamicSettings(Map<String, String> toAll, Map<String, String> toThis) {
        BrokerConfig dynamic =
                new BrokerConfig(settings.withDynamicSettings(toAll, toThis), foreign, warnings, machine);
        // The defaults for topics must be valid together.
        TopicConfig.of(dynamic, Map.of());
        return dynamic;
    }

    /**
     * Applies changes to a set of dynamic settings, and returns the result in canonical form.
     *
     * @param dynamic the dynamic settings before the changes
     * @throws ConfigException if a setting is unknown, read-only or invalid
     */
    public Map<String, String> alterDynamicSettings(Map<String, String> dynamic, List<ConfigChange> changes) {
        return DynamicSettings.changed(dynamic, changes, settings);
    }

    private static void checkForeign(String key, String value) {
        if (!KafkaKeys.isKnown(key)) {
            throw new ConfigException(key, Secret.shown(key, value), unknown(key));
        }
        String refusal = KafkaKeys.refusal(key, value);
        if (refusal != null) {
            throw new ConfigException(key, Secret.shown(key, value), refusal);
        }
    }

    private static String unknown(String key) {
        TopicSettings.TopicSetting topicSetting = TopicSettings.all().get(key);
        if (topicSetting != null && !topicSetting.brokerSettings().isEmpty()) {
            return "this is a topic setting; to set the default for all topics, use "
                    + topicSetting.brokerSettings().get(0).name();
        }
        String nearest = NearestKey.find(key, knownKeys());
        return nearest == null
                ? "there is no such setting; remove it"
                : "there is no such setting; did you mean " + nearest + "?";
    }

    /** Returns all keys that a broker accepts or rejects by name. Used to suggest a key for an unknown one. */
    private static Collection<String> knownKeys() {
        Set<String> keys = new HashSet<>(KafkaKeys.names());
        keys.addAll(BrokerSettings.all().keySet());
        return keys;
    }

    /**
     * Copies the value of {@code node.id} to {@code broker.id} or vice versa if only one of them is set, as Kafka does.
     */
    private static void fillNodeId(Map<String, String> known) {
        String nodeId = known.get(BrokerSettings.NODE_ID.name());
        String brokerId = known.getOrDefault(BrokerSettings.BROKER_ID.name(), "-1");
        if (nodeId != null && brokerId.equals("-1")) {
            known.put(BrokerSettings.BROKER_ID.name(), nodeId);
        } else if (nodeId == null && !brokerId.equals("-1")) {
            known.put(BrokerSettings.NODE_ID.name(), brokerId);
        }
    }

    private static @Nullable ClusterConfig cluster(
            Settings settings, Map<String, String> foreign, Listeners listeners) {
        return Roles.of(foreign) == Roles.SINGLE_NODE ? null : new ClusterConfig(settings, foreign, listeners);
    }

    private static AuthenticationConfig authentication(Settings settings, Map<String, String> foreign) {
        Listeners listeners = Listeners.of(settings, foreign);
        return new AuthenticationConfig(settings, foreign, listeners, cluster(settings, foreign, listeners));
    }

    private static int nodeId(Settings settings) {
        int nodeId = settings.int32(BrokerSettings.NODE_ID);
        int brokerId = settings.int32(BrokerSettings.BROKER_ID);
        if (brokerId >= 0 && brokerId != nodeId) {
            throw new ConfigException(
                    "broker.id", String.valueOf(brokerId), "node.id is " + nodeId + "; remove one of them");
        }
        return nodeId;
    }

    static @Nullable String dataDirectory(Settings settings) {
        String given = settings.text(BrokerSettings.LOG_DIRS);
        if (given == null || given.isEmpty()) {
            String one = settings.text(BrokerSettings.LOG_DIR);
            return one == null || one.isEmpty() ? null : one;
        }
        if (Settings.elements(given).size() > 1) {
            throw new ConfigException(
                    BrokerSettings.LOG_DIRS.name(),
                    given,
                    "only one data directory is supported; set it with --data DIR");
        }
        return given;
    }

    /** Returns the settings that are not part of a typed configuration record. */
    Settings settings() {
        return settings;
    }

    /**
     * Returns warnings about the configuration, for example about Kafka settings that have no effect. Each is a single
     * line.
     */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns {@code node.id}. */
    public int nodeId() {
        return nodeId;
    }

    /**
     * Returns {@code log.dirs} or {@code log.dir}, or null if neither is set. Only used if the data directory is not
     * given otherwise.
     */
    public @Nullable String dataDirectory() {
        return dataDirectory(settings);
    }

    /** Returns {@code broker.rack}, or null if it is not set. */
    public @Nullable String rack() {
        return settings.text(BrokerSettings.BROKER_RACK);
    }

    /** Returns the configuration of the listeners and their connections. */
    public NetworkConfig network() {
        return network;
    }

    /** Returns the settings of the cluster, or null if this is a single node. */
    public @Nullable ClusterConfig cluster() {
        return cluster;
    }

    /** Returns the settings of TLS and SASL. */
    public AuthenticationConfig authentication() {
        return authentication;
    }

    /** Returns the settings of authorization. */
    public AuthorizerConfig authorizer() {
        return AuthorizerConfig.of(settings);
    }

    /** Returns the settings of quotas. */
    public QuotaConfig quota() {
        return quota;
    }

    /** Creates empty budgets with the configured limits. The listener is called for each refusal. */
    public Budgets newBudgets(Consumer<Budget.Shortage> listener) {
        return LimitSettings.budgets(settings, machine, listener);
    }

    /** Returns the limits of the ring. */
    public RingConfig ring() {
        return ring;
    }

    /** Returns the configuration of the data directory. */
    public StorageConfig storage() {
        return storage;
    }

    /** Returns the configuration of the log cleaner. */
    public CleaningConfig cleaning() {
        return cleaning;
    }

    /** Returns the settings of replication between brokers. */
    public ReplicationConfig replication() {
        return ReplicationConfig.of(settings);
    }

    /** Returns the limits of fetch requests. */
    public FetchConfig fetch() {
        return fetch;
    }

    /** Returns the configuration of consumer groups and their offsets. */
    public GroupConfig group() {
        return group;
    }

    /** Returns the configuration of the share coordinator. */
    public ShareCoordinatorConfig shareCoordinator() {
        return ShareCoordinatorConfig.of(settings);
    }

    /** Returns the configuration of transactions. */
    public TransactionConfig transaction() {
        return transaction;
    }

    /** Returns the configuration of the HTTP console. */
    public ConsoleConfig console() {
        return console;
    }

    /** Returns {@code console.token}, or null if it is not set. It is a secret. */
    public @Nullable String consoleToken() {
        String token = settings.text(BrokerSettings.CONSOLE_TOKEN);
        return token == null || token.isBlank() ? null : token;
    }

    /** Returns the settings {@code console.schema.registry.*} without {@code console.}. They contain secrets. */
    public Map<String, String> consoleRegistry() {
        return BrokerSettings.CONSOLE_REGISTRY.stream()
                .filter(each -> settings.text(each) != null)
                .collect(Collectors.toMap(each -> each.name().substring("console.".length()), settings::text));
    }

    /** Returns the address of the schema registry, or null if it is off. */
    public @Nullable Endpoint schemasListener() {
        return schemasListener(settings);
    }

    private static @Nullable Endpoint schemasListener(Settings settings) {
        Setting setting = BrokerSettings.SCHEMAS_LISTENER;
        return ConsoleConfig.endpoint(setting, settings.text(setting), "off or HOST:PORT, such as 127.0.0.1:8081");
    }

    /** Returns {@code slow.request.ms}. */
    public long slowRequestMs() {
        return settings.int64(BrokerSettings.SLOW_REQUEST_MS);
    }

    /** Returns {@code slow.force.ms}. */
    public long slowForceMs() {
        return settings.int64(BrokerSettings.SLOW_FORCE_MS);
    }

    /** Returns {@code thread.stall.timeout.ms}. */
    public int stallTimeoutMs() {
        return settings.int32(BrokerSettings.THREAD_STALL_TIMEOUT_MS);
    }

    /** Returns {@code num.partitions}. */
    public int numPartitions() {
        return settings.int32(BrokerSettings.NUM_PARTITIONS);
    }

    /** Returns the settings for the replicas of new topics in a cluster. */
    public ReplicationDefaults replicationDefaults() {
        return ReplicationDefaults.of(settings);
    }

    /** Returns {@code auto.create.topics.enable}. */
    public boolean isAutoCreateTopicsEnabled() {
        return settings.bool(BrokerSettings.AUTO_CREATE_TOPICS);
    }

    /** Returns {@code delete.topic.enable}. */
    public boolean isDeleteTopicEnabled() {
        return settings.bool(BrokerSettings.DELETE_TOPIC);
    }

    /**
     * Returns {@code max.request.partition.size.limit}: the maximum number of partitions in a response to
     * DescribeTopicPartitions.
     */
    public int maxPartitionsPerResponse() {
        return settings.int32(BrokerSettings.MAX_PARTITIONS_PER_RESPONSE);
    }

    /** Returns the dynamic settings of all brokers, sorted by name, for a response to DescribeConfigs. */
    public List<ConfigDescription> describeDynamicDefaults() {
        return ConfigDescriptions.ofAllBrokers(settings);
    }

    /**
     * Returns all settings of a consumer group, sorted by name, for a response to DescribeConfigs.
     *
     * @param own the settings that were changed for this group
     */
    public List<ConfigDescription> describeGroup(Map<String, String> own) {
        return ConfigDescriptions.ofGroup(own, settings);
    }

    /** Returns all settings of this broker, sorted by name, for a response to DescribeConfigs. */
    public List<ConfigDescription> describe() {
        return ConfigDescriptions.ofBroker(settings);
    }
}
