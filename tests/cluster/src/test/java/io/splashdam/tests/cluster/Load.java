package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.tests.cluster.GroupMember.Group;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.NewTopic;

/** An idempotent producer, a transactional producer, and a group of each protocol with two members. */
final class Load {
    static final int PARTITIONS = 3;

    private final ProcessCluster cluster;
    private final IdempotentWriter numbers;
    private final TransactionalWriter transactions;
    private final List<Group> groups = List.of(new Group("classic"), new Group("consumer"));
    private final List<PacedClient> clients = new ArrayList<>();

    /** Creates the topics with a replica on each broker, and starts the clients. */
    Load(ProcessCluster cluster, long seed) throws Exception {
        this.cluster = cluster;
        for (String topic : List.of(IdempotentWriter.TOPIC, TransactionalWriter.TOPIC)) {
            cluster.create(
                    new NewTopic(topic, PARTITIONS, (short) cluster.brokers().size())
                            .configs(Map.of("min.insync.replicas", "2")));
        }
        numbers = new IdempotentWriter(cluster);
        transactions = new TransactionalWriter(cluster, seed);
        clients.addAll(List.of(numbers, transactions));
        for (Group group : groups) {
            clients.add(new GroupMember(cluster, group, numbers));
            clients.add(new GroupMember(cluster, group, numbers));
        }
        clients.forEach(PacedClient::start);
    }

    /** Waits until each client has completed new work on all partitions. */
    void awaitProgress() {
        Map<PacedClient, BooleanSupplier> conditions = new LinkedHashMap<>();
        clients.forEach(client -> conditions.put(client, client.nextProgress()));
        conditions.forEach((client, condition) -> await(client + " makes progress", condition));
    }

    /** Returns the longest time without an acknowledgement for a partition since the last call. */
    long takeLongestGapMs() {
        return numbers.takeLongestGapMs();
    }

    /** Returns the sorted latencies of the idempotent producer since the last call. */
    List<Long> takeLatenciesMs() {
        return numbers.takeLatenciesMs();
    }

    /** Returns the failed requests of consumers since the last call. A failure of a producer ends the test. */
    List<Exception> takeFailures() {
        List<Exception> taken = new ArrayList<>();
        groups.forEach(group -> group.failures().drainTo(taken));
        return taken;
    }

    /** Stops the clients, and checks that the cluster contains exactly what it has acknowledged, on all replicas. */
    void stopAndVerify() throws Exception {
        numbers.stop();
        transactions.stop();
        long count = numbers.sent();
        await("all records are acknowledged", () -> numbers.hasAcknowledged(count));
        groups.forEach(group -> await(group + " commits " + count, () -> group.hasCommitted(count)));
        for (PacedClient client : clients) {
            client.stop();
        }
        List<Long> committed = transactions.committed();
        StoredRecords stored = new StoredRecords(cluster);
        stored.requireValues(
                IdempotentWriter.TOPIC, LongStream.range(0, count).boxed().toList());
        stored.requireValues(TransactionalWriter.TOPIC, committed);
        stored.requireOffsets(TransactionalWriter.GROUP, 1, committed.getLast());
        groups.forEach(group -> stored.requireOffsets(group.protocol(), PARTITIONS, count));
        stored.requireEqualReplicas();
        System.out.printf("verified %d records and %d committed transactions%n", count * PARTITIONS, committed.size());
    }

    private void await(String what, BooleanSupplier condition) {
        Eventually.holds(what, () -> {
            clients.forEach(PacedClient::requireNoFailure);
            assertThat(condition.getAsBoolean()).isTrue();
        });
    }

    void close() throws InterruptedException {
        for (PacedClient client : clients) {
            client.close();
        }
    }
}
