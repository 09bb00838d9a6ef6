package io.splashdam.streams.engine.input;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.processor.TaskId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tells the instances of a group how far each task has ended its input. The mark is the number of the last operator that
 * was notified, in the metadata of each offset of the task. The first record after the end removes it.
 */
public final class EndMarks {
    /** The mark of an elected instance that has notified all operators. Its tasks behind exchanges have no offsets. */
    public static final int ALL = Integer.MAX_VALUE;

    static final String ENTRY = CommitMetadata.OF_INPUT + "end";

    private final GroupLayout layout;
    private final Map<TopicPartition, Long> marks = new HashMap<>();

    /** Reads the committed marks of all tasks. */
    public EndMarks(LogClient logClient, String applicationId, GroupLayout layout) {
        this.layout = layout;
        Set<TopicPartition> inputs = new HashSet<>();
        layout.stateful().forEach(task -> inputs.addAll(layout.inputs(task)));
        logClient
                .committedMetadata(applicationId, inputs)
                .forEach((input, text) -> marks.put(input, of(CommitMetadata.decode(text))));
    }

    /** Returns true if all offsets of some topics have reached a mark. */
    public static boolean areAllSet(LogClient logClient, String applicationId, Collection<String> topics, int mark) {
        Set<TopicPartition> inputs =
                new HashSet<>(logClient.committedOffsets(applicationId).keySet());
        inputs.removeIf(input -> !topics.contains(input.topic()));
        return !inputs.isEmpty()
                && logClient.committedMetadata(applicationId, inputs).values().stream()
                        .allMatch(text -> of(CommitMetadata.decode(text)) >= mark);
    }

    static long of(CommitMetadata metadata) {
        return metadata.emittedMs().getOrDefault(ENTRY, 0L);
    }

    /** Returns those of some tasks that have yet to notify the operator with this number. */
    public Set<TaskId> before(Predicate<TaskId> tasks, int operator) {
        return layout.stateful().stream()
                .filter(tasks)
                .filter(task ->
                        layout.inputs(task).stream().anyMatch(input -> marks.getOrDefault(input, 0L) < operator))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
