package io.splashdam.console.snapshot;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.splashdam.console.report.NodeReport;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a consumer group. Type and state have Kafka's names. */
public record GroupState(String id, String type, String state, int coordinator, List<Reading> readings) {
    /** Describes how a group reads one topic. {@code growth} is the change of the lag per second. */
    public record Reading(String topic, double rate, double growth, long lag, long lagMs, List<Progress> partitions) {}

    /**
     * Describes how far a group has read a partition.
     *
     * @param offset -1 if the group has not committed; the lag then counts from the log start offset
     * @param highWatermark -1 if the leader has not reported; the lag is 0 then
     * @param lagMs for how long the next record has been waiting
     * @param deleted the offsets from the committed one to the log start offset, which the lag does not include
     * @param mayBeOlder true while the next record has not been read, so that {@code lagMs} is only a lower limit
     * @param isBlocked true if the group has been waiting for some time where an open transaction begins
     * @param exhausted the records that have used up their deliveries to a share group
     */
    public record Progress(
            String topic,
            int partition,
            long offset,
            long highWatermark,
            long lag,
            long lagMs,
            long deleted,
            boolean mayBeOlder,
            boolean isBlocked,
            long exhausted) {

        @JsonIgnore
        public boolean isCommitted() {
            return offset != NodeReport.Position.NONE;
        }

        /** Returns the committed offset, or else the log start offset as far as it is known. */
        public long nextOffset(Snapshot snapshot) {
            TopicState state = snapshot.topics().get(topic);
            NodeReport.Replica leader = state == null ? null : state.leaders().get(partition);
            return isCommitted() || leader == null ? Math.max(0, offset) : leader.startOffset();
        }

        /** Returns the progress of a share group with this start offset, which may have completed later records. */
        Progress with(NodeReport.Deliveries deliveries) {
            long left = deliveries.lag() < 0 ? lag : Math.min(lag, deliveries.lag());
            return new Progress(
                    topic,
                    partition,
                    offset,
                    highWatermark,
                    left,
                    left == 0 ? 0 : lagMs,
                    deleted,
                    mayBeOlder && left > 0,
                    isBlocked,
                    deliveries.exhausted());
        }
    }

    public boolean hasMembers() {
        return hasMembers(state);
    }

    static boolean hasMembers(String state) {
        return !state.equals("Empty") && !state.equals("Dead");
    }

    public long lag() {
        return readings.stream().mapToLong(Reading::lag).sum();
    }

    public long lagMs() {
        return readings.stream().mapToLong(Reading::lagMs).max().orElse(0);
    }

    public Stream<Progress> partitions() {
        return readings.stream().flatMap(each -> each.partitions().stream());
    }

    public long deleted() {
        return partitions().mapToLong(Progress::deleted).sum();
    }

    public long exhausted() {
        return partitions().mapToLong(Progress::exhausted).sum();
    }

    public boolean isBlocked() {
        return partitions().anyMatch(Progress::isBlocked);
    }

    public double rate() {
        return readings.stream().mapToDouble(Reading::rate).sum();
    }

    public double growth() {
        return readings.stream().mapToDouble(Reading::growth).sum();
    }

    /** Returns the topics in which a partition meets a condition. */
    public Set<String> topicsWith(Predicate<Progress> condition) {
        return partitions().filter(condition).map(Progress::topic).collect(Collectors.toSet());
    }

    /** Returns this group with only some of its topics. */
    public GroupState withTopics(Predicate<String> isIncluded) {
        return new GroupState(
                id,
                type,
                state,
                coordinator,
                readings.stream().filter(each -> isIncluded.test(each.topic())).toList());
    }
}
