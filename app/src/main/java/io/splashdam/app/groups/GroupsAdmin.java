package io.splashdam.app.groups;

import io.splashdam.app.groups.GroupRows.Listed;
import io.splashdam.app.groups.GroupRows.Member;
import io.splashdam.app.groups.GroupRows.Offset;
import io.splashdam.app.groups.GroupRows.Reset;
import io.splashdam.app.groups.GroupRows.State;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.TopicOffsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes groups through Kafka's admin client. Each method waits for the response. Used by the command's
 * thread.
 */
final class GroupsAdmin {
    private final Admin admin;
    private final String bootstrap;
    private final TopicOffsets topics;
    private final ShareGroupsAdmin shares;
    private final boolean createsShareGroups;

    /** Has the types of the groups, so that a command for all of them does not list them again for each. */
    private final Map<String, Listed> lastListed = new HashMap<>();

    /** @param createsShareGroups whether a reset creates a share group if the group does not exist */
    GroupsAdmin(Admin admin, ConnectOptions connect, int timeoutMs, boolean createsShareGroups) {
        this.admin = admin;
        this.bootstrap = connect.bootstrap();
        this.createsShareGroups = createsShareGroups;
        topics = new TopicOffsets(admin, bootstrap);
        shares = new ShareGroupsAdmin(admin, topics, connect, timeoutMs);
    }

    /** Returns the partitions of {@code topic} or {@code topic:0,2}. */
    Set<TopicPartition> partitions(String text) {
        return topics.partitions(text);
    }

    List<Listed> list() {
        Collection<GroupListing> groups = KafkaFailures.await(admin.listGroups().all(), "listing groups", bootstrap);
        List<Listed> all = groups.stream()
                .sorted(Comparator.comparing(GroupListing::groupId))
                .map(g -> new Listed(
                        g.groupId(),
                        g.type().map(Object::toString).orElse(""),
                        g.protocol(),
                        g.groupState().map(Object::toString).orElse("")))
                .toList();
        all.forEach(each -> lastListed.put(each.group(), each));
        return all;
    }

    List<State> states(Collection<String> groups) {
        return groups.stream().map(this::description).map(DescribedGroup::state).toList();
    }

    List<Member> members(Collection<String> groups) {
        var members = new ArrayList<Member>();
        for (String group : groups) {
            description(group).members().stream()
                    .sorted(Comparator.comparing(MemberDescription::consumerId))
                    .forEach(m -> members.add(member(group, m)));
        }
        return members;
    }

    List<Offset> offsets(Collection<String> groups) {
        var offsets = new ArrayList<Offset>();
        for (String group : groups) {
            offsets.addAll(isShareGroup(group) ? shares.offsets(group) : offsets(group));
        }
        return offsets;
    }

    void delete(String group) {
        KafkaFailures.await(
                admin.deleteConsumerGroups(List.of(group)).all(), "deleting group '" + group + "'", bootstrap);
    }

    void deleteOffsets(String group, Set<TopicPartition> partitions) {
        if (isShareGroup(group)) {
            shares.deleteOffsets(group, partitions);
            return;
        }
        KafkaFailures.await(
                admin.deleteConsumerGroupOffsets(group, partitions).all(),
                "deleting offsets of group '" + group + "'",
                bootstrap);
    }

