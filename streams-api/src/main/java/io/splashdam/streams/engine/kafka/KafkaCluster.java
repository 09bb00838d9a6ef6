package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.PushedReports;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.GroupProtocol;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.GroupMember;
import io.splashdam.streams.engine.log.GroupMembers;
import io.splashdam.streams.engine.log.GroupVersion;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogAdmin;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.VersionMember;
import io.splashdam.streams.engine.metrics.ClientIds;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * Runs an application on a cluster that supports Kafka's protocol: Apache Kafka, or a Splashdam broker in another
 * process. {@code KafkaStreams} creates one for its {@code bootstrap.servers}.
 *
 * <p>All settings reach Kafka's clients and their plug-ins, and so do those of the application.
 * The prefixes {@code consumer.}, {@code producer.} and {@code admin.}
 * restrict a setting to one client. The additional setting {@code cluster.timeout.ms} (default 60,000) stops the
 * application if the cluster does not respond for longer.
 *
 * <p>Thread-safe.
 */
public final class KafkaCluster implements LogClient {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    /** Limits a thread to 100 transactions a second (docs/internals/design/commits.md). */
    private static final long IDLE_COMMIT_INTERVAL_MS = 10;

    private volatile ClientSettings settings;
    private final SharedClients.OfConnection connection;
    private final SharedClients shared;
    private final SharedAdminClient admin;
    private final KafkaTopics topics;
    private final ExpiredRecords expiredRecords;
    private final Set<String> slowTransactionalIds = ConcurrentHashMap.newKeySet();
    private final Set<String> uncompressedTransactionalIds = ConcurrentHashMap.newKeySet();

    /** The node of the cluster in whose process the application runs, or null if it runs elsewhere. */
    private final @Nullable HostBroker host;

    /** The topic to which the members of elections subscribe, or null if there are no elections. */
    private final @Nullable String electionTopic;

    private KafkaCluster(ClientSettings settings, @Nullable HostBroker host, @Nullable String electionTopic) {
        this(settings, host, electionTopic, new SharedClients.OfConnection(settings.clients(), host == null));
    }

    private KafkaCluster(
            ClientSettings settings,
            @Nullable HostBroker host,
            @Nullable String electionTopic,
            SharedClients.OfConnection connection) {
        this.connection = connection;
        this.shared = connection.with(settings);
        this.host = host;
        this.electionTopic = electionTopic;
        this.settings = settings;
        this.admin = new SharedAdminClient(settings, shared);
        this.topics = new KafkaTopics(admin);
        this.expiredRecords = new ExpiredRecords(admin, () -> this.settings);
    }

    /**
     * Creates a connection to a cluster. The clients are opened when they are first used.
     *
     * @param bootstrap addresses of the cluster in the form {@code host:port}, separated by commas
     * @param clientConfig settings of Kafka's clients and of this class
     */
    public static KafkaCluster at(String bootstrap, Map<String, ?> clientConfig) {
        return at(bootstrap, clientConfig, new KafkaClients());
    }

    /** Creates a connection like {@link #at(String, Map)}, with the given factory of clients. */
    public static KafkaCluster at(String bootstrap, Map<String, ?> clientConfig, KafkaClients clients) {
        return new KafkaCluster(ClientSettings.of(bootstrap, clientConfig, clients), null, null);
    }

    /**
     * Creates the connection that {@code Embedded.on} returns on a node of a cluster. It
     * elects one node for work that cannot be shared. The other parameters are those of {@link #at}.
     */
    public static LogClient inNode(HostBroker host, String bootstrap, Map<String, ?> clientConfig) {
        return new KafkaCluster(ClientSettings.of(bootstrap, clientConfig), host, ClusterImage.OFFSETS_TOPIC);
    }

    @Override
    public LogClient withSettings(Map<String, ?> ofApplication) {
        return ofApplication.isEmpty()
                ? this
                : new KafkaCluster(settings.withDefaults(ofApplication), host, electionTopic, connection);
    }

    @Override
    public LogClient withElections(String topic) {
        return electionTopic != null ? this : new KafkaCluster(settings, host, topic, connection);
    }

