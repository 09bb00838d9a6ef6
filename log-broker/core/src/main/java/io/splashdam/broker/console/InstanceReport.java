package io.splashdam.broker.console;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes one instance of a streams application at one moment. Counters begin at 0 with the instance. What the
 * instance does not report is {@link #UNKNOWN} or empty. Topics have the names that they have in the log.
 *
 * @param instance differs between instances, and between their starts
 * @param host where the instance runs, for people
 * @param library the name and version of the library that runs the topology
 * @param timeMs when the counters were read. Only differences within an instance are meaningful
 * @param threads the threads that run operators
 * @param settings a few settings without secrets, such as the guarantee and the dead letter topic. Also contains the
 *     {@link #differences}
 * @param failure why the instance has stopped or is paused, or empty
 * @param operators by the names of their nodes
 * @param steps the totals of the calls of the DSL. They contain keys of records
 */
public record InstanceReport(
        String application,
        String instance,
        String host,
        String library,
        String state,
        long timeMs,
        int threads,
        Map<String, String> settings,
        String failure,
        List<Node> topology,
        Map<String, Operator> operators,
        List<Input> inputs,
        List<Task> tasks,
        List<StepReport> steps) {
    /** Stands for a number that is not reported. */
    public static final long UNKNOWN = -1;

    private static final String DIFFERENCE = "results.differ.";
    private static final String SHARED_TASKS = "shared.tasks.";
    private static final int MAX_DIFFERENCES = 10;

    /** Returns the entries of {@link #settings} that contain the first ten of some {@link #differences}. */
    public static Map<String, String> entriesOf(List<String> differences) {
        return IntStream.range(0, Math.min(differences.size(), MAX_DIFFERENCES))
                .boxed()
                .collect(Collectors.toMap(index -> DIFFERENCE + index, differences::get));
    }

    /**
     * Describes the tasks of a sub-topology, of which other instances may have some.
     *
     * @param servers the HTTP addresses of those instances, as far as they have any
     */
    public record SharedTasks(int count, List<String> servers) {
        /** Returns the entry for the settings of a report. */
        public Map<String, String> toEntry(int subTopology) {
            return Map.of(SHARED_TASKS + subTopology, (count + " " + String.join(" ", servers)).strip());
        }
    }

    /** Returns nothing if the instance has all tasks, or does not say. */
    public Optional<SharedTasks> sharedTasks(int subTopology) {
        List<String> words =
                List.of(settings.getOrDefault(SHARED_TASKS + subTopology, "").split(" ", -1));
        return words.getFirst().matches("[0-9]{1,9}")
                ? Optional.of(new SharedTasks(Integer.parseInt(words.getFirst()), words.subList(1, words.size())))
                : Optional.empty();
    }

    /** Returns texts that say why a recalculation would give other results. */
    public List<String> differences() {
        return IntStream.range(0, MAX_DIFFERENCES)
                .mapToObj(index -> settings.get(DIFFERENCE + index))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the settings without the {@link #differences} and the {@link #sharedTasks}. */
    public Map<String, String> shownSettings() {
        Map<String, String> shown = new TreeMap<>(settings);
        shown.keySet().removeIf(key -> Stream.of(DIFFERENCE, SHARED_TASKS).anyMatch(key::startsWith));
        return shown;
    }

    /**
     * Returns true if this is not an instance, but only the counters of the sources and sinks in one thread of Kafka Streams. Each
     * thread pushes them at its own times to any node, and they decrease when it loses a task.
     */
    public boolean countsOneThread() {
        return state.isEmpty();
    }

    /** Lists the kinds of nodes. */
    public enum Kind {
        SOURCE,
        PROCESSOR,
        SINK
    }

    /**
     * Describes a node of the topology.
     *
     * @param topics what a source reads or a sink writes. The name of a repartitioning ends in {@code -repartition}, also
     *     if it happens in memory
     * @param method the method of the DSL that has added the node, such as {@code mapValues}
     * @param line the file and line of that call, such as {@code Pages.java:31}
     * @param call the number of that call; 0 if it is unknown, or if the node belongs to a topic that is shown by itself
     * @param conversion says why its store or repartitioning holds bytes instead of objects, or is empty
     * @param updates says why it makes a table forward each update, or is empty
     */
    public record Node(
            String name,
            Kind kind,
            int subTopology,
            List<String> parents,
            List<String> topics,
            List<String> stores,
            String method,
            String line,
            int call,
            String conversion,
            String updates) {
        /** Returns true for a source or sink whose topic is only a detail of a call, as in a foreign-key join. */
        public boolean hasInnerTopic() {
            return call > 0 && topics.size() == 1;
        }
    }

    /**
     * Holds the counters of a node.
     *
     * @param records the records that it has received
     * @param busyMs the time in the node, without the nodes after it
     * @param serdeMs the part of that time in serdes, except for Kafka's standard ones
     * @param dropped the dropped records by cause
     * @param frames how often recent samples of a slow node have found each frame of the application's code, such as
     *     {@code CardClient.send(CardClient.java:58)}
     * @param stuck describes a call that has not returned for seconds, or is empty
     * @param lateLoss describes the records that were dropped as late if they are too many, or is empty
     */
    public record Operator(
            long records,
            long busyMs,
            long serdeMs,
            long errors,
            Calls calls,
            Map<String, Long> dropped,
            Map<String, Integer> frames,
            String stuck,
            String lateLoss,
            WaitingResults waitingResults) {}

    /**
     * Describes the calls of {@code mapAsync}, and the records that wait in {@code retry}.
     *
     * @param attempts the attempts that have ended, including the {@code failures}
     * @param attemptMs the time that these have taken
     * @param limit the calls that may be in flight in all tasks, or 0 for another operator
     * @param waiting the records that wait for their call to start, or with their result for an earlier call
     * @param retries the records that wait for their next attempt
     * @param oldest names the call that has been open for {@code oldestMs}, or is empty
     * @param lastFailure the classes of the last exception and of its root cause, or empty. Messages may contain data
     */
    public record Calls(
            long attempts,
            long failures,
            long attemptMs,
            long limit,
            long inFlight,
            long waiting,
            long retries,
            long oldestMs,
            String oldest,
            String lastFailure) {
        /** Stands for an operator without calls and retries. */
        public static final Calls NONE = new Calls(0, 0, 0, 0, 0, 0, 0, 0, "", "");

        /** Returns the sums, and the older one of the open calls. */
        public Calls plus(Calls other) {
            return new Calls(
                    attempts + other.attempts,
                    failures + other.failures,
                    attemptMs + other.attemptMs,
                    limit + other.limit,
                    inFlight + other.inFlight,
                    waiting + other.waiting,
                    retries + other.retries,
                    Math.max(oldestMs, other.oldestMs),
                    oldestMs >= other.oldestMs && !oldest.isEmpty() ? oldest : other.oldest,
                    lastFailure.isEmpty() ? other.lastFailure : lastFailure);
        }

        /** Returns what remains when the task has been closed. */
        public Calls counters() {
            return new Calls(attempts, failures, attemptMs, 0, 0, 0, 0, 0, "", "");
        }
    }

    /** Holds the records of a partition that have not been processed, and for how long the first has been waiting. */
    public record Input(String topic, int partition, long lag, long lagMs) {}

    /**
     * Describes an active task.
     *
     * @param streamTimeMs the time that closes its windows: the watermark, or else the stream time
     */
    public record Task(String id, int subTopology, long streamTimeMs, List<Store> stores, Waiting waiting) {}

    /**
     * Describes why the records of a task wait: other inputs may still get earlier ones.
     *
     * @param inputs the first few of the awaited inputs
     * @param otherInputs the number of the awaited inputs that are not listed
     * @param cause a sentence about what delays these inputs in the first place; empty until it has been found
     */
    public record Waiting(long durationMs, List<AwaitedInput> inputs, int otherInputs, String cause) {
        /** Stands for a task that does not wait, or has waited for less than a second. */
        public static final Waiting NONE = new Waiting(0, List.of(), 0, "");

        /** Returns the line for the log and for {@code /health}. */
        public String describe(String task) {
            return "task " + task + " has waited " + durationMs / 1_000 + " s for " + describeInputs() + ". "
                    + advice();
        }

        /** Returns a text such as "sums-0 from task 0_2 of application shop, prices-0 and 3 more". */
        public String describeInputs() {
            return inputs.stream().map(AwaitedInput::describe).collect(Collectors.joining(", "))
                    + (otherInputs > 0 ? " and " + otherInputs + " more" : "");
        }

        /** Returns the cause, or else a sentence that says what to check. */
        public String advice() {
            if (!cause.isEmpty()) {
                return cause;
            }
            return inputs.stream().allMatch(input -> input.writer().isEmpty())
                    ? "Check the leader of the partition, open transactions in it, and max.task.idle.ms."
                    : "Check whether the writing task, or a task before it, is stopped, paused, restoring or slow.";
        }
    }

    /**
     * Identifies the records of one writer in a partition.
     *
     * @param writer such as "task 0_2 of application shop", or empty for the producers outside of the pipeline
     */
    public record AwaitedInput(String topic, int partition, String writer) {
        /** Returns a text such as "sums-0 from task 0_2 of application shop". */
        public String describe() {
            return topic + "-" + partition + (writer.isEmpty() ? "" : " from " + writer);
        }
    }

    /** Holds estimates of the size of a store in one task. */
    public record Store(String name, long entries, long bytes) {}
}
