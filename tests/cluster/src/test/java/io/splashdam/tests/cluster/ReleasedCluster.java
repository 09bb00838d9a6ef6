package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.controller.NewUsers;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.server.tls.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Writes and checks the data directories of three secured nodes that were killed at once. */
final class ReleasedCluster {
    static final String ARCHIVE = "cluster.zip";

    /** The metadata contains these addresses. Each run resolves the names to loopback addresses of its own. */
    private static final String QUORUM = "1@node1.test:9192,2@node2.test:9192,3@node3.test:9192";

    private static final List<String> HOSTS = List.of("127.0.0.1", "node1.test", "node2.test", "node3.test");

    private final ProcessCluster cluster;
    private final CertificateAuthority authority = CertificateAuthority.create(
            "CN=Test CA", Instant.EPOCH, Instant.now().plus(Duration.ofDays(100)));

    private ReleasedCluster(ProcessCluster cluster, UnaryOperator<List<String>> launcher) throws Exception {
        this.cluster = cluster.add(3, Product.SPLASHDAM, NodeProcess.Roles.BOTH, ReleasedLog.SETTINGS);
        List<String> hosts = new ArrayList<>(List.of("127.0.0.1 localhost"));
        Path hostsFile = cluster.directory().resolve("hosts");
        for (NodeProcess node : cluster.brokers()) {
            // The number of a free port makes the address unique on this machine.
            int unique = FreePorts.next();
            hosts.add("127.31.%d.%d %s".formatted(unique / 256, unique % 256, HOSTS.get(node.id())));
            node.runAt("127.0.0.1", command -> {
                command.replaceAll(word -> word.startsWith("--quorum") ? "--quorum=" + QUORUM : word);
                command.add(1, "-Djdk.net.hosts.file=" + hostsFile);
                return launcher.apply(command);
            });
        }
        Files.write(hostsFile, hosts);
    }

    static void write(Path directory, UnaryOperator<List<String>> launcher) throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            new ReleasedCluster(cluster, launcher).write(launcher);
        }
    }

    /** @param hasShareGroup false if the release that has founded the cluster had no share groups */
    static void verify(Path directory, boolean hasShareGroup) throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            new ReleasedCluster(cluster, UnaryOperator.identity()).verify(hasShareGroup);
        }
    }

    private void write(UnaryOperator<List<String>> launcher) throws Exception {
        Path first = cluster.node(1).data();
        ReleasedNode.launch(launcher, "secure", "--data", first);
        ReleasedNode.launch(launcher, "secure", "--data", cluster.node(2).data(), "--from", first);
        ReleasedNode.launch(launcher, "secure", "--data", cluster.node(3).data(), "--from", first);
        setPasswordAtNextStart("admin");
        start();
        try (var log = login("admin", "admin-secret")) {
            log.writeUsers();
            log.writeTopics(3);
            var group = new ReleasedShareGroup(log);
            group.writeJobs(3);
            // The restart gives the partitions a second leader epoch.
            cluster.node(1).stop();
            start();
            awaitInSync(log);
            group.work();
            log.writeTransactions();
            cluster.killAll();
        }
        setPasswordAtNextStart("bob");
    }

    private void verify(boolean hasShareGroup) throws Exception {
        start();
        try (var log = login("admin", "admin-secret");
                var alice = login("alice", "alice-secret");
                var bob = login("bob", "bob-secret")) {
            awaitInSync(log);
            log.verify();
            assertThat(alice.read(ReleasedLog.NUMBERS)).hasSameSizeAs(log.read(ReleasedLog.NUMBERS));
            assertThatThrownBy(() -> bob.admin
                            .describeTopics(List.of("numbers"))
                            .allTopicNames()
                            .get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            var group = new ReleasedShareGroup(log);
            if (!hasShareGroup) {
                enableShareGroups(log);
                group.writeJobs(3);
                group.work();
            }
            group.verify();
        }
        for (NodeProcess node : cluster.brokers()) {
            ReleasedNode.requireMigrated(
                    node, "splashdam.properties", "quorum/node.properties", "quorum/node.properties.copy");
        }
    }

    /** Follows the advice that a client gets for its first share group. */
    private static void enableShareGroups(ReleasedLog log) throws Exception {
        assertThatThrownBy(() -> log.admin
                        .alterShareGroupOffsets(ReleasedShareGroup.GROUP, Map.of(ReleasedLog.NUMBERS, 0L))
                        .all()
                        .get())
                .hasMessageContaining("upgrade --feature share.version=1");
        log.admin
                .updateFeatures(
                        Map.of("share.version", new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE)))
                .all()
                .get();
    }

    private void setPasswordAtNextStart(String user) throws IOException {
        Files.writeString(
                cluster.node(1).data().resolve(NewUsers.FILE),
                NewUsers.lines(user, user + "-secret", new SecureRandom()));
    }

    /** Starts the nodes that are down. They get new certificates, because stored certificates would expire. */
    private void start() throws Exception {
        var identity = authority.issue(
                "CN=node", HOSTS, Instant.EPOCH, authority.identity().expiry());
        for (NodeProcess node : cluster.brokers()) {
            if (!node.isUp()) {
                Files.writeString(node.data().resolve("security/node.pem"), identity.pem());
                Files.writeString(
                        node.data().resolve("security/ca.pem"),
                        authority.identity().certificatesPem());
                node.launch();
            }
        }
        cluster.brokers().forEach(NodeProcess::awaitReady);
    }

    private static void awaitInSync(ReleasedLog log) {
        Eventually.holds("all replicas are in sync", () -> {
            var names = log.admin
                    .listTopics(new ListTopicsOptions().listInternal(true))
                    .names()
                    .get();
            assertThat(log.admin.describeTopics(names).allTopicNames().get().values())
                    .flatMap(TopicDescription::partitions)
                    .allMatch(partition -> partition.isr().size() == 3);
        });
    }

    private ReleasedLog login(String user, String password) throws Exception {
        String jaas = "org.apache.kafka.common.security.scram.ScramLoginModule required username=%s password=\"%s\";";
        return new ReleasedLog(
                cluster.bootstrap(),
                Map.of(
                        "security.protocol", "SASL_SSL",
                        "sasl.mechanism", "SCRAM-SHA-256",
                        "sasl.jaas.config", jaas.formatted(user, password),
                        "ssl.truststore.type", "PEM",
                        "ssl.truststore.certificates", authority.identity().certificatesPem()));
    }
}
