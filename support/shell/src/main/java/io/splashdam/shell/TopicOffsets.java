package io.splashdam.shell;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the partitions that a command-line argument selects, and reads their offsets. Used by the command's thread
 * only.
 */
public final class TopicOffsets {
    /** Sorts partitions by topic name and number. */
    public static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition);

    private final Admin admin;
    private final String bootstrap;

    /**
     * Creates an instance that uses {@code admin}.
     *
     * @param bootstrap the address of the broker, for error messages
     */
    public TopicOffsets(Admin admin, String bootstrap) {
        this.admin = admin;
        this.bootstrap = bootstrap;
    }

    /** Returns the partitions selected by {@code topic} or {@code topic:0,2}. */
    public Set<TopicPartition> partitions(String text) {
        int colon = text.lastIndexOf(':');
        String topic = colon < 0 ? text : text.substring(0, colon);
        Set<TopicPartition> all = partitionsOf(List.of(topic));
        if (colon < 0) {
            return all;
        }
        var chosen = new TreeSet<>(BY_NAME);
        for (String number : text.substring(colon + 1).split(",", -1)) {
            if (!number.matches("\\d{1,9}")) {
                throw CommandFailure.usage("'" + text + "' is not a list of partitions", "write --topic NAME:0,1");
            }
            var partition = new TopicPartition(topic, Integer.parseInt(number));
            if (!all.contains(partition)) {
                throw CommandFailure.notFound(
                        "topic '" + topic + "' has no partition " + number, "it has " + all.size() + ", from 0");
            }
            chosen.add(partition);
        }
        return chosen;
    }

    /** Returns all partitions of the topics, sorted. */
    public Set<TopicPartition> partitionsOf(Collection<String> topics) {
        Map<String, TopicDescription> described = KafkaFailures.await(
                admin.describeTopics(topics).allTopicNames(),
                "reading topic '" + String.join("', '", topics) + "'",
                bootstrap);
        var all = new TreeSet<>(BY_NAME);
        described
                .values()
                .forEach(found ->
                        found.partitions().forEach(p -> all.add(new TopicPartition(found.name(), p.partition()))));
        return all;
    }

    /**
     * Returns the topic with the name {@code pattern}. If there is none, returns all topics whose whole name matches
     * {@code pattern} as a regular expression, sorted.
     *
     * @param withInternal whether to include internal topics
     */
    public List<String> topicsMatching(String pattern, boolean withInternal) {
        Collection<String> all = KafkaFailures.await(
                admin.listTopics(new ListTopicsOptions().listInternal(withInternal))
                        .names(),
                "listing topics",
                bootstrap);
        if (all.contains(pattern)) {
            return List.of(pattern);
        }
        Pattern expression = compiled(pattern);
        return all.stream()
                .filter(name -> expression.matcher(name).matches())
                .sorted()
                .toList();
    }

    private static Pattern compiled(String pattern) {
        try {
            return Pattern.compile(pattern);
        } catch (PatternSyntaxException e) {
            throw CommandFailure.usage(
                    "'" + pattern + "' is not a valid regular expression (" + e.getDescription() + ")",
                    "quote it with \\Q…\\E to use it literally");
        }
    }

    /** Returns only the offsets of {@link #find}. */
    public Map<TopicPartition, Long> lookUp(Collection<TopicPartition> partitions, OffsetSpec spec) {
        var offsets = new HashMap<TopicPartition, Long>();
        find(partitions, spec).forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    /**
     * Returns offset and timestamp for each partition. The offset is -1 if no record is as recent as requested.
     * Partitions that no longer exist are left out, because groups may still have offsets for them.
     */
    public Map<TopicPartition, ListOffsetsResultInfo> find(Collection<TopicPartition> partitions, OffsetSpec spec) {
        var requested = new HashMap<TopicPartition, OffsetSpec>();
        partitions.forEach(p -> requested.put(p, spec));
        var result = admin.listOffsets(requested);
        var found = new HashMap<TopicPartition, ListOffsetsResultInfo>();
        for (TopicPartition partition : partitions) {
            try {
                found.put(
                        partition,
                        KafkaFailures.await(
                                result.partitionResult(partition), "reading offsets of " + partition, bootstrap));
            } catch (CommandFailure failure) {
                if (failure.exitCode() != ExitCode.NOT_FOUND) {
                    throw failure;
                }
            }
        }
        return found;
    }
}
