package io.splashdam.broker.coordinator.group;

import static io.splashdam.broker.coordinator.group.GroupCoordinatorFixture.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.group.streams.EndpointPartitions;
import io.splashdam.broker.coordinator.group.streams.GroupTask;
import io.splashdam.broker.coordinator.group.streams.GroupTopology;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.CopartitionGroup;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.Subtopology;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatRequest;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatResponse;
import io.splashdam.broker.coordinator.group.streams.StreamsStatus;
import io.splashdam.broker.coordinator.group.streams.StreamsStatus.Code;
import io.splashdam.broker.coordinator.group.streams.UserEndpoint;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests what {@link StreamsSimulation} does not cover: limits, expiration, and what differs from Kafka on purpose. */
class StreamsGroupsTest {
    private static final GroupTopology ONE = topology(source("0", "topic"));

    private final GroupCoordinatorFixture world = withTopics(new GroupCoordinatorFixture());

    private static GroupCoordinatorFixture withTopics(GroupCoordinatorFixture fixture) {
        fixture.image = fixture.image
                .withTopic(new TopicImage(GroupCoordinatorFixture.TOPIC_ID, "topic", 2, Map.of(), 0))
                .withTopic(new TopicImage(new UUID(3, 4), "wide", 1_000, Map.of(), 0));
        return fixture;
    }

    @Test
    void onlyAnEmptyGroupAcceptsAnotherTopologyAndKeepsItsOffsets() {
        GroupTopology two = topology(source("0", "topic"), source("1", "wide"));
        int epoch = beat("a", 0, ONE).memberEpoch();
        assertThat(world.commit("g", epoch, "a", 17)).isEqualTo(ErrorCode.NONE);
        assertThat(beat("b", 0, two).error()).isEqualTo(ErrorCode.INVALID_REQUEST);
        beat("a", -1, null);

        assertThat(beat("b", 0, two).tasks().active()).hasSize(1_002);
        assertThat(world.fetch("g").offset()).isEqualTo(17);
        KafkaGroupCoordinator.checkLoads(world.log.records(0));
    }

