package io.splashdam.broker.controller;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ApplicationsTopic;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.ReplicationDefaults;
import io.splashdam.broker.config.ShareCoordinatorConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.config.TransactionConfig;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.limit.Owner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates, deletes and changes topics. Checks names, numbers and settings before a request is passed to the {@link
 * Controller}. Thread-safe.
 */
public final class Topics {
    /**
     * The maximum number of partitions that one request can create, as in Kafka's controller. It prevents a single
     * request from using up memory and file handles.
     */
    public static final int MAX_NEW_PARTITIONS_PER_REQUEST = 10_000;

    /** The replication factor in a cluster with enough brokers, if neither the request nor a setting specifies one. */
    public static final int PREFERRED_REPLICATION_FACTOR = 3;

    private final Controller controller;
    private final DynamicBrokerConfig config;
    private final Supplier<ClusterImage> image;
    private final Map<String, CompletableFuture<Outcome>> creationsInProgress;
    private final MetadataMemory memory;
    private final boolean ignoresCase;
    private final Owner owner;

    /**
     * Creates the front end for topics.
     *
     * @param image returns the current metadata
     * @param ignoresCase whether the file system of the data directory does
     */
    public Topics(
            Controller controller,
            DynamicBrokerConfig config,
            Supplier<ClusterImage> image,
            MetadataMemory memory,
            boolean ignoresCase) {
        this(controller, config, image, new ConcurrentHashMap<>(), memory, ignoresCase, Owner.NONE);
    }

    private Topics(
            Controller controller,
            DynamicBrokerConfig config,
            Supplier<ClusterImage> image,
            Map<String, CompletableFuture<Outcome>> creationsInProgress,
            MetadataMemory memory,
            boolean ignoresCase,
            Owner owner) {
        this.ignoresCase = ignoresCase;
        this.memory = memory;
        this.owner = owner;
        this.creationsInProgress = creationsInProgress;
        this.controller = controller;
        this.config = config;
        this.image = image;
    }

    /** Returns a view that makes changes for a client, see {@link Controller#onBehalfOf}. */
    public Topics onBehalfOf(Caller caller) {
        return new Topics(
                controller.onBehalfOf(caller), config, image, creationsInProgress, memory, ignoresCase, caller.owner());
    }

    /**
     * Represents a request for a new topic.
     *
     * @param partitions -1 for the broker's default; must be -1 if there are assignments
     * @param replicationFactor -1 for the broker's default; must be -1 if there are assignments; at most 1 on a single
     *     node
     * @param configs the topic's settings; null values are rejected
     * @param assignments the brokers of each partition; empty if the controller assigns them
     */
    public record NewTopic(
            String name,
            int partitions,
            int replicationFactor,
            Map<String, String> configs,
            List<PartitionReplicas> assignments) {
        /** Creates a request in which the controller assigns the brokers. */
        public NewTopic(String name, int partitions, int replicationFactor, Map<String, String> configs) {
            this(name, partitions, replicationFactor, configs, List.of());
        }

        /** Returns a request that uses the broker's defaults. */
        public static NewTopic withDefaults(String name) {
            return new NewTopic(name, -1, -1, Map.of());
        }
    }

    /** Describes the brokers that a request assigns to a partition. */
    public record PartitionReplicas(int partition, List<Integer> brokers) {}

    /**
     * Creates a topic.
     *
     * @param validateOnly whether the request is only checked and nothing is created
     */
    public CompletableFuture<Outcome> create(NewTopic request, boolean validateOnly) {
        if (request.name().equals(ClusterImage.SCHEMAS_TOPIC) && !owner.isNone()) {
            return belongsToRegistry();
        }
        Outcome refusal = NewTopicCheck.check(request, image.get(), config.current());
        // The controller of a cluster does not know this rule. That of a single node applies it itself.
        if (refusal == null && ignoresCase && image.get().isCluster()) {
            refusal = NewTopicCheck.checkCase(request.name(), image.get());
        }
        if (refusal != null) {
            return CompletableFuture.completedFuture(refusal);
        }
        // The controller and the brokers of Apache Kafka do not understand units, such as 7d.
        Map<String, String> configs = image.get().isCluster()
                ? TopicConfig.of(config.current(), request.configs()).overrides()
                : request.configs();
        NewTopic complete = new NewTopic(
                request.name(),
                partitionsOf(request),
                specifiedReplicationFactor(request),
                configs,
                request.assignments());
        return memory.changeTopic(
                request.name(), owner, growthBy(complete), () -> controller.createTopic(complete, validateOnly));
    }

