package io.splashdam.app.doctor;

import io.splashdam.app.doctor.Finding.Check;
import io.splashdam.shell.Address;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.WireProbe;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Checks that partitions have leaders and enough in-sync replicas. Used by the command's thread only. */
final class ClusterHealth {
    /** Limits the number of topics that are checked, so that the command finishes quickly. */
    private static final int MAX_TOPICS = 1_000;

    private final Admin admin;
    private final String bootstrap;

    ClusterHealth(Admin admin, String bootstrap) {
        this.admin = admin;
        this.bootstrap = bootstrap;
    }

    /** Returns the cluster's brokers. Uses Kafka's client, for listeners that require TLS or authentication. */
    WireProbe.Cluster cluster() {
        var description = admin.describeCluster();
        String id = KafkaFailures.await(description.clusterId(), "reading the cluster id", bootstrap);
        Collection<Node> nodes = KafkaFailures.await(description.nodes(), "listing the brokers", bootstrap);
        return new WireProbe.Cluster(
                id,
                nodes.stream()
                        .map(n -> new WireProbe.AdvertisedBroker(n.id(), new Address(n.host(), n.port())))
                        .toList());
    }

    /** Checks the partitions of all topics. */
    Finding partitions() {
        List<String> names = KafkaFailures.await(
                        admin.listTopics(new ListTopicsOptions().listInternal(true))
                                .names(),
                        "listing topics",
                        bootstrap)
                .stream()
                .sorted()
                .limit(MAX_TOPICS)
                .toList();
        Map<String, TopicDescription> topics =
                KafkaFailures.await(admin.describeTopics(names).allTopicNames(), "describing topics", bootstrap);
        var leaderless = new ArrayList<String>();
        var underReplicated = new ArrayList<String>();
        int partitions = 0;
        for (TopicDescription topic : topics.values()) {
            for (TopicPartitionInfo p : topic.partitions()) {
                partitions++;
                if (isLeaderless(p)) {
                    leaderless.add(topic.name() + "-" + p.partition());
                } else if (p.isr().size() < p.replicas().size()) {
                    underReplicated.add(topic.name() + "-" + p.partition());
                }
            }
        }
        String all = plural(partitions, "partition") + " of " + plural(topics.size(), "topic");
        if (!leaderless.isEmpty()) {
            return Finding.failed(
                    Check.PARTITIONS,
                    all + "; without a leader: " + some(leaderless) + ", so producers to them time out",
                    "start the brokers that hold their replicas; `splashdam topics --describe --unavailable-partitions`");
        }
        if (!underReplicated.isEmpty()) {
            return Finding.warning(
                    Check.PARTITIONS,
                    all + "; with replicas out of sync: " + some(underReplicated),
                    "check the brokers that lag; `splashdam topics --describe --under-replicated-partitions`");
        }
        return Finding.ok(Check.PARTITIONS, all + ", all with leaders and their replicas in sync");
    }

    private static String plural(int count, String word) {
        return count + " " + word + (count == 1 ? "" : "s");
    }

    private static boolean isLeaderless(TopicPartitionInfo partition) {
        Node leader = partition.leader();
        return leader == null || leader.isEmpty();
    }

    private static String some(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(5, names.size()))) + (names.size() > 5 ? ", …" : "");
    }

    /** Checks whether producers can write to a topic. */
    Finding topic(String name) {
        TopicDescription topic;
        try {
            topic = KafkaFailures.await(
                            admin.describeTopics(List.of(name)).allTopicNames(), "describing '" + name + "'", bootstrap)
                    .values()
                    .iterator()
                    .next();
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.NOT_FOUND) {
                throw failure;
            }
            return Finding.failed(
                    Check.TOPIC,
                    "there is no topic '" + name + "': producers wait for it until max.block.ms has passed",
                    "splashdam topics --create --topic " + name);
        }
        int minInSync = minInSync(name);
        for (TopicPartitionInfo p : topic.partitions()) {
            if (isLeaderless(p)) {
                return Finding.failed(
                        Check.TOPIC,
                        name + "-" + p.partition() + " has no leader",
                        "start a broker that has a replica of it");
            }
            // A broker requires at most as many replicas as the partition has.
            if (p.isr().size() < Math.min(minInSync, p.replicas().size())) {
                return Finding.failed(
                        Check.TOPIC,
                        name + "-" + p.partition() + " has " + p.isr().size()
                                + " replicas in sync, but min.insync.replicas is " + minInSync
                                + ": produce requests with acks=all fail until there are more",
                        "start the brokers that are missing, or lower min.insync.replicas");
            }
        }
        return Finding.ok(
                Check.TOPIC,
                "'" + name + "' has " + plural(topic.partitions().size(), "partition")
                        + " with leaders, min.insync.replicas=" + minInSync);
    }

    private int minInSync(String topic) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Config config = KafkaFailures.await(
                        admin.describeConfigs(List.of(resource)).all(),
                        "reading settings of '" + topic + "'",
                        bootstrap)
                .get(resource);
        String value = config == null ? null : valueOf(config, "min.insync.replicas");
        return value == null ? 1 : Integer.parseInt(value);
    }

    private static @Nullable String valueOf(Config config, String key) {
        var entry = config.get(key);
        return entry == null ? null : entry.value();
    }
}
