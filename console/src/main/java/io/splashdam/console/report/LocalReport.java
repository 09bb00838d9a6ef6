package io.splashdam.console.report;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.ListedGroup;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import io.splashdam.broker.coordinator.routing.ShareOffsets;
import io.splashdam.broker.coordinator.transaction.DescribedTransaction;
import io.splashdam.broker.coordinator.transaction.Transaction;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.disk.DiskSpace;
import io.splashdam.broker.monitoring.Problem;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.report.NodeReport.Group;
import io.splashdam.console.report.NodeReport.OpenTransaction;
import io.splashdam.console.report.NodeReport.Position;
import io.splashdam.console.report.NodeReport.Producer;
import io.splashdam.console.report.NodeReport.Replica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Creates the report of this process. Thread-safe. */
public record LocalReport(Site site, @Nullable Broker broker) {
    /** The requests that wait at the group coordinator at a time, so that those of clients are not displaced. */
    private static final int GROUPS_PER_STEP = 200;

    /** Limits the wait for share coordinators and leaders, so that a failed broker does not delay the whole report. */
    private static final long SHARE_WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    NodeReport create() {
        if (broker == null) {
            return NodeReport.withoutBroker(site.instanceReports(), site.connectorReports());
        }
        Room room = new Room(broker.image());
        List<OpenTransaction> transactions = transactions(broker, room);
        int omittedTransactions = room.omitted();
        // The committed offsets are read before the high watermarks, which are then never below them.
        List<Group> groups = groups(broker, room);
        int omitted = room.omitted() + broker.groups().admin().swappedGroups();
        ControlPlane controlPlane = broker.controlPlane();
        return new NodeReport(
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                broker.status().problems().stream().map(Problem::reason).toList(),
                controlPlane == null || controlPlane.isActiveController(),
                space(broker),
                broker.producerTraffic().latency().counts(),
                broker.partitions().all().stream().map(LocalReport::replica).toList(),
                groups,
                transactions,
                broker.producerTraffic().read().entrySet().stream()
                        .map(each -> new Producer(
                                each.getKey().clientId(), each.getKey().topic(), each.getValue()))
                        .toList(),
                site.instanceReports().stream()
                        .filter(each -> Room.fits(each.application()))
                        .toList(),
                site.connectorReports().stream()
                        .filter(each -> Room.fits(each.pipeline() + each.name()))
                        .toList(),
                omitted,
                omitted - omittedTransactions);
    }

    private static DiskSpace space(Broker broker) {
        try {
            return broker.directory().disk().space();
        } catch (IOException e) {
            return DiskSpace.UNKNOWN;
        }
    }

    private static Replica replica(Partition partition) {
        LogDamage damage = partition.log().damage();
        return new Replica(
                partition.topic(),
                partition.number(),
                partition.isLeader(),
                partition.startOffset(),
                partition.lastStableOffset(),
                partition.highWatermark(),
                partition.endOffset(),
                partition.writer().admittedRecords(),
                partition.log().sizeBytes(),
                damage.isSound() ? "" : damage.reason());
    }

    private static List<Group> groups(Broker broker, Room room) {
        GroupCoordinator coordinator = broker.groups();
        List<ListedGroup> listed =
                Waiting.resultOf(coordinator.admin().listGroupsOnHeap(), "The group coordinator").groups().stream()
                        .sorted(Comparator.comparing(group -> group.state().equals("Empty")))
                        .toList();
        List<Group> groups = new ArrayList<>();
        long shareDeadlineNs = System.nanoTime() + SHARE_WAIT_NS;
        room.divide(listed, ListedGroup::owner, true, own -> add(own, broker, shareDeadlineNs, room, groups));
        return groups;
    }

    private static void add(
            List<ListedGroup> listed, Broker broker, long shareDeadlineNs, Room room, List<Group> groups) {
        for (int from = 0; from < listed.size(); from += GROUPS_PER_STEP) {
            List<ListedGroup> step = listed.subList(from, Math.min(listed.size(), from + GROUPS_PER_STEP));
            var responses = step.stream()
                    .map(group -> group.type().equals(ListedGroup.SHARE)
                            ? shareGroup(group, broker, shareDeadlineNs)
                            : broker.groups()
                                    .fetchOffsets(FetchOffsetsRequest.of(group.groupId(), null))
                                    .thenApply(response -> group(group, response, broker.image())))
                    .toList();
            for (int i = 0; i < step.size(); i++) {
                Group group = Waiting.resultOf(responses.get(i), "The group coordinator");
                if (room.take(group.id(), group.offsets().size())) {
                    groups.add(group);
                }
            }
        }
    }

    private static Group group(ListedGroup group, FetchOffsetsResponse response, ClusterImage image) {
        List<Position> offsets = response.offsets().stream()
                .filter(each -> each.offset() >= 0)
                .map(each -> new Position(each.topic(), each.partition(), each.offset()))
                .toList();
        return Group.ofCommits(group.groupId(), group.type(), group.state(), offsets, image);
    }

    /** A share group has no offsets in the report if they are not known in time. */
    private static CompletionStage<Group> shareGroup(ListedGroup group, Broker broker, long deadlineNs) {
        return broker.groups()
                .shares()
                .describe(group.groupId())
                .thenCompose(description -> broker.shareOffsets().of(description.sharePartitions()))
                .toCompletableFuture()
                .completeOnTimeout(List.of(), deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)
                .thenApply(positions -> shareGroup(group, positions, broker.image()));
    }

    private static Group shareGroup(ListedGroup group, List<ShareOffsets.Position> positions, ClusterImage image) {
        List<Position> offsets = new ArrayList<>();
        List<NodeReport.Deliveries> deliveries = new ArrayList<>();
        for (ShareOffsets.Position position : positions) {
            TopicImage topic = image.topic(position.key().topicId());
            if (topic != null && position.startOffset() >= 0) {
                offsets.add(new Position(topic.name(), position.key().partition(), position.startOffset()));
                deliveries.add(new NodeReport.Deliveries(position.lag(), position.exhaustedCount()));
            }
        }
        return new Group(group.groupId(), group.type(), group.state(), offsets, deliveries);
    }

    private static List<OpenTransaction> transactions(Broker broker, Room room) {
        List<OpenTransaction> open = new ArrayList<>();
        List<DescribedTransaction> all = Waiting.resultOf(broker.transactions().list(), "The transaction coordinator")
                .transactions();
        room.divide(all, DescribedTransaction::owner, false, own -> add(own, broker, room, open));
        return open;
    }

    private static void add(List<DescribedTransaction> all, Broker broker, Room room, List<OpenTransaction> open) {
        for (DescribedTransaction each : all) {
            Transaction state = each.transaction();
            if (state != null
                    && state.isPending()
                    && room.take(each.transactionalId(), state.partitions().size())) {
                open.add(new OpenTransaction(
                        each.transactionalId(),
                        broker.image().nodeId(),
                        state.producerId(),
                        state.epoch(),
                        state.state().kafkaName(),
                        state.startMs(),
                        state.timeoutMs(),
                        List.copyOf(state.partitions())));
            }
        }
    }
}
