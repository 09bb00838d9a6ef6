package io.splashdam.streams.engine.log;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.PushedReports;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.plan.EventTimeTopics;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives an application access to the log on which it runs, for example an embedded broker or a Kafka cluster. All
 * methods may be called by any thread.
 *
 * <p>{@link InputLimit} is a proxy that forwards default methods too. A shortcut for a method that it limits must be static.
 */
public interface LogClient extends LogConnection {
    /** The default of {@code transaction.timeout.ms}, as in Kafka Streams. */
    int TRANSACTION_TIMEOUT_MS = 10_000;

    /** The key of the number of replicas among the settings of a topic. */
    String REPLICATION_FACTOR = "replication.factor";

    /** Returns the {@code exchange} of a new application whose settings do not contain one. */
    default ExchangeMode defaultExchange() {
        return ExchangeMode.LOCAL;
    }

    /** Returns true if interceptors or supplied clients see the records that tasks read or write. */
    default boolean isIntercepted() {
        return false;
    }

    /** Returns true if the application has changed how the producer chooses the partition of a key. */
    default boolean hasOwnPartitioner() {
        return false;
    }

    /** Returns the partition to which Kafka's default partitioner and the engine write a key. */
    static int partitionOf(byte[] key, int partitions) {
        return partitionOf(key, 0, key.length, partitions);
    }

    /** Does the same for a key that is a part of an array. */
    static int partitionOf(byte[] bytes, int keyAt, int keyBytes, int partitions) {
        return PartitionHash.partition(bytes, keyAt, keyBytes, partitions);
    }

    /** Returns true if instances of an application are known to run, with any exchange. */
    default boolean hasInstances(String applicationId) {
        return false;
    }

    /**
     * Returns the client that an application with these settings uses. They apply to Kafka's clients, unless this
     * client has its own value.
     *
     * @throws StartFailure if a setting would change records or their partitions, but cannot have an effect on this log
     */
    default LogClient withSettings(Map<String, ?> settings) {
        return this;
    }

    /** Returns the broker in whose process the application runs, or null if it runs elsewhere. */
    default @Nullable HostBroker host() {
        return null;
    }

    /** Returns the settings with which a further client of Kafka connects to this log. They are empty for an embedded broker. */
    default Map<String, Object> connectionSettings() {
        return Map.of();
    }

    /** Returns the id of the log. Stores that were filled from another log are detected by it. */
    String logId();

    /** Returns the number of partitions of a topic, or -1 if the topic does not exist. */
    int partitionCount(String topic);

    /** Returns the partitions of a topic in their order, or none if the topic does not exist. */
    default List<TopicPartition> partitionsOf(String topic) {
        return IntStream.range(0, partitionCount(topic))
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
    }

    /**
     * Asks the brokers to create a topic as they do for a producer, if {@code auto.create.topics.enable} allows it. Returns
     * false if the topic still does not exist.
     */
    default boolean autoCreate(String topic) {
        return false;
    }

    /** Returns false for the log of a test driver, whose topics have no ids. */
    default boolean hasTopicIds() {
        return true;
    }

    /**
     * Returns the id of a topic in the format of {@link java.util.UUID}, or an empty string if it is unknown. A topic that is deleted and created again gets a
     * new id.
     */
    default String topicId(String topic) {
        return "";
    }

    /**
     * Returns the same for a topic that usually does not exist, but may miss one that has just been created. To be sure, a cluster's
     * controller would have to validate a creation, which it logs.
     */
    default String knownTopicId(String topic) {
        return topicId(topic);
    }

    /** Returns true if a topic is known to have been deleted and created again since this client first read it. */
    default boolean isCreatedAgain(String topic) {
        return false;
    }

    /** Returns the names of all topics except the log's internal ones. */
    Set<String> topics();

    /**
     * Creates a topic unless it exists.
     *
     * @param partitions the number of partitions, or -1 for the default of the brokers
     * @param config topic settings by their Kafka names. It may also contain {@link #REPLICATION_FACTOR}
     */
    void createTopicIfAbsent(String topic, int partitions, Map<String, String> config);

