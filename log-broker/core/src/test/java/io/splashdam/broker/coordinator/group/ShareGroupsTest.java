package io.splashdam.broker.coordinator.group;

import static io.splashdam.broker.coordinator.group.GroupCoordinatorFixture.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.consumer.ConsumerHeartbeatRequest;
import io.splashdam.broker.coordinator.group.share.ShareGroupDescription;
import io.splashdam.broker.coordinator.group.share.ShareHeartbeatRequest;
import io.splashdam.broker.coordinator.group.share.ShareHeartbeatResponse;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests what share groups do around the share coordinator, and beside groups of other types. */
class ShareGroupsTest {
    private static final String GROUP = "workers";
    private static final UUID JOBS = new UUID(7, 1);
    private static final SharePartitionKey FIRST = new SharePartitionKey(GROUP, JOBS, 0);
    private static final SharePartitionKey SECOND = new SharePartitionKey(GROUP, JOBS, 1);

    private GroupCoordinatorFixture world = withJobs(new GroupCoordinatorFixture());

    private static GroupCoordinatorFixture withJobs(GroupCoordinatorFixture fixture) {
        fixture.image = fixture.image.withTopic(new TopicImage(JOBS, "jobs", 2, Map.of(), 0));
        return fixture;
    }

    @Test
    void memberSendsHeartbeatsOftenUntilItsPartitionsAreInitialized() {
        ShareHeartbeatResponse joined = heartbeat(0);
        world.advance(400);
        ShareHeartbeatResponse waiting = heartbeat(joined.memberEpoch());
        finish();
        ShareHeartbeatResponse assigned = heartbeat(waiting.memberEpoch());

        assertThat(joined.assignment()).isEqualTo(Assignment.EMPTY);
        assertThat(assigned.assignment().of(JOBS)).containsExactly(0, 1);
        assertThat(List.of(joined, waiting, assigned))
                .extracting(ShareHeartbeatResponse::heartbeatIntervalMs)
                .containsExactly(10, 100, 5_000);
    }

    @Test
    void failedInitializationIsRepeatedWithAHigherStateEpoch() {
        int epoch = heartbeat(0).memberEpoch();
        finish(SECOND);
        ShareHeartbeatResponse partly = heartbeat(epoch);
        assertThat(partly.assignment().of(JOBS)).containsExactly(0);
        assertThat(world.persister.calls).isEmpty();

        world.advance(ShareGroups.INITIALIZE_BACKOFF_MS);
        epoch = heartbeat(partly.memberEpoch()).memberEpoch();
        finish();

        assertThat(heartbeat(epoch).assignment().of(JOBS)).containsExactly(0, 1);
        assertThat(stateEpoch(SECOND)).isGreaterThan(stateEpoch(FIRST));
    }

    @Test
    void nextCoordinatorRepeatsAnInterruptedInitialization() {
        int epoch = heartbeat(0).memberEpoch();
        int interrupted = world.persister.calls.get(0).state().stateEpoch();

        world = world.restarted();
        epoch = heartbeat(epoch).memberEpoch();
        finish();

        assertThat(heartbeat(epoch).assignment().count()).isEqualTo(2);
        assertThat(stateEpoch(FIRST)).isGreaterThan(interrupted);
    }