    @Override
    public LogClient withClientId(String id) {
        Object given = settings.userSettings().get(CommonClientConfigs.CLIENT_ID_CONFIG);
        var clients = new KafkaClients(
                new DefaultKafkaClientSupplier(), new ClientIds(given == null ? id : given + "-" + id));
        return new KafkaCluster(settings.withClients(clients), host, electionTopic, connection);
    }

    /** Returns the factory of the clients that are not shared, which knows their metrics. */
    public KafkaClients clients() {
        return settings.clients();
    }

    SharedClients shared() {
        return shared;
    }

    /** See {@link SharedClients.OfConnection#forgetTopics}. */
    void forgetTopics() {
        connection.forgetTopics();
    }

    /** Removes a static member from its group. If this fails, its session expires. */
    void removeMember(String group, String instanceId, Duration timeout) {
        var options = new RemoveMembersFromConsumerGroupOptions(Set.of(new MemberToRemove(instanceId)));
        admin.tryCall(
                "leaving group " + group,
                timeout,
                client -> client.removeMembersFromConsumerGroup(group, options).all());
    }

    @Override
    public @Nullable HostBroker host() {
        return host;
    }

    @Override
    public Runnable pushReports(Supplier<PushedReports> source) {
        return shared.pushReports(source);
    }

    @Override
    public Map<String, Object> connectionSettings() {
        return settings.admin();
    }

    @Override
    public String logId() {
        return admin.call(
                "reading the cluster id", client -> client.describeCluster().clusterId());
    }

    @Override
    public boolean isReachable() {
        return admin.tryCall(
                "reaching a broker",
                PROBE_TIMEOUT,
                client -> client.describeCluster().clusterId());
    }

    @Override
    public HttpUsers readersOf(String applicationId) {
        return host == null ? ClusterUsers.of(settings.admin(), applicationId) : host.readersOf(applicationId);
    }

    @Override
    public HttpUsers writersOf(String topic) {
        return host == null ? ClusterUsers.writersOf(settings.admin(), topic) : host.writersOf(topic);
    }

    @Override
    public int partitionCount(String topic) {
        return topics.partitionCount(topic);
    }

    /** Returns the partitions of a topic, or none if it does not exist. */
    List<TopicPartitionInfo> partitions(String topic) {
        return topics.partitions(topic);
    }

    @Override
    public boolean autoCreate(String topic) {
        return topics.autoCreate(topic, settings);
    }

    @Override
    public String topicId(String topic) {
        return topics.id(topic);
    }

    @Override
    public String knownTopicId(String topic) {
        return topics.knownId(topic);
    }

    @Override
    public boolean isCreatedAgain(String topic) {
        return topics.isCreatedAgain(topic);
    }

    @Override
    public Set<String> topics() {
        return topics.names();
    }

    @Override
    public void createTopicIfAbsent(String topic, int partitions, Map<String, String> config) {
        var _ = createTopicIfAbsent(topic, partitions, config, Map.of());
    }

    @Override
    public Map<String, String> createTopicIfAbsent(
            String topic, int partitions, Map<String, String> wanted, Map<String, String> required) {
        return topics.createIfAbsent(topic, partitions, wanted, required, settings);
    }

    @Override
    public void growTopic(String topic, int partitions) {
        topics.grow(topic, partitions);
    }

    @Override
    public void setTopicSetting(String topic, String key, String value) {
        topics.set(topic, key, value);
    }

    @Override
    public synchronized void allowRecordsOf(int bytes) {
        settings = settings.withDefaults(Map.of(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, bytes));
    }

    @Override
    public Map<String, String> topicSettings(String topic) {
        return topics.settings(topic);
    }

    @Override
    public RecordSource source(ProcessingGuarantee guarantee) {
        return new KafkaSource(this, settings, ConsumerRole.MAIN, guarantee, InstantSource.system());
    }

    @Override
    public RecordSource scanSource(ProcessingGuarantee guarantee) {
        return new KafkaSource(this, settings, ConsumerRole.RESTORE, guarantee, InstantSource.system());
    }

    @Override
    public RecordSource globalSource(ProcessingGuarantee guarantee) {
        return new KafkaSource(this, settings, ConsumerRole.GLOBAL, guarantee, InstantSource.system());
    }