    /**
     * Creates a topic like {@link #createTopicIfAbsent(String, int, Map)}, which requires none of the settings. If the policy of a cluster
     * refuses them, the topic gets the closest that it permits, and a warning says what that costs.
     *
     * @param required the values that the user has chosen, and those without which results would be wrong
     * @return the settings that a new topic has got, or else the wanted ones
     */
    default Map<String, String> createTopicIfAbsent(
            String topic, int partitions, Map<String, String> wanted, Map<String, String> required) {
        createTopicIfAbsent(topic, partitions, wanted);
        return wanted;
    }

    /**
     * Returns the settings of a new topic for records with event times, which may lie in the future
     * (docs/internals/design/time.md).
     */
    static Map<String, String> forEventTimes(Map<String, String> config) {
        return EventTimeTopics.settings(config);
    }

    /** Adds partitions to an existing topic unless it has that many. Returns when {@link #partitionCount} includes them. */
    default void growTopic(String topic, int partitions) {
        throw new UnsupportedOperationException("Expected a log that can add partitions to " + topic);
    }

    /** Changes one setting of an existing topic, and waits for a short time until {@link #topicSettings} has it. */
    default void setTopicSetting(String topic, String key, String value) {}

    /** Lets later transactions write records of this size, unless the user has set a limit. */
    default void allowRecordsOf(int bytes) {}

    /** Returns the settings in effect for an existing topic and its {@link #REPLICATION_FACTOR}, as far as they are known. */
    default Map<String, String> topicSettings(String topic) {
        return Map.of();
    }

    /** Returns true if the {@link #topicSettings} of a topic come from our brokers. Apache Kafka lacks this setting. */
    static boolean isOfSplashdam(Map<String, String> topicSettings) {
        return topicSettings.containsKey("durability");
    }

    /** Returns true if an existing topic is compacted, and its retention never deletes the last record of a key. */
    default boolean keepsRows(String topic) {
        Map<String, String> settings = topicSettings(topic);
        String policy = settings.getOrDefault("cleanup.policy", "delete");
        boolean isUnlimited = "-1".equals(settings.get("retention.ms"))
                && settings.getOrDefault("retention.bytes", "-1").equals("-1");
        return policy.contains("compact") && (isUnlimited || !policy.contains("delete"));
    }

    /** Returns the time after which the brokers can remove the tombstones of a topic, or {@link Long#MAX_VALUE}. Ours wait for permanent groups. */
    default long tombstoneRetentionMs(String topic, long nowMs) {
        return TombstoneGaps.keptMs(topicSettings(topic), nowMs);
    }

    /** Returns a partition of a topic whose records behind some offsets have a gap that is old enough to be a removed tombstone. */
    default Optional<TopicPartition> findTombstoneGap(String topic, Map<TopicPartition, Long> offsets, long nowMs) {
        return new TombstoneGaps(this, nowMs).find(topic, offsets, true);
    }

    /**
     * Returns a new source. It reads only committed records, unless {@code guarantee} and the settings of this client
     * allow others.
     */
    RecordSource source(ProcessingGuarantee guarantee);

    /** Returns a new source like {@link #source}, for the topics of global stores. */
    default RecordSource globalSource(ProcessingGuarantee guarantee) {
        return source(guarantee);
    }

    /** Returns a new source like {@link #source}, for reading the timestamps of records that tasks read later. */
    default RecordSource scanSource(ProcessingGuarantee guarantee) {
        return source(guarantee);
    }

    /**
     * Returns a new transaction.
     *
     * @param applicationId the group whose offsets are committed
     * @param taskGroup the name of the sub-topologies that commit together, the same in every run; together with the
     *     application id it identifies the transaction, so that earlier runs and other instances are fenced
     */
    OutputTransaction transaction(String applicationId, String taskGroup, ProcessingGuarantee guarantee);

    /** Returns a new transaction whose commits are atomic, and which fences earlier ones with the same names. */
    default OutputTransaction transaction(String applicationId, String taskGroup) {
        return transaction(applicationId, taskGroup, ProcessingGuarantee.EXACTLY_ONCE);
    }