    @Test
    void resetRequiresAnEmptyGroupAndKeepsMembersOutWhileItRuns() {
        heartbeat(0);
        finish();
        int before = stateEpoch(FIRST);
        assertThat(answer(reset()).error()).isEqualTo(ErrorCode.NON_EMPTY_GROUP);
        heartbeat(-1);

        var reset = reset();
        assertThat(heartbeat(0).error()).isEqualTo(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(answer(reset()).error()).isEqualTo(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        finish();

        assertThat(answer(reset).firstError()).isEqualTo(ErrorCode.NONE);
        assertThat(world.persister.states.get(FIRST).startOffset()).isEqualTo(42);
        assertThat(stateEpoch(FIRST)).isGreaterThan(before);
    }

    @Test
    void failedResetDoesNotEraseTheProgress() {
        createEmptyGroup();

        var reset = reset();
        finish(FIRST);

        assertThat(answer(reset).firstError()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(heartbeat(0).assignment().count()).isEqualTo(2);
        assertThat(world.persister.calls).isEmpty();
    }

    @Test
    void groupIsDeletedOnlyAfterAllItsState() {
        createEmptyGroup();

        assertThat(delete(SECOND)).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(describe().error()).isEqualTo(ErrorCode.NONE);
        assertThat(delete()).isEqualTo(ErrorCode.NONE);

        assertThat(world.persister.states).isEmpty();
        assertThat(describe().error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(world.budgets.members().used()).isZero();
    }

    @Test
    void deletedOffsetsAreInitializedAgainForTheNextMember() {
        createEmptyGroup();

        var deleted = world.send(world.coordinator.shares().deleteOffsets(GROUP, Set.of(JOBS)));
        finish();

        assertThat(answer(deleted).partitions()).containsOnlyKeys(FIRST, SECOND);
        assertThat(world.persister.states).isEmpty();
        assertThat(heartbeat(0).assignment()).isEqualTo(Assignment.EMPTY);
        assertThat(world.persister.calls).hasSize(2);
    }

    @Test
    void emptyGroupNeitherExpiresNorLeavesTheHeap() {
        createEmptyGroup();

        world.advance(2 * world.config.offsetsRetentionMs());

        assertThat(describe().sharePartitions()).containsExactly(FIRST, SECOND);
        assertThat(world.shard().store().isIdle(GROUP)).isFalse();
    }

    @Test
    void emptyGroupRefusesOtherProtocolsAndOffsets() {
        createEmptyGroup();

        assertThat(answer(world.join(GROUP, "")).error()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(world.commit(GROUP, -1, "", 1)).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        var commit = GroupCoordinatorFixture.commitRequest(GROUP, -1, "", 1);
        assertThat(answer(world.send(world.coordinator.commitOffsetsInTransaction(commit, 1, (short) 0, () -> true)))
                        .errors())
                .containsExactly(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(answer(world.send(world.coordinator.deleteOffsets(GROUP, List.of())))
                        .error())
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        var consumer = new ConsumerHeartbeatRequest(
                GROUP,
                "c",
                0,
                null,
                null,
                1_000,
                List.of("jobs"),
                null,
                null,
                Assignment.EMPTY,
                "client",
                "/host",
                topic -> true);
        assertThat(answer(world.send(world.coordinator.consumerHeartbeat(consumer, true)))
                        .error())
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Test
    void groupWithCommittedOffsetsCannotBecomeAShareGroup() {
        world.commit(GROUP, -1, "", 1);

        assertThat(heartbeat(0).error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(answer(reset()).error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Test
    void membersCountForTheLimitOfMemory() {
        world = withJobs(GroupCoordinatorFixture.withMembersLimit(64 << 10));

        List<ErrorCode> errors = IntStream.range(0, 150)
                .mapToObj(number -> heartbeat("m" + number, 0).error())
                .toList();

        assertThat(errors).startsWith(ErrorCode.NONE).endsWith(ErrorCode.GROUP_MAX_SIZE_REACHED);
        assertThat(world.budgets.members().used()).isLessThanOrEqualTo(64 << 10);
    }

    private void createEmptyGroup() {
        heartbeat(0);
        finish();
        heartbeat(-1);
    }

    private ShareHeartbeatResponse heartbeat(int epoch) {
        return heartbeat("member", epoch);
    }

    private ShareHeartbeatResponse heartbeat(String memberId, int epoch) {
        var request = new ShareHeartbeatRequest(
                GROUP, memberId, epoch, null, epoch == 0 ? List.of("jobs") : null, "client", "/host");
        return answer(world.send(world.coordinator.shares().heartbeat(request)));
    }

    private CompletableFuture<ShareGroupRequests.Changed> reset() {
        return world.send(world.coordinator.shares().alterOffsets(GROUP, Map.of(FIRST, 42L)));
    }

    private ErrorCode delete(SharePartitionKey... failing) {
        var deleted = world.send(world.coordinator.admin().deleteGroups(List.of(GROUP)));
        finish(failing);
        return answer(deleted).get(0);
    }

    private ShareGroupDescription describe() {
        return answer(world.send(world.coordinator.shares().describe(GROUP)));
    }

    private void finish(SharePartitionKey... failing) {
        world.persister.finish(List.of(failing)::contains);
        world.run();
    }

    private int stateEpoch(SharePartitionKey key) {
        return world.persister.states.get(key).stateEpoch();
    }
}
