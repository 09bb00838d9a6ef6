package io.splashdam.perf.kafka;

import static java.util.stream.Collectors.toMap;

import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.TopicPlan;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.KafkaFailures;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Creates, inspects and deletes the topics of a comparison. Methods throw {@link CommandFailure} if a request fails. */
public final class TopicAdmin implements AutoCloseable {
    private static final int TIMEOUT_MS = 30_000;
    private static final long AWAIT_TIMEOUT_NS = 90_000_000_000L;
    private static final long RETRY_MS = 20;

    private final ConnectOptions connect;
    private final Admin admin;

    /** Connects to a cluster. */
    public TopicAdmin(ConnectOptions connect) {
        this.connect = connect;
        this.admin = connect.admin(TIMEOUT_MS, 5_000);
    }

    /**
     * Creates a topic, and blocks until the leaders of all its partitions answer. Closing the result does not delete it.
     */
    public KafkaTopic create(String name, int partitions, int replicas, Map<String, String> settings)
            throws LoadFailure, InterruptedException {
        var topic = new NewTopic(name, partitions, (short) replicas).configs(settings);
        await(admin.createTopics(List.of(topic)).all(), "creating topic '" + name + "'");
        awaitTrue("the leaders of '" + name + "' did not answer", () -> endOffsetSum(name, partitions) >= 0);
        return KafkaTopic.prepare(connect, new TopicPlan(name, partitions, null, true));
    }

    /**
     * Blocks until the end offsets of a topic's partitions add up to a number. They can lag behind the acknowledgements,
     * for example until followers have fetched a record that was sent with {@code acks=1}.
     *
     * @throws LoadFailure if the sum stays lower, or is higher
     */
    public void awaitEndOffsetSum(String topic, int partitions, long expected)
            throws LoadFailure, InterruptedException {
        String problem = "the end offsets of '" + topic + "' did not add up to " + expected;
        awaitTrue(problem, () -> endOffsetSum(topic, partitions) >= expected);
        long actual = endOffsetSum(topic, partitions);
        if (actual != expected) {
            throw new LoadFailure(problem + ", but to " + actual, null);
        }
    }

    private long endOffsetSum(String topic, int partitions) {
        Map<TopicPartition, OffsetSpec> latest = IntStream.range(0, partitions)
                .boxed()
                .collect(toMap(partition -> new TopicPartition(topic, partition), partition -> OffsetSpec.latest()));
        return await(admin.listOffsets(latest).all(), "listing the offsets of '" + topic + "'").values().stream()
                .mapToLong(end -> end.offset())
                .sum();
    }

    /** Returns the node id of the leader of each partition of a topic, in the order of the partitions. */
    public List<Integer> leaders(String topic) {
        return partitions(List.of(topic)).stream()
                .map(partition ->
                        partition.leader() == null ? -1 : partition.leader().id())
                .toList();
    }

    /** Returns the node id of the active controller. */
    public int activeController() {
        return await(admin.describeMetadataQuorum().quorumInfo(), "describing the quorum")
                .leaderId();
    }

    /** Blocks until all replicas of all topics are in sync. */
    public void awaitInSync() throws LoadFailure, InterruptedException {
        awaitTrue(
                "some replicas did not get in sync",
                () -> partitions(names()).stream()
                        .allMatch(partition ->
                                partition.isr().size() == partition.replicas().size()));
    }

    /** Returns the committed offsets of a group. */
    Map<TopicPartition, OffsetAndMetadata> committedOffsets(String group) {
        return await(
                admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata(),
                "reading the offsets of '" + group + "'");
    }

    /** Returns the size of the log segments of all replicas, without those of Kafka's own topics. */
    public long storedBytes() {
        Set<String> topics = namesWithoutInternal();
        List<Integer> brokers = await(admin.describeCluster().nodes(), "describing the cluster").stream()
                .map(Node::id)
                .toList();
        return await(admin.describeLogDirs(brokers).allDescriptions(), "describing the log directories")
                .values()
                .stream()
                .flatMap(directories -> directories.values().stream())
                .flatMap(directory -> directory.replicaInfos().entrySet().stream())
                .filter(replica -> topics.contains(replica.getKey().topic()))
                .mapToLong(replica -> replica.getValue().size())
                .sum();
    }

    /** Deletes all topics whose names begin with a prefix. */
    public void deleteAll(String prefix) {
        delete(names().stream().filter(name -> name.startsWith(prefix)).toList());
    }

    /** Deletes all topics but Kafka's own, and blocks until the broker no longer lists them. Use it only on a temporary broker. */
    public void deleteAllButInternal() throws LoadFailure, InterruptedException {
        delete(namesWithoutInternal());
        awaitTrue("the topics were not deleted", () -> namesWithoutInternal().isEmpty());
    }

    private void delete(Collection<String> found) {
        try {
            await(admin.deleteTopics(found).all(), "deleting " + found);
        } catch (CommandFailure failure) {
            // A broker may still list a topic that has just been deleted.
            if (failure.exitCode() != ExitCode.NOT_FOUND) {
                throw failure;
            }
        }
    }

    /** Lets a share group begin with the first record of each partition. */
    void startShareGroupAtEarliest(String groupId) {
        alter(new ConfigResource(ConfigResource.Type.GROUP, groupId), "share.auto.offset.reset", "earliest");
    }

    /** Deletes a share group without members, and its settings. */
    void deleteShareGroup(String groupId) {
        await(admin.deleteShareGroups(List.of(groupId)).all(), "deleting group '" + groupId + "'");
        alter(new ConfigResource(ConfigResource.Type.GROUP, groupId), "share.auto.offset.reset", null);
    }

    /** Sets or removes {@code flush.messages=1} on the topic that stores the acknowledgements of all share groups. */
    public void flushShareState(boolean isFlushed) {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "__share_group_state");
        alter(topic, "flush.messages", isFlushed ? "1" : null);
    }

    /** A value of null removes the setting. */
    private void alter(ConfigResource resource, String key, @Nullable String value) {
        var change = new AlterConfigOp(
                new ConfigEntry(key, value), value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
        await(
                admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all(),
                "changing " + key + " of " + resource.name());
    }

    private Collection<String> names() {
        return await(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names(), "listing topics");
    }

    private Set<String> namesWithoutInternal() {
        return await(admin.listTopics().names(), "listing topics");
    }

    private List<TopicPartitionInfo> partitions(Collection<String> topics) {
        return await(admin.describeTopics(topics).allTopicNames(), "describing " + topics).values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    /** Repeats a check. A topic may be unknown at first, because brokers learn of it after the controller. */
    private static void awaitTrue(String problem, BooleanSupplier check) throws LoadFailure, InterruptedException {
        long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < AWAIT_TIMEOUT_NS) {
            try {
                if (check.getAsBoolean()) {
                    return;
                }
            } catch (CommandFailure failure) {
                if (failure.exitCode() != ExitCode.NOT_FOUND) {
                    throw failure;
                }
            }
            Thread.sleep(RETRY_MS);
        }
        throw new LoadFailure(problem + " within " + AWAIT_TIMEOUT_NS / 1_000_000_000 + " s", null);
    }

    private <T> T await(KafkaFuture<T> future, String what) {
        return KafkaFailures.await(future, what, connect.bootstrap());
    }

    @Override
    public void close() {
        admin.close();
    }
}
