package io.splashdam.pipeline.internal.move;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.MovedOffsets;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Report;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.task.SinkProgress;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Holds the offsets that groups have in the topics of a move, and sets them on the new cluster. Used by one thread. */
final class Groups {
    private final Cluster source;
    private final Set<String> topics;
    private final List<Group> moved = new ArrayList<>();

    /** The groups of other programs that stay behind. */
    private final List<Group> left = new ArrayList<>();

    private enum Kind {
        APPLICATION,
        SINK,
        /** A sink of Kafka Connect, whose offsets have no metadata of ours. */
        PLUGIN,
        OTHER_PROGRAM,
        SHARE_GROUP
    }

    /** @param isPart true for a present part of the pipeline */
    private record Group(String id, Kind kind, boolean isPart, Map<TopicPartition, Commit> commits) {}

    /** @param skipped the ids of the groups that the user wants to leave behind */
    Groups(Request request, Inventory inventory, Set<String> skipped) {
        this.source = request.cluster();
        this.topics = inventory.topics();
        for (Part part : request.graph().parts(part -> !part.isSource())) {
            Kind kind = part.isApplication() ? Kind.APPLICATION : part.sink() != null ? Kind.SINK : Kind.PLUGIN;
            moved.add(read(part.group(request.pipelineId()), kind, true));
        }
        inventory.removedApplications().forEach(id -> moved.add(read(id, Kind.APPLICATION, false)));
        inventory.groupsOfRemovedSinks().forEach(id -> moved.add(read(id, Kind.SINK, false)));
        List<Group> others = ofOtherPrograms();
        expectAmong(others, skipped);
        Set<String> staying = source.topics();
        staying.removeAll(topics);
        for (Group group : others) {
            boolean hasState = staying.stream().anyMatch(topic -> isStateOf(group.id, topic));
            (skipped.contains(group.id) || hasState ? left : moved).add(group);
        }
    }

    private List<Group> ofOtherPrograms() {
        List<Group> others = new ArrayList<>();
        for (String id : source.admin().groups().keySet()) {
            if (!ids().contains(id) && !Collections.disjoint(source.topicsReadByOther(id), topics)) {
                others.add(read(id, Kind.OTHER_PROGRAM, false));
            }
        }
        source.shareGroupsReading(topics).keySet().forEach(id -> others.add(read(id, Kind.SHARE_GROUP, false)));
        return others;
    }

    private static void expectAmong(List<Group> others, Set<String> skipped) {
        List<String> ids = others.stream().map(Group::id).toList();
        for (String id : skipped) {
            if (!ids.contains(id)) {
                throw new PipelineException(
                        PipelineException.Reason.NOT_FOUND,
                        PipelineRemedies.skipGroup(id) + ": expected one of the groups of other programs, which are "
                                + ids);
            }
        }
    }

    /** With its offsets and without its state, an application would calculate wrong results. */
    private static boolean isStateOf(String group, String topic) {
        return StoredApplication.hasInternalName(group, topic) || StoredApplication.hasFixedName(group, topic);
    }

    private Group read(String id, Kind kind, boolean isPart) {
        Map<TopicPartition, Commit> commits = new HashMap<>();
        if (kind == Kind.SHARE_GROUP) {
            source.admin().shareGroupOffsets(id).forEach((partition, at) -> commits.put(partition, new Commit(at, "")));
        } else {
            commits.putAll(source.logClient().latestCommits(id));
        }
        commits.keySet().removeIf(partition -> !topics.contains(partition.topic()));
        return new Group(id, kind, isPart, commits);
    }

    /** Returns the ids of the groups that are moved. */
    Set<String> ids() {
        return moved.stream().map(Group::id).collect(Collectors.toCollection(TreeSet::new));
    }

    boolean isOfOtherProgram(String id) {
        return moved.stream().anyMatch(group -> group.id.equals(id) && isOfOtherProgram(group));
    }

    private static boolean isOfOtherProgram(Group group) {
        return group.kind == Kind.OTHER_PROGRAM || group.kind == Kind.SHARE_GROUP;
    }

    /** Returns true if a group has an offset in a topic. */
    boolean readTopic(String topic) {
        return moved.stream()
                .flatMap(group -> group.commits.keySet().stream())
                .anyMatch(partition -> partition.topic().equals(topic));
    }

