package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.splashdam.broker.Broker;
import io.splashdam.broker.ListenerFactory.Listener;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.config.ListenerConfig;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a broker with several listeners, which clients inside and outside a container reach at different addresses. */
@Timeout(60)
class SeveralListenersIT {
    private static final Map<String, String> TWO = Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:0,PLAINTEXT_HOST://127.0.0.1:0",
            "advertised.listeners", "PLAINTEXT_HOST://localhost:0,PLAINTEXT://127.0.0.1:0");

    private Splashdam splashdam;
    private final List<Listener> listeners = new ArrayList<>();

    private void open(Map<String, String> settings) throws IOException {
        splashdam = Splashdam.inMemory(settings);
        for (ListenerConfig listener : Broker.of(splashdam).config().network().listeners()) {
            listeners.add(Broker.of(splashdam).listen(listener));
        }
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void responsesContainTheAddressOfTheirListener() throws Exception {
        open(TWO);
        assertAllAddresses(listeners.get(0), "127.0.0.1", "PLAINTEXT");
        assertAllAddresses(listeners.get(1), "localhost", "PLAINTEXT_HOST");
    }

    private static void assertAllAddresses(Listener listener, String host, String name) throws Exception {
        String bootstrap = "127.0.0.1:" + listener.port();
        produceAndConsume(bootstrap, "group-" + name);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            List<Node> nodes = new ArrayList<>(admin.describeCluster().nodes().get());
            nodes.add(admin.describeCluster().controller().get());
            nodes.add(admin.describeConsumerGroups(List.of("group-" + name))
                    .all()
                    .get()
                    .get("group-" + name)
                    .coordinator());
            nodes.add(admin.describeTopics(Set.of("t"))
                    .allTopicNames()
                    .get()
                    .get("t")
                    .partitions()
                    .get(0)
                    .leader());
            assertThat(nodes).extracting(Node::host).containsOnly(host);
            assertThat(nodes).extracting(Node::port).containsOnly(listener.port());

            QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
            assertThat(quorum.nodes().values())
                    .flatExtracting(QuorumInfo.Node::endpoints)
                    .hasToString("[" + name + "://" + host + ":" + listener.port() + "]");
        }
    }

    private static void produceAndConsume(String bootstrap, String group) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("t", "hello")).get();
        }
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "group.id", group, "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(Set.of("t"));
            await().until(() -> consumer.poll(Duration.ofMillis(100)).count() > 0);
            consumer.commitSync();
        }
    }

    @Test
    void listenerWithoutAHostAdvertisesTheHostName() throws Exception {
        open(Map.of("listeners", "PLAINTEXT://:0"));
        assertThat(listeners.get(0).host()).isEqualTo("0.0.0.0");
        try (Admin admin = Admin.create(
                Map.of("bootstrap.servers", "localhost:" + listeners.get(0).port()))) {
            assertThat(admin.describeCluster().nodes().get())
                    .extracting(Node::host)
                    .containsExactly(InetAddress.getLocalHost().getCanonicalHostName());
        }
    }

    @Test
    void ipv4AndIpv6AddressesCanShareAPort() throws Exception {
        assumeTrue(NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .anyMatch(address -> address instanceof Inet6Address && address.isLoopbackAddress()));
        open(Map.of("listeners", "PLAINTEXT://127.0.0.1:0"));
        int port = listeners.get(0).port();
        Broker.of(splashdam).listen(ListenerConfig.plaintext("::1", port));
        for (String address : List.of("127.0.0.1", "[::1]")) {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address + ":" + port))) {
                assertThat(admin.describeCluster().nodes().get())
                        .extracting(Node::host)
                        .containsExactly(address.replaceAll("[\\[\\]]", ""));
            }
        }
    }

    @Test
    void connectionLimitsAreSharedByAllListeners() throws Exception {
        var settings = new HashMap<>(TWO);
        settings.put("max.connections", "1");
        open(settings);
        try (RawClient one = new RawClient("127.0.0.1:" + listeners.get(0).port())) {
            one.ask(new DescribeClusterRequestData(), 0, DescribeClusterResponseData.class);
            try (RawClient oneTooMany =
                    new RawClient("127.0.0.1:" + listeners.get(1).port())) {
                assertThat(oneTooMany.isClosedByBroker()).isTrue();
            }
        }
    }

    @Test
    void portInUseIsReported() throws Exception {
        open(TWO);
        assertThatThrownBy(() -> Broker.of(splashdam)
                        .listen(ListenerConfig.plaintext(
                                "127.0.0.1", listeners.get(0).port())))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("127.0.0.1:" + listeners.get(0).port());
    }
}
