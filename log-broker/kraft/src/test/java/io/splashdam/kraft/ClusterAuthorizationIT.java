package io.splashdam.kraft;

import static io.splashdam.kraft.Requests.exchange;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.SampleRequest;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.controller.Topics;
import io.splashdam.server.wire.SupportedApis;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Node 1 is the controller, and node 2 forwards to it. Both log in as root. */
@Timeout(120)
class ClusterAuthorizationIT {
    private static LocalCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) {
        Map<String, String> settings = SecurityFixtures.brokerSettings();
        settings.remove("listeners");
        settings.put("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT");
        settings.put("sasl.jaas.config", SecurityFixtures.jaas("root", List.of("root", "alice", "eve")));
        settings.put("controlled.shutdown.enable", "false");
        cluster = new LocalCluster(directory, 1, settings);
        cluster.start(1, 2);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void changesReachAllNodes() {
        SecurityImage image = SecurityFixtures.changeEverything(cluster.broker(2));
        await().until(() -> cluster.broker(1).image().security().equals(image));
    }

    @Test
    void controllerAuthorizesTheClientAndNotTheForwardingBroker() {
        Topics topics =
                cluster.broker(2).topics().onBehalfOf(new Caller("User:eve", InetAddress.getLoopbackAddress(), ""));
        assertThat(topics.findOrCreate("hers").join().error()).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void userWithMinimalPermissionsCreatesATopicAndCommitsATransaction() throws Exception {
        SecurityFixtures.addAcls(
                cluster.broker(2),
                "ALLOW alice CREATE TOPIC orders",
                "ALLOW alice WRITE TOPIC orders",
                "ALLOW alice WRITE TRANSACTIONAL_ID t");
        await().until(() -> cluster.broker(1)
                .image()
                .security()
                .equals(cluster.broker(2).image().security()));
        Map<String, Object> client = SecurityFixtures.clientSettings(cluster.bootstrap(), "alice");
        client.put("transactional.id", "t");
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            assertThat(producer.send(new ProducerRecord<>("orders", "value"))
                            .get()
                            .offset())
                    .isZero();
            producer.commitTransaction();
        }
    }

    @Test
    void userCannotBypassTheLimitOnTopicsOnThePortOfAController() throws IOException {
        SecurityFixtures.addAcls(cluster.broker(1), "ALLOW alice CREATE TOPIC direct");
        var request = new CreateTopicsRequestData();
        request.topics()
                .add(new CreateTopicsRequestData.CreatableTopic()
                        .setName("direct")
                        .setNumPartitions(1)
                        .setReplicationFactor((short) 1));

        try (Socket socket = logIn(cluster.controllerAddress(1), "alice")) {
            assertThat(errorsOf(exchange(socket, request, 7))).containsExactly(ErrorCode.POLICY_VIOLATION);
        }
    }

    @Test
    void everyApiOfTheControllerRefusesAUserWithoutAcls() throws IOException {
        assertAllRefused(cluster.controllerAddress(1), api -> !api.name.matches("ApiVersions|Sasl.*"));
    }

    @Test
    void controllerDoesNotDecodeALargeRequestThatItWillRefuse() throws IOException {
        var topic = new AlterPartitionRequestData.TopicData()
                .setPartitions(Collections.nCopies(10_000, new AlterPartitionRequestData.PartitionData()));
        try (var socket = logIn(cluster.controllerAddress(1), "eve")) {
            assertThatThrownBy(() -> exchange(socket, new AlterPartitionRequestData().setTopics(List.of(topic)), 3))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void everyForwardedApiRefusesAUserWithoutAcls() throws IOException {
        assertAllRefused(
                cluster.address(2),
                api -> !SupportedApis.SINGLE_NODE.isKnown(api.id) || (api.forwardable && !api.name.endsWith("Token")));
    }

    private static Socket logIn(String address, String user) throws IOException {
        var socket = new Socket("127.0.0.1", Integer.parseInt(address.substring(address.indexOf(':') + 1)));
        exchange(socket, new SaslHandshakeRequestData().setMechanism("PLAIN"), 1);
        byte[] login = ("\0" + user + "\0" + SecurityFixtures.PASSWORD).getBytes(StandardCharsets.UTF_8);
        exchange(socket, new SaslAuthenticateRequestData().setAuthBytes(login), 1);
        return socket;
    }

    private static void assertAllRefused(String address, Predicate<ApiKeys> isChecked) throws IOException {
        try (Socket socket = logIn(address, "eve")) {
            var listed = ((ApiVersionsResponseData) exchange(socket, new ApiVersionsRequestData(), 0)).apiKeys();
            assertThat(listed).hasSizeGreaterThan(30);
            for (var each : listed) {
                ApiKeys api = ApiKeys.forId(each.apiKey());
                var sample = new SampleRequest(api, "orders", Uuid.ONE_UUID, "g", "t");
                for (short version = each.minVersion();
                        isChecked.test(api) && version <= each.maxVersion();
                        version++) {
                    ApiMessage request = api.messageType.newRequest();
                    request.read(new ByteBufferAccessor(sample.encode(version)), version);
                    assertThat(errorsOf(exchange(socket, request, version)))
                            .as("%s v%s", api, version)
                            .isNotEmpty()
                            .allMatch(error -> error.name().endsWith("AUTHORIZATION_FAILED"));
                }
            }
        }
    }

    /** The messages have no common interface for their error codes, but all print them alike. */
    private static List<ErrorCode> errorsOf(ApiMessage response) {
        return Pattern.compile("\\berrorCode=(-?[1-9]\\d*)")
                .matcher(response.toString())
                .results()
                .map(code -> ErrorCode.of(Short.parseShort(code.group(1))))
                .toList();
    }
}
