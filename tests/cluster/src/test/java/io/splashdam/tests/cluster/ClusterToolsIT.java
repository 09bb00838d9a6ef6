package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the commands of Splashdam and the tools of Apache Kafka against three nodes. */
class ClusterToolsIT extends ClusterFixture {
    /** The build of the module tests/kafka copies the tools. Their other libraries are those of this JVM and of Kafka's broker. */
    private static final String TOOLS = String.join(
            File.pathSeparator,
            "../kafka/target/kafka-tools/*",
            System.getProperty("java.class.path"),
            Product.KAFKA_JARS);

    @BeforeEach
    void start() throws Exception {
        startThreeNodes();
        output("topics --create --topic orders --partitions 3 --config retention.ms=2d");
        cluster.awaitSettled();
        write("orders", 1, Map.of());
    }

    @Test
    void kafkaToolsDescribeTheCluster() throws Exception {
        int controller = cluster.awaitQuorum().id();
        assertThat(tool("MetadataQuorumCommand", "describe --status"))
                .contains(cluster.id())
                .containsPattern("LeaderId:\\s+" + controller);
        assertThat(tool("MetadataQuorumCommand", "describe --replication").lines())
                .filteredOn(line -> line.contains("Follower"))
                .hasSize(2);
        assertThat(tool("LogDirsCommand", "--describe").split("orders-", -1)).hasSize(3 * 3 + 1);
        assertThat(tool("FeatureCommand", "describe")).contains("kraft.version", "transaction.version");
        assertThat(tool("TopicCommand", "--describe --under-replicated-partitions"))
                .doesNotContain("orders");

        cluster.node(3).kill().join();
        cluster.awaitSettled();

        assertThat(tool("TopicCommand", "--describe --under-replicated-partitions")
                        .lines())
                .filteredOn(line -> line.matches(".*orders.*Isr: [12],[12]\\s.*"))
                .hasSize(3);
    }

    @Test
    void kafkaToolsReassignReplicas() throws Exception {
        Path plan = Files.writeString(directory.resolve("plan.json"), """
                {"version": 1, "partitions": [{"topic": "orders", "partition": 0, "replicas": [2, 3]}]}
                """);

        tool("reassign.ReassignPartitionsCommand", "--execute --reassignment-json-file " + plan);

        Eventually.holds(
                "the reassignment is complete",
                () -> assertThat(
                                tool("reassign.ReassignPartitionsCommand", "--verify --reassignment-json-file " + plan))
                        .contains("is completed"));
    }

    @Test
    void kafkaToolsThrottleAReassignment() throws Exception {
        createLargeTopic("large", List.of(1));
        String reassign = "reassign.ReassignPartitionsCommand";
        Path topics = Files.writeString(
                directory.resolve("topics.json"), "{\"topics\": [{\"topic\": \"large\"}], \"version\": 1}");
        String proposal = tool(reassign, "--generate --broker-list 2 --topics-to-move-json-file " + topics);
        Path theirs = Files.writeString(
                directory.resolve("theirs.json"), proposal.substring(proposal.lastIndexOf("{\"version")));
        // Each tool reads the plans of the other.
        String plan = " --reassignment-json-file "
                + Files.writeString(directory.resolve("ours.json"), output("reassign --generate --plan " + theirs));

        tool(reassign, "--execute --throttle 10000" + plan);
        assertThat(tool(reassign, "--list")).contains("large-0", "adding: 2");
        assertThat(tool(reassign, "--verify" + plan)).contains("still in progress");
        assertThat(tool(reassign, "--cancel" + plan)).contains("Successfully cancelled");
        awaitNoThrottle();
        tool(reassign, "--execute --throttle 10000" + plan);
        tool(reassign, "--execute --additional --throttle 100000000" + plan);

        Eventually.holds(
                "it is complete",
                () -> assertThat(tool(reassign, "--verify" + plan)).contains("is completed", "Clearing"));
        awaitNoThrottle();
    }

    @Test
    void kafkaToolsElectLeadersAndRemoveAVoter() throws Exception {
        cluster.node(3).stop();
        cluster.start();

        assertThat(tool("LeaderElectionCommand", "--election-type preferred --all-topic-partitions"))
                .contains("Successfully completed", "orders-");
        Eventually.holds(
                "broker 3 leads",
                () -> assertThat(cluster.partitions())
                        .anyMatch(partition -> partition.leaderId.equals(Optional.of(3))));

        var voter = cluster.admin().describeMetadataQuorum().quorumInfo().get().voters().stream()
                .filter(each -> each.replicaId() == 3)
                .findAny()
                .orElseThrow();
        output("reassign --topic orders --broker-list 1,2 --replication-factor 2");
        cluster.node(3).stop();
        tool(
                "MetadataQuorumCommand",
                "remove-controller --controller-id 3 --controller-directory-id=" + voter.replicaDirectoryId());
        assertThat(cluster.admin().describeMetadataQuorum().quorumInfo().get().voters())
                .hasSize(2);
    }

