package io.splashdam.tests.cluster;

import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Nodes are restarted under load with other addresses, or as a cluster. Clients have default settings. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "The tests use several loopback addresses.")
class RollingRestartIT extends ClusterFixture {
    @Test
    void advertisedAddressesCanChange() throws Exception {
        startThreeNodesInFirstNetwork();

        roll(2);

        cluster.awaitQuorum();
        load.stopAndVerify();
    }

    @Test
    void killedSingleNodeGrowsIntoAClusterThatSurvivesIt() throws Exception {
        // With seven partitions, a hash that differs from Kafka's would store most keys elsewhere.
        NodeProcess first = cluster.add(
                        1,
                        Product.SPLASHDAM,
                        Roles.BOTH,
                        "offsets.topic.num.partitions=7",
                        "transaction.state.log.num.partitions=7")
                .node(1);
        first.runAt(ip(1, 1), command -> withClusterFlags(command));
        // A client that has not refreshed its metadata knows no other broker than the first.
        cluster.useDefaultClients(first.address() + "," + ip(1, 2) + ":9092");
        cluster.start();
        startLoad();

        first.kill().join();
        first.runAt(ip(1, 1), command -> withClusterFlags(command, "--quorum=1@" + first.controllerAddress()));
        cluster.start();
        load.awaitProgress();
        for (NodeProcess node :
                cluster.add(2, Product.SPLASHDAM, Roles.BOTH).brokers().subList(1, 3)) {
            node.listenOn(9092);
            node.runAt(
                    ip(1, node.id()),
                    command -> withClusterFlags(
                            command,
                            "--join=" + first.address(),
                            "--quorum=" + node.id() + "@" + node.controllerAddress()));
        }
        cluster.start();
        output("reassign --replication-factor 3");
        load.awaitProgress();
        first.kill().join();

        load.awaitProgress();
        cluster.start();
        load.stopAndVerify();
    }

    private void startThreeNodesInFirstNetwork() throws Exception {
        cluster.add(3, Product.SPLASHDAM, Roles.BOTH);
        cluster.brokers().forEach(node -> place(node, 2));
        String laterAddresses = cluster.bootstrap();
        cluster.brokers().forEach(node -> place(node, 1));
        // Clients need one address that outlasts the change, as a load balancer would provide.
        cluster.useDefaultClients(cluster.bootstrap() + "," + laterAddresses);
        cluster.start();
        startLoad();
    }

    private void roll(int network) throws Exception {
        new RollingRestart(cluster, load, Duration.ZERO).run(node -> {
            place(node, network);
            node.launch();
            return ip(network, node.id());
        });
    }

    private static void place(NodeProcess node, int network) {
        String ip = ip(network, node.id());
        node.runAt(
                ip,
                command -> Stream.concat(
                                command.stream(), Stream.of("--console=" + ip + ":" + RollingRestart.CONSOLE_PORT))
                        .toList());
    }

    private static String ip(int network, int nodeId) {
        return "127.29." + network + "." + nodeId;
    }

    private static List<String> withClusterFlags(List<String> command, String... flags) {
        return Stream.concat(command.stream().filter(word -> !word.startsWith("--quorum")), Stream.of(flags))
                .toList();
    }
}
