package io.splashdam.broker.metrics;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.ListGroupsResponse;
import io.splashdam.broker.coordinator.group.ListedGroup;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse.FetchedOffset;
import io.splashdam.broker.coordinator.group.share.ShareGroupDescription;
import io.splashdam.broker.coordinator.routing.ShareOffsets;
import io.splashdam.broker.coordinator.routing.ShareOffsets.Position;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.observe.Counter;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricPage.Family;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Provides metrics of groups of all types: their states, committed offsets and lag. The values are requested from the group
 * coordinator when the page is read. Groups whose coordinator does not respond within two seconds are missing from the
 * page.
 */
public final class GroupMetrics implements GroupListener, MetricSource {
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final String COUNT = "kafka_coordinator_group_groupmetadatamanager_numgroups";
    private static final List<String> STATES = List.of(
            "PreparingRebalance",
            "CompletingRebalance",
            "NotReady",
            "Assigning",
            "Reconciling",
            "Stable",
            "Dead",
            "Empty");

    private final Partitions partitions;
    private final Supplier<ClusterImage> image;
    private final LongSupplier nanoClock;
    private final Counter rebalances = new Counter();
    private final Counter expiredMembers = new Counter();
    private volatile @Nullable MonitoredCoordinator coordinator;

    /** The group coordinator, and its limit on pending bytes. */
    private record MonitoredCoordinator(GroupCoordinator groups, ShareOffsets shareOffsets, long pendingMaxBytes) {}

    /** Creates the metrics. The lag is computed from the high watermarks of {@code partitions}. */
    public GroupMetrics(Partitions partitions, Supplier<ClusterImage> image, LongSupplier nanoClock) {
        this.partitions = partitions;
        this.image = image;
        this.nanoClock = nanoClock;
    }

    /**
     * Sets the coordinator that the metrics are read from. Called once, when the coordinator has been created.
     *
     * @param pendingMaxBytes the limit {@code group.coordinator.pending.max.bytes}
     */
    public void setCoordinator(GroupCoordinator groups, ShareOffsets shareOffsets, long pendingMaxBytes) {
        coordinator = new MonitoredCoordinator(groups, shareOffsets, pendingMaxBytes);
    }

    @Override
    public void onRebalanceStarted(String groupId, int oldGeneration, String reason) {
        rebalances.increment();
    }

    @Override
    public void onMemberExpired(String groupId, String memberId) {
        expiredMembers.increment();
    }

    @Override
    public void writeTo(MetricPage page) {
        page.counter("splashdam_group_rebalances_total", "Rebalances started.").add(rebalances.value());
        page.counter("splashdam_group_expired_members_total", "Members removed from their group because of a timeout.")
                .add(expiredMembers.value());
        MonitoredCoordinator monitored = coordinator;
        if (monitored == null) {
            return;
        }
        page.bound(
                "group.coordinator.pending.max.bytes", monitored.groups().pendingBytes(), monitored.pendingMaxBytes());
        page.counter(
                        "splashdam_group_broken_rules_total",
                        "Partitions of the group coordinator that were reloaded after an internal error.")
                .add(monitored.groups().unexpectedErrors());
        long deadlineNs = nanoClock.getAsLong() + WAIT_NS;
        ListGroupsResponse listed = await(monitored.groups().admin().listGroupsOnHeap(), deadlineNs);
        List<ListedGroup> groups = listed == null ? List.of() : listed.groups();
        writeStates(page, groups, monitored.groups().admin().swappedGroups());
        Family lag = page.gauge(
                "kafka_consumergroup_lag",
                "Records between a group's committed offset and the high watermark, or those that a share group has not completed.");
        Family offset = page.gauge(
                "kafka_consumergroup_current_offset",
                "The offset that a group has committed, or the start offset of a share group.");
        // Throwaway groups must not take the lines and the time of those with members.
        List<ListedGroup> activeFirst = groups.stream()
                .sorted(Comparator.comparing(group -> group.state().equals("Empty")))
                .toList();
        for (ListedGroup group : activeFirst) {
            FetchOffsetsResponse offsets =
                    await(monitored.groups().fetchOffsets(FetchOffsetsRequest.of(group.groupId(), null)), deadlineNs);
            if (offsets != null) {
                writeOffsets(lag, offset, group.groupId(), offsets.offsets());
            }
        }
        // Share groups come last, because they may have to wait for other brokers.
        Family members = page.gauge("splashdam_share_group_members", "The members of a share group.");
        Family exhausted = page.gauge(
                "splashdam_share_group_exhausted_records",
                "Records that have used up their deliveries to a share group since its last reset.");
        for (ListedGroup group : activeFirst) {
            ShareGroupDescription share = group.type().equals(ListedGroup.SHARE)
                    ? await(monitored.groups().shares().describe(group.groupId()), deadlineNs)
                    : null;
            if (share != null && share.error().isNone()) {
                members.addDetail(share.members().size(), "consumergroup", group.groupId());
                List<Position> positions = await(monitored.shareOffsets().of(share.sharePartitions()), deadlineNs);
                Objects.requireNonNullElse(positions, List.<Position>of())
                        .forEach(position -> writePosition(lag, offset, exhausted, position));
            }
        }
    }