    @Test
    void kafkaToolsInspectAndAbortTransactions() throws Exception {
        var config = cluster.clientConfig(Map.of("transactional.id", "payments", "transaction.timeout.ms", 600_000));
        try (var producer = new KafkaProducer<>(config, new LongSerializer(), new LongSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>("orders", partition, null, 2L))
                        .get();
            }
            String transactions = "TransactionsCommand";

            assertThat(tool(transactions, "list")).containsPattern("payments.*Ongoing");
            assertThat(tool(transactions, "describe --transactional-id payments"))
                    .contains("orders-0", "orders-1", "orders-2");
            assertThat(tool(transactions, "describe-producers --topic orders --partition 1"))
                    .containsPattern("(?m)\\s1\\s*$");
            assertThat(tool(transactions, "find-hanging --broker-id 1 --max-transaction-timeout 0"))
                    .contains("StartOffset")
                    .doesNotContain("orders");
            tool(transactions, "abort --topic orders --partition 1 --start-offset 1");
            assertThat(tool(transactions, "describe-producers --topic orders --partition 1"))
                    .doesNotContainPattern("(?m)\\s1\\s*$");
            tool(transactions, "forceTerminateTransaction --transactionalId payments");

            new StoredRecords(cluster).requireValues("orders", List.of(1L));
        }
    }

    @Test
    void commandsWorkWithSeveralBrokers() {
        output("consume --topic orders --group readers --from-beginning --max-messages 3");
        output("configs --alter --entity-type brokers --entity-name 2 --add-config log.retention.ms=1h");

        assertThat(output("topics --describe --topic orders")).contains("replication=3", "retention.ms=172800000");
        assertThat(output("topics --describe --topic __consumer_offsets")).contains("replication=3");
        assertThat(output("groups --list")).containsOnlyOnce("readers");
        assertThat(output("groups --describe --group readers")).contains("orders");
        assertThat(output("configs --describe --entity-type brokers")).containsOnlyOnce("3600000");
        assertThat(output("log-dirs --topic-list orders").lines())
                .filteredOn(line -> line.startsWith("orders"))
                .hasSize(9);
        assertThat(output("doctor --topic orders --timeout-ms 30000")).contains("broker 1", "broker 2", "broker 3");
        CommandRun tooMany = run("topics --create --topic wide --replication-factor 4");
        assertThat(tooMany.exitCode()).isEqualTo(2);
        assertThat(tooMany.err()).hasLineCount(1).contains("Replication factor was 4, but there are 3 brokers");
    }

    @Test
    void concurrentChangesOfSettingsAreKept() throws Exception {
        String key = "leader.replication.throttled.replicas";
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        List<String> elements = IntStream.range(0, 10).mapToObj(i -> i + ":1").toList();
        List<KafkaFuture<Void>> changes = new ArrayList<>();

        for (String element : elements) {
            AlterConfigOp append = new AlterConfigOp(new ConfigEntry(key, element), AlterConfigOp.OpType.APPEND);
            changes.add(cluster.admin()
                    .incrementalAlterConfigs(Map.of(topic, List.of(append)))
                    .all());
        }
        KafkaFuture.allOf(changes.toArray(KafkaFuture<?>[]::new)).get();

        Eventually.holds(
                "all changes are visible",
                () -> assertThat(output("topics --describe --topic orders"))
                        .contains(elements)
                        .contains("retention.ms"));
    }

    @Test
    void clusterCommandReportsFailures() throws Exception {
        cluster.awaitQuorum();
        assertThat(output("cluster")).contains(", healthy", "3, 0 under-replicated, 0 offline");

        cluster.node(3).kill().join();
        cluster.awaitSettled();
        awaitProblems("broker 3 is fenced", "3 partitions are under-replicated");

        cluster.node(2).pause();
        awaitProblems("no controller responds", "broker 2 is unreachable", "offline");
    }

    @Test
    void backupOfOneNodeIsRefused() {
        Path target = directory.resolve("backup");

        CommandRun backup =
                CommandRun.of("backup", "--data", cluster.node(1).data().toString(), target.toString());

        assertThat(backup.exitCode()).isEqualTo(5);
        assertThat(backup.err()).hasLineCount(1).contains("cluster");
        assertThat(target).doesNotExist();
    }

    private void awaitProblems(String... problems) {
        Eventually.holds("the command reports the problems", () -> {
            CommandRun status = run("cluster");
            assertThat(status.err()).contains(problems);
            assertThat(status.exitCode()).isEqualTo(1);
            System.out.println(status.out() + status.err());
        });
    }

    private String tool(String name, String arguments) throws Exception {
        String line = "org.apache.kafka.tools." + name + " --bootstrap-server " + cluster.bootstrap() + " " + arguments;
        return Product.run(TOOLS, List.of(line.split(" ")));
    }
}
