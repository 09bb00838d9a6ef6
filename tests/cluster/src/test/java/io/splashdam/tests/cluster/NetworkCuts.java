package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives each node a network namespace, and drops packets inside it. The clients and the bridge between the nodes are in
 * another new namespace, so the network of the host is never changed. A namespace ends with its last process.
 */
final class NetworkCuts implements ApplicationRounds.Faults {
    private static final String SUBNET = "192.0.2.";
    private static final int CLIENTS = 100;
    private static final List<String> UNSHARE = List.of("unshare", "--map-root-user", "--net");

    /** Each process keeps a namespace alive until its standard input is closed with this JVM. */
    private final Map<Integer, Process> holders = new HashMap<>();

    private NetworkCuts() {}

    static boolean isAvailable() throws InterruptedException {
        try {
            return inNewNamespace(
                                    List.of(
                                            "sh",
                                            "-c",
                                            "ip link add name hub type bridge && ip link add name one type veth peer name two && iptables -A INPUT -j DROP && nsenter --version"))
                            .waitFor()
                    == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }

    static Process inNewNamespace(List<String> command) throws IOException {
        return new ProcessBuilder(
                        Stream.concat(UNSHARE.stream(), command.stream()).toList())
                .redirectErrorStream(true)
                .start();
    }

    /** Runs the rounds. The arguments are a directory, the number of rounds and the seed. */
    public static void main(String[] args) throws Exception {
        assertThat(shell("ip -o address")).as("addresses in a new namespace").isEmpty();
        shell("ip link set lo up && ip link add name hub up type bridge && ip address add " + SUBNET + CLIENTS
                + "/24 dev hub");
        try (ProcessCluster cluster = new ProcessCluster(Path.of(args[0]))) {
            new ApplicationRounds(cluster, Long.parseLong(args[2])).run(Integer.parseInt(args[1]), new NetworkCuts());
        }
    }

    @Override
    public void place(NodeProcess node, Supplier<List<String>> command) throws Exception {
        Process holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo; exec cat").start();
        assertThat(holder.getInputStream().read()).as("the namespace exists").isNotNegative();
        holders.put(node.id(), holder);
        shell("ip link add name node%d up master hub type veth peer name eth0 netns %d"
                .formatted(node.id(), holder.pid()));
        shellAt(
                node,
                "ip link set lo up && ip link set eth0 up && ip address add " + SUBNET + node.id() + "/24 dev eth0");
        node.runAt(
                SUBNET + node.id(),
                broker -> Stream.concat(enter(node).stream(), command.get().stream())
                        .toList());
    }

    @Override
    public ApplicationRounds.Fault begin(NodeProcess victim, boolean isLasting, Random random) throws Exception {
        int next = victim.id() % 3 + 1;
        int other = next % 3 + 1;
        if (isLasting) {
            return cut(victim, "cut from all nodes and clients", next, other, CLIENTS);
        }
        return random.nextInt(3) == 0
                ? cut(victim, "cut from node " + next, next)
                : cut(victim, "cut from both nodes", next, other);
    }

    private ApplicationRounds.Fault cut(NodeProcess victim, String name, int... peers) throws Exception {
        String addresses = IntStream.of(peers).mapToObj(peer -> SUBNET + peer).collect(Collectors.joining(","));
        shellAt(victim, "iptables -A INPUT -s %s -j DROP && iptables -A OUTPUT -d %<s -j DROP".formatted(addresses));
        return new ApplicationRounds.Fault(name, () -> shellAt(victim, "iptables -F"));
    }

    private List<String> enter(NodeProcess node) {
        return List.of(
                "nsenter",
                "--net",
                "--target",
                String.valueOf(holders.get(node.id()).pid()));
    }

    private void shellAt(NodeProcess node, String script) throws Exception {
        shell(String.join(" ", enter(node)) + " sh -c '" + script + "'");
    }

    private static String shell(String script) throws Exception {
        Process process =
                new ProcessBuilder("sh", "-c", script).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", script, output).isZero();
        return output;
    }
}
