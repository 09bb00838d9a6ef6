package io.splashdam.kraft.simulation;

import static io.splashdam.kraft.controller.Controllers.context;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.simulation.cluster.Controllers;
import io.splashdam.broker.simulation.cluster.Network;
import io.splashdam.broker.simulation.cluster.SimulatedProcess;
import io.splashdam.broker.simulation.cluster.Timeline;
import io.splashdam.kraft.formation.FirstVoters;
import io.splashdam.kraft.formation.NodeIdentity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.controller.Reassignments;
import org.apache.kafka.raft.LeaderAndEpoch;

/** Runs three of Kafka's controllers as the control plane of a simulated cluster. Loaded by {@link DeterministicClasses}. */
public final class SimulatedQuorum implements Controllers {
    public static final Factory FACTORY = SimulatedQuorum::new;

    static final List<Integer> HOSTS = List.of(FIRST_HOST, FIRST_HOST + 1, FIRST_HOST + 2);
    static final ControllerRequestContext CONTEXT =
            context(new RequestHeaderData().setRequestApiVersion(ApiKeys.ALTER_PARTITION.latestVersion()));

    private static final Map<Integer, BrokerConfig> CONFIGS =
            HOSTS.stream().collect(Collectors.toMap(host -> host, SimulatedQuorum::configOf));

    final Timeline time;
    final Network network;

    private final CommittedMetadata metadata;
    private final Map<Integer, SimulatedController> nodes = new TreeMap<>();
    private final SimulatedProcess administrator;
    private boolean hasLostDisk;

    private SimulatedQuorum(Timeline time, Network network, Consumer<ClusterImage> committed) {
        this.time = time;
        this.network = network;
        SeededUuid.RANDOM.set(time.random());
        metadata = new CommittedMetadata(committed);
        administrator = network.startProcess(FIRST_HOST - 1);
        Map<Integer, MemoryRaftStorage> disks = new TreeMap<>();
        Map<Integer, Uuid> founders = new TreeMap<>();
        HOSTS.forEach(host -> disks.put(host, new MemoryRaftStorage(metadata)));
        disks.forEach((host, disk) -> founders.put(host, disk.directoryId));
        disks.forEach((host, disk) -> {
            var identity = new NodeIdentity(
                    host,
                    disk.directoryId,
                    CLUSTER_ID,
                    founders,
                    CONFIGS.get(host).cluster().voters());
            FirstVoters.write(identity, disk.firstVoters, new SimulatedTime(administrator));
            start(host, disk);
        });
    }

    private static BrokerConfig configOf(int host) {
        return BrokerConfig.of(Map.of(
                "node.id", String.valueOf(host),
                "process.roles", "controller",
                "controller.quorum.voters",
                        HOSTS.stream().map(each -> each + "@controller:" + each).collect(Collectors.joining(",")),
                "broker.session.timeout.ms", String.valueOf(SESSION_TIMEOUT_MS),
                "broker.heartbeat.interval.ms", String.valueOf(HEARTBEAT_INTERVAL_MS)));
    }

    void start(int host, MemoryRaftStorage disk) {
        nodes.put(host, new SimulatedController(this, CONFIGS.get(host), disk));
    }

    SimulatedController node(int host) {
        return nodes.get(host);
    }

    /** Returns the leader that a random controller knows of, which may be a former one. */
    private int findLeader() {
        int asked = time.anyOf(HOSTS);
        return node(asked).raft.leaderAndEpoch().leaderId().orElse(asked);
    }

    /** Sends a request to the presumed active controller, once. */
    <R> void call(
            SimulatedProcess from,
            Function<QuorumController, CompletableFuture<R>> request,
            Consumer<R> onResponse,
            Consumer<Errors> onError) {
        int host = findLeader();
        Network.Handler<Runnable> handler = reply -> CompletableFuture.completedStage(node(host).controller)
                .thenCompose(request)
                .whenComplete((response, error) -> reply.accept(
                        error == null
                                ? () -> onResponse.accept(response)
                                : () -> onError.accept(Errors.forException(error))));
        network.call(from, host, handler, Runnable::run, () -> onError.accept(Errors.REQUEST_TIMED_OUT));
    }

    private <R> void administer(Function<QuorumController, CompletableFuture<R>> request) {
        call(administrator, request, response -> time.trace(response::toString), error -> {});
    }

