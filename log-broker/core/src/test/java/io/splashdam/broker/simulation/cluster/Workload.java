package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.replication.LogComparison;
import io.splashdam.broker.replication.ReplicaLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Creates topics with random settings, and runs the clients and an administrator. */
final class Workload {
    static final String EVENTS = "events";
    static final String COMPACTED = "compacted";

    /** This topic is deleted and created again, and may have settings that promise less. */
    static final String TEMPORARY = "temporary";

    private static final List<String> TOPICS =
            List.of(EVENTS, COMPACTED, TEMPORARY, ClusterImage.OFFSETS_TOPIC, ClusterImage.TRANSACTIONS_TOPIC);
    private static final List<TopicPartition> PERMANENT =
            List.of(new TopicPartition(EVENTS, 0), new TopicPartition(EVENTS, 1), new TopicPartition(COMPACTED, 0));
    private static final List<TopicPartition> WRITTEN = Stream.concat(
                    PERMANENT.stream(), Stream.of(new TopicPartition(TEMPORARY, 0)))
            .toList();

    private final Cluster cluster;
    private final Timeline time;
    private final TransactionsAreAtomic transactions;
    private final List<Client> clients = new ArrayList<>();
    private final boolean isAllFsync;
    private final Map<PartitionHistory, PartitionImage> lastSeen = new HashMap<>();
    private boolean isStopped;

    Workload(Cluster cluster) {
        this.cluster = cluster;
        this.time = cluster.time;
        isAllFsync = time.oneIn(4);
        transactions = new TransactionsAreAtomic(cluster);
        createMissingTopics();
        cluster.clients.every(300, this::createMissingTopics);
        cluster.await(
                "all brokers know the topics",
                () -> cluster.machines.stream()
                        .allMatch(each -> each.broker().image().topics().size() == TOPICS.size()));
        WRITTEN.forEach(each -> clients.add(new IdempotentProducer(cluster, each)));
        clients.add(new OffsetCommitter(cluster, "group"));
        for (int i = time.between(0, 3); i > 0; i--) {
            clients.add(new TransactionalProducer(cluster, "application-" + i, PERMANENT, transactions));
        }
        repeat(time.between(40, 200), this::produceOnce);
        repeat(time.between(400, 4_000), this::deleteRecords);
        repeat(time.between(300, 3_000), this::reassign);
        repeat(
                time.between(100, 1_000),
                () -> cluster.controllers.electPreferredLeader(time.anyOf(cluster.history.existing()).id));
        repeat(time.between(2_000, 15_000), this::deleteTopic);
    }

    private void repeat(int intervalMs, Runnable action) {
        cluster.clients.every(intervalMs, () -> {
            if (!isStopped) {
                action.run();
            }
        });
    }

    private static int partitionCount(String topic) {
        return topic.equals(EVENTS) || topic.equals(ClusterImage.TRANSACTIONS_TOPIC) ? 2 : 1;
    }

    /** Returns the partition of an internal topic whose leader is the coordinator for a key. */
    static TopicPartition shardOf(String topic, String key) {
        return new TopicPartition(topic, Math.abs(key.hashCode()) % partitionCount(topic));
    }

    private void createMissingTopics() {
        for (String name : TOPICS) {
            if (cluster.history.image().topic(name) == null) {
                cluster.controllers.createTopic(
                        name,
                        configsOf(name),
                        Stream.generate(this::anyReplicas)
                                .limit(partitionCount(name))
                                .toList());
            }
        }
    }

    private Map<String, String> configsOf(String topic) {
        Map<String, String> configs = new TreeMap<>();
        boolean isTemporary = topic.equals(TEMPORARY);
        configs.put("durability", !isAllFsync && time.oneIn(topic.startsWith("__") ? 5 : 2) ? "os" : "fsync");
        configs.put("min.insync.replicas", isTemporary && time.oneIn(2) ? "1" : "2");
        configs.put("unclean.leader.election.enable", String.valueOf(isTemporary && time.oneIn(3)));
        configs.put("internal.segment.bytes", String.valueOf(time.between(600, 3_000)));
        configs.put("index.interval.bytes", String.valueOf(time.between(0, 800)));
        configs.put("file.delete.delay.ms", String.valueOf(time.between(0, 1_000)));
        if (!isTemporary && !topic.equals(EVENTS)) {
            configs.put("cleanup.policy", topic.equals(COMPACTED) && time.oneIn(3) ? "compact,delete" : "compact");
            if (time.oneIn(2)) {
                configs.put("delete.retention.ms", String.valueOf(time.between(0, 500)));
                configs.put("internal.segment.bytes", String.valueOf(time.between(200, 600)));
            }
        } else if (time.oneIn(3)) {
            configs.put("retention.bytes", String.valueOf(time.between(500, 5_000)));
            configs.put("retention.ms", String.valueOf(time.between(500, 10_000)));
        }
        time.count("topic created", topic + " " + configs);
        return configs;
    }

    private List<Integer> anyReplicas() {
        List<Integer> ids =
                new ArrayList<>(cluster.machines.stream().map(each -> each.id).toList());
        Collections.shuffle(ids, time.random());
        return List.copyOf(ids.subList(0, time.oneIn(6) ? 2 : 3));
    }

