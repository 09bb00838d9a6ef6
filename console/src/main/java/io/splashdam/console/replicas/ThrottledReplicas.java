package io.splashdam.console.replicas;

import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/**
 * The value of a topic setting that lists throttled replicas (KIP-73).
 *
 * @param key {@link #LEADERS} or {@link #FOLLOWERS}
 * @param entries each is {@code PARTITION:BROKER}, or {@code *} for all replicas
 */
public record ThrottledReplicas(String topic, String key, List<String> entries) {
    /** The setting with the replicas that send at a limited rate. */
    public static final String LEADERS = "leader.replication.throttled.replicas";

    /** The setting with the replicas that fetch at a limited rate. */
    public static final String FOLLOWERS = "follower.replication.throttled.replicas";

    /** Returns whether all replicas are throttled. Only operators set this value; no reassignment does. */
    public boolean isWildcard() {
        return entries.contains("*");
    }

    /** Returns the entries that name one of the partitions. */
    public List<String> entriesOf(Predicate<TopicPartition> partitions) {
        return entries.stream()
                .filter(entry -> entry.matches("\\d{1,9}:\\d+"))
                .filter(entry -> partitions.test(new TopicPartition(topic, Integer.parseInt(entry.split(":", 2)[0]))))
                .toList();
    }
}