    /** Returns the lowest offset at which a group continues, or {@link Long#MAX_VALUE}. */
    long firstUnread(TopicPartition partition) {
        return lowestOffset(partition, any -> true);
    }

    /** Returns the same for the parts of the pipeline. */
    long firstUnreadByParts(TopicPartition partition) {
        return lowestOffset(partition, Group::isPart);
    }

    /** Returns the same for the applications. */
    long firstUnprocessed(TopicPartition partition) {
        return lowestOffset(partition, group -> group.isPart && group.kind == Kind.APPLICATION);
    }

    private long lowestOffset(TopicPartition partition, Predicate<Group> isSelected) {
        long lowest = Long.MAX_VALUE;
        for (Group group : moved) {
            Commit commit = group.commits.get(partition);
            if (commit != null && isSelected.test(group)) {
                lowest = Math.min(lowest, commit.offset());
            }
        }
        return lowest;
    }

    /** Returns the ids of the other programs' groups that have members. */
    List<String> running() {
        return moved.stream()
                .filter(Groups::isOfOtherProgram)
                .filter(group -> group.kind == Kind.SHARE_GROUP
                        ? source.admin().hasShareMembers(group.id)
                        : source.admin().hasMembers(group.id))
                .map(Group::id)
                .toList();
    }

    /** Returns the ids of the groups that have committed since this object was created. */
    List<String> changed() {
        return moved.stream()
                .filter(group -> !offsetsOf(group, (any, offset) -> offset)
                        .equals(offsetsOf(read(group.id, group.kind, group.isPart), (any, offset) -> offset)))
                .map(Group::id)
                .toList();
    }

    void plan(Report report, MovedOffsets offsets) {
        for (Group group : moved) {
            if (!group.commits.isEmpty()) {
                Set<String> read = new TreeSet<>();
                group.commits.keySet().forEach(partition -> read.add(partition.topic()));
                report.step("set offsets", group.id, String.join(", ", read));
            }
            if (isOfOtherProgram(group)) {
                report.note("group " + group.id + " belongs to another program; start that with the new cluster"
                        + (group.kind == Kind.SHARE_GROUP
                                ? ". It gets all records from its first unfinished one on, and has default settings"
                                : ""));
            }
        }
        left.forEach(group -> report.note("group " + group.id + " is not moved" + ", and would continue at "
                + offsetsOf(group, offsets) + " on the new cluster"));
    }

    private static Map<String, Long> offsetsOf(Group group, MovedOffsets offsets) {
        Map<String, Long> all = new TreeMap<>();
        group.commits.forEach(
                (partition, commit) -> all.put(partition.toString(), offsets.of(partition, commit.offset())));
        return all;
    }

    /** Sets the offsets in the copies of the topics. */
    void write(Cluster destination, MovedOffsets offsets) {
        for (Group group : moved) {
            Map<TopicPartition, Commit> commits = new HashMap<>(group.commits);
            commits.replaceAll((partition, commit) -> move(group.kind, partition, commit, offsets));
            if (group.kind == Kind.SHARE_GROUP) {
                writeShareGroup(destination, group.id, commits);
            } else if (!commits.isEmpty()) {
                destination.admin().setOffsets(group.id, commits);
            }
        }
    }

    private static Commit move(Kind kind, TopicPartition partition, Commit commit, MovedOffsets offsets) {
        long offset = offsets.of(partition, commit.offset());
        return switch (kind) {
            case APPLICATION ->
                offset == commit.offset()
                        ? commit
                        : StoredApplication.inCopy(commit, each -> offsets.of(partition, each));
            case SINK -> SinkProgress.moved(commit, partition, offsets);
            case PLUGIN, OTHER_PROGRAM, SHARE_GROUP -> new Commit(offset, commit.metadata());
        };
    }

    private static void writeShareGroup(Cluster destination, String id, Map<TopicPartition, Commit> commits) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        commits.forEach((partition, commit) -> offsets.put(partition, commit.offset()));
        if (!offsets.isEmpty() && !destination.admin().setShareGroupOffsets(id, offsets)) {
            throw new PipelineException(
                    PipelineException.Reason.CONFLICT,
                    "share group " + id
                            + " has members on the new cluster, or you may not change it; stop them, or add "
                            + PipelineRemedies.skipGroup(id));
        }
    }
}
