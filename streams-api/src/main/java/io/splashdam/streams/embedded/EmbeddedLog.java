package io.splashdam.streams.embedded;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.local.GroupOffsets.Committed;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalException;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.log.GroupMembers;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogAdmin;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutOfRangePolicy;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.StartFailure;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives an application access to a single broker in the same process, without Kafka's clients. Thread-safe. */
final class EmbeddedLog implements LogClient {
    private static final Logger log = LoggerFactory.getLogger(Embedded.class);
    private static final long IDLE_COMMIT_INTERVAL_MS = 0;

    /** The settings of Kafka's clients that change records or their partitions, with any prefix. */
    private static final Pattern CLIENT_PLUG_INS = Pattern.compile(
            "((main\\.|restore\\.|global\\.)?consumer\\.|producer\\.)?(interceptor\\.classes|partitioner\\.class)");

    private final Splashdam splashdam;
    private final HostBroker host;
    private final LocalClient client;
    private final Map<String, String> firstTopicIds = new ConcurrentHashMap<>();

    EmbeddedLog(Splashdam splashdam) {
        this.splashdam = splashdam;
        this.host = new EmbeddedHost(splashdam);
        this.client = Broker.of(splashdam).client();
    }

    @Override
    public LogClient withSettings(Map<String, ?> settings) {
        settings.forEach((key, value) -> {
            if (CLIENT_PLUG_INS.matcher(key).matches()
                    && !value.toString().isBlank()
                    && !List.of().equals(value)) {
                throw new StartFailure(key + "=" + value + " would have no effect, because an application in the"
                        + " process of a single broker uses no Kafka clients. Remove the setting, or connect to the"
                        + " broker's listener with bootstrap.servers");
            }
        });
        return this;
    }

    @Override
    public HostBroker host() {
        return host;
    }

    @Override
    public String logId() {
        return client.cluster().clusterId();
    }

    @Override
    public HttpUsers readersOf(String applicationId) {
        return client.readersOf(applicationId);
    }

    @Override
    public HttpUsers writersOf(String topic) {
        return new EmbeddedHost(splashdam).writersOf(topic);
    }

    @Override
    public int partitionCount(String topic) {
        return client.partitionCount(topic);
    }

    @Override
    public String topicId(String topic) {
        TopicImage image = client.cluster().topic(topic);
        if (image == null) {
            return "";
        }
        firstTopicIds.putIfAbsent(topic, image.id().toString());
        return image.id().toString();
    }

    /** Removes the offsets of deleted topics, for which the broker would refuse a whole commit. */
    static void removeDeleted(LocalClient client, Map<TopicPartition, Long> offsets) {
        offsets.keySet().removeIf(partition -> client.cluster().topic(partition.topic()) == null);
    }

    @Override
    public boolean isCreatedAgain(String topic) {
        String id = topicId(topic);
        return !id.equals(firstTopicIds.getOrDefault(topic, id));
    }

    @Override
    public Set<String> topics() {
        return client.listTopics();
    }

    @Override
    public void createTopicIfAbsent(String topic, int partitions, Map<String, String> config) {
        Map<String, String> others = new HashMap<>(config);
        String replicas = others.remove(REPLICATION_FACTOR);
        if (client.createTopicIfAbsent(topic, partitions, others) && replicas != null && !replicas.equals("1")) {
            log.warn("replication.factor={} of topic {} has no effect on a single broker", replicas, topic);
        }
    }

    @Override
    public void growTopic(String topic, int partitions) {
        client.growTopic(topic, partitions);
    }

    @Override
    public void setTopicSetting(String topic, String key, String value) {
        var change = new ConfigChange(ConfigChange.Op.SET, key, value);
        var outcome = Broker.of(splashdam)
                .topics()
                .alterConfigs(topic, List.of(change), false)
                .join();
        if (!value.equals(topicSettings(topic).get(key))) {
            throw new LogAccessFailure("setting " + key + " of topic " + topic + " failed: " + outcome, null);
        }
    }

    @Override
    public Map<String, String> topicSettings(String topic) {
        TopicImage image = client.cluster().topic(topic);
        return image == null ? Map.of() : Broker.of(splashdam).topics().settingsOf(image);
    }

    @Override
    public RecordSource source(ProcessingGuarantee guarantee) {
        return new EmbeddedSource(client, OutOfRangePolicy.skippingDeleted(this));
    }

    @Override
    public OutputTransaction transaction(String applicationId, String taskGroup, ProcessingGuarantee guarantee) {
        boolean isExactlyOnce = guarantee == ProcessingGuarantee.EXACTLY_ONCE;
        var outputs = new BufferedOutputs(client, this::compressionType);
        return new EmbeddedTransaction(
                client, outputs, applicationId, isExactlyOnce ? applicationId + "-" + taskGroup : null);
    }