    @Override
    public OutputTransaction transaction(String applicationId, String taskGroup, ProcessingGuarantee guarantee) {
        return guarantee == ProcessingGuarantee.EXACTLY_ONCE
                ? new KafkaTransaction(
                        this,
                        settings,
                        applicationId,
                        applicationId + "-" + taskGroup,
                        electionTopic == null ? KafkaTransaction.Owner.STANDALONE : KafkaTransaction.Owner.ELECTED)
                : new KafkaAtLeastOnce(this, settings, applicationId);
    }

    @Override
    public OutputTransaction transactionOfProcess(String applicationId, String taskGroup, UUID process) {
        return new KafkaTransaction(
                this,
                settings.withDefaults(Map.of("transaction.timeout.ms", TRANSACTION_TIMEOUT_MS)),
                applicationId,
                applicationId + "-" + taskGroup + "-" + process,
                KafkaTransaction.Owner.ELECTED);
    }

    @Override
    public long transactionTimeoutMs() {
        return settings.transactionTimeoutMs();
    }

    @Override
    public long idleCommitIntervalMs(ProcessingGuarantee guarantee, long busyIntervalMs) {
        // Applications for Kafka Streams expect their caches to absorb the updates of a whole interval.
        return guarantee == ProcessingGuarantee.EXACTLY_ONCE && !Profile.isKafkaStreams()
                ? IDLE_COMMIT_INTERVAL_MS
                : busyIntervalMs;
    }

    /** Returns the modifiable ids of the transactions that have timed out while the application's functions ran. */
    Set<String> slowTransactionalIds() {
        return slowTransactionalIds;
    }

    /** Returns the modifiable ids of the transactions whose default compression has made a record too large. */
    Set<String> uncompressedTransactionalIds() {
        return uncompressedTransactionalIds;
    }

    @Override
    public ExchangeMode defaultExchange() {
        return Profile.isKafkaStreams() ? ExchangeMode.TOPIC : ExchangeMode.PACKED;
    }

    @Override
    public boolean isIntercepted() {
        return settings.isProducerIntercepted() || settings.isIntercepted(ConsumerRole.MAIN);
    }

    @Override
    public boolean hasOwnPartitioner() {
        return settings.hasOwnPartitioner();
    }

    @Override
    public boolean hasInstances(String applicationId) {
        return admin.hasMembers(
                Set.of(applicationId, LogClient.presenceGroup(applicationId), LogClient.electionGroup(applicationId)));
    }

    @Override
    public @Nullable Election election(String work, String announcement, GroupVersion version) {
        String member = host == null ? "instance-" + UUID.randomUUID() : KafkaElection.NODE + host.nodeId();
        return electionTopic == null
                ? null
                : KafkaElection.join(settings, work, member, electionTopic, announcement, version);
    }

    @Override
    public @Nullable GroupMembers membersOf(String group) {
        return admin.membersOf(group);
    }

    @Override
    public Set<String> instanceIdsOf(String applicationId, String processId) {
        String ofThread = settings.instanceId(1).orElse(KafkaMember.stableId(applicationId, processId, 1));
        return host == null ? Set.of(ofThread) : Set.of(ofThread, KafkaElection.NODE + host.nodeId());
    }

    @Override
    public VersionMember joinVersion(
            String group, String clientId, GroupVersion version, String label, Runnable onRefused) {
        return new KafkaVersionMember(settings, group, clientId, version, label, onRefused);
    }

    @Override
    public boolean hasGroups() {
        return true;
    }

    @Override
    public GroupMember member(
            String applicationId, int number, ProcessingGuarantee guarantee, GroupMember.Context context) {
        ClientSettings ofThread =
                settings.ofThread(number).forOutputPartitions(context.layout().outputPartitions());
        return context.settings().protocol() == GroupProtocol.STREAMS
                ? StreamsMember.of(this, ofThread, applicationId, number, guarantee, context)
                : new ClassicMember(this, ofThread, applicationId, number, guarantee, context);
    }

    @Override
    public Runnable showPresence(String work) {
        return KafkaPresence.join(settings, LogClient.presenceGroup(work))::close;
    }

    @Override
    public Set<TopicPartition> inOpenTransactions(Set<TopicPartition> partitions) {
        return new OpenTransactions(admin).partitionsIn(partitions);
    }

    @Override
    public Map<TopicPartition, String> oldestTransactions(Set<TopicPartition> partitions) {
        return new OpenTransactions(admin).oldest(partitions);
    }