    /**
     * Returns the offsets that a reset would set, without changing anything. The group need not exist; it is then
     * created by the reset.
     */
    List<Reset> plan(String group, Set<TopicPartition> partitions, ResetTarget target) {
        Map<TopicPartition, Long> committed = isShareGroup(group) ? shares.startOffsets(group) : committed(group);
        Map<TopicPartition, Long> starts = topics.lookUp(partitions, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = topics.lookUp(partitions, OffsetSpec.latest());
        OffsetSpec lookup = target.lookup();
        Map<TopicPartition, Long> found = lookup == null ? Map.of() : topics.lookUp(partitions, lookup);
        return partitions.stream()
                .sorted(TopicOffsets.BY_NAME)
                .map(p -> new Reset(
                        group,
                        p.topic(),
                        p.partition(),
                        target.within(
                                starts.getOrDefault(p, 0L),
                                ends.getOrDefault(p, 0L),
                                committed.getOrDefault(p, ends.getOrDefault(p, 0L)),
                                found.getOrDefault(p, -1L))))
                .toList();
    }

    /** Returns the offsets of a file, limited to the current start and end of each partition. */
    List<Reset> plan(List<Reset> written) {
        var partitions = new TreeSet<>(TopicOffsets.BY_NAME);
        written.forEach(r -> partitions.add(new TopicPartition(r.topic(), r.partition())));
        Map<TopicPartition, Long> starts = topics.lookUp(partitions, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = topics.lookUp(partitions, OffsetSpec.latest());
        var plan = new ArrayList<Reset>();
        for (Reset r : written) {
            var partition = new TopicPartition(r.topic(), r.partition());
            Long start = starts.get(partition);
            Long end = ends.get(partition);
            if (start == null || end == null) {
                throw CommandFailure.notFound("no partition " + partition + " at " + bootstrap, "correct the file");
            }
            long offset = ResetTarget.offset(r.newOffset()).within(start, end, 0, -1);
            plan.add(new Reset(r.group(), r.topic(), r.partition(), offset));
        }
        return plan;
    }

    void apply(String group, List<Reset> resets) {
        if (isShareGroup(group)) {
            Map<TopicPartition, Long> starts = new HashMap<>();
            resets.forEach(r -> starts.put(new TopicPartition(r.topic(), r.partition()), r.newOffset()));
            shares.reset(group, starts);
            return;
        }
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        resets.forEach(
                r -> offsets.put(new TopicPartition(r.topic(), r.partition()), new OffsetAndMetadata(r.newOffset())));
        KafkaFailures.await(
                admin.alterConsumerGroupOffsets(group, offsets).all(), "resetting group '" + group + "'", bootstrap);
    }

    /** Fails if the group has members, because they would overwrite the new offsets. */
    void requireEmpty(String group) {
        if (listed(group) != null && !description(group).members().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "group '" + group + "' has members at " + bootstrap,
                    "stop its consumers first; one that was killed counts until its session ends, by default after 45 s");
        }
    }

    /** Returns the topics with the names of a group's changelogs, except those that fit a group with a longer id. */
    List<String> changelogs(String group) {
        List<String> longer = list().stream()
                .map(other -> other.group() + "-")
                .filter(prefix -> prefix.startsWith(group + "-") && !prefix.equals(group + "-"))
                .toList();
        return topics.topicsMatching(Pattern.quote(group) + "-.+-changelog", false).stream()
                .filter(topic -> longer.stream().noneMatch(topic::startsWith))
                .toList();
    }

    /** Returns all partitions of the topics in which a group has offsets. A consumer commits none for a partition until it has read it. */
    Set<TopicPartition> partitionsOfTopics(String group) {
        return isShareGroup(group)
                ? shares.partitions(group)
                : withOtherPartitions(committed(group).keySet());
    }

    private Set<TopicPartition> withOtherPartitions(Set<TopicPartition> some) {
        var all = new TreeSet<>(TopicOffsets.BY_NAME);
        all.addAll(some);
        for (String topic : some.stream().map(TopicPartition::topic).distinct().toList()) {
            try {
                all.addAll(topics.partitionsOf(List.of(topic)));
            } catch (CommandFailure failure) {
                // A group may still have offsets of a deleted topic.
                if (failure.exitCode() != ExitCode.NOT_FOUND) {
                    throw failure;
                }
            }
        }
        return all;
    }

    /** Returns the partitions for which a group has committed offsets. */
    Set<TopicPartition> committedPartitions(String group) {
        return isShareGroup(group) ? shares.partitions(group) : committed(group).keySet();
    }

    private boolean isShareGroup(String group) {
        Listed listed = listed(group);
        return listed == null ? createsShareGroups : listed.type().equalsIgnoreCase("share");
    }

    private @Nullable Listed listed(String group) {
        if (!lastListed.containsKey(group)) {
            list();
        }
        return lastListed.get(group);
    }

    /** Describes a group. Classic groups of other clients, such as Kafka Connect, need a separate request. */
    private DescribedGroup description(String group) {
        Listed listed = Objects.requireNonNullElse(listed(group), new Listed(group, "", "consumer", ""));
        String operation = "describing group '" + group + "'";
        boolean isOfConsumers = listed.protocol().isEmpty() || listed.protocol().equals("consumer");
        if (isOfConsumers) {
            var all = KafkaFailures.await(
                    admin.describeConsumerGroups(List.of(group)).all(), operation, bootstrap);
            return DescribedGroup.of(all.values().iterator().next());
        }
        if (listed.type().equalsIgnoreCase("streams")) {
            var all = KafkaFailures.await(
                    admin.describeStreamsGroups(List.of(group)).all(), operation, bootstrap);
            StreamsGroupDescription streams = all.values().iterator().next();
            return DescribedGroup.of(streams, new StreamsMembers(streams, topics::partitions).asConsumers());
        }
        if (isShareGroup(group)) {
            return DescribedGroup.of(shares.describe(group));
        }
        if (!listed.type().equalsIgnoreCase("classic")) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "group '" + group + "' is a " + listed.type() + " group",
                    "this command supports groups of type consumer, streams, share and classic");
        }
        var all =
                KafkaFailures.await(admin.describeClassicGroups(List.of(group)).all(), operation, bootstrap);
        return DescribedGroup.of(all.values().iterator().next());
    }

    /** The common part of all types of descriptions. */
    private record DescribedGroup(State state, Collection<MemberDescription> members) {
        static DescribedGroup of(ConsumerGroupDescription group) {
            return new DescribedGroup(
                    new State(
                            group.groupId(),
                            group.type().toString(),
                            address(group.coordinator()),
                            group.partitionAssignor(),
                            group.groupState().toString(),
                            group.members().size(),
                            group.groupEpoch().orElse(null),
                            group.targetAssignmentEpoch().orElse(null)),
                    group.members());
        }

        static DescribedGroup of(ClassicGroupDescription group) {
            return new DescribedGroup(
                    new State(
                            group.groupId(),
                            "Classic",
                            address(group.coordinator()),
                            group.protocolData(),
                            group.state().toString(),
                            group.members().size(),
                            null,
                            null),
                    group.members());
        }

        /** The assignor is omitted, because only the admin client of Kafka 4.4 and later returns it. */
        static DescribedGroup of(StreamsGroupDescription group, Collection<MemberDescription> members) {
            return new DescribedGroup(
                    new State(
                            group.groupId(),
                            "Streams",
                            address(group.coordinator()),
                            "",
                            group.groupState().toString(),
                            members.size(),
                            group.groupEpoch(),
                            group.targetAssignmentEpoch()),
                    members);
        }

        static DescribedGroup of(ShareGroupDescription group) {
            return new DescribedGroup(
                    new State(
                            group.groupId(),
                            "Share",
                            address(group.coordinator()),
                            "",
                            group.groupState().toString(),
                            group.members().size(),
                            group.groupEpoch(),
                            group.targetAssignmentEpoch()),
                    group.members().stream().map(ShareGroupsAdmin::asConsumer).toList());
        }

        private static String address(@Nullable Node node) {
            return node == null ? "" : node.host() + ":" + node.port();
        }
    }

    private static Member member(String group, MemberDescription member) {
        return new Member(
                group,
                member.consumerId(),
                member.groupInstanceId().orElse(null),
                member.clientId(),
                member.host(),
                names(member.assignment()),
                member.memberEpoch().orElse(null),
                member.targetAssignment().map(GroupsAdmin::names).orElse(null));
    }

    private static List<String> names(MemberAssignment assignment) {
        return assignment.topicPartitions().stream()
                .sorted(TopicOffsets.BY_NAME)
                .map(TopicPartition::toString)
                .toList();
    }

    private List<Offset> offsets(String group) {
        Map<TopicPartition, MemberDescription> readers = new HashMap<>();
        for (MemberDescription member : description(group).members()) {
            member.assignment().topicPartitions().forEach(p -> readers.put(p, member));
        }
        Map<TopicPartition, Long> committed = committed(group);
        Set<TopicPartition> partitions = withOtherPartitions(committed.keySet());
        partitions.addAll(readers.keySet());
        Map<TopicPartition, Long> ends = topics.lookUp(partitions, OffsetSpec.latest());
        Map<TopicPartition, Long> starts = topics.lookUp(
                partitions.stream().filter(p -> !committed.containsKey(p)).toList(), OffsetSpec.earliest());
        return partitions.stream()
                .map(p -> offset(group, p, committed.get(p), starts.get(p), ends.get(p), readers.get(p)))
                .toList();
    }

    private static Offset offset(
            String group,
            TopicPartition p,
            @Nullable Long committed,
            @Nullable Long start,
            @Nullable Long end,
            @Nullable MemberDescription reader) {
        Long next = committed == null ? start : committed;
        Long lag = next == null || end == null ? null : Math.max(0, end - next);
        return new Offset(
                group,
                p.topic(),
                p.partition(),
                committed,
                end,
                lag,
                of(reader, MemberDescription::consumerId),
                of(reader, MemberDescription::clientId),
                of(reader, MemberDescription::host),
                null);
    }

    private static @Nullable String of(
            @Nullable MemberDescription reader, Function<MemberDescription, String> attribute) {
        return reader == null ? null : attribute.apply(reader);
    }

    private Map<TopicPartition, Long> committed(String group) {
        Map<TopicPartition, OffsetAndMetadata> found = KafkaFailures.await(
                admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata(),
                "reading offsets of group '" + group + "'",
                bootstrap);
        var committed = new HashMap<TopicPartition, Long>();
        found.forEach((partition, offset) -> {
            if (offset != null) {
                committed.put(partition, offset.offset());
            }
        });
        return committed;
    }
}