    /**
     * Returns the topic that a client's request creates. All teams share the {@link ApplicationsTopic}, so only a super user
     * chooses its partitions and settings. Others can only ask for more replicas than the default.
     */
    public NewTopic permitted(NewTopic request, Permissions permissions) {
        if (permissions.isUnrestricted() || !request.name().equals(ApplicationsTopic.NAME)) {
            return request;
        }
        int defaultFactor = replicationFactorOf(NewTopic.withDefaults(request.name()));
        int factor = request.replicationFactor() > defaultFactor ? request.replicationFactor() : -1;
        return new NewTopic(request.name(), ApplicationsTopic.PARTITIONS, factor, ApplicationsTopic.SETTINGS);
    }

    /** Returns 0 for an existing topic, because clients expect TOPIC_ALREADY_EXISTS then. */
    private long growthBy(NewTopic topic) {
        if (image.get().topic(topic.name()) != null) {
            return 0;
        }
        List<List<Integer>> brokers =
                topic.assignments().stream().map(PartitionReplicas::brokers).toList();
        return MetadataSizes.TOPIC_BYTES
                + MetadataSizes.ofNew(image.get(), topic.partitions(), replicationFactorOf(topic), brokers)
                + MetadataSizes.of(topic.configs());
    }

    /** Returns the number of replicas that each partition would get by this request. */
    public int replicationFactorOf(NewTopic request) {
        int specified = specifiedReplicationFactor(request);
        return specified == -1 ? automaticReplicationFactor(image.get()) : specified;
    }

    /** Returns the replication factor if nothing specifies one. Brokers that are offline count too. */
    public static int automaticReplicationFactor(ClusterImage image) {
        Membership membership = image.membership();
        return membership == null
                ? 1
                : Math.min(PREFERRED_REPLICATION_FACTOR, membership.brokers().size());
    }

    /** Returns the replication factor of the request or the settings, or -1 if neither has one. */
    private int specifiedReplicationFactor(NewTopic request) {
        if (!request.assignments().isEmpty()) {
            return request.assignments().get(0).brokers().size();
        }
        if (request.replicationFactor() != -1 || !image.get().isCluster()) {
            return request.replicationFactor();
        }
        ReplicationDefaults defaults = config.current().replicationDefaults();
        return switch (request.name()) {
            case ClusterImage.OFFSETS_TOPIC, ClusterImage.SCHEMAS_TOPIC -> defaults.offsetsTopicFactor();
            case ClusterImage.TRANSACTIONS_TOPIC -> defaults.transactionsTopicFactor();
            case ClusterImage.SHARE_STATE_TOPIC -> defaults.shareStateTopicFactor();
            default -> defaults.factor();
        };
    }

    /** Returns the number of partitions that a topic would get by this request. */
    public int partitionsOf(NewTopic request) {
        if (!request.assignments().isEmpty()) {
            return request.assignments().size();
        }
        return request.partitions() == -1 ? config.current().numPartitions() : request.partitions();
    }

    /** Deletes the topic with this name. */
    public CompletableFuture<Outcome> delete(String name) {
        Outcome refusal = checkDelete(image.get().topic(name));
        return refusal == null ? controller.deleteTopic(name) : CompletableFuture.completedFuture(refusal);
    }

    /** Deletes the topic with this id. */
    public CompletableFuture<Outcome> delete(UUID id) {
        Outcome refusal = checkDelete(image.get().topic(id));
        return refusal == null ? controller.deleteTopic(id) : CompletableFuture.completedFuture(refusal);
    }

    private @Nullable Outcome checkDelete(@Nullable TopicImage topic) {
        if (!config.current().isDeleteTopicEnabled()) {
            return refused(
                    ErrorCode.TOPIC_DELETION_DISABLED,
                    "delete.topic.enable is false; set it to true to delete topics.");
        }
        return topic != null && topic.isInternal()
                ? refused(
                        ErrorCode.INVALID_REQUEST,
                        "Topic '" + topic.name() + "' is an internal topic of the broker and cannot be deleted.")
                : null;
    }

