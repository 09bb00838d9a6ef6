package io.splashdam.console.groups;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Listing;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Routes;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.report.NodeCalls;
import io.splashdam.console.snapshot.GroupState;
import io.splashdam.console.snapshot.GroupState.Progress;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.watch.History;
import io.splashdam.console.watch.Monitor;
import io.splashdam.console.watch.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the consumer groups, with the topics that the user may see. Thread-safe. */
public final class GroupsApi {
    private static final int MAX_MEMBERS = 100;

    private final Monitor monitor;
    private final NodeCalls.Remote<Members.Query, Members> members;
    private final OffsetReset reset;

    /** @param unknownPartitions the partitions whose lag is missing, because their leaders have not reported */
    record Row(
            String id,
            String type,
            String state,
            boolean isApplication,
            int coordinator,
            List<String> topics,
            double rate,
            long lag,
            long lagMs,
            double growth,
            long deleted,
            long exhausted,
            boolean mayBeOlder,
            boolean isBlocked,
            long unknownPartitions,
            boolean needsAttention) {}

    /** @param clientId that of one of the {@code members} to which the partition is assigned */
    record PartitionRow(@JsonUnwrapped Progress progress, String clientId, int members) {}

    /** @param assigned the number of its partitions or tasks */
    record MemberRow(String id, String clientId, String host, int assigned) {}

    record Details(
            Row group,
            Listing<PartitionRow> partitions,
            int memberCount,
            List<MemberRow> members,
            History.Points lagHistory,
            History.Points lagMsHistory) {}

    public GroupsApi(Broker broker, Monitor monitor, NodeCalls calls) {
        this.monitor = monitor;
        members = calls.define("members", Members.Query.class, Members.class, query -> Members.of(broker, query));
        reset = new OffsetReset(broker.client(), monitor, group -> hasMembers(broker, group));
    }

    private boolean hasMembers(Broker broker, String group) {
        ClusterImage image = broker.image();
        var offsets = Objects.requireNonNull(image.topic(ClusterImage.OFFSETS_TOPIC));
        int coordinator =
                image.partition(offsets, broker.groups().partitionFor(group)).leader();
        return !members.on(coordinator, new Members.Query(group, "classic"))
                .all()
                .isEmpty();
    }

    /** Adds the routes. */
    public void addTo(Routes routes) {
        routes.get("groups", this::list);
        routes.get("groups/{group}", this::details);
        routes.query(
                "groups/{group}/reset-plan",
                call -> reset.plan(call.user(), currentGroup(call), call.body(OffsetReset.Target.class)));
        routes.change(
                "groups/{group}/reset",
                call -> reset.execute(call.user(), currentGroup(call), call.body(OffsetReset.Moves.class)));
    }

    /** Asks for the topics that are assigned to the members of a group. There are none if they are not known. */
    public CompletableFuture<Set<String>> assignedTopics(GroupState group) {
        return members(group)
                .thenApply(all -> all.stream()
                        .flatMap(member -> member.assignment().stream())
                        .filter(partition -> partition.contains("-"))
                        .map(partition -> partition.substring(0, partition.lastIndexOf('-')))
                        .collect(Collectors.toSet()));
    }

    /** There are none if the coordinator cannot be asked. */
    private CompletableFuture<List<Members.Member>> members(GroupState group) {
        return members.start(group.coordinator(), new Members.Query(group.id(), group.type()))
                .thenApply(Members::all)
                .exceptionally(failure -> List.of());
    }

    private Listing<Row> list(Call call) {
        Snapshot snapshot = monitor.snapshot();
        Stream<GroupState> visible = snapshot.groups().values().stream()
                .filter(group -> call.user().allows(Permission.ofGroup(group.id())))
                .map(group -> visiblePart(call, group));
        return Listing.of(
                        call,
                        visible,
                        GroupState::id,
                        Map.of(
                                "lag",
                                each -> (double) each.lag(),
                                "lagMs",
                                each -> (double) each.lagMs(),
                                "rate",
                                GroupState::rate,
                                "growth",
                                GroupState::growth))
                .map(group -> row(call, snapshot, group));
    }

    private Details details(Call call) {
        Snapshot snapshot = monitor.snapshot();
        GroupState group = group(call, snapshot);
        List<Members.Member> all = Waiting.resultOf(members(group), "The group coordinator");
        Map<String, List<String>> owners = new HashMap<>();
        all.forEach(member -> member.assignment()
                .forEach(partition -> owners.computeIfAbsent(partition, absent -> new ArrayList<>())
                        .add(member.clientId())));
        Listing<PartitionRow> partitions = Listing.of(
                        call,
                        group.partitions(),
                        Progress::topic,
                        Map.of("lag", each -> (double) each.lag(), "lagMs", each -> (double) each.lagMs()))
                .map(each -> partitionRow(each, owners.getOrDefault(each.topic() + "-" + each.partition(), List.of())));
        return new Details(
                row(call, snapshot, group),
                partitions,
                group.hasMembers() && all.isEmpty() ? -1 : all.size(),
                all.stream()
                        .limit(MAX_MEMBERS)
                        .map(each -> new MemberRow(
                                each.id(),
                                each.clientId(),
                                each.host().replace("/", ""),
                                each.assignment().size()))
                        .toList(),
                monitor.history().lagOf(group),
                monitor.history().lagMsOf(group));
    }

    private static PartitionRow partitionRow(Progress progress, List<String> clientIds) {
        return new PartitionRow(progress, clientIds.isEmpty() ? "" : clientIds.get(0), clientIds.size());
    }

    private Row row(Call call, Snapshot snapshot, GroupState group) {
        Subject subject = Subject.ofGroup(group.id());
        // An embedded application or sink commits offsets without joining its group.
        String state = !group.hasMembers() && snapshot.isOfPipeline(group.id()) ? "Running" : group.state();
        return new Row(
                group.id(),
                group.type(),
                state,
                snapshot.applications().containsKey(group.id()),
                group.coordinator(),
                group.readings().stream().map(GroupState.Reading::topic).toList(),
                group.rate(),
                group.lag(),
                group.lagMs(),
                group.growth(),
                group.deleted(),
                group.exhausted(),
                group.partitions().anyMatch(Progress::mayBeOlder),
                group.isBlocked(),
                group.partitions().filter(each -> each.highWatermark() < 0).count(),
                monitor.findings().stream()
                        .anyMatch(finding ->
                                finding.subject().equals(subject) && finding.isVisible(call.user()::allows)));
    }

    private GroupState currentGroup(Call call) {
        call.user().require(Permission.ofGroup(call.path("group")));
        monitor.invalidate();
        return group(call, monitor.snapshot());
    }

    private static GroupState group(Call call, Snapshot snapshot) {
        String id = call.path("group");
        call.user().require(Permission.ofGroup(id));
        GroupState group = snapshot.groups().get(id);
        if (group == null) {
            throw snapshot.isComplete()
                    ? Refusal.notFound("There is no group " + id + ".")
                    : Refusal.unavailable(
                            "The reports of the nodes are incomplete, and none has the group " + id + ".");
        }
        return visiblePart(call, group);
    }

    private static GroupState visiblePart(Call call, GroupState group) {
        return group.withTopics(topic -> call.user().allows(Permission.ofTopic(topic)));
    }
}
