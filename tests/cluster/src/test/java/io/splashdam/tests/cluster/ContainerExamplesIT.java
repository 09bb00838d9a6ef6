package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Runs processes with the arguments and variables of the examples for Compose and Kubernetes. Each process gets a new IP address.
 * A hosts file replaces DNS. A JVM only accepts one at its start, so each scenario runs in a JVM of its own.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "The tests use several loopback addresses.")
class ContainerExamplesIT extends ClusterFixture {
    private static final String HOSTS_FILE = "jdk.net.hosts.file";

    private final Map<Integer, ContainerSpec> containers = new TreeMap<>();
    private final Map<String, String> published = new TreeMap<>(Map.of("localhost", "127.0.0.1"));
    private final Map<Integer, String> ips = new TreeMap<>();
    private int launchCount;

    @Test
    void statefulSetRollsWithoutAFailedRequest() throws Exception {
        fork("statefulset");
    }

    @Test
    void composeClusterReturnsWithNewAddresses() throws Exception {
        fork("compose");
    }

    private void fork(String example) throws Exception {
        System.out.print(Product.run(
                System.getProperty("java.class.path"),
                List.of(
                        "-D" + HOSTS_FILE + "=" + directory.resolve("hosts"),
                        getClass().getName(),
                        example)));
    }

    public static void main(String[] arguments) {
        try {
            new ContainerExamplesIT().runExample(arguments[0].equals("compose"));
            System.exit(0);
        } catch (Exception | AssertionError e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private void runExample(boolean isCompose) throws Exception {
        directory = hostsFile().getParent();
        cluster = new ProcessCluster(directory).add(3, Product.SPLASHDAM, Roles.BOTH);
        for (int id = 1; id <= 3; id++) {
            containers.put(id, isCompose ? ContainerSpec.ofCompose(id) : ContainerSpec.ofStatefulSet(id));
        }
        launchAll();
        cluster.useDefaultClients(cluster.bootstrap());
        startLoad();
        if (isCompose) {
            cluster.killAll();
            launchAll();
            load.awaitProgress();
        } else {
            new RollingRestart(cluster, load, Duration.ofSeconds(ContainerSpec.minReadySeconds()))
                    .run(this::replacePod);
        }
        cluster.awaitSettled();
        load.stopAndVerify();
    }

    private void launchAll() throws Exception {
        for (NodeProcess node : cluster.brokers()) {
            launchWithoutName(node);
        }
        for (NodeProcess node : cluster.brokers()) {
            Eventually.holds(node + " waits for the others", () -> {
                node.requireAlive();
                assertThat(node.log()).contains("cluster.waiting");
            });
        }
        for (NodeProcess node : cluster.brokers()) {
            publishName(node);
        }
        cluster.brokers().forEach(node -> RollingRestart.awaitReady(node, ips.get(node.id())));
    }

    /** The name only resolves when the new process is running, as with a DNS server that lags behind. */
    private String replacePod(NodeProcess node) throws Exception {
        launchWithoutName(node);
        node.awaitReady();
        publishName(node);
        return ips.get(node.id());
    }

    private void launchWithoutName(NodeProcess node) throws Exception {
        ContainerSpec container = containers.get(node.id());
        String ip = "127.30.0." + ++launchCount;
        ips.put(node.id(), ip);
        published.remove(container.host());
        writeHostsFile();
        node.runAt(container.host(), command -> container.command(ip, node.data(), hostsFile()));
        node.listenOn(container.port());
        node.launch();
    }

    private void publishName(NodeProcess node) throws IOException {
        published.put(containers.get(node.id()).host(), ips.get(node.id()));
        writeHostsFile();
    }

    private void writeHostsFile() throws IOException {
        List<String> lines = published.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey())
                .toList();
        Files.move(Files.write(directory.resolve("hosts.tmp"), lines), hostsFile(), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path hostsFile() {
        return Path.of(System.getProperty(HOSTS_FILE));
    }
}
