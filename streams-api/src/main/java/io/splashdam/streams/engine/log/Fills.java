package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.topology.FillStep;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holds the steps that were unfinished when an instance started. Tasks commit their progress to the topic of the store
 * definitions, where it never expires (docs/internals/design/topology-changes.md). Thread-safe.
 */
public final class Fills {
    public static final Fills NONE = new Fills("", List.of());

    /** The only field of an entry with the progress of a task. */
    public static final String NEXT = "next";

    /** The value of {@link #NEXT} when the task has finished the step. */
    public static final String DONE = "done";

    /** The value of {@link #NEXT} until a task has compared its table. */
    public static final String DUE = "due";

    private static final long CHECK_NS = 20_000_000;

    /** Reading the topic can require a new consumer. */
    private static final long READ_INTERVAL_NS = 1_000_000_000;

    private final String topic;
    private final List<Fill> steps;
    private final Set<String> open = ConcurrentHashMap.newKeySet();

    /** The keys of the comparisons that are due. Other instances may not know them, so nothing waits for their tasks. */
    private final Set<String> due = ConcurrentHashMap.newKeySet();

    /** The number of comparisons that the tasks of this instance have yet to finish. */
    private final AtomicInteger comparing = new AtomicInteger();

    private volatile long readNs = System.nanoTime();

    /**
     * @param prefix begins the keys of the entries with the progress of the tasks
     * @param ends the offsets of the step's input that were committed when the step was added, by partition
     */
    public record Fill(FillStep step, String prefix, int tasks, List<Long> ends) {
        public String key(int partition) {
            return prefix + "/" + partition;
        }

        public Stream<String> keys() {
            return IntStream.range(0, tasks).mapToObj(this::key);
        }
    }

    public Fills(String topic, List<Fill> steps) {
        this.topic = topic;
        this.steps = steps;
        steps.stream().flatMap(Fill::keys).forEach(open::add);
    }

    /** Returns a copy that ends with steps of the kind {@link FillStep.Kind#COMPARE}, for the tasks with some keys. */
    public Fills withComparisons(String definitionsTopic, List<Fill> comparisons, Set<String> dueKeys) {
        Fills all = new Fills(
                definitionsTopic,
                Stream.concat(steps.stream(), comparisons.stream()).toList());
        all.open.retainAll(open);
        all.due.addAll(dueKeys);
        return all;
    }

    /** Lets {@link #areFinished} wait for a comparison of a task of this instance, until the returned action is run. */
    public Runnable beginComparison() {
        comparing.incrementAndGet();
        return comparing::decrementAndGet;
    }

    /** Returns the steps in the order in which they must run. */
    public List<Fill> steps() {
        return steps;
    }

    /** Returns false if the step of a task is known to be finished. */
    public boolean isOpen(String key) {
        return open.contains(key) || due.contains(key);
    }

    public void onFinished(String key) {
        open.remove(key);
        due.remove(key);
    }

    /** Returns true if the tasks of all instances have filled their stores, and those of this instance have compared theirs. */
    public boolean areFinished(LogClient logClient) {
        if (!open.isEmpty() && System.nanoTime() - readNs > READ_INTERVAL_NS) {
            readNs = System.nanoTime();
            read(logClient);
        }
        return open.isEmpty() && comparing.get() == 0;
    }

    /** Returns the progress by key. Waits for the open transactions of other threads, which hide later commits. */
    public Map<String, String> awaitProgress(LogClient logClient) {
        TopicPartition partition = new TopicPartition(topic, 0);
        long end = logClient.logEndOffsets(Set.of(partition)).getOrDefault(partition, 0L);
        while (logClient.endOffset(partition) < end) {
            LockSupport.parkNanos(CHECK_NS);
        }
        return read(logClient);
    }

    private Map<String, String> read(LogClient logClient) {
        Map<String, String> progress = CompactedTopic.read(logClient, topic);
        progress.replaceAll((key, text) -> text.substring(text.indexOf('=') + 1));
        open.removeIf(key -> DONE.equals(progress.get(key)));
        return progress;
    }

    /** Adds the progress of a task to its next commit. */
    public void write(Outputs outputs, String key, String next, long nowMs) {
        outputs.topic(topic).append(0, CompactedTopic.row(key, NEXT + "=" + next, nowMs));
    }
}
