package io.splashdam.console.groups;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.broker.coordinator.group.GroupDescription;
import io.splashdam.broker.coordinator.group.ListedGroup;
import io.splashdam.broker.coordinator.group.streams.StreamsMember;
import io.splashdam.console.http.Waiting;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Holds the members of a group. */
record Members(List<Member> all) {
    /** @param assignment partitions such as {@code orders-0}, or tasks such as {@code 0_1} */
    record Member(String id, String clientId, String host, List<String> assignment) {
        private static final int MAX_ID_CHARS = 200;

        // Clients choose their ids, and the row of each partition repeats one.
        Member {
            id = shortened(id);
            clientId = shortened(clientId);
        }

        private static String shortened(String id) {
            return id.length() > MAX_ID_CHARS ? id.substring(0, MAX_ID_CHARS) + "…" : id;
        }
    }

    record Query(String group, String type) {}

    /** Asks the coordinator in this broker. */
    static Members of(Broker broker, Query query) {
        GroupAdmin admin = broker.groups().admin();
        List<String> ids = List.of(query.group());
        Stream<Member> members = switch (query.type()) {
            case ListedGroup.CONSUMER ->
                only(admin.describeConsumerGroups(ids)).members().stream()
                        .map(each -> new Member(
                                each.memberId(),
                                each.clientId(),
                                each.clientHost(),
                                partitions(broker.image(), each.assignment())));
            case ListedGroup.STREAMS ->
                only(admin.describeStreamsGroups(ids)).members().stream().map(each -> member(each.member()));
            case ListedGroup.SHARE ->
                Waiting.resultOf(broker.groups().shares().describe(query.group()), "The group coordinator")
                        .members()
                        .stream()
                        .map(each -> new Member(
                                each.memberId(),
                                each.subscription().clientId(),
                                each.subscription().clientHost(),
                                partitions(broker.image(), each.current().assignment())));
            default -> {
                GroupDescription group = only(admin.describeGroups(ids));
                Set<String> taken = new HashSet<>();
                yield group.members().stream()
                        .map(each -> new Member(
                                each.memberId(),
                                each.clientId(),
                                each.clientHost(),
                                group.protocolType().equals("consumer")
                                        ? partitions(broker.image(), ByteBuffer.wrap(each.assignment()), taken)
                                        : List.of()));
            }
        };
        return new Members(members.toList());
    }

    private static <T> T only(CompletionStage<List<T>> descriptions) {
        return Waiting.resultOf(descriptions, "The group coordinator").get(0);
    }

    private static Member member(StreamsMember member) {
        List<String> tasks = member.current().assigned().active().stream()
                .map(task -> task.subtopologyId() + "_" + task.partition())
                .toList();
        return new Member(
                member.memberId(),
                member.metadata().clientId(),
                member.metadata().clientHost(),
                tasks);
    }

    private static List<String> partitions(ClusterImage image, Assignment assignment) {
        return assignment.partitions().keySet().stream()
                .map(image::topic)
                .filter(Objects::nonNull)
                .flatMap(topic -> assignment.of(topic.id()).stream().map(partition -> topic.name() + "-" + partition))
                .toList();
    }

    /**
     * Reads the beginning of a ConsumerProtocolAssignment, which is the same in all versions. A client has written it, so
     * only partitions that exist and are not {@code taken} by another member get any memory.
     */
    static List<String> partitions(ClusterImage image, ByteBuffer assignment, Set<String> taken) {
        List<String> partitions = new ArrayList<>();
        try {
            assignment.getShort();
            for (int topics = assignment.getInt(); topics > 0; topics--) {
                byte[] name = new byte[assignment.getShort() & 0xff];
                assignment.get(name);
                TopicImage topic = image.topic(new String(name, StandardCharsets.UTF_8));
                for (int count = assignment.getInt(); count > 0; count--) {
                    int number = assignment.getInt();
                    if (topic != null
                            && number >= 0
                            && number < topic.partitions()
                            && taken.add(topic.name() + "-" + number)) {
                        partitions.add(topic.name() + "-" + number);
                    }
                }
            }
            return partitions;
        } catch (BufferUnderflowException emptyOrInvalid) {
            return List.of();
        }
    }
}
