package io.splashdam.broker.console;

import java.util.List;
import java.util.Map;

/**
 * Describes one instance of a streams application at one moment. Counters begin at 0 with the instance. What the
 * instance does not report is {@link #UNKNOWN} or empty. Topics have the names that they have in the log.
 *
 * @param instance differs between instances, and between their starts
 * @param host where the instance runs, for people
 * @param library the name and version of the library that runs the topology
 * @param timeMs when the counters were read. Only differences within an instance are meaningful
 * @param threads the threads that run operators
 * @param settings a few settings without secrets, such as the guarantee and the dead letter topic
 * @param failure why the instance has stopped, or empty
 * @param operators by the names of their nodes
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
        List<Task> tasks) {
    /** Stands for a number that is not reported. */
    public static final long UNKNOWN = -1;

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
     */
    public record Node(
            String name,
            Kind kind,
            int subTopology,
            List<String> parents,
            List<String> topics,
            List<String> stores,
            String method,
            String line) {}

    /**
     * Holds the counters of a node.
     *
     * @param records the records that it has received
     * @param busyMs the time in the node, without the nodes after it
     * @param dropped the dropped records by cause
     * @param frames how often recent samples of a slow node have found each frame of the application's code, such as
     *     {@code CardClient.send(CardClient.java:58)}
     * @param stuck describes a call that has not returned for seconds, or is empty
     */
    public record Operator(
            long records,
            long busyMs,
            long errors,
            Map<String, Long> dropped,
            Map<String, Integer> frames,
            String stuck) {}

    /** Holds the records of a partition that have not been processed, and for how long the first has been waiting. */
    public record Input(String topic, int partition, long lag, long lagMs) {}

    /**
     * Describes an active task.
     *
     * @param streamTimeMs the time that closes its windows: the watermark, or else the stream time
     */
    public record Task(String id, int subTopology, long streamTimeMs, List<Store> stores) {}

    /** Holds estimates of the size of a store in one task. */
    public record Store(String name, long entries, long bytes) {}
}
