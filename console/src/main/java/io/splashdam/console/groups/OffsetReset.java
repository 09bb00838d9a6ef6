package io.splashdam.console.groups;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.coordinator.group.ListedGroup;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.User;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.snapshot.GroupState;
import io.splashdam.console.snapshot.GroupState.Progress;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.snapshot.TopicState;
import io.splashdam.console.watch.Monitor;
import io.splashdam.console.watch.Subject;
import io.splashdam.console.watch.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans new offsets for a group, and commits exactly those that the user has seen. Thread-safe.
 *
 * @param hasMembers asks the coordinator of a classic group that the reports may have left out
 */
record OffsetReset(LocalClient client, Monitor monitor, Predicate<String> hasMembers) {
    /**
     * @param to {@code earliest}, {@code latest} or {@code time}
     * @param topic null for all topics of the group
     */
    record Target(
            String to, @Nullable Long timeMs, @Nullable String topic) {}

    /** @param from the committed offset, or the log start offset if there is none */
    record Move(String topic, int partition, long from, long to) {}

    record Moves(List<Move> moves) {}

    /** @param obstacle why the plan cannot be executed now, or empty */
    record Plan(List<Move> moves, String obstacle, List<String> warnings) {}

    Plan plan(User user, GroupState group, Target target) {
        if (!Set.of("earliest", "latest", "time").contains(target.to())) {
            throw Refusal.badRequest("to=" + target.to() + ": expected earliest, latest or time.");
        }
        if (target.to().equals("time") != (target.timeMs() != null && target.timeMs() >= 0)) {
            throw Refusal.badRequest(
                    "to=time requires timeMs in milliseconds since 1970, and the other targets have none.");
        }
        Snapshot snapshot = monitor.snapshot();
        List<Progress> chosen = group.partitions()
                .filter(each -> target.topic() == null
                        ? !each.topic().endsWith(TopicState.REPARTITION)
                        : each.topic().equals(target.topic()))
                .toList();
        List<Move> moves = chosen.stream()
                .map(each -> new Move(
                        each.topic(),
                        each.partition(),
                        each.nextOffset(snapshot),
                        offset(leader(snapshot, each.topic(), each.partition()), target)))
                .toList();
        if (moves.isEmpty()) {
            throw Refusal.badRequest("The group " + group.id() + " has no offsets"
                    + (target.topic() == null ? "" : " for the topic " + target.topic()) + ".");
        }
        List<String> warnings = warnings(user, snapshot, group, target, moves);
        long uncommitted = chosen.stream().filter(each -> !each.isCommitted()).count();
        if (uncommitted > 0) {
            warnings.add("The group has no offset in " + Words.count(uncommitted, "partition")
                    + ". The effect there counts from the first record.");
        }
        return new Plan(moves, obstacle(snapshot, group), warnings);
    }

    private long offset(NodeReport.Replica leader, Target target) {
        if (target.to().equals("time")) {
            return client.offsetForTime(leader.topic(), leader.partition(), Objects.requireNonNull(target.timeMs()));
        }
        return target.to().equals("earliest") ? leader.startOffset() : leader.lastStableOffset();
    }

    private static NodeReport.Replica leader(Snapshot snapshot, String name, int partition) {
        return Optional.ofNullable(snapshot.topics().get(name))
                .map(topic -> topic.leaders().get(partition))
                .orElseThrow(() -> Refusal.unavailable(
                        "The leader of " + name + "-" + partition + " has not reported; try again later."));
    }

    /** Pipelines that run without joining their group are members of another one. */
    private String obstacle(Snapshot snapshot, GroupState group) {
        if (group.type().equals(ListedGroup.SHARE)) {
            return "The console cannot reset a share group; use splashdam groups --reset-offsets.";
        }
        if (!snapshot.haveAllReported(report -> true)) {
            return "The reports of the nodes are incomplete, so the group may be in use; try again later, or use splashdam groups.";
        }
        boolean isRunning = snapshot.isOfPipeline(group.id())
                || Stream.of("", "-running", "-election")
                        .map(suffix -> group.id() + suffix)
                        .anyMatch(id -> Optional.ofNullable(snapshot.groups().get(id))
                                .map(GroupState::hasMembers)
                                .orElseGet(() -> !snapshot.isComplete() && hasMembers.test(id)));
        return isRunning
                ? "The group " + group.id()
                        + " is in use and would overwrite the new offsets; stop its consumers first."
                : "";
    }

    private static List<String> warnings(
            User user, Snapshot snapshot, GroupState group, Target target, List<Move> moves) {
        List<String> warnings = new ArrayList<>();
        if (snapshot.topics().keySet().stream()
                .anyMatch(name -> name.startsWith(group.id() + "-")
                        && name.endsWith("-changelog")
                        && user.allows(Permission.ofTopic(name)))) {
            warnings.add(
                    "This application keeps its state, so records that it reads again count twice. The command splashdam reset also resets the state.");
        }
        if (target.to().equals("time")
                && moves.stream()
                        .anyMatch(move -> move.to() > 0
                                && move.to()
                                        == leader(snapshot, move.topic(), move.partition())
                                                .startOffset())) {
            warnings.add("Some partitions begin after this time. Their earlier records have been deleted.");
        }
        return warnings;
    }

    Moves execute(User user, GroupState group, Moves plan) {
        user.require(AclOperation.READ, ResourceType.GROUP, group.id());
        plan.moves().forEach(move -> user.require(AclOperation.READ, ResourceType.TOPIC, move.topic()));
        Snapshot snapshot = monitor.snapshot();
        String obstacle = obstacle(snapshot, group);
        if (!obstacle.isEmpty()) {
            throw Refusal.conflict(obstacle);
        }
        Map<TopicPartition, Long> offsets = checked(snapshot, group, plan.moves());
        // A commit that takes too long may still succeed, so it is recorded first.
        plan.moves()
                .forEach(move -> user.audit(EventLine.of("offsets.reset")
                        .with("group", group.id())
                        .with("partition", move.topic() + "-" + move.partition())
                        .with("from", move.from())
                        .with("to", move.to())));
        Waiting.resultOf(
                client.groupOffsets().commit(group.id(), offsets).thenApply(done -> true), "The group coordinator");
        monitor.note(
                Subject.ofGroup(group.id()), "had its offsets reset in " + Words.count(offsets.size(), "partition"));
        return plan;
    }

    private static Map<TopicPartition, Long> checked(Snapshot snapshot, GroupState group, List<Move> moves) {
        Map<TopicPartition, Long> committed = group.partitions()
                .collect(Collectors.toMap(
                        each -> new TopicPartition(each.topic(), each.partition()), each -> each.nextOffset(snapshot)));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (Move move : moves) {
            TopicPartition partition = new TopicPartition(move.topic(), move.partition());
            if (!Objects.equals(committed.get(partition), move.from())) {
                throw Refusal.conflict(
                        "The offset of " + partition + " is not " + move.from() + "; plan the reset again.");
            }
            NodeReport.Replica leader = leader(snapshot, move.topic(), move.partition());
            if (move.to() < leader.startOffset() || move.to() > leader.highWatermark()) {
                throw Refusal.conflict("Offset " + move.to() + " is outside of " + partition + ", which has "
                        + leader.startOffset() + " to " + leader.highWatermark() + ".");
            }
            offsets.put(partition, move.to());
        }
        if (offsets.isEmpty() || offsets.size() < moves.size()) {
            throw Refusal.badRequest("Expected at least one move, and at most one for each partition.");
        }
        return offsets;
    }
}
