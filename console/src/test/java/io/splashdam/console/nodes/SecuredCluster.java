package io.splashdam.console.nodes;

import static io.splashdam.broker.access.SecurityFixtures.PASSWORD;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.NodeBuilder;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.console.Api;
import io.splashdam.console.Browser;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Runs three nodes in this process, with logins and ACLs. The users are the super user {@code root}, and {@code ann}. Node 1 has a schema registry. */
record SecuredCluster(List<Splashdam> nodes) implements AutoCloseable {
    static SecuredCluster start(Path directory) {
        int[] ports = IntStream.generate(FreePorts::next).limit(6).toArray();
        String quorum = "1@127.0.0.1:%d,2@127.0.0.1:%d,3@127.0.0.1:%d".formatted(ports[3], ports[4], ports[5]);
        List<CompletableFuture<Splashdam>> starts = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            NodeBuilder node =
                    Splashdam.node(directory.resolve("node" + id)).id(id).quorum(quorum);
            SecurityFixtures.brokerSettings().forEach(node::set);
            node.set("listeners", "SASL_PLAINTEXT://127.0.0.1:" + ports[id - 1])
                    .set("listener.security.protocol.map", "SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT")
                    .set("sasl.jaas.config", SecurityFixtures.jaas("root", List.of("root")))
                    .set("console.listener", "127.0.0.1:0")
                    .set("broker.rack", "zone-" + id)
                    .set("broker.heartbeat.interval.ms", "100")
                    .set("offsets.topic.num.partitions", "1")
                    .set("offsets.topic.replication.factor", "2")
                    .set("transaction.state.log.num.partitions", "1")
                    .set("transaction.state.log.replication.factor", "2")
                    .set("replica.fetch.max.bytes", "100000")
                    .timeout(Duration.ofMinutes(1));
            if (id == 1) {
                node.set("schemas.listener", "127.0.0.1:0");
            }
            starts.add(CompletableFuture.supplyAsync(node::open, task -> new Thread(task).start()));
        }
        List<Splashdam> nodes = starts.stream().map(CompletableFuture::join).toList();
        List.of("root", "ann").forEach(user -> SecurityFixtures.addUser(Broker.of(nodes.get(0)), user));
        nodes.forEach(node ->
                await().until(() -> Broker.of(node).image().security().users().containsKey("ann")));
        return new SecuredCluster(nodes);
    }

    Splashdam node(int id) {
        return nodes.get(id - 1);
    }

    Api api(int id, String user) {
        return new Api(URI.create(Broker.of(node(id)).console().url())).as(user, PASSWORD);
    }

    Browser browser(int id, String screen) {
        return Browser.open(
                URI.create("http://root:" + PASSWORD + "@127.0.0.1:"
                        + Broker.of(node(id)).console().port() + "/"),
                screen);
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = SecurityFixtures.clientSettings(node(1).listen(0), "root");
        settings.putAll(more);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    @Override
    public void close() {
        nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::close, task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }
}
