package io.splashdam.kraft;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.partition.Partition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Runs three brokers in the racks r1 to r3, and moves and throttles their replicas. Node 1 is the only controller. */
final class RackCluster implements AutoCloseable {
    /** The limit is shorter than the time for which a fetch of broker 3 waits. */
    static final ConditionFactory SOON = Awaitility.await()
            .pollInSameThread()
            .pollInterval(Duration.ofMillis(10))
            .atMost(Duration.ofSeconds(20));

    final LocalCluster nodes;
    final Admin admin;

    RackCluster(Path root) {
        nodes = new LocalCluster(root, 1, Map.of("replica.lag.time.max.ms", "60s", "min.insync.replicas", "1"));
        IntStream.rangeClosed(1, 3).forEach(this::start);
        admin = Admin.create(Map.of("bootstrap.servers", nodes.address(1)));
    }

    void start(int id) {
        nodes.start(id, Map.of("broker.rack", "r" + id, "replica.fetch.wait.max.ms", id == 3 ? "25s" : "100"));
    }

    /** Creates a topic whose partitions have the same replicas, all of which are subject to the throttles. */
    void create(String topic, int partitions, Integer... replicas) throws Exception {
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        IntStream.range(0, partitions).forEach(number -> assignment.put(number, List.of(replicas)));
        var configs =
                Map.of("leader.replication.throttled.replicas", "*", "follower.replication.throttled.replicas", "*");
        admin.createTopics(List.of(new NewTopic(topic, assignment).configs(configs)))
                .all()
                .get();
        SOON.until(() -> Stream.of(replicas).allMatch(id -> replicas(id, topic).size() == partitions));
    }

    void reassign(String topic, Integer... replicas) throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> plan = new HashMap<>();
        for (int number = 0; number < nodes.broker(1).image().topic(topic).partitions(); number++) {
            plan.put(new TopicPartition(topic, number), Optional.of(new NewPartitionReassignment(List.of(replicas))));
        }
        admin.alterPartitionReassignments(plan).all().get();
    }

    /** Sets the rate of all leaders or followers. Null deletes it. */
    void throttle(String role, String rate) throws Exception {
        var change = new AlterConfigOp(
                new ConfigEntry(role + ".replication.throttled.rate", rate),
                rate == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                .all()
                .get();
    }

    List<Partition> replicas(int id, String name) {
        TopicImage topic = nodes.broker(id).image().topic(name);
        return topic == null ? List.of() : nodes.broker(id).partitions().of(topic.id());
    }

    boolean isInSync(int id, String topic) {
        List<Partition> replicas = replicas(id, topic);
        return !replicas.isEmpty() && replicas.stream().allMatch(Partition::isInSync);
    }

    /** Returns the sum of the series that start with a prefix. */
    double metric(int id, String prefix) {
        return nodes.broker(id)
                .metrics()
                .page()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    KafkaProducer<String, String> producer(Map<String, Object> own) {
        return new KafkaProducer<>(clientConfig(own), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(String topic, String rack) {
        var consumer = new KafkaConsumer<>(
                clientConfig(Map.of(
                        "client.rack",
                        rack,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "none",
                        "fetch.max.wait.ms",
                        50)),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(List.of(new TopicPartition(topic, 0)));
        consumer.seek(new TopicPartition(topic, 0), 0);
        return consumer;
    }

    private Map<String, Object> clientConfig(Map<String, Object> own) {
        Map<String, Object> config = new HashMap<>(own);
        config.put("bootstrap.servers", nodes.address(1));
        return config;
    }

    @Override
    public void close() {
        admin.close();
        nodes.stop(2, 3);
        nodes.close();
    }
}
