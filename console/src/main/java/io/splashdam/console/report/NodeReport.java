package io.splashdam.console.report;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.log.disk.DiskSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Describes one node at one moment.
 *
 * @param timeMs when the counters were read. Only differences are meaningful
 * @param produceLatency the counts of the buckets of a {@code Histogram}
 * @param transactions those that are not complete
 * @param omitted the number of groups and transactions for which there was no room
 * @param omittedGroups the groups among them
 */
public record NodeReport(
        long timeMs,
        List<String> problems,
        boolean isController,
        DiskSpace disk,
        List<Long> produceLatency,
        List<Replica> replicas,
        List<Group> groups,
        List<OpenTransaction> transactions,
        List<Producer> producers,
        List<InstanceReport> instances,
        List<ConnectorReport> connectors,
        int omitted,
        int omittedGroups) {
    /**
     * Describes a replica.
     *
     * @param records what it has appended as the leader, without transaction markers
     * @param damage why it is damaged or incomplete, or empty
     */
    public record Replica(
            String topic,
            int partition,
            boolean isLeader,
            long startOffset,
            long lastStableOffset,
            long highWatermark,
            long endOffset,
            long records,
            long bytes,
            String damage) {}

    /**
     * Describes a group. Type and state have Kafka's names.
     *
     * @param offsets the committed offsets, with {@link Position#NONE} for the other partitions of their topics, or the start offsets of a share group
     * @param deliveries what else is known about the offsets of a share group, in the same order; otherwise empty
     */
    public record Group(String id, String type, String state, List<Position> offsets, List<Deliveries> deliveries) {
        /** Describes a group that commits offsets. A consumer commits none for a partition until it has read a record of it. */
        static Group ofCommits(String id, String type, String state, List<Position> commits, ClusterImage image) {
            List<Position> offsets = new ArrayList<>(commits);
            commits.stream()
                    .collect(Collectors.groupingBy(
                            Position::topic, Collectors.mapping(Position::partition, Collectors.toSet())))
                    .forEach((name, committed) -> {
                        TopicImage topic = image.topic(name);
                        IntStream.range(0, topic == null ? 0 : topic.partitions())
                                .filter(partition -> !committed.contains(partition))
                                .forEach(partition -> offsets.add(new Position(name, partition, Position.NONE)));
                    });
            return new Group(id, type, state, offsets, List.of());
        }
    }

    /**
     * Describes a partition of a share group.
     *
     * @param lag the offsets that are not complete, or -1 if unknown
     * @param exhausted the records that have used up their deliveries
     */
    public record Deliveries(long lag, long exhausted) {}

    /** Names an offset of a partition. */
    public record Position(String topic, int partition, long offset) {
        /** The offset of a partition in which a group has not committed. */
        public static final long NONE = -1;
    }

    /** Describes a transaction that is open, or whose markers are being written. */
    public record OpenTransaction(
            String id,
            int coordinator,
            long producerId,
            short epoch,
            String state,
            long startMs,
            int timeoutMs,
            List<TopicPartition> partitions) {}

    /** Counts what the producers with one client id have sent to a topic. */
    public record Producer(String clientId, String topic, long records) {}

    /** Returns the report of a process without a broker. */
    public static NodeReport withoutBroker(List<InstanceReport> instances, List<ConnectorReport> connectors) {
        return new NodeReport(
                0,
                List.of(),
                false,
                DiskSpace.UNKNOWN,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                instances,
                connectors,
                0,
                0);
    }
}