    @Test
    void emptyGroupsChangeTheirTypeInBothDirectionsAndExpire() {
        var classic = world.stableAlone("g");
        world.commit("g", classic.generation(), classic.memberId(), 17);
        assertThat(beat("a", 0, ONE).error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        world.leave("g", classic.memberId());
        assertThat(beat("a", 0, ONE).error()).isEqualTo(ErrorCode.NONE);
        assertThat(answer(world.join("g", "")).error()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        beat("a", -1, null);
        world.leave("g", world.stableAlone("g").memberId());
        beat("a", 0, ONE);
        assertThat(world.restarted().fetch("g").offset()).isEqualTo(17);
        KafkaGroupCoordinator.checkLoads(world.log.records(0));

        world.advance(world.config.offsetsRetentionMs() + 2 * world.config.offsetsRetentionCheckIntervalMs());

        assertThat(world.shard().store().contents()).isEmpty();
        assertThat(world.budgets.members().used()).isZero();
        KafkaGroupCoordinator.checkLoads(world.log.records(0));
    }

    @Test
    void staticMemberCanRestartAfterAShutdown() {
        send(world, request("a", 0, ONE, "i", false));
        send(world, request("a", -2, null, "i", true));

        StreamsHeartbeatResponse rejoined = send(world, request("b", 0, ONE, "i", false));

        assertThat(rejoined.statuses()).extracting(StreamsStatus::code).doesNotContain(Code.SHUTDOWN_APPLICATION);
        assertThat(rejoined.tasks().active()).hasSize(2);
    }

    @Test
    void invalidTopologiesAreRejectedAndLeaveNothingBehind() {
        var loop = new InternalTopic("loop", 0, (short) 0, Map.of());
        var outOfRange = new CopartitionGroup(List.of((short) 1), List.of(), List.of());
        for (GroupTopology invalid : List.of(
                new GroupTopology(-1, ONE.subtopologies()),
                topology(source("0", "topic"), source("0", "wide")),
                topology(new Subtopology(
                        "0", List.of(), List.of(), List.of(), List.of("loop"), List.of(loop), List.of())),
                topology(new Subtopology(
                        "0", List.of("topic"), List.of(), List.of(), List.of(), List.of(), List.of(outOfRange))),
                copies(101, "wide"),
                copies(2_001, "topic"))) {
            assertThat(beat("a", 0, invalid).error()).isEqualTo(ErrorCode.STREAMS_INVALID_TOPOLOGY);
        }
        assertThat(world.log.records(0)).isEmpty();
        assertThat(world.coordinator.unexpectedErrors()).isZero();
    }

    @Test
    void memberThatExceedsTheMemoryLimitIsRejected() {
        var small = withTopics(GroupCoordinatorFixture.withMembersLimit(10_000));

        assertThat(send(small, request("a", 0, copies(1, "wide"), null, false)).error())
                .isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
        assertThat(small.budgets.members().used()).isZero();
        assertThat(send(small, request("a", 0, ONE, null, false)).error()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void delayedFirstAssignmentMustFitIntoTheMemoryLimit() {
        var small = GroupCoordinatorFixture.withMembersLimit(10_000);
        int epoch = send(small, request("a", 0, copies(1, "wide"), null, false)).memberEpoch();
        withTopics(small);

        assertThat(send(small, request("a", epoch, null, null, false)).error())
                .isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
        assertThat(small.budgets.members().used()).isLessThan(10_000);
    }

    @Test
    void repeatedSourceTopicDoesNotMultiplyThePartitionsOfAnEndpoint() {
        var repeated = new Subtopology(
                "0", Collections.nCopies(3, "topic"), List.of(), List.of(), List.of(), List.of(), List.of());
        GroupTopology topology = topology(source("1", "topic"), repeated);

        var response = send(world, request("a", 0, topology, null, false, new UserEndpoint("host", 1)));

        assertThat(response.endpoints())
                .singleElement()
                .extracting(EndpointPartitions::active)
                .isEqualTo(Map.of("topic", List.of(0, 1)));
    }

    private static GroupTopology copies(int count, String topic) {
        return new GroupTopology(
                0,
                IntStream.range(0, count)
                        .mapToObj(number -> source("s" + number, topic))
                        .toList());
    }

    private static GroupTopology topology(Subtopology... subtopologies) {
        return new GroupTopology(0, List.of(subtopologies));
    }

    private static Subtopology source(String id, String topic) {
        return new Subtopology(id, List.of(topic), List.of(), List.of(), List.of(), List.of(), List.of());
    }

    private StreamsHeartbeatResponse beat(String memberId, int epoch, @Nullable GroupTopology topology) {
        return send(world, request(memberId, epoch, topology, null, false));
    }

    private static StreamsHeartbeatResponse send(GroupCoordinatorFixture fixture, StreamsHeartbeatRequest request) {
        return answer(fixture.send(fixture.coordinator.streamsHeartbeat(request)));
    }

    private static StreamsHeartbeatRequest request(
            String memberId,
            int epoch,
            @Nullable GroupTopology topology,
            @Nullable String instanceId,
            boolean isShutdown) {
        return request(memberId, epoch, topology, instanceId, isShutdown, null);
    }

    private static StreamsHeartbeatRequest request(
            String memberId,
            int epoch,
            @Nullable GroupTopology topology,
            @Nullable String instanceId,
            boolean isShutdown,
            @Nullable UserEndpoint endpoint) {
        SortedSet<GroupTask> none = new TreeSet<>();
        return new StreamsHeartbeatRequest(
                "g",
                memberId,
                epoch,
                0,
                instanceId,
                null,
                10_000,
                topology,
                none,
                none,
                none,
                "process",
                endpoint,
                null,
                null,
                null,
                isShutdown,
                "client",
                "/host");
    }
}
