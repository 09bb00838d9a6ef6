package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Features;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.replication.IsrChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** Models Kafka's controller as a single process that never loses its state. It is fast, and tests can script it. */
final class ModelController implements Controllers {
    private final Timeline time;
    private final Network network;
    private final Consumer<ClusterImage> committed;
    private final SimulatedProcess process;
    private final Map<Integer, BrokerImage> brokers = new TreeMap<>();
    private final Map<Integer, Long> heartbeatMs = new TreeMap<>();
    private final Map<UUID, Topic> topics = new LinkedHashMap<>();
    private Consumer<Runnable> isrRequests = Runnable::run;
    private long offset;

    private record Topic(String name, Map<String, String> configs, List<ModelPartition> partitions) {}

    ModelController(Timeline time, Network network, Consumer<ClusterImage> committed) {
        this.time = time;
        this.network = network;
        this.committed = committed;
        process = network.startProcess(FIRST_HOST);
        process.every(100, this::expireSessions);
    }

    @Override
    public Session register(SimulatedProcess broker, long cleanEpoch) {
        return new ModelSession(this, network, broker, cleanEpoch);
    }

    /** Returns the new broker epoch, or {@link #NO_EPOCH} while the previous process has a session. */
    long onRegistration(int id, long cleanEpoch) {
        BrokerImage previous = brokers.get(id);
        if (previous != null && !previous.isFenced()) {
            return NO_EPOCH;
        }
        brokers.put(id, new BrokerImage(id, offset, Map.of(), null, true, false));
        changeAll(each -> each.remove(id, previous == null || previous.epoch() != cleanEpoch));
        return brokers.get(id).epoch();
    }

    void onHeartbeat(int id, long epoch, boolean wantsShutdown) {
        BrokerImage broker = brokers.get(id);
        if (broker.epoch() != epoch || broker.isShuttingDown()) {
            return;
        }
        heartbeatMs.put(id, time.nowMs());
        if (wantsShutdown) {
            fence(id, true);
        } else if (broker.isFenced()) {
            brokers.put(id, new BrokerImage(id, epoch, Map.of(), null, false, false));
            changeAll(each -> each.elect(each.state().leader()));
        }
    }

    private void expireSessions() {
        heartbeatMs.forEach((id, lastMs) -> {
            if (isActive(id) && time.nowMs() - lastMs > SESSION_TIMEOUT_MS) {
                fence(id, false);
            }
        });
    }

    @Override
    public void fence(int id) {
        if (isActive(id)) {
            fence(id, false);
        }
    }

    private void fence(int id, boolean isShuttingDown) {
        brokers.put(id, new BrokerImage(id, brokers.get(id).epoch(), Map.of(), null, true, isShuttingDown));
        changeAll(each -> each.remove(id, false));
    }

    private boolean isActive(int id) {
        return brokers.containsKey(id) && brokers.get(id).isActive();
    }

    /** Passes each AlterPartition request to a script, which decides when and how often it is processed. */
    void interceptIsrRequests(Consumer<Runnable> script) {
        isrRequests = script;
    }

    void onAlterPartition(int sender, long brokerEpoch, IsrChange change, Consumer<IsrChange.Result> reply) {
        isrRequests.accept(() -> reply.accept(alterPartition(sender, brokerEpoch, change)));
    }

    private IsrChange.Result alterPartition(int sender, long brokerEpoch, IsrChange change) {
        ErrorCode error = brokers.get(sender).epoch() == brokerEpoch ? check(change) : ErrorCode.STALE_BROKER_EPOCH;
        if (!error.isNone()) {
            return IsrChange.Result.failed(error);
        }
        ModelPartition partition = topics.get(change.topicId()).partitions().get(change.partition());
        partition.alter(List.copyOf(change.isr().keySet()));
        commit();
        PartitionImage state = partition.state();
        return state.leader() == sender
                ? new IsrChange.Result(ErrorCode.NONE, state.leaderEpoch(), state.partitionEpoch(), state.isr())
                : IsrChange.Result.failed(ErrorCode.NEW_LEADER_ELECTED);
    }

    void onSetAside(int sender, long brokerEpoch, List<TopicIdPartition> replicas, boolean isAside) {
        for (TopicIdPartition id : replicas) {
            if (brokers.get(sender).epoch() == brokerEpoch && topics.containsKey(id.topicId())) {
                change(id, each -> each.setAside(sender, isAside));
            }
        }
    }

    private ErrorCode check(IsrChange change) {
        Topic topic = topics.get(change.topicId());
        if (topic == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        PartitionImage state = topic.partitions().get(change.partition()).state();
        if (change.leaderEpoch() != state.leaderEpoch()) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        }
        if (change.partitionEpoch() != state.partitionEpoch()) {
            return ErrorCode.INVALID_UPDATE_VERSION;
        }
        boolean isEligible = change.isr().entrySet().stream()
                .allMatch(each -> isActive(each.getKey())
                        && (each.getValue() == NO_EPOCH
                                || each.getValue() == brokers.get(each.getKey()).epoch()));
        return isEligible ? ErrorCode.NONE : ErrorCode.INELIGIBLE_REPLICA;
    }

    @Override
    public List<Integer> hosts() {
        return List.of(FIRST_HOST);
    }

    @Override
    public void createTopic(String name, Map<String, String> configs, List<List<Integer>> assignment) {
        if (topics.values().stream().noneMatch(each -> each.name().equals(name))
                && assignment.stream().allMatch(replicas -> replicas.stream().anyMatch(this::isActive))) {
            List<ModelPartition> partitions = assignment.stream()
                    .map(each -> new ModelPartition(each, configs, this::isActive))
                    .toList();
            topics.put(new UUID(offset, time.random().nextLong()), new Topic(name, configs, partitions));
            commit();
        }
    }

    @Override
    public void deleteTopic(UUID id) {
        topics.remove(id);
        commit();
    }

    @Override
    public void reassign(TopicIdPartition partition, List<Integer> replicas) {
        change(partition, each -> each.reassign(replicas));
    }

    @Override
    public void electPreferredLeader(TopicIdPartition partition) {
        change(partition, each -> each.elect(each.state().replicas().get(0)));
    }

    @Override
    public void electUncleanLeader(TopicIdPartition partition) {
        change(partition, ModelPartition::electUnclean);
    }

    @Override
    public void injectFault() {
        process.pause(time.between(100, 1_200));
    }

    void change(TopicIdPartition partition, Consumer<ModelPartition> change) {
        change.accept(topics.get(partition.topicId()).partitions().get(partition.partition()));
        commit();
    }

    private void changeAll(Consumer<ModelPartition> change) {
        topics.values().forEach(topic -> topic.partitions().forEach(change));
        commit();
    }

    private void commit() {
        List<TopicImage> images = new ArrayList<>();
        topics.forEach((id, topic) -> images.add(new TopicImage(
                id,
                topic.name(),
                topic.configs(),
                topic.partitions().stream().map(ModelPartition::state).toList())));
        Membership membership = new Membership(offset++, new TreeMap<>(brokers), 1);
        committed.accept(ClusterImage.ofCluster(
                CLUSTER_ID, FIRST_HOST, membership, images, Map.of(), Map.of(), new Features(Map.of(), 0)));
    }
}