    /** Applies changes to the settings of a topic, in their order. Other settings stay as they are. */
    public CompletableFuture<Outcome> alterConfigs(String name, List<ConfigChange> changes, boolean validateOnly) {
        // A reassignment sets the throttles.
        if (name.equals(ClusterImage.SCHEMAS_TOPIC)
                && !changes.stream().allMatch(change -> change.name().endsWith(".throttled.replicas"))) {
            return belongsToRegistry();
        }
        ConfigUpdate update = new ConfigUpdate(
                changes,
                now -> TopicConfig.of(config.current(), now).with(changes).overrides());
        long more = MetadataSizes.growthBy(configsOf(name), changes);
        return memory.changeTopic(name, owner, more, () -> controller.configureTopic(name, update, validateOnly));
    }

    /** Replaces all settings of the topic by {@code configs}. */
    public CompletableFuture<Outcome> replaceConfigs(String name, Map<String, String> configs, boolean validateOnly) {
        if (name.equals(ClusterImage.SCHEMAS_TOPIC)) {
            return belongsToRegistry();
        }
        ConfigUpdate update = ConfigUpdate.replacement(
                () -> TopicConfig.of(config.current(), configs).overrides());
        long more = MetadataSizes.of(configs) - MetadataSizes.of(configsOf(name));
        return memory.changeTopic(name, owner, more, () -> controller.configureTopic(name, update, validateOnly));
    }

    private static CompletableFuture<Outcome> belongsToRegistry() {
        return CompletableFuture.completedFuture(refused(
                ErrorCode.INVALID_REQUEST,
                "Topic '" + ClusterImage.SCHEMAS_TOPIC + "' is created and configured only by the schema registry,"
                        + " because a lost schema makes records unreadable."));
    }

    private Map<String, String> configsOf(String name) {
        TopicImage topic = image.get().topic(name);
        return topic == null ? Map.of() : topic.configs();
    }

    /**
     * Adds partitions to a topic.
     *
     * @param total the number of partitions after the change
     * @param assignments the brokers of each new partition; null if the controller assigns them
     */
    public CompletableFuture<Outcome> addPartitions(
            String name, int total, @Nullable List<List<Integer>> assignments, boolean validateOnly) {
        TopicImage topic = image.get().topic(name);
        // Kafka's controller would accept this. A single node refuses it after its other checks.
        if (topic != null && topic.isInternal() && image.get().isCluster()) {
            return CompletableFuture.completedFuture(cannotGrow(name));
        }
        // In a cluster, the topic may exist although this broker does not know it yet.
        long added = (long) total - (topic == null ? 0 : topic.partitions());
        if (added > MAX_NEW_PARTITIONS_PER_REQUEST && topic != null) {
            return CompletableFuture.completedFuture(tooMany(added));
        }
        int factor =
                topic == null ? 1 : image.get().partition(topic, 0).replicas().size();
        long more = MetadataSizes.ofNew(image.get(), added, factor, assignments == null ? List.of() : assignments);
        return memory.changeTopic(
                name, owner, more, () -> controller.addPartitions(name, total, assignments, validateOnly));
    }

    static Outcome cannotGrow(String internalTopic) {
        return refused(
                ErrorCode.INVALID_REQUEST,
                "Topic '" + internalTopic
                        + "' cannot get more partitions: the partition of a group, a transactional id or a schema"
                        + " depends on their number.");
    }

    /**
     * Returns the error for a request that would create more than {@link #MAX_NEW_PARTITIONS_PER_REQUEST} partitions.
     */
    public static Outcome tooMany(long partitions) {
        return refused(
                ErrorCode.POLICY_VIOLATION,
                partitions + " new partitions in one request; the maximum is " + MAX_NEW_PARTITIONS_PER_REQUEST + ".");
    }

    /**
     * Creates the topic with the broker's defaults if it does not exist ({@code auto.create.topics.enable}). The topic
     * in the result can be null if another request created it at the same time.
     */
    public CompletableFuture<Outcome> findOrCreate(String name) {
        return findOrCreate(NewTopic.withDefaults(name));
    }

