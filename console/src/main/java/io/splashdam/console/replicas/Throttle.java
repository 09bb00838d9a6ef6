package io.splashdam.console.replicas;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Sets and removes Kafka's replication throttles (KIP-73). Both operations are idempotent. Reassignments may overlap,
 * so each changes only the entries of its own partitions, and the rates remain while any replica is throttled.
 */
public final class Throttle {
    private static final List<String> RATES =
            List.of("leader.replication.throttled.rate", "follower.replication.throttled.rate");

    private final LayoutReader cluster;

    /** The entries that this run has added. The broker that is asked for the settings may not have applied them yet. */
    private final Map<Key, Set<String>> added = new HashMap<>();

    private record Key(String topic, String name) {}

    /** Creates the throttle of one run. Not thread-safe. */
    public Throttle(LayoutReader cluster) {
        this.cluster = cluster;
    }

    /** Limits the rate at which each broker sends and receives the copies of these moves. */
    public void apply(List<Move> moves, long bytesPerSecond) {
        Set<Integer> brokers = new HashSet<>();
        for (Move move : moves) {
            if (!move.adding().isEmpty()) {
                add(move.id(), ThrottledReplicas.LEADERS, move.from());
                add(move.id(), ThrottledReplicas.FOLLOWERS, move.adding());
                brokers.addAll(move.from());
                brokers.addAll(move.adding());
            }
        }
        cluster.throttledReplicas().stream()
                .filter(ThrottledReplicas::isWildcard)
                .forEach(list -> added.remove(new Key(list.topic(), list.key())));
        var changes = new Changes();
        added.forEach((key, entries) -> changes.ofList(key, OpType.APPEND, entries));
        changes.send();
        brokers.retainAll(cluster.onlineBrokers());
        changeRates(brokers, OpType.SET, String.valueOf(bytesPerSecond));
    }

    private void add(TopicPartition id, String setting, List<Integer> brokers) {
        Set<String> entries = added.computeIfAbsent(new Key(id.topic(), setting), key -> new LinkedHashSet<>());
        brokers.forEach(broker -> entries.add(id.partition() + ":" + broker));
    }

    /** Removes the throttles of those selected partitions that are not being reassigned. Returns whether there were any. */
    public boolean release(Predicate<TopicPartition> isSelected) {
        List<ThrottledReplicas> lists = currentLists();
        Set<TopicPartition> running = cluster.reassignments().keySet();
        var changes = new Changes();
        boolean isAnyLeft = false;
        for (ThrottledReplicas list : lists) {
            List<String> ended = list.entriesOf(id -> isSelected.test(id) && !running.contains(id));
            boolean isAll = ended.size() == list.entries().size();
            isAnyLeft |= !isAll;
            changes.ofList(new Key(list.topic(), list.key()), isAll ? OpType.DELETE : OpType.SUBTRACT, ended);
        }
        if (changes.isEmpty()) {
            return false;
        }
        // The lists are removed last, so that a repeated attempt still finds them.
        if (!isAnyLeft) {
            changeRates(cluster.onlineBrokers(), OpType.DELETE, "");
        }
        changes.send();
        return true;
    }

    private List<ThrottledReplicas> currentLists() {
        Map<Key, Set<String>> all = new HashMap<>();
        added.forEach((key, entries) -> all.put(key, new HashSet<>(entries)));
        for (ThrottledReplicas list : cluster.throttledReplicas()) {
            all.computeIfAbsent(new Key(list.topic(), list.key()), key -> new HashSet<>())
                    .addAll(list.entries());
        }
        List<ThrottledReplicas> lists = new ArrayList<>();
        all.forEach((key, entries) -> lists.add(new ThrottledReplicas(key.topic(), key.name(), List.copyOf(entries))));
        return lists;
    }

    private void changeRates(Collection<Integer> brokers, OpType type, String value) {
        var changes = new Changes();
        for (int broker : brokers) {
            var resource = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(broker));
            RATES.forEach(name -> changes.add(resource, name, type, value));
        }
        changes.send();
    }

    /** Changes of settings that are sent together. */
    private final class Changes {
        private final Map<ConfigResource, Collection<AlterConfigOp>> operations = new HashMap<>();

        void ofList(Key key, OpType type, Collection<String> entries) {
            if (!entries.isEmpty()) {
                add(
                        new ConfigResource(ConfigResource.Type.TOPIC, key.topic()),
                        key.name(),
                        type,
                        String.join(",", entries));
            }
        }

        void add(ConfigResource resource, String name, OpType type, String value) {
            var entry = new ConfigEntry(name, type == OpType.DELETE ? null : value);
            operations.computeIfAbsent(resource, key -> new ArrayList<>()).add(new AlterConfigOp(entry, type));
        }

        boolean isEmpty() {
            return operations.isEmpty();
        }

        void send() {
            cluster.admin().incrementalAlterConfigs(operations).values().values().stream()
                    .filter(LayoutReader::exists)
                    .forEach(result -> cluster.await(result, "changing the throttle"));
        }
    }
}