    /**
     * Returns an exactly-once {@link #transaction} for work that all processes do at the same time. It fences only earlier
     * transactions of the same process. If the process is killed, its open transaction ends by {@link #transactionTimeoutMs}.
     */
    default OutputTransaction transactionOfProcess(String applicationId, String taskGroup, UUID process) {
        return transaction(applicationId, taskGroup, ProcessingGuarantee.EXACTLY_ONCE);
    }

    /**
     * Returns the maximum time in milliseconds that records wait for a commit after all input has been read, unless the
     * application's settings contain it.
     *
     * @param busyIntervalMs the commit interval while there is more input to read
     */
    default long idleCommitIntervalMs(ProcessingGuarantee guarantee, long busyIntervalMs) {
        return busyIntervalMs;
    }

    /** Returns the maximum size of a transaction. The application commits before it is reached. */
    default long maxTransactionBytes() {
        return Long.MAX_VALUE;
    }

    /** Returns how long a transaction may take, in milliseconds. The application stays well below it. */
    default long transactionTimeoutMs() {
        return TRANSACTION_TIMEOUT_MS;
    }

    /** Returns true if uncommitted work of this size and age has reached the {@link MinimumCommit} of a bounded run. */
    default boolean isMinimumCommitReached(long records, long ageMs) {
        return MinimumCommit.within(transactionTimeoutMs()).isReached(records, ageMs);
    }

    /** Opens a partition of a changelog for reading. */
    ChangelogReader changelog(String topic, int partition);

    /** Opens a partition like {@link #changelog}, for a reader that does not need the settings of the topic, and may lack that permission. */
    default ChangelogReader entries(String topic, int partition) {
        return changelog(topic, partition);
    }

    /** Opens a partition like {@link #changelog}, for records that are not processed. No interceptor sees them. */
    default ChangelogReader sample(String topic, int partition) {
        return changelog(topic, partition);
    }

    /**
     * Returns the committed offsets of the group. Waits until no open transaction can change them. A partition without
     * a committed offset is missing in the result.
     */
    Map<TopicPartition, Long> committedOffsets(String applicationId);

    /**
     * Returns the metadata of a group's offsets in the given partitions, which is empty for a partition without an
     * offset. Returns no entries if the log's transactions do not keep metadata.
     */
    default Map<TopicPartition, String> committedMetadata(String applicationId, Set<TopicPartition> partitions) {
        return Map.of();
    }

    /**
     * Returns offsets like {@link #committedOffsets}, but does not wait for open transactions, which may still increase
     * the offsets.
     */
    default Map<TopicPartition, Long> latestCommittedOffsets(String applicationId) {
        return committedOffsets(applicationId);
    }

    /** A committed offset and its metadata, which has the format of {@link CommitMetadata}. */
    record Commit(long offset, String metadata) {
        /** Returns a commit without times. With empty metadata, an application would warn that its times are lost. */
        public static Commit at(long offset) {
            return new Commit(offset, CommitMetadata.NONE.encode());
        }

        /** Returns a copy with a further entry in its metadata. */
        public Commit with(String name, long value) {
            return new Commit(
                    offset, CommitMetadata.decode(metadata).with(name, value).encode());
        }

        /** Returns the value of an entry of the metadata, or {@code otherwise} if there is none. */
        public long entry(String name, long otherwise) {
            return CommitMetadata.decode(metadata).emittedMs().getOrDefault(name, otherwise);
        }

        /** Returns the largest timestamp of the processed records, or -1. */
        public long partitionTimeMs() {
            return CommitMetadata.decode(metadata).partitionTimeMs();
        }

        /** Returns a logical time that the unread records of an ordered input do not precede. */
        public long reachedMs() {
            return MergeState.reachedBy(CommitMetadata.decode(metadata)).timeMs();
        }

