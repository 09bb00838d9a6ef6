package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Holds what has happened to one partition, and decides whether its configuration still promises to keep its records. */
final class PartitionHistory {
    final TopicIdPartition id;
    final CommittedLog committed = new CommittedLog();

    /** The epoch of the broker process that has led each leader epoch. */
    final Map<Integer, Long> leaders = new HashMap<>();

    /** The log end offset that the next process of a broker must recover. */
    final Map<Integer, Long> durableEnds = new HashMap<>();

    /** The brokers that may have lost flushed records, and have not been seen with all committed ones since. */
    final Set<Integer> damaged = new HashSet<>();

    /** The log that each broker has had last. */
    final Map<Integer, PartitionLog> logs = new HashMap<>();

    private final Map<String, String> configs;
    private PartitionImage state;
    private boolean isProtected = true;
    private boolean isUncleanRequested;
    private long deletableTo;
    private long unreadableTo;

    PartitionHistory(TopicIdPartition id, Map<String, String> configs, PartitionImage state) {
        this.id = id;
        this.configs = configs;
        this.state = state;
    }

    /**
     * Applies a change by the controller. Records may only be lost if it has elected a replica that was neither in sync
     * nor eligible. Without {@code unclean.leader.election.enable}, no replica that can lead may have had all of them.
     */
    void onCommitted(PartitionImage next) {
        if (next.isRecovering() && Boolean.parseBoolean(configs.get("unclean.leader.election.enable"))) {
            isProtected = false;
        }
        PartitionLog leaders = logs.get(state.leader());
        boolean isHandedOver =
                leaders != null && leaders.damage().isBehind() && !state.isr().containsAll(next.isr());
        boolean isDecided = next.isRecovering() ? next.replicas().size() == 1 : state.isRecovering() || isHandedOver;
        state = next;
        if (isDecided) {
            onCompared();
        }
    }

    /** Notes that a replica has chosen the leader by comparing the logs. */
    void onCompared() {
        if ((isUncleanRequested || !damaged.isEmpty())
                && state.replicas().stream().noneMatch(this::hasAllCommitted)) {
            isProtected = false;
        }
    }

    private boolean hasAllCommitted(int broker) {
        PartitionLog log = logs.get(broker);
        if (log == null
                || (log.damage().isIncomplete() && !log.damage().isBehind())
                || log.endOffset() < committed.promisedEnd()) {
            return false;
        }
        return committed.end() <= log.startOffset()
                || log.epochs().at(committed.end() - 1)
                        == committed.batches().lastEntry().getValue().leaderEpoch();
    }

    boolean isElectable(int broker) {
        return !state.isRecovering()
                && (state.isr().contains(broker) || state.eligibleLeaders().contains(broker))
                && !state.asideReplicas().contains(broker);
    }

    void onFailure(int broker, Machine.Failure failure) {
        if (failure == Machine.Failure.DISK_LOSS || (failure == Machine.Failure.POWER_LOSS && isOs())) {
            damaged.add(broker);
            durableEnds.remove(broker);
            logs.remove(broker);
        }
    }

    boolean isOs() {
        return "os".equals(configs.get("durability"));
    }

    /** Returns false once committed records may be lost. */
    boolean isProtected() {
        return isProtected;
    }

    /** Notes that the checks could not read the batches below a high watermark from a damaged replica. */
    void onUnreadable(long highWatermark) {
        unreadableTo = Math.max(unreadableTo, highWatermark);
    }

    /** Ends the checks if those batches were deleted before another replica has shown them. */
    void onObserved(long highWatermark) {
        isProtected &= committed.end() >= Math.min(highWatermark, unreadableTo);
    }

    /** Returns whether tombstones and markers can expire within a run. */
    boolean mayExpire() {
        return configs.containsKey("delete.retention.ms");
    }

    /** Notes an operator's unclean election. It may complete a reassignment, which removes the longest log. */
    void onUncleanRequest() {
        isUncleanRequested = true;
        isProtected &= state.adding().isEmpty();
    }

    int requiredInSync() {
        return state.requiredInSync(Integer.parseInt(configs.get("min.insync.replicas")));
    }

    void allowDeletionTo(long offset) {
        deletableTo = Math.max(deletableTo, offset);
    }

    /** Returns the offset below which DeleteRecords or retention may have removed records. */
    long deletableTo() {
        return configs.containsKey("retention.bytes") ? committed.end() : deletableTo;
    }

    PartitionImage state() {
        return state;
    }

    TopicPartition name() {
        return new TopicPartition(id.topic(), id.partition());
    }
}
