package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.group.consumer.CurrentAssignment;
import io.splashdam.broker.limit.KeyedLedger;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the state of a streams group with members that is not stored in the log, as in Kafka. It is lost when the group
 * becomes empty or gets another coordinator.
 *
 * <p>Owned by its {@code GroupShard}.
 */
public final class TransientState {
    private static final int MAX_FIRST_ENDPOINT_EPOCH = 1 << 30;

    private final String groupId;
    private final KeyedLedger memory;
    private final long assignNotBeforeMs;
    private final Map<String, TaskOffsets> offsets = new HashMap<>();
    private @Nullable String shutdownRequestedBy;
    private int endpointEpoch;
    private @Nullable List<EndpointPartitions> endpoints;
    private @Nullable Configuration last;

    /** The last result of {@link #configured}, with its inputs. It does not keep a former image in memory. */
    private record Configuration(
            GroupTopology topology, WeakReference<ClusterImage> image, ConfiguredTopology result) {}

    /**
     * Creates the state of a group that gets its first member or was loaded.
     *
     * @param assignNotBeforeMs the end of the initial rebalance delay, on the monotonic clock
     * @param random chooses the first endpoint epoch, so that it differs from the one that members have from the last
     *     coordinator
     */
    public TransientState(String groupId, long assignNotBeforeMs, RandomGenerator random, KeyedLedger memory) {
        this.assignNotBeforeMs = assignNotBeforeMs;
        this.endpointEpoch = random.nextInt(1, MAX_FIRST_ENDPOINT_EPOCH);
        this.groupId = groupId;
        this.memory = memory;
    }

    boolean isInInitialDelay(ClockReading now) {
        return now.nowMs() < assignNotBeforeMs;
    }

    /** Compares a topology with the topics. The result is reused while both are the same objects. */
    @SuppressWarnings("ReferenceEquality")
    ConfiguredTopology configured(GroupTopology topology, ClusterImage image) {
        Configuration known = last;
        if (known != null && known.topology() == topology && known.image().get() == image) {
            return known.result();
        }
        ConfiguredTopology result = ConfiguredTopology.of(topology, image);
        if (known != null && known.result().metadataHash() != result.metadataHash()) {
            onEndpointsChanged();
        }
        last = new Configuration(topology, new WeakReference<>(image), result);
        return result;
    }

    TaskOffsets offsets(String memberId) {
        return offsets.getOrDefault(memberId, TaskOffsets.NONE);
    }

    /** Keeps the offsets of a heartbeat. They are only hints for the assignor, so they are ignored if memory is short. */
    void updateOffsets(StreamsHeartbeatRequest request) {
        if (request.taskOffsets() == null && request.taskEndOffsets() == null) {
            return;
        }
        TaskOffsets former = offsets(request.memberId());
        TaskOffsets updated = former.updatedBy(request);
        long more = updated.sizeBytes() - former.sizeBytes();
        if (memory.admit(groupId, more)) {
            memory.add(groupId, more);
            offsets.put(request.memberId(), updated);
        }
    }

    /** Forgets a member that has left or was replaced. */
    public void remove(StreamsMember member) {
        memory.add(groupId, -offsets(member.memberId()).sizeBytes());
        offsets.remove(member.memberId());
        if (member.metadata().endpoint() != null) {
            onEndpointsChanged();
        }
    }

    /** Remembers the first member that requests the shutdown of the application. */
    public void noteShutdown(StreamsHeartbeatRequest request) {
        if (request.isShutdownRequested() && shutdownRequestedBy == null) {
            shutdownRequestedBy = request.memberId();
        }
    }

    /** Ends a shutdown after all members have stopped. Static members remain in the group while they are away. */
    void endShutdownIfStopped(StreamsGroup group) {
        if (shutdownRequestedBy != null
                && group.members().stream()
                        .allMatch(member -> member.epoch() == CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH)) {
            shutdownRequestedBy = null;
        }
    }

    @Nullable
    String shutdownRequestedBy() {
        return shutdownRequestedBy;
    }

    void onEndpointsChanged() {
        endpointEpoch++;
        endpoints = null;
    }

    int endpointEpoch() {
        return endpointEpoch;
    }

    /** Returns the endpoint information of the current {@link #endpointEpoch}. */
    List<EndpointPartitions> endpoints(StreamsGroup group, GroupTopology topology, ClusterImage image) {
        if (endpoints == null) {
            endpoints = EndpointPartitions.of(group, topology, image);
        }
        return endpoints;
    }
}