        /** Returns the metadata of each of some commits. */
        public static Map<TopicPartition, CommitMetadata> decode(Map<TopicPartition, Commit> commits) {
            Map<TopicPartition, CommitMetadata> decoded = new HashMap<>();
            commits.forEach((input, commit) -> decoded.put(input, CommitMetadata.decode(commit.metadata)));
            return decoded;
        }
    }

    /** Returns {@link #latestCommittedOffsets} with their metadata, which may be of a later commit. */
    default Map<TopicPartition, Commit> latestCommits(String applicationId) {
        Map<TopicPartition, Long> offsets = latestCommittedOffsets(applicationId);
        Map<TopicPartition, String> metadata = committedMetadata(applicationId, offsets.keySet());
        Map<TopicPartition, Commit> commits = new HashMap<>();
        offsets.forEach((partition, offset) ->
                commits.put(partition, new Commit(offset, metadata.getOrDefault(partition, ""))));
        return commits;
    }

    /**
     * Returns the committed offsets of those partitions that no open transaction can change. The value is empty if the
     * group has not committed an offset of the partition.
     */
    default Map<TopicPartition, OptionalLong> stableOffsets(String applicationId, Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> committed = committedOffsets(applicationId);
        Map<TopicPartition, OptionalLong> offsets = new HashMap<>();
        partitions.forEach(partition -> {
            Long offset = committed.get(partition);
            offsets.put(partition, offset == null ? OptionalLong.empty() : OptionalLong.of(offset));
        });
        return offsets;
    }

    /** Returns the log start offset of a partition. */
    long beginningOffset(TopicPartition partition);

    /**
     * Returns the offset of the first committed record with this timestamp or a later one, or the end offset if there
     * is none.
     */
    long offsetForTime(TopicPartition partition, long timestampMs);

    /** Returns the last stable offset of a partition. Committed records may follow it while a transaction is open. */
    long endOffset(TopicPartition partition);

    /** Returns true if a topic exists and is not empty. Records of aborted transactions count too. */
    default boolean hasRecords(String topic) {
        return partitionsOf(topic).stream().anyMatch(partition -> endOffset(partition) > beginningOffset(partition));
    }

    /** Returns the log end offsets of the partitions, including records that are not committed yet. */
    default Map<TopicPartition, Long> logEndOffsets(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        partitions.forEach(partition -> ends.put(partition, endOffset(partition)));
        return ends;
    }

    /** Like {@link #logEndOffsets(Set)}, but may fail after a short time, as when a topic has been deleted. */
    default Map<TopicPartition, Long> logEndOffsets(Set<TopicPartition> partitions, int timeoutMs) {
        return logEndOffsets(partitions);
    }

    /** Returns true while an {@link InputLimit} is set. */
    default boolean hasInputLimit() {
        return false;
    }

    /** Returns false if no broker responds within a few seconds. */
    default boolean isReachable() {
        return true;
    }

    /** Returns {@link InputLags#measure} for the ends of this log. */
    default Map<TopicPartition, InputLags.Lag> measure(InputLags lags, long timeoutMs) {
        return lags.measure(this::logEndOffsets, timeoutMs);
    }

    /**
     * Requests the deletion of records before these offsets, and does not wait for it. If a request fails, a later call
     * repeats it.
     */
    default void deleteBefore(Map<TopicPartition, Long> offsets) {}

    /** Like {@link #deleteBefore}, up to the first record that has the given timestamp or a later one. Transaction markers do not count. */
    default void deleteOlder(Map<TopicPartition, Long> timestampsMs) {}

    /**
     * Returns true if several instances can share an application's tasks as members of a group. Otherwise a single
     * instance runs all tasks.
     */
    default boolean hasGroups() {
        return false;
    }

    /**
     * Returns a new member of the application's group, which shares the tasks with the other members.
     *
     * @param number the number of the member in this process, from 1
     */
    default GroupMember member(
            String applicationId, int number, ProcessingGuarantee guarantee, GroupMember.Context context) {
        throw new IllegalStateException("Expected a log that supports groups, but this one does not");
    }

    /**
     * Joins the election among the instances that run the same work. Returns null if this log expects only one instance.
     *
     * @param work identifies the work in the cluster, for example an application id
     */
    default @Nullable Election election(String work) {
        return election(work, "");
    }