    /** Creates a missing topic for a client, as far as that is {@link #permitted}. */
    public CompletableFuture<Outcome> findOrCreate(String name, Permissions permissions) {
        return findOrCreate(permitted(NewTopic.withDefaults(name), permissions));
    }

    /** Creates {@code __consumer_offsets} if it does not exist. Called when the topic is needed for the first time. */
    public CompletableFuture<Outcome> findOrCreateOffsets() {
        Map<String, String> configs = Map.of(
                "cleanup.policy", "compact",
                "compression.type", "producer",
                "segment.bytes", String.valueOf(config.current().group().offsetsTopicSegmentBytes()));
        return findOrCreate(new NewTopic(
                ClusterImage.OFFSETS_TOPIC, config.current().group().offsetsTopicPartitions(), -1, configs));
    }

    /** Creates {@code __transaction_state} if it does not exist. Called when the topic is needed for the first time. */
    public CompletableFuture<Outcome> findOrCreateTransactions() {
        TransactionConfig transaction = config.current().transaction();
        Map<String, String> configs = new HashMap<>(Map.of(
                "cleanup.policy", "compact",
                "compression.type", "uncompressed",
                "segment.bytes", String.valueOf(transaction.topicSegmentBytes())));
        if (image.get().isCluster()) {
            int minIsr = config.current().replicationDefaults().transactionsTopicMinIsr();
            configs.put("min.insync.replicas", String.valueOf(minIsr));
            configs.put("unclean.leader.election.enable", "false");
        }
        return findOrCreate(new NewTopic(ClusterImage.TRANSACTIONS_TOPIC, transaction.topicPartitions(), -1, configs));
    }

    /** Creates {@code __share_group_state} if it does not exist. Its coordinator deletes the obsolete records. */
    public CompletableFuture<Outcome> findOrCreateShareState() {
        ShareCoordinatorConfig share = config.current().shareCoordinator();
        Map<String, String> configs = new HashMap<>(Map.of(
                "cleanup.policy", "delete",
                "retention.ms", "-1",
                "retention.bytes", "-1",
                "compression.type", "producer",
                "segment.bytes", String.valueOf(share.topicSegmentBytes())));
        if (image.get().isCluster()) {
            int minIsr = config.current().replicationDefaults().shareStateTopicMinIsr();
            configs.put("min.insync.replicas", String.valueOf(minIsr));
        }
        return findOrCreate(new NewTopic(ClusterImage.SHARE_STATE_TOPIC, share.topicPartitions(), -1, configs));
    }

    private CompletableFuture<Outcome> findOrCreate(NewTopic request) {
        TopicImage topic = image.get().topic(request.name());
        if (topic != null) {
            return CompletableFuture.completedFuture(new Outcome(ErrorCode.NONE, "", topic));
        }
        CompletableFuture<Outcome> creation = new CompletableFuture<>();
        CompletableFuture<Outcome> earlier = creationsInProgress.putIfAbsent(request.name(), creation);
        if (earlier != null) {
            return earlier;
        }
        create(request, false).whenComplete((outcome, error) -> {
            creationsInProgress.remove(request.name());
            if (error != null) {
                creation.completeExceptionally(error);
            } else {
                creation.complete(acceptExisting(outcome));
            }
        });
        return creation;
    }

    private Outcome acceptExisting(Outcome outcome) {
        return outcome.error() == ErrorCode.TOPIC_ALREADY_EXISTS
                ? new Outcome(ErrorCode.NONE, "", outcome.topic())
                : outcome;
    }

    private static Outcome refused(ErrorCode error, String message) {
        return new Outcome(error, message, null);
    }

    /** Returns the settings that apply to a topic, including the defaults of this broker. */
    public Map<String, String> settingsOf(TopicImage topic) {
        Map<String, String> settings = new TreeMap<>();
        TopicConfig.ofExisting(config.current(), topic)
                .describe()
                .forEach(setting -> settings.put(setting.name(), Objects.toString(setting.value(), "")));
        return settings;
    }

    /** Returns all topics. */
    public List<TopicImage> list() {
        return List.copyOf(image.get().topics());
    }
}
