package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.StoredApplication.Progress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the applications whose results reach some recipients, and how far they have read. Reads the log, and changes nothing. */
public final class Chain {
    /** In the order of the pipeline. */
    final List<PipelineApplication> applications;

    private final PartGraph graph;
    private final List<RemovedPart> formerApplications;
    private final List<Recipient> recipients;
    private final LogClient log;

    Chain(Review review, List<Recipient> recipients, LogClient log) {
        this.graph = review.graph();
        this.formerApplications = review.removed(Part.Kind.APPLICATION);
        this.recipients = recipients;
        this.log = log;
        Set<Part> all = recipients.stream()
                .flatMap(recipient -> recipient.topics().stream())
                .flatMap(topic -> graph.allWritersOf(topic).stream())
                .filter(Part::isApplication)
                .flatMap(last -> graph.upstream(last).stream())
                .collect(Collectors.toSet());
        this.applications = graph.applications().stream().filter(all::contains).toList();
    }

    static Set<String> ids(Collection<PipelineApplication> applications) {
        return applications.stream().map(Part::id).collect(Collectors.toSet());
    }

    /** Returns the topics that the chain reads, and that only sources and producers write. Global stores have no offsets. */
    Set<String> inputs() {
        Set<String> inputs = new TreeSet<>();
        recipients.forEach(recipient -> inputs.addAll(recipient.topics()));
        applications.forEach(part -> inputs.addAll(part.inputsWithOffsets()));
        inputs.removeIf(topic -> graph.allWritersOf(topic).stream()
                .anyMatch(part -> part.isApplication() || topic.equals(part.deadLetterTopic())));
        return inputs;
    }

    /** Returns the greatest committed offsets of the inputs. Those that have never been read are missing. */
    Map<String, List<Long>> processed() {
        Map<TopicPartition, Long> present = commits().greatest();
        recipients.forEach(recipient ->
                recipient.offsets(log).forEach((partition, offset) -> present.merge(partition, offset, Math::max)));
        // A renamed application has no offsets of its own.
        List<String> formerIds =
                formerApplications.stream().map(RemovedPart::id).toList();
        Map<String, List<Long>> processed =
                byTopic(log, inputs(), Commits.read(log, formerIds).greatest());
        processed.putAll(byTopic(log, inputs(), present));
        return processed;
    }

    /** Returns the offset of each partition, for those of some topics that have any offset. */
    public static Map<String, List<Long>> byTopic(
            LogClient log, Set<String> topics, Map<TopicPartition, Long> offsets) {
        Map<String, List<Long>> found = new TreeMap<>();
        topics.stream()
                .filter(topic -> has(offsets, topic))
                .forEach(topic -> found.put(topic, inOrder(log, offsets, topic)));
        return found;
    }

    /** Returns {@link Boundary#times}. Those of a renamed application apply to the operators that have no predecessor. */
    Map<String, Progress> times() {
        Set<String> ids = new TreeSet<>(ids(applications));
        formerApplications.forEach(former -> ids.add(former.id()));
        Commits commits = Commits.read(log, ids);
        return commits.times(log, commits);
    }

    /** Returns {@link Boundary#clocks}. */
    Map<String, Map<String, Long>> clocks() {
        return commits().clocks(log);
    }

    private Commits commits() {
        return Commits.read(log, ids(applications));
    }

    public static boolean has(Map<TopicPartition, Long> offsets, String topic) {
        return offsets.keySet().stream().anyMatch(partition -> partition.topic().equals(topic));
    }

    private static List<Long> inOrder(LogClient log, Map<TopicPartition, Long> offsets, String topic) {
        return partitions(log, topic)
                .map(partition -> offsets.getOrDefault(partition, 0L))
                .toList();
    }

    public static Stream<TopicPartition> partitions(LogClient log, String topic) {
        return IntStream.range(0, log.partitionCount(topic)).mapToObj(number -> new TopicPartition(topic, number));
    }

    /** Returns the last stable offset of each partition. */
    public static List<Long> ends(LogClient log, String topic) {
        return partitions(log, topic).map(log::endOffset).toList();
    }

    /** Counts the records from some offsets to some ends. Their difference would include the transaction markers. */
    public static long count(LogClient log, String topic, Map<TopicPartition, Long> from, List<Long> ends) {
        LongAdder count = new LongAdder();
        new TopicScan(log, topic)
                .read(
                        number -> from.getOrDefault(new TopicPartition(topic, number), 0L),
                        ends,
                        (partition, offset, row) -> count.increment());
        return count.sum();
    }
}
