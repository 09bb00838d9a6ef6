package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.TopicChanges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Holds the replicas that this node hosts. Changed by one thread at a time, read by any thread. */
public final class Partitions {
    private final Map<UUID, Map<Integer, Partition>> byTopic = new ConcurrentHashMap<>();
    private final NewProducers newProducers;
    private volatile Set<Partition> handedOver = Set.of();

    /** Creates an empty set whose partitions accept any number of producers. */
    public Partitions() {
        this(NewProducers.unlimited());
    }

    /** Creates an empty set whose partitions share a limit on producers. */
    public Partitions(NewProducers newProducers) {
        this.newProducers = newProducers;
    }

    /** Returns a partition, or null if this node is not its leader. */
    public @Nullable Partition leader(UUID topicId, int partition) {
        Partition replica = of(topicId, partition);
        return replica != null && replica.isLeader() && !isHandedOver(replica) ? replica : null;
    }

    /**
     * Sets the leaders that other brokers replace because a disk or thread of this one hangs. The metadata that would
     * end their roles may not be applied for as long. May be called by any thread.
     */
    public void setHandedOver(Set<Partition> leaders) {
        handedOver = leaders;
    }

    /** Returns whether a replica must no longer serve as the leader, although it still has that role. */
    public boolean isHandedOver(Partition replica) {
        return handedOver.contains(replica);
    }

    /** Returns whether any leader is handed over. The metadata of this broker is probably outdated then. */
    public boolean hasHandedOver() {
        return !handedOver.isEmpty();
    }

    /** Returns a replica in any role, or null if this node does not host it. */
    public @Nullable Partition of(UUID topicId, int partition) {
        Map<Integer, Partition> replicas = byTopic.get(topicId);
        return replicas == null ? null : replicas.get(partition);
    }

    /** Returns the replicas of a topic that this node hosts, in the order of their numbers. */
    public List<Partition> of(UUID topicId) {
        List<Partition> replicas =
                new ArrayList<>(byTopic.getOrDefault(topicId, Map.of()).values());
        replicas.sort(Comparator.comparingInt(Partition::number));
        return replicas;
    }

    /** Returns a new list with the replicas of the changed and the deleted topics. */
    public List<Partition> of(TopicChanges changes) {
        List<Partition> replicas = new ArrayList<>();
        changes.changed().forEach(topic -> replicas.addAll(of(topic.id())));
        changes.deleted().forEach(topic -> replicas.addAll(of(topic.id())));
        return replicas;
    }

    /** Returns a copy of the list of all replicas, grouped by topic. */
    public List<Partition> all() {
        List<Partition> replicas = new ArrayList<>();
        byTopic.values().forEach(topic -> replicas.addAll(topic.values()));
        return replicas;
    }

    /** Adds a replica, or replaces its closed predecessor. */
    public void put(Partition replica) {
        replica.writer().limitProducers(newProducers);
        Partition predecessor = byTopic.computeIfAbsent(replica.topicId(), id -> new ConcurrentHashMap<>())
                .put(replica.number(), replica);
        if (predecessor != null) {
            predecessor.writer().releaseProducers();
        }
    }

    /** Removes a replica. The caller must close it. */
    public void remove(Partition replica) {
        replica.writer().releaseProducers();
        byTopic.computeIfPresent(replica.topicId(), (id, replicas) -> {
            replicas.remove(replica.number());
            return replicas.isEmpty() ? null : replicas;
        });
    }
}
