package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.junit.jupiter.api.Test;

/**
 * Measures a large cluster in which the controllers and one broker are real processes. Both products get the same
 * {@link ScaleLayout}, Java options and requests. Times are printed and not asserted.
 *
 * <p>The options are {@code -Dscale.controllers} and {@code -Dscale.java}.
 */
class ScaleIT extends ClusterFixture {
    private static final int CONTROLLERS = Integer.getInteger("scale.controllers", 3);
    private static final String[] JAVA_OPTIONS =
            System.getProperty("scale.java", "-Xmx1g -XX:TieredStopAtLevel=4").split(" ");
    private static final Duration IDLE = Duration.ofSeconds(Integer.getInteger("scale.idle.seconds", 10));
    private static final int SMALL_CHANGES = 200;

    /** The controller refuses requests for more than 10,000 records. */
    private static final int PARTITIONS_PER_REQUEST = 4_000;

    /** Only the test may change leaders. Stand-ins do not fetch, and all processes may share few cores. */
    private static final List<String> SETTINGS = List.of(
            "replica.lag.time.max.ms=3600000",
            "broker.session.timeout.ms=120000",
            "controller.quorum.fetch.timeout.ms=20000");

    private final ScaleLayout layout = new ScaleLayout();
    private NodeProcess broker;
    private NodeProcess controller;
    private NodeConnection probe;

    @Test
    void splashdam() throws Exception {
        run(Product.SPLASHDAM);
    }

    @Test
    void kafka() throws Exception {
        run(Product.KAFKA);
    }

    private void run(Product product) throws Exception {
        start(product);
        try (var leaders = new EmptyLeaders();
                var standIns = new StandInBrokers(controller);
                var connection = NodeConnection.open(broker.address(), Eventually.LIMIT)) {
            probe = connection;
            String clusterId = broker.metadata().clusterId();
            ScaleLayout.standIns().forEach(id -> standIns.register(clusterId, id, leaders.port()));
            createTopics(standIns);
            idle(IDLE);
            for (int round = 0; round < ScaleLayout.ROUNDS; round++) {
                fence(ScaleLayout.fencedIn(round), standIns, leaders);
                idle(IDLE.dividedBy(5));
            }
            Usage before = usage();
            idle(IDLE);
            print("idle", before, usage());
            createSmallTopics(standIns);
            System.out.printf(
                    "%s live heap: broker %d MiB, active controller %d MiB%n",
                    product, broker.liveHeapBytes() >> 20, controller.liveHeapBytes() >> 20);
            assertThat(broker.metadata().brokers()).hasSize(ScaleLayout.BROKERS - ScaleLayout.ROUNDS);
        }
    }

    private void start(Product product) throws Exception {
        cluster.add(1, product, Roles.BROKER, SETTINGS.toArray(String[]::new));
        cluster.add(
                CONTROLLERS,
                product,
                Roles.CONTROLLER,
                Stream.concat(SETTINGS.stream(), Stream.of("process.roles=controller"))
                        .toArray(String[]::new));
        for (int id = CONTROLLERS + 1; id >= 1; id--) {
            cluster.node(id).launch(JAVA_OPTIONS);
        }
        broker = cluster.node(ScaleLayout.REAL_BROKER);
        broker.awaitReady();
        controller = cluster.awaitQuorum();
        cluster.admin().close();
    }

    private void createTopics(StandInBrokers standIns) {
        List<CreatableTopic> topics = layout.topics();
        List<TopicPartition> hosted = layout.hosted(replicas -> true);
        int step =
                Math.max(1, PARTITIONS_PER_REQUEST / topics.get(0).assignments().size());
        Usage before = usage();
        for (int from = 0; from < topics.size(); from += step) {
            standIns.create(topics.subList(from, Math.min(topics.size(), from + step)));
        }
        awaitLeaderEpoch(hosted, 0);
        print(ScaleLayout.PARTITIONS + " partitions created, " + hosted.size() + " on the broker", before, usage());
    }

