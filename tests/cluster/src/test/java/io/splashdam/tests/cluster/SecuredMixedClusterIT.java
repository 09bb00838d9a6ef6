package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Nodes of Apache Kafka and of Splashdam authenticate each other with the same settings. The test's own clients use a further
 * listener without a login.
 */
class SecuredMixedClusterIT extends ClusterFixture {
    @ParameterizedTest
    @CsvSource({"KAFKA,SPLASHDAM,SASL_SSL,SSL", "SPLASHDAM,KAFKA,SSL,SASL_SSL"})
    void replicasAreEqual(Product quorum, Product joining, String toControllers, String toBrokers) throws Exception {
        List<String> security = security(toControllers, toBrokers);
        add(quorum, Roles.BOTH, security);
        add(joining, Roles.BROKER, security);
        startLoad();
        load.awaitProgress();
        load.stopAndVerify();
    }

    private void add(Product product, Roles roles, List<String> security) throws Exception {
        NodeProcess node = cluster.add(1, product, roles).node(cluster.brokers().size());
        node.addSettings(security);
        node.addSettings(List.of("listeners=PLAINTEXT://" + node.address() + ",INTERNAL://127.0.0.1:" + FreePorts.next()
                + (node.isVoter() ? ",CONTROLLER://" + node.controllerAddress() : "")));
        cluster.start();
    }

    private List<String> security(String toControllers, String toBrokers) {
        assertThat(CommandRun.of("secure", "--data", cluster.directory().toString())
                        .exitCode())
                .isZero();
        Path files = cluster.directory().resolve("security").toAbsolutePath();
        String jaas =
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=node password=secret user_node=secret;";
        return List.of(
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,INTERNAL:" + toBrokers + ",CONTROLLER:"
                        + toControllers,
                "inter.broker.listener.name=INTERNAL",
                "controller.listener.names=CONTROLLER",
                "ssl.client.auth=required",
                "ssl.keystore.type=PEM",
                "ssl.keystore.location=" + files.resolve("node.pem"),
                "ssl.truststore.type=PEM",
                "ssl.truststore.location=" + files.resolve("ca.pem"),
                "sasl.enabled.mechanisms=PLAIN",
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "sasl.mechanism.controller.protocol=PLAIN",
                "connections.max.reauth.ms=5000",
                "listener.name.internal.plain.sasl.jaas.config=" + jaas,
                "listener.name.controller.plain.sasl.jaas.config=" + jaas,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:node;User:CN=splashdam-node",
                "allow.everyone.if.no.acl.found=true",
                "offsets.topic.replication.factor=2",
                "transaction.state.log.replication.factor=2");
    }
}