    private void writePosition(Family lag, Family offset, Family exhausted, Position position) {
        SharePartitionKey key = position.key();
        TopicImage topic = image.get().topic(key.topicId());
        if (topic == null || position.startOffset() < 0) {
            return;
        }
        String[] labels = {
            "consumergroup", key.groupId(), "topic", topic.name(), "partition", String.valueOf(key.partition())
        };
        if (position.lag() >= 0) {
            lag.addDetail(position.lag(), labels);
        }
        offset.addDetail(position.startOffset(), labels);
        exhausted.addDetail(position.exhaustedCount(), labels);
    }

    private static void writeStates(MetricPage page, List<ListedGroup> groups, int swapped) {
        page.gauge("splashdam_group_swapped", "Idle groups that were moved from the heap to a file.")
                .add(swapped);
        page.gauge(COUNT, "Consumer groups (NumGroups).").add((long) groups.size() + swapped);
        for (String state : STATES) {
            page.gauge(COUNT + state.toLowerCase(Locale.ROOT), "Consumer groups in state " + state + ".")
                    .add(groups.stream()
                                    .filter(group -> group.state().equals(state))
                                    .count()
                            + (state.equals("Empty") ? swapped : 0));
        }
    }

    private void writeOffsets(Family lag, Family offset, String group, List<FetchedOffset> offsets) {
        for (FetchedOffset each : offsets) {
            TopicImage topic = image.get().topic(each.topic());
            Partition partition = topic == null ? null : partitions.of(topic.id(), each.partition());
            if (topic != null && each.offset() >= 0) {
                String[] labels = {
                    "consumergroup", group, "topic", each.topic(), "partition", String.valueOf(each.partition())
                };
                // The high watermark is known only if this broker has a replica.
                if (partition != null) {
                    lag.addDetail(Math.max(0, partition.highWatermark() - each.offset()), labels);
                }
                offset.addDetail(each.offset(), labels);
            }
        }
        offsets.stream()
                .filter(each -> each.offset() >= 0)
                .collect(Collectors.groupingBy(
                        FetchedOffset::topic, Collectors.mapping(FetchedOffset::partition, Collectors.toSet())))
                .forEach((topic, committed) -> writeUncommitted(lag, group, topic, committed));
    }

    /** A consumer commits no offset for a partition until it has read a record of it, so all records of such a partition wait. */
    private void writeUncommitted(Family lag, String group, String name, Set<Integer> committed) {
        TopicImage topic = image.get().topic(name);
        for (int number = 0; topic != null && number < topic.partitions(); number++) {
            Partition partition = committed.contains(number) ? null : partitions.of(topic.id(), number);
            long records = partition == null ? 0 : partition.highWatermark() - partition.startOffset();
            if (records > 0) {
                lag.addDetail(records, "consumergroup", group, "topic", name, "partition", String.valueOf(number));
            }
        }
    }

    private <R> @Nullable R await(CompletionStage<R> future, long deadlineNs) {
        try {
            return future.toCompletableFuture()
                    .get(Math.max(0, deadlineNs - nanoClock.getAsLong()), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }
}