    private void fence(int id, StandInBrokers standIns, EmptyLeaders leaders) throws IOException {
        List<TopicPartition> changed = layout.hosted(replicas -> replicas.get(0) == id);
        List<TopicPartition> elected =
                layout.hosted(replicas -> replicas.get(0) == id && replicas.get(1) == broker.id());
        int followed = leaders.fetchedAfterElection() + changed.size() - elected.size();
        Usage before = usage();
        standIns.fence(id);
        Usage committed = usage();
        awaitLeaderEpoch(changed, 1);
        Usage applied = usage();
        poll(() -> leaders.fetchedAfterElection() == followed);
        Usage fetching = usage();
        print("broker " + id + " fenced, " + ScaleLayout.LED + " elections committed", before, committed);
        print("  and " + changed.size() + " replicas in their new roles", before, applied);
        print("  and all new leaders fetched from", before, fetching);
        assertThat(refused(elected, 1, ListOffsetsRequest.CONSUMER_REPLICA_ID)).isEmpty();
    }

    /** Shows what a small change costs in a large cluster. */
    private void createSmallTopics(StandInBrokers standIns) {
        Usage before = usage();
        for (int i = 0; i < SMALL_CHANGES; i++) {
            standIns.create(
                    List.of(ScaleLayout.addPartition(new CreatableTopic().setName("small" + i), List.of(broker.id()))));
            awaitLeaderEpoch(List.of(new TopicPartition("small" + i, 0)), 0);
        }
        print(SMALL_CHANGES + " topics created one by one", before, usage());
    }

    /** Polls a single replica between the checks of all remaining ones, so that the broker spends little on answering. */
    private void awaitLeaderEpoch(List<TopicPartition> partitions, int epoch) {
        List<TopicPartition> remaining = new ArrayList<>(partitions);
        poll(() -> {
            if (refused(List.of(remaining.get(remaining.size() / 2)), epoch, ListOffsetsRequest.DEBUGGING_REPLICA_ID)
                    .isEmpty()) {
                remaining.retainAll(refused(remaining, epoch, ListOffsetsRequest.DEBUGGING_REPLICA_ID));
            }
            return remaining.isEmpty();
        });
    }

    private Set<TopicPartition> refused(List<TopicPartition> partitions, int epoch, int replicaId) throws IOException {
        Map<TopicPartition, ListOffsetsPartition> wanted = new HashMap<>();
        for (TopicPartition each : partitions) {
            wanted.put(
                    each,
                    new ListOffsetsPartition()
                            .setPartitionIndex(each.partition())
                            .setCurrentLeaderEpoch(epoch)
                            .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP));
        }
        var request = new ListOffsetsRequestData()
                .setReplicaId(replicaId)
                .setTopics(ListOffsetsRequest.toListOffsetsTopics(wanted));
        for (var topic : ((ListOffsetsResponse) probe.ask(request, 7)).topics()) {
            topic.partitions().stream()
                    .filter(each -> each.errorCode() == Errors.NONE.code())
                    .forEach(each -> wanted.remove(new TopicPartition(topic.name(), each.partitionIndex())));
        }
        return wanted.keySet();
    }

    private static void poll(Callable<Boolean> condition) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .atMost(Eventually.LIMIT)
                .until(condition);
    }

    /** The pause is itself measured, or keeps the compilations of one step out of the next. */
    private static void idle(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }

    private record Usage(long wallMs, long brokerCpuMs, long controllerCpuMs) {}

    private Usage usage() {
        return new Usage(System.nanoTime() / 1_000_000, broker.cpuMs(), controller.cpuMs());
    }

    private void print(String step, Usage from, Usage to) {
        System.out.printf(
                "%s %-48s %6d ms; CPU: broker %6d ms, active controller %6d ms%n",
                broker.product(),
                step,
                to.wallMs() - from.wallMs(),
                to.brokerCpuMs() - from.brokerCpuMs(),
                to.controllerCpuMs() - from.controllerCpuMs());
    }
}