    @Override
    public void abortOpenTransactions(Set<TopicPartition> partitions) {
        new OpenTransactions(admin).abort(partitions);
    }

    @Override
    public ChangelogReader changelog(String topic, int partition) {
        return new KafkaChangelog(
                settings, admin, shared, topic, partition, config(topic), InstantSource.system(), false);
    }

    @Override
    public ChangelogReader entries(String topic, int partition) {
        return new KafkaChangelog(
                settings, admin, shared, topic, partition, new Config(List.of()), InstantSource.system(), false);
    }

    @Override
    public ChangelogReader sample(String topic, int partition) {
        return new KafkaChangelog(
                settings, admin, shared, topic, partition, new Config(List.of()), InstantSource.system(), true);
    }

    /** Returns the settings of a topic, or none if the application is not allowed to read them. */
    Config configIfAllowed(String topic) {
        return topics.configIfAllowed(topic);
    }

    Config config(String topic) {
        return topics.config(topic);
    }

    GroupOffsets offsetsOf(String applicationId) {
        return new GroupOffsets(admin, applicationId, topic -> partitionCount(topic) >= 0);
    }

    @Override
    public Map<TopicPartition, Long> committedOffsets(String applicationId) {
        GroupOffsets offsets = offsetsOf(applicationId);
        return offsets.awaitStable(offsets.latest().keySet());
    }

    @Override
    public Map<TopicPartition, Long> latestCommittedOffsets(String applicationId) {
        return offsetsOf(applicationId).latest();
    }

    @Override
    public Map<TopicPartition, Commit> latestCommits(String applicationId) {
        return offsetsOf(applicationId).latestCommits();
    }

    @Override
    public Map<TopicPartition, OptionalLong> stableOffsets(String applicationId, Set<TopicPartition> partitions) {
        return offsetsOf(applicationId).stable(partitions);
    }

    @Override
    public Map<TopicPartition, String> committedMetadata(String applicationId, Set<TopicPartition> partitions) {
        return offsetsOf(applicationId).metadata(partitions);
    }

    @Override
    public long beginningOffset(TopicPartition partition) {
        return offset(partition, OffsetSpec.earliest());
    }

    @Override
    public long endOffset(TopicPartition partition) {
        return offset(partition, OffsetSpec.latest());
    }

    @Override
    public Map<TopicPartition, Long> logEndOffsets(Set<TopicPartition> partitions) {
        return admin.offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
    }

    @Override
    public Map<TopicPartition, Long> logEndOffsets(Set<TopicPartition> partitions, int timeoutMs) {
        return admin.offsets(partitions, OffsetSpec.latest(), new ListOffsetsOptions().timeoutMs(timeoutMs));
    }

    @Override
    public long offsetForTime(TopicPartition partition, long timestampMs) {
        long found = offset(partition, OffsetSpec.forTimestamp(timestampMs));
        return found < 0 ? endOffset(partition) : found;
    }

    private long offset(TopicPartition partition, OffsetSpec spec) {
        return admin.offsets(Set.of(partition), spec, IsolationLevel.READ_COMMITTED)
                .values()
                .iterator()
                .next();
    }

    @Override
    public void deleteBefore(Map<TopicPartition, Long> offsets) {
        Map<org.apache.kafka.common.TopicPartition, RecordsToDelete> wanted = new HashMap<>();
        offsets.forEach((partition, offset) ->
                wanted.put(KafkaOffsets.toKafka(partition), RecordsToDelete.beforeOffset(offset)));
        admin.callAsync(
                "deleting processed records of " + offsets.keySet(),
                client -> client.deleteRecords(wanted).all());
    }

    @Override
    public void deleteOlder(Map<TopicPartition, Long> timestampsMs) {
        expiredRecords.delete(timestampsMs);
    }

    public String bootstrap() {
        return settings.bootstrap();
    }

    /** Returns the settings with which this connection was created. */
    public Map<String, Object> clientConfig() {
        return settings.userSettings();
    }

    @Override
    public LogAdmin admin() {
        return new KafkaLogAdmin(this, admin);
    }

    @Override
    public void retain() {
        admin.retain();
    }

    @Override
    public void close() {
        admin.close();
    }
}
