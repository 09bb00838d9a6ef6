package io.splashdam.perf.compare;

import io.splashdam.perf.cluster.LocalCluster;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.measure.ProcessFigures;
import java.util.List;
import java.util.OptionalDouble;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Describes the running brokers of one side of a comparison.
 *
 * @param name the name for people
 * @param isSplashdam true for our side, and false for the side that it is compared with
 * @param replicas the replication factor for topics
 * @param cluster null if the brokers were not started by this process
 * @param givenPids the process ids of such brokers, as far as they are known
 * @param topicPrefix is unique. Every topic, group and transactional id must begin with it. Topics with this prefix
 *     that still exist at the end are deleted.
 */
public record Side(
        String name,
        boolean isSplashdam,
        ConnectOptions connect,
        int replicas,
        @Nullable LocalCluster cluster,
        List<Long> givenPids,
        String topicPrefix) {

    /** Returns a prefix that no other run uses. */
    public static String newTopicPrefix() {
        return "splashdam-compare-" + UUID.randomUUID().toString().substring(24) + "-";
    }

    /** Returns a side with the same brokers, for a comparison of two libraries on them. */
    public Side usedBy(String library, boolean isOurs) {
        return new Side(library, isOurs, connect, replicas, cluster, givenPids, topicPrefix);
    }

    /** Returns a new name for a topic or an application. */
    public String newName(String purpose) {
        return topicPrefix + purpose + "-" + UUID.randomUUID().toString().substring(0, 8);
    }

    /** Returns the ids of the brokers' processes. The list is empty if they are unknown. */
    public List<Long> pids() {
        return cluster != null ? cluster.pids() : givenPids;
    }

    /** Returns the resident memory of the brokers in units of 10⁶ bytes, if it is known. */
    public OptionalDouble residentMb() {
        long bytes = usage().residentBytes();
        return bytes > 0 ? OptionalDouble.of(bytes / 1e6) : OptionalDouble.empty();
    }

    /** Returns the Java options of the brokers that size the heap and select the collector. */
    public String heapOptions() {
        if (cluster == null) {
            return "heap unknown";
        }
        return String.join(
                " ",
                cluster.commandLine().stream()
                        .filter(word -> word.matches("-Xm[sx].*|-XX:\\+Use.*GC"))
                        .toList());
    }

    /** Returns the sum of the resource usage of the brokers since their start. It is zero if it is unknown. */
    public ProcessFigures usage() {
        List<ProcessFigures> all = pids().stream().map(ProcessFigures::of).toList();
        return new ProcessFigures(
                all.stream().mapToLong(ProcessFigures::cpuNs).sum(),
                all.stream().mapToLong(ProcessFigures::residentBytes).sum(),
                all.stream().mapToLong(ProcessFigures::writtenBytes).sum());
    }
}