    /** Writes without retries. With {@code acks=1} a leader that is cut off gets records that it must truncate later. */
    private void produceOnce() {
        TopicPartition to = time.anyOf(WRITTEN);
        ByteBuffer batch = Batches.random(cluster, new BatchBuilder());
        if (time.oneIn(10)) {
            // The logs of a former single node contain such batches.
            Batches.header(batch).bindToJournalEntry();
        }
        var request = new ServedProduce.Request(to, batch, AppendRule.ofAcks(time.oneIn(3)), null);
        cluster.call(
                cluster.clients,
                cluster.findLeader(to),
                broker -> ServedProduce.serve(broker, cluster.history, request),
                error -> {},
                () -> {});
    }

    /** Advances a log start offset, often into the middle of a batch. */
    private void deleteRecords() {
        TopicPartition name = time.anyOf(WRITTEN);
        int leaderId = cluster.findLeader(name);
        SimulatedBroker broker = leaderId < 0 ? null : cluster.machine(leaderId).broker();
        Partition leader = broker == null ? null : broker.leader(name);
        if (leader != null && leader.log().config().delete()) {
            long offset = leader.highWatermark() - time.between(0, time.oneIn(2) ? 3 : 30);
            cluster.history.of(leader.log().id()).allowDeletionTo(offset);
            broker.process.after(0, () -> broker.deleteRecords(leader, offset));
        }
    }

    /** Moves a partition, and often moves it back before all brokers have noticed. */
    private void reassign() {
        PartitionHistory partition = time.anyOf(cluster.history.existing());
        List<Integer> before = partition.state().replicas();
        cluster.controllers.reassign(partition.id, anyReplicas());
        if (time.oneIn(2)) {
            time.after(time.between(20, 800), () -> {
                if (!isStopped && cluster.history.existing().contains(partition)) {
                    cluster.controllers.reassign(partition.id, before);
                }
            });
        }
    }

    /**
     * Kafka's controller leaves a partition offline if its only eligible leaders have been moved away or lack records.
     */
    private void electUncleanLeaders() {
        for (PartitionHistory each : cluster.history.existing()) {
            PartitionImage state = each.state();
            List<Integer> awaited =
                    state.eligibleLeaders().isEmpty() ? state.lastKnownEligibleLeaders() : state.eligibleLeaders();
            // The brokers get some time to find a leader by themselves.
            if (state.equals(lastSeen.put(each, state))
                    && state.leader() == PartitionImage.NO_LEADER
                    && !awaited.isEmpty()
                    && awaited.stream().allMatch(id -> !state.replicas().contains(id) || refusesToLead(id, each))
                    && !isRecoverable(each, awaited)) {
                time.count(
                        Collections.disjoint(state.replicas(), awaited)
                                ? "unclean election requested"
                                : "stopped until an unclean election",
                        each.id);
                each.onUncleanRequest();
                cluster.controllers.electUncleanLeader(each.id);
            }
        }
    }

    /** No operator is needed after an interrupted handover, or if one replica has lost records, and the logs of the others agree. */
    private boolean isRecoverable(PartitionHistory partition, List<Integer> awaited) {
        PartitionImage state = partition.state();
        SortedMap<Integer, ReplicaLog> logs = new TreeMap<>();
        for (int id : state.replicas()) {
            Partition replica = cluster.machine(id).replica(partition.id);
            if (replica == null || !cluster.machine(id).isActive()) {
                return true;
            }
            logs.put(id, replica.describeLog());
        }
        return awaited.stream()
                .filter(id -> logs.containsKey(id)
                        && cluster.machine(id)
                                .replica(partition.id)
                                .log()
                                .damage()
                                .isIncomplete())
                .anyMatch(id -> logs.get(id).state() != ReplicaLog.State.INCOMPLETE
                        ? new LogComparison(id, logs).candidates().containsAll(awaited)
                        : new LogComparison(id, logs)
                                .withAllCommitted(logs.size(), partition.requiredInSync())
                                .isPresent());
    }

    private boolean refusesToLead(int broker, PartitionHistory partition) {
        Partition replica = cluster.machine(broker).replica(partition.id);
        return replica != null
                && partition.state().asideReplicas().contains(broker)
                && (replica.log().damage().isIncomplete()
                        || (replica.endOffset() == 0 && !replica.log().damage().hasBeenInSync()));
    }

    private void deleteTopic() {
        TopicImage topic = cluster.history.image().topic(TEMPORARY);
        if (topic != null) {
            time.count("topic deleted", TEMPORARY);
            cluster.controllers.deleteTopic(topic.id());
        }
    }

    /** Begins no further requests. */
    void stop() {
        isStopped = true;
        clients.forEach(Client::stop);
        cluster.clients.every(3_000, this::electUncleanLeaders);
    }

    /** Waits until all clients have completed their requests, and checks the result. */
    void finish() {
        for (Client client : clients) {
            // A coordinator that has lost records may be unable to end its transactions.
            cluster.await(
                    client.getClass().getSimpleName() + " is done",
                    () -> client.isDone() || (client instanceof TransactionalProducer && !transactions.isPromised()));
        }
        new ReplicasConverge(cluster).check();
        transactions.check();
    }
}