    @Override
    public Session register(SimulatedProcess broker, long cleanEpoch) {
        return new QuorumSession(this, broker, cleanEpoch);
    }

    /** Sends the same heartbeat as the {@code FailureDetector}. */
    @Override
    public void fence(int brokerId) {
        var heartbeat = new BrokerHeartbeatRequestData()
                .setBrokerId(brokerId)
                .setBrokerEpoch(metadata.image().cluster().broker(brokerId).epoch())
                .setWantFence(true);
        administer(controller -> controller.processBrokerHeartbeat(CONTEXT, heartbeat));
    }

    @Override
    public List<Integer> hosts() {
        return HOSTS;
    }

    @Override
    public void createTopic(String name, Map<String, String> configs, List<List<Integer>> assignment) {
        var topic = new CreateTopicsRequestData.CreatableTopic()
                .setName(name)
                .setNumPartitions(-1)
                .setReplicationFactor((short) -1);
        configs.forEach((key, value) -> topic.configs()
                .add(new CreateTopicsRequestData.CreatableTopicConfig()
                        .setName(key)
                        .setValue(value)));
        for (int number = 0; number < assignment.size(); number++) {
            topic.assignments()
                    .add(new CreateTopicsRequestData.CreatableReplicaAssignment()
                            .setPartitionIndex(number)
                            .setBrokerIds(assignment.get(number)));
        }
        var request = new CreateTopicsRequestData();
        request.topics().add(topic);
        administer(controller -> controller.createTopics(CONTEXT, request, Set.of(), false));
    }

    @Override
    public void deleteTopic(UUID id) {
        administer(controller -> controller.deleteTopics(
                CONTEXT, List.of(new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()))));
    }

    @Override
    public void reassign(TopicIdPartition id, List<Integer> replicas) {
        var partition = new AlterPartitionReassignmentsRequestData.ReassignablePartition()
                .setPartitionIndex(id.partition())
                .setReplicas(replicas);
        var topic = new AlterPartitionReassignmentsRequestData.ReassignableTopic()
                .setName(id.topic())
                .setPartitions(List.of(partition));
        administer(controller -> Reassignments.alter(
                controller, CONTEXT, new AlterPartitionReassignmentsRequestData().setTopics(List.of(topic))));
    }

    @Override
    public void electPreferredLeader(TopicIdPartition id) {
        elect(id, ElectionType.PREFERRED);
    }

    @Override
    public void electUncleanLeader(TopicIdPartition id) {
        elect(id, ElectionType.UNCLEAN);
    }

    private void elect(TopicIdPartition id, ElectionType type) {
        var request = new ElectLeadersRequestData().setElectionType(type.value);
        request.topicPartitions()
                .add(new ElectLeadersRequestData.TopicPartitions()
                        .setTopic(id.topic())
                        .setPartitions(List.of(id.partition())));
        administer(controller -> controller.electLeaders(CONTEXT, request));
    }

    @Override
    public void injectFault() {
        int host = time.oneIn(3) ? time.anyOf(HOSTS) : findLeader();
        SimulatedController node = node(host);
        if (time.oneIn(3)) {
            time.count("controller paused", host);
            node.process.pause(time.between(100, 3_000));
        } else if (node.process.isAlive()) {
            node.process.end();
            node.storage.crash();
            // Three voters can replace one lost disk at a time.
            boolean losesDisk = !hasLostDisk && time.oneIn(3);
            hasLostDisk |= losesDisk;
            time.count(losesDisk ? "controller emptied" : "controller crashed", host);
            time.after(
                    time.between(1, 2_000),
                    losesDisk
                            ? () -> joinWithEmptyDisk(host, node.raft.leaderAndEpoch())
                            : () -> start(host, node.storage));
        }
    }

    /** Waits like {@code Discovery} until another node leads. A Raft client fails if others still name it as their leader. */
    private void joinWithEmptyDisk(int host, LeaderAndEpoch lastKnown) {
        SimulatedController asked = node(time.anyOf(HOSTS));
        if (asked.process.isAlive() && asked.controller.curClaimEpoch() >= lastKnown.epoch()) {
            start(host, new MemoryRaftStorage(metadata));
        } else {
            time.after(100, () -> joinWithEmptyDisk(host, lastKnown));
        }
    }
}
