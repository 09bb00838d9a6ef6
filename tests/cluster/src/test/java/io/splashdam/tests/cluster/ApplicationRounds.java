package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;

/**
 * Runs all {@link SumPrograms} on three nodes, of which a random one suffers a fault in each round.
 *
 * <p>The option is {@code -Dcluster.lasting.every}.
 */
final class ApplicationRounds {
    /** A little longer than the session of a broker, so that it is fenced in some rounds only. */
    private static final int MAX_FAULT_MS = 5_500;

    /** One in so many faults lasts until all programs have made progress without the node. */
    private static final int LASTING_EVERY = Integer.getInteger("cluster.lasting.every", 5);

    private final ProcessCluster cluster;
    private final Random random;
    private final Path input;
    private final Path clientLog;
    private Process clients;
    private CheckedSums sums;

    /** A fault that has begun. */
    record Fault(String name, AutoCloseable repair) {}

    /** Causes a kind of fault. */
    interface Faults {
        /** Begins a fault. Programs must be able to make progress during a lasting one. */
        Fault begin(NodeProcess victim, boolean isLasting, Random random) throws Exception;

        /** Decides where a node runs. */
        default void place(NodeProcess node, Supplier<List<String>> command) throws Exception {
            node.runAt("127.0.0.1", broker -> command.get());
        }
    }

    ApplicationRounds(ProcessCluster cluster, long seed) throws IOException {
        this.cluster = cluster;
        this.random = new Random(seed);
        this.input = Files.createFile(cluster.directory().resolve("input"));
        this.clientLog = cluster.directory().resolve("clients.log");
    }

    void run(int rounds, Faults faults) throws Exception {
        try {
            start(faults);
            List<String> firstCopies = rebuilds();
            for (int round = 0; round < rounds; round++) {
                runRound(round, faults);
            }
            sums.stopAndVerify();
            requireAlive();
            assertThat(rebuilds()).as("stores that were rebuilt").isEqualTo(firstCopies);
            System.out.printf(
                    "All sums are exact. Splashdam rebuilt no store. Kafka Streams rebuilt %d and replaced %d threads.%n",
                    clientLines(KafkaStreamsSums.REBUILT).size(),
                    clientLines(KafkaStreamsSums.REPLACED).size());
        } finally {
            if (clients != null) {
                clients.destroyForcibly().waitFor();
            }
            if (sums != null) {
                sums.close();
            }
        }
    }

    private void start(Faults faults) throws Exception {
        cluster.add(3, Product.SPLASHDAM, NodeProcess.Roles.BOTH);
        for (NodeProcess node : cluster.brokers()) {
            faults.place(node, () -> SumPrograms.nodeCommand(node, cluster.quorum(), "", input));
        }
        cluster.start();
        for (String topic : List.of(SumPrograms.INPUT, SumPrograms.PROTOCOL, SumPrograms.KAFKA_STREAMS)) {
            cluster.create(new NewTopic(topic, 3, (short) 3));
        }
        Path state = cluster.directory().resolve("state");
        clients = new ProcessBuilder(SumPrograms.command(SumPrograms.Clients.class, cluster.bootstrap(), state))
                .redirectErrorStream(true)
                .redirectOutput(clientLog.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(clients::destroyForcibly));
        sums = new CheckedSums(
                cluster,
                input,
                random.nextLong(),
                SumPrograms.EMBEDDED,
                SumPrograms.PROTOCOL,
                SumPrograms.KAFKA_STREAMS);
        sums.start();
        sums.awaitProgress(this::requireAlive);
        assertThat(cluster.partitions()).allMatch(partition -> partition.replicaIds.size() == 3);
        cluster.brokers().forEach(NodeState::awaitStored);
        Stream.of("a", "b")
                .forEach(instance ->
                        NodeState.awaitStored(state.resolve(instance).resolve(SumPrograms.PROTOCOL)));
    }

    private void runRound(int round, Faults faults) throws Exception {
        cluster.awaitQuorum();
        NodeProcess victim = cluster.node(random.nextInt(1, 4));
        boolean isLasting = round % LASTING_EVERY == 0;
        Fault fault = faults.begin(victim, isLasting, random);
        System.out.printf("%tT round %d: %s, %s%n", System.currentTimeMillis(), round + 1, victim, fault.name());
        if (isLasting) {
            System.out.println("  ms until progress during the fault: " + sums.awaitProgress(this::requireAlive));
        } else {
            // The length of the fault is an input of the test, not a wait for a condition.
            Thread.sleep(random.nextInt(MAX_FAULT_MS));
        }
        fault.repair().close();
        cluster.start();
        // Otherwise a node that has failed would lead nothing in later rounds.
        Eventually.get(
                "preferred leaders",
                () -> cluster.admin().electLeaders(ElectionType.PREFERRED, null).partitions());
        System.out.println("  ms until progress after the repair: " + sums.awaitProgress(this::requireAlive));
    }

    private void requireAlive() {
        cluster.brokers().stream().filter(NodeProcess::isUp).forEach(NodeProcess::requireAlive);
        if (!clients.isAlive()) {
            throw new IllegalStateException("Expected the applications to run, but one has failed; see " + clientLog);
        }
    }

    private List<String> rebuilds() throws IOException {
        List<String> lines = NodeState.rebuilds(cluster.brokers());
        clientLines(SumPrograms.REBUILT).stream()
                .filter(line -> line.contains("i.s."))
                .forEach(lines::add);
        return lines;
    }

    private List<String> clientLines(String part) throws IOException {
        return Files.readAllLines(clientLog).stream()
                .filter(line -> line.contains(part))
                .toList();
    }
}