    /** KafkaJS and kafka-python cannot read zstd without a further package, so a broker with clients does not choose it. */
    private String compressionType(String topic) {
        String type = topicSettings(topic).getOrDefault("compression.type", "producer");
        return type.equals("producer") && Broker.of(splashdam).hasListener() ? "uncompressed" : type;
    }

    /**
     * Returns no pause for exactly-once processing. Its commit is one journal entry, which costs little more than the
     * force that made the input durable (docs/internals/design/commits.md).
     */
    @Override
    public long idleCommitIntervalMs(ProcessingGuarantee guarantee, long busyIntervalMs) {
        return guarantee == ProcessingGuarantee.EXACTLY_ONCE ? IDLE_COMMIT_INTERVAL_MS : busyIntervalMs;
    }

    @Override
    public Runnable showPresence(String work) {
        return client.groupOffsets().showMember(LogClient.presenceGroup(work));
    }

    @Override
    public GroupMembers membersOf(String group) {
        var described = Broker.of(splashdam).groups().admin().describeGroups(List.of(group));
        Set<String> clientIds = described.toCompletableFuture().join().getFirst().members().stream()
                .map(member -> member.clientId())
                .collect(Collectors.toSet());
        return new GroupMembers("", clientIds, Set.of());
    }

    @Override
    public LogAdmin admin() {
        return new EmbeddedLogAdmin(Broker.of(splashdam));
    }

    @Override
    public long maxTransactionBytes() {
        return client.maxTransactionBytes();
    }

    @Override
    public ChangelogReader changelog(String topic, int partition) {
        return new EmbeddedChangelog(client, topic, partition, topicSettings(topic));
    }

    @Override
    public Map<TopicPartition, Long> committedOffsets(String applicationId) {
        return client.groupOffsets().committed(applicationId).join();
    }

    @Override
    public Map<TopicPartition, String> committedMetadata(String applicationId, Set<TopicPartition> partitions) {
        Map<TopicPartition, Committed> committed =
                client.groupOffsets().committedWithMetadata(applicationId).join();
        Map<TopicPartition, String> metadata = new HashMap<>();
        for (TopicPartition partition : partitions) {
            Committed found = committed.get(partition);
            metadata.put(partition, found == null ? "" : found.metadata());
        }
        return metadata;
    }

    @Override
    public Map<TopicPartition, Commit> latestCommits(String applicationId) {
        Map<TopicPartition, Commit> commits = new HashMap<>();
        client.groupOffsets()
                .committedWithMetadata(applicationId)
                .join()
                .forEach((partition, found) -> commits.put(partition, new Commit(found.offset(), found.metadata())));
        return commits;
    }

    @Override
    public long beginningOffset(TopicPartition partition) {
        return client.beginningOffset(partition.topic(), partition.partition());
    }

    @Override
    public long offsetForTime(TopicPartition partition, long timestampMs) {
        return client.offsetForTime(partition.topic(), partition.partition(), timestampMs);
    }

    @Override
    public void deleteBefore(Map<TopicPartition, Long> offsets) {
        offsets.forEach(
                (partition, offset) -> client.deleteRecordsBefore(partition.topic(), partition.partition(), offset));
    }

    @Override
    public void deleteOlder(Map<TopicPartition, Long> timestampsMs) {
        timestampsMs.forEach(this::deleteOlder);
    }

    /** Deletes nothing if all records are older, because the last ones may hold the stream time of their store. */
    private void deleteOlder(TopicPartition partition, long timestampMs) {
        try (var changelog = new EmbeddedChangelog(client, partition.topic(), partition.partition(), Map.of())) {
            changelog.firstRecordFrom(timestampMs).ifPresent(offset -> deleteBefore(Map.of(partition, offset)));
        } catch (LocalException e) {
            log.info("Cannot delete the expired records of {}: {}", partition, e.getMessage());
        }
    }

    @Override
    public long endOffset(TopicPartition partition) {
        return client.endOffset(partition.topic(), partition.partition());
    }

    @Override
    public Map<TopicPartition, Long> logEndOffsets(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        partitions.forEach(each -> ends.put(each, client.highWatermark(each.topic(), each.partition())));
        return ends;
    }

    @Override
    public Map<TopicPartition, String> oldestTransactions(Set<TopicPartition> partitions) {
        Map<TopicPartition, String> names = new HashMap<>();
        Broker.of(splashdam).transactions().list().toCompletableFuture().join().transactions().stream()
                .filter(each -> each.transaction() != null)
                .sorted(Comparator.comparingLong(
                        each -> Objects.requireNonNull(each.transaction()).startMs()))
                .forEach(each -> Objects.requireNonNull(each.transaction())
                        .partitions()
                        .forEach(open -> names.putIfAbsent(open, "transactional.id " + each.transactionalId())));
        names.keySet().retainAll(partitions);
        return names;
    }

    @Override
    public Map<TopicPartition, InputLags.Lag> measure(InputLags lags, long timeoutMs) {
        return lags.measureNow(this::logEndOffsets);
    }
}
