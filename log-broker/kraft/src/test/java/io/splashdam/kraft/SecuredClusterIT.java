package io.splashdam.kraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.security.NodeLogin;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.config.setting.Secret;
import io.splashdam.broker.controller.NewUsers;
import io.splashdam.kraft.rpc.BlockingConnection;
import io.splashdam.server.login.ClientSecurity;
import io.splashdam.server.login.NodeAuthentication;
import io.splashdam.server.tls.CertificateAuthority;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs clusters whose nodes authenticate each other. */
@Timeout(240)
class SecuredClusterIT {
    private static final String PLAIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=node password=%s user_node=%<s;";

    @TempDir
    Path directory;

    private Map<String, String> settings;

    @BeforeEach
    void prepare() throws Exception {
        var authority = authority();
        settings = new HashMap<>(Map.of(
                "ssl.keystore.type",
                "PEM",
                "ssl.truststore.type",
                "PEM",
                "ssl.keystore.location",
                Files.writeString(
                                directory.resolve("node.pem"),
                                authority
                                        .issue(
                                                "CN=node",
                                                List.of("127.0.0.1"),
                                                Instant.EPOCH,
                                                authority.identity().expiry())
                                        .pem())
                        .toString(),
                "ssl.truststore.certificates",
                authority.identity().certificatesPem(),
                "sasl.enabled.mechanisms",
                "PLAIN,SCRAM-SHA-512"));
    }

    @Test
    void nodesReplicateAndAuthenticateAgainButAdmitNoStranger() throws Exception {
        settings.putAll(Map.of(
                "security.required",
                "true",
                "sasl.jaas.config",
                PLAIN.formatted("secret"),
                "connections.max.reauth.ms",
                "10000"));
        try (var cluster = new LocalCluster(directory, 2, settings).startAll()) {
            replicate(cluster, "first", 2);
            assertThatThrownBy(() -> cluster.start(3, Map.of("sasl.jaas.config", PLAIN.formatted("wrong"))))
                    .hasMessageContaining("rejects the password of the user node");
            assertThatThrownBy(() -> cluster.start(
                            3,
                            Map.of(
                                    "ssl.truststore.certificates",
                                    authority().identity().certificatesPem())))
                    .hasMessageContaining("certificate is not trusted");
            assertThatThrownBy(() -> cluster.start(
                            3,
                            Map.of(
                                    "controller.quorum.bootstrap.servers",
                                    cluster.address(1).replace("127.0.0.1", "localhost"))))
                    .hasMessageContaining("certificate is not trusted");
            assertNothingIsServedWithoutLogin(cluster.address(1));
            assertNothingIsServedWithoutLogin(cluster.controllerAddress(1));
            cluster.start(3, Map.of("controller.quorum.bootstrap.servers", cluster.address(1)));
            replicate(cluster, "second", 3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeStartsAfterARefusedUserIsCorrectedOrDeleted(boolean isCorrected) throws Exception {
        try (var cluster = new LocalCluster(directory, 1, Map.of())) {
            Path users = cluster.directory(1).resolve(NewUsers.FILE);
            Files.createDirectories(users.getParent());
            String lines = NewUsers.lines("ann", "secret", new SecureRandom());
            Files.writeString(users, lines.replaceFirst(" \\d+ ", " 1 "));
            assertThatThrownBy(() -> cluster.start(1, Map.of()))
                    .hasMessageContainingAll("cannot be created", "iterations", "remove that cause, or delete the");

            if (isCorrected) {
                Files.writeString(users, lines);
            } else {
                Files.delete(users);
            }

            var security = cluster.start(1, Map.of()).image().security();
            assertThat(security.users().containsKey("ann")).isEqualTo(isCorrected);
            assertThat(users).doesNotExist();
        }
    }

    @Test
    @Tag("soak")
    void controllersUseCertificatesAndBrokersUseScram() throws Exception {
        settings.putAll(Map.of(
                "listener.security.protocol.map",
                "PLAINTEXT:SASL_SSL,CONTROLLER:SSL",
                "ssl.client.auth",
                "required",
                "sasl.mechanism.inter.broker.protocol",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                new NodeLogin("SCRAM-SHA-512", "node", new Secret("secret")).jaasEntry()));
        try (var cluster = new LocalCluster(directory, 3, settings)) {
            Path users = cluster.directory(1).resolve(NewUsers.FILE);
            Files.createDirectories(users.getParent());
            Files.writeString(users, NewUsers.lines("node", "secret", new SecureRandom()));
            cluster.startAll().start(4, Map.of("controller.quorum.bootstrap.servers", cluster.address(1)));
            replicate(cluster, "first", 4);
            for (int id = 1; id <= 3; id++) {
                cluster.stop(id);
                cluster.start(id);
            }
            replicate(cluster, "second", 4);
        }
    }

    @Test
    @Tag("soak")
    void existingClusterIsSecuredWithCertificates() throws Exception {
        try (var cluster = new LocalCluster(directory, 2, settings).startAll()) {
            replicate(cluster, "first", 2);
            cluster.stop(1, 2);
            settings.putAll(Map.of(
                    "listener.security.protocol.map", "PLAINTEXT:SSL,CONTROLLER:SSL", "ssl.client.auth", "required"));
            replicate(cluster.startAll(), "second", 2);
        }
    }

    /** Commits a transaction that requires all brokers, so that every kind of connection between them is used. */
    private static void replicate(LocalCluster cluster, String topic, int brokers) throws Exception {
        Map<String, Object> client =
                new HashMap<>(cluster.broker(1).config().authentication().clientSettings("PLAINTEXT"));
        client.putAll(Map.of("bootstrap.servers", cluster.bootstrap(), "transactional.id", topic));
        try (Admin admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(topic, brokers, (short) brokers)
                            .configs(Map.of("min.insync.replicas", String.valueOf(brokers)))))
                    .all()
                    .get();
            producer.initTransactions();
            producer.beginTransaction();
            for (int partition = 0; partition < brokers; partition++) {
                producer.send(new ProducerRecord<>(topic, partition, "key", "x".repeat(200_000)))
                        .get();
            }
            producer.commitTransaction();
        }
    }

    private void assertNothingIsServedWithoutLogin(String address) throws Exception {
        Endpoint port = Endpoint.parse("address", "SSL://" + address);
        assertThatThrownBy(() -> new BlockingConnection(port, ClientSecurity.PLAINTEXT))
                .isInstanceOf(IOException.class);
        Map<String, String> onlyTls = new HashMap<>(settings);
        onlyTls.put("listeners", port.toString());
        try (var stranger = new NodeAuthentication(
                        new DynamicBrokerConfig(BrokerConfig.of(onlyTls)),
                        new AuditLog(InstantSource.system()),
                        InstantSource.system());
                var socket =
                        stranger.client("SSL").tls().clientSocket(new Socket(port.host(), port.port()), port.host())) {
            assertThat(Requests.exchange(
                                    socket,
                                    new ApiVersionsRequestData()
                                            .setClientSoftwareName("test")
                                            .setClientSoftwareVersion("1"),
                                    3)
                            .unknownTaggedFields())
                    .isEmpty();
            assertThatThrownBy(() -> Requests.exchange(socket, new DescribeClusterRequestData(), 1))
                    .isInstanceOf(EOFException.class);
        }
    }

    private static CertificateAuthority authority() throws Exception {
        return CertificateAuthority.create(
                "CN=Test CA", Instant.EPOCH, Instant.now().plus(Duration.ofDays(100)));
    }
}