    /** Joins an election like {@link #election(String)}. If this instance wins, the others learn its announcement. */
    default @Nullable Election election(String work, String announcement) {
        return election(work, announcement, GroupVersion.NONE);
    }

    /** Joins an election in which only instances of one version can take part. */
    default @Nullable Election election(String work, String announcement, GroupVersion version) {
        return null;
    }

    /** Returns the name of the group of an {@link #election}. */
    static String electionGroup(String work) {
        return work + "-election";
    }

    /** Returns the members of a group, including an embedded one. Returns null if the user may not describe the group. */
    default @Nullable GroupMembers membersOf(String group) {
        return GroupMembers.NONE;
    }

    /** Returns the static ids under which a process joins the group or the election of an application. */
    default Set<String> instanceIdsOf(String applicationId, String processId) {
        return Set.of();
    }

    /**
     * Begins to join a group, and does not wait. Requires {@link #hasGroups}.
     *
     * @param label is passed to all members
     * @param onRefused is called by another thread
     */
    default VersionMember joinVersion(
            String group, String clientId, GroupVersion version, String label, Runnable onRefused) {
        throw new IllegalStateException("Expected a log that supports groups, but this one does not");
    }

    /**
     * Returns a client that has {@linkplain #election elections} if several processes can use this log. An instance then
     * stands by for work that cannot be shared, instead of replacing the instance that does it.
     *
     * @param topic a topic that the client may describe, to which the members of an election subscribe. It is not read
     */
    default LogClient withElections(String topic) {
        return this;
    }

    /** Returns a client of the same log whose consumers and producers are named after an instance, and report their metrics to it. */
    default LogClient withClientId(String id) {
        return this;
    }

    /** Returns the implementation if it has a class. Unlike {@code instanceof}, this also finds it behind a proxy. */
    default <T> Optional<T> implementation(Class<T> type) {
        return type.isInstance(this) ? Optional.of(type.cast(this)) : Optional.empty();
    }

    /**
     * Shows that work runs which takes part neither in a group nor in an election, so that {@code splashdam reset} can
     * refuse it. The {@link #presenceGroup} has a member until the returned action is run.
     */
    default Runnable showPresence(String work) {
        return () -> {};
    }

    /** Sends reports to the console of brokers in other processes, if they have one, until the returned action is run. */
    default Runnable pushReports(Supplier<PushedReports> source) {
        return () -> {};
    }

    /** Returns the name of the group of {@link #showPresence}. */
    static String presenceGroup(String work) {
        return work + "-running";
    }

    /** Returns those of the partitions to which an open transaction has written. */
    default Set<TopicPartition> inOpenTransactions(Set<TopicPartition> partitions) {
        return Set.of();
    }

    /** Names the oldest open transaction of each of the partitions that has one, such as "transactional.id pay-7". */
    default Map<TopicPartition, String> oldestTransactions(Set<TopicPartition> partitions) {
        return Map.of();
    }

    /** Aborts the open transactions on these partitions and fences their producers. */
    default void abortOpenTransactions(Set<TopicPartition> partitions) {}

    /** Returns the operations of a reset. */
    default LogAdmin admin() {
        throw new UnsupportedOperationException("Expected a log that can be reset, but this one cannot");
    }

    /** Registers a user of this client. Its connections stay open until every user has called {@link #close}. */
    default void retain() {}

    /**
     * Closes the connections if no other {@linkplain #retain user} is registered. A later call of another method opens
     * them again.
     */
    @Override
    default void close() {}

    /** Returns the users who may query the state of an application: those with READ on its group. */
    default HttpUsers readersOf(String applicationId) {
        return HttpUsers.EVERYONE;
    }

    /**
     * Returns the users who may send records for a topic over HTTP: those with WRITE on it.
     *
     * @throws StartFailure if logins are required, but cannot be checked
     */
    default HttpUsers writersOf(String topic) {
        return HttpUsers.EVERYONE;
    }
}
