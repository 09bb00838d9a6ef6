package io.splashdam.connect.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.kstream.Consumed;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;

/** Nodes that crash together leave their election as it was, and a node that returns within its session gets the old result. */
class CrashedNodesIT extends SnapshotFixture {
    private static final String ELECTION = "books-source-orders-election";
    private static final String TOPIC = "__consumer_offsets";
    private static final Duration WAIT = Duration.ofMinutes(1);

    @Test
    void aNodeThatReturnsFirstWaitsForTheRowsOfTheOther() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at\n0,2026-03-02T12:00:00Z\n");
        try (var log = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"));
                var admin = Admin.create(Map.of("bootstrap.servers", log.listen(0)))) {
            String bootstrap = log.listen(0);
            write(log, "refunds", ORDERS);
            leaveElectionOfACrash(bootstrap, admin);

            try (var one = inNode(1, orders, bootstrap);
                    var two = inNode(2, orders, bootstrap)) {
                var second = launch(two);
                await().atMost(WAIT)
                        .until(() -> second.isDone() || describe(admin).groupState() == GroupState.PREPARING_REBALANCE);
                launch(one).get();
                second.get();
            }

            List<String> matches = new ArrayList<>();
            TopicReader.forEach(log, "matches", Serdes.String(), Serdes.String(), (id, match) -> matches.add(id));
            assertThat(matches).containsExactly("0");
        }
    }

    private Pipeline inNode(int nodeId, Path orders, String bootstrap) {
        var plain = Consumed.of(Event.class);
        return Pipeline.builder("books")
                .source("orders", LogFiles.of(orders).as(CsvLines.of("id")))
                .application(
                        "match",
                        builder -> builder.withTypes(Event.class).stream("refunds", plain.withEventTime(Event::at))
                                .join(builder.table("orders", plain), (refund, order) -> refund)
                                .to("matches"))
                .set("consumer.heartbeat.interval.ms", 100)
                .set("state.dir", directory.resolve("state-" + nodeId))
                .build(KafkaCluster.inNode(new Node(nodeId), bootstrap, Map.of()));
    }

    /** Runs a pipeline in another thread until it has caught up. */
    private static FutureTask<Boolean> launch(Pipeline pipeline) {
        var run = new FutureTask<>(() -> {
            pipeline.serve();
            return pipeline.awaitCaughtUp(WAIT);
        });
        new Thread(run).start();
        return run;
    }

    /** Node 1 has the source, and has announced its rows. Static members do not leave their group when they are closed. */
    private static void leaveElectionOfACrash(String bootstrap, Admin admin) {
        try (var one = member(bootstrap, "node-1");
                var two = member(bootstrap, "node-2")) {
            await().atMost(WAIT).pollInSameThread().until(() -> {
                one.poll(Duration.ofMillis(20));
                two.poll(Duration.ofMillis(20));
                return two.groupMetadata().generationId() > 0
                        && one.groupMetadata().generationId()
                                == two.groupMetadata().generationId()
                        && describe(admin).groupState() == GroupState.STABLE;
            });
        }
    }

    private static KafkaConsumer<String, String> member(String bootstrap, String node) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                ELECTION,
                "group.instance.id",
                node,
                "enable.auto.commit",
                false,
                "heartbeat.interval.ms",
                100,
                "partition.assignment.strategy",
                LoadedAssignor.class.getName());
        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(TOPIC));
        return consumer;
    }

    private static ConsumerGroupDescription describe(Admin admin) throws Exception {
        return admin.describeConsumerGroups(List.of(ELECTION)).all().get().get(ELECTION);
    }

    /** Writes what the assignor of elections writes when the source of node 1 has copied its rows. */
    public static final class LoadedAssignor implements ConsumerPartitionAssignor {
        private static final byte[] LOADED = "loaded".getBytes(UTF_8);

        @Override
        public String name() {
            return "splashdam-election";
        }

        @Override
        public ByteBuffer subscriptionUserData(Set<String> topics) {
            return ByteBuffer.allocate(Integer.BYTES + LOADED.length)
                    .putInt(-1)
                    .put(LOADED)
                    .flip();
        }

        @Override
        public GroupAssignment assign(Cluster metadata, GroupSubscription group) {
            Map<String, Assignment> assignments = new HashMap<>();
            group.groupSubscription().forEach((member, subscription) -> {
                boolean isElected = subscription.groupInstanceId().orElseThrow().equals("node-1");
                List<TopicPartition> token = isElected ? List.of(new TopicPartition(TOPIC, 0)) : List.of();
                assignments.put(member, new Assignment(token, ByteBuffer.wrap(LOADED)));
            });
            return new GroupAssignment(assignments);
        }
    }

    private record Node(int nodeId) implements HostBroker {
        @Override
        public Path stateDirectory() {
            return null;
        }

        @Override
        public HttpUsers readersOf(String group) {
            return HttpUsers.EVERYONE;
        }

        @Override
        public HttpUsers writersOf(String topic) {
            return HttpUsers.EVERYONE;
        }

        @Override
        public Runnable beforeClose(Runnable action) {
            return () -> {};
        }
    }
}
