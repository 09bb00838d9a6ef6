package io.splashdam.broker.telemetry;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Node;
import io.splashdam.broker.console.ReportFormat;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupDescription;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the topologies that the members of streams groups have described to this coordinator (KIP-1331). Another coordinator
 * asks for them again. Thread-safe.
 */
public final class TopologyDescriptions {
    /** Longer than the default maximum of a session timeout. */
    private static final long TIMEOUT_MS = 120_000;

    private static final long COORDINATOR_TIMEOUT_MS = 500;

    private final Budget budget;
    private final GroupAdmin groups;
    private final InstantSource clock;
    private final ExpiringMap<String, Description> descriptions;

    /** A description that was refused has neither nodes nor bytes, and keeps each heartbeat from asking for it again. */
    private record Description(
            String groupId, List<Node> nodes, @Nullable ByteBuffer encoded) {}

    TopologyDescriptions(Budget budget, GroupAdmin groups, InstantSource clock) {
        this.budget = budget;
        this.groups = groups;
        this.clock = clock;
        this.descriptions = new ExpiringMap<>(budget, clock, TIMEOUT_MS);
    }

    /**
     * Called after a successful heartbeat. Returns true if the member should send its description. One that joins may have other
     * processors with the same topology epoch.
     */
    public boolean onHeartbeat(String groupId, boolean isJoining) {
        return !descriptions.renew(groupId) || isJoining;
    }

    /**
     * Replaces the description of a group. Returns why it was refused, or null.
     *
     * @param nodes throws an {@link IllegalArgumentException} if the description is invalid
     */
    public @Nullable String put(String groupId, Supplier<List<Node>> nodes, ByteBuffer encoded, Owner owner) {
        String refusal;
        try {
            if (put(new Description(groupId, TopologyCheck.sorted(nodes.get()), encoded), encoded.capacity(), owner)) {
                return null;
            }
            refusal = budget.message();
        } catch (IllegalArgumentException e) {
            refusal = String.valueOf(e.getMessage());
        }
        put(new Description(groupId, List.of(), null), 0, owner);
        return refusal;
    }

    private boolean put(Description added, int encodedBytes, Owner owner) {
        long bytes = ReportFormat.heapBytes(List.of(added.groupId(), added.nodes()))
                + TopologyCheck.drawnBytes(added.nodes())
                + encodedBytes;
        return descriptions.put(added.groupId(), added, owner, bytes, added.groupId());
    }

    /** Returns the bytes that were passed to {@link #put}, or null if the group has no description. */
    public @Nullable ByteBuffer encoded(String groupId) {
        Description found = descriptions.get(groupId);
        return found == null || found.encoded() == null ? null : found.encoded().duplicate();
    }

    /** Returns a report for each process in the described groups. A group with another coordinator has none. */
    List<InstanceReport> reports() {
        Map<String, List<Node>> topologies = new HashMap<>();
        descriptions.values().forEach(each -> topologies.put(each.groupId(), each.nodes()));
        if (topologies.isEmpty()) {
            return List.of();
        }
        List<StreamsGroupDescription> described = groups.describeStreamsGroups(List.copyOf(topologies.keySet()))
                .toCompletableFuture()
                .completeOnTimeout(List.of(), COORDINATOR_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
        return described.stream()
                .flatMap(group ->
                        GroupReports.of(group, topologies.getOrDefault(group.groupId(), List.of()), clock.millis())
                                .stream())
                .toList();
    }
}
