package io.splashdam.broker.coordinator.group;

import static io.splashdam.broker.cluster.ErrorCode.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.DefaultHeap;
import io.splashdam.broker.coordinator.SwapFile;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitRequest.PartitionCommit;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest.OffsetKey;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.log.disk.DiskSpace;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.process.Soak;
import io.splashdam.broker.simulation.SimulatedDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Idle groups leave the heap, on a broker with a fiftieth of the default heap, where about 300 fit
 * (docs/internals/design/limits.md).
 */
class GroupSwapTest {
    private static final Owner ALICE = Owner.named("User:alice");
    private static final Owner EVE = Owner.named("User:eve");
    private static final long HOUR_MS = 3_600_000;
    private static final long RETENTION_MS = 7 * 24 * HOUR_MS;
    private static final long KEPT_BYTES = 32 << 20;

    private final ChurningNode node = new ChurningNode(DefaultHeap.dividedBy(50));
    private final SimulatedDisk disk = new SimulatedDisk(new Random(1));
    private long usableBytes = Long.MAX_VALUE;

    GroupSwapTest() throws Exception {}

    /** A group every 50 seconds is the same load as one a second for the default heap. */
    @Test
    void throwawayGroupsAreNeverRefusedAndKeepTheirOffsetsForTheWholeRetention() throws Exception {
        int week = (int) (RETENTION_MS / 50_000);
        for (int i = 0; i < week + 3_000; i++) {
            node.nowMs += 50_000;
            throwAway("run-" + i, i % 2 == 0);
            assertThat(i < week || node.hasOffset("run-" + (i - week + 1))).isTrue();
            if (i == week - 1_000) {
                node.restart();
            }
        }

        assertThat(node.budgets.offsets().refusals() + node.budgets.members().refusals())
                .isZero();
        assertThat(node.stored().groupsWithOffsets()).hasSizeBetween(week, week + 100);
        assertThat(node.list()).hasSameSizeAs(node.stored().groupsWithOffsets());
    }

    private void throwAway(String groupId, boolean isClassic) {
        if (isClassic) {
            node.joinAndLeaveClassic(ALICE, groupId);
        } else {
            node.heartbeat(ALICE, groupId, 0);
            node.heartbeat(ALICE, groupId, -1);
        }
        assertThat(node.commitOffset(ALICE, groupId)).isEqualTo(NONE);
    }

    private void throwAway(int count) {
        IntStream.range(0, count).forEach(i -> throwAway("run-" + i, i % 2 == 0));
    }

    @Test
    void limitOfOffsetsAlsoLimitsTheLog() {
        int admitted = 0;
        while (admitted < 100 && commitPartitions(admitted + "x".repeat(8_000), 450)) {
            admitted++;
        }

        assertThat(node.groups.admin().swappedGroups()).isPositive();
        assertThat(admitted * 8_000L * 450)
                .isLessThan(128 * node.budgets.offsets().limit());
    }

    @Test
    void groupsWithTwentyPartitionsFitForTheWholeRetention() {
        for (int i = 0; i < RETENTION_MS / 50_000; i++) {
            assertThat(commitPartitions("console-consumer-" + new UUID(0, i), 20))
                    .isTrue();
        }
    }

    private boolean commitPartitions(String groupId, int partitions) {
        List<PartitionCommit> commits = IntStream.range(0, partitions)
                .mapToObj(partition -> new PartitionCommit("orders", new UUID(1, 1), partition, 7, 1, ""))
                .toList();
        // One batch has no room for many long keys.
        for (int from = 0; from < partitions; from += 50) {
            var request = new CommitRequest(
                    groupId, -1, "", null, -1, commits.subList(from, Math.min(from + 50, partitions)));
            if (node.answer(node.groups.onBehalfOf(ALICE).commitOffsets(request))
                            .errors()
                            .get(0)
                    != NONE) {
                return false;
            }
        }
        return true;
    }

    @Test
    void swappedGroupsExpireWithoutBeingNamed() throws Exception {
        throwAway(2_000);

        node.pass(RETENTION_MS - 1);
        assertThat(node.stored().groupsWithOffsets()).hasSize(2_000);
        node.pass(HOUR_MS);
        IntStream.range(0, 100).forEach(step -> node.pass(10));

        assertThat(node.stored().contents()).isEmpty();
        assertThat(node.budgets.total().used()).isZero();
    }

    @Test
    void groupsOfOthersAndThoseThatWereUsedForLongerStayOnTheHeap() throws Exception {
        node.commitOffset(ALICE, "run-billing");
        node.pass(HOUR_MS);
        node.commitOffset(ALICE, "run-billing");
        node.commitOffset(EVE, "run-eve");

        throwAway(2_000);
        node.restart();

        assertThat(node.answer(node.groups.admin().listGroupsOnHeap()).groups())
                .extracting(ListedGroup::groupId)
                .contains("run-billing", "run-eve")
                .hasSizeLessThan(300);
    }

    @Test
    void loadNeedsNoMoreHeapThanTheLimit() throws Exception {
        throwAway(3_000);
        List<Long> used = new ArrayList<>();
        node.onImageRead = () -> used.add(node.budgets.offsets().used());

        node.restartWithWholeLogs();

        assertThat(used)
                .hasSizeGreaterThanOrEqualTo(4)
                .allMatch(bytes -> bytes < node.budgets.offsets().limit() * 5 / 8);
        assertThat(node.list()).hasSize(3_000).allMatch(group -> group.owner().equals(ALICE));
    }

    @Test
    void listingHasEachGroupOnceWhileGroupsAreSwapped() {
        throwAway(10_000);
        List<String> listed = new ArrayList<>();
        List<Integer> pageSizes = new ArrayList<>();

        node.answer(node.groups.admin().listGroups(Set.of("empty"), Set.of(), page -> {
            page.forEach(group -> listed.add(group.groupId()));
            pageSizes.add(page.size());
            for (int i = 0; i < 1_000; i++) {
                var _ = node.groups.fetchOffsets(FetchOffsetsRequest.of("run-" + (i * 7 + pageSizes.size()), null));
            }
            return NONE;
        }));

        assertThat(pageSizes).hasSizeGreaterThan(1);
        assertThat(Set.copyOf(listed)).hasSize(10_000).hasSameSizeAs(listed);
    }

    @Test
    void withoutDiskSpaceNewGroupsAreRefusedAndNoneIsLost() throws Exception {
        restartWithSpace(0);

        int admitted = 0;
        while (admitted < 1_000 && node.commitOffset(ALICE, "run-" + admitted) == NONE) {
            admitted++;
        }
        node.restart();

        assertThat(node.list()).hasSize(admitted).hasSizeLessThan(1_000);
        assertThat(node.hasOffset("run-0")).isTrue();
    }

    @Test
    void loadWaitsForDiskSpaceInsteadOfExhaustingTheHeap() throws Exception {
        throwAway(2_000);

        restartWithSpace(0);
        assertThat(node.groups.isLoaded()).isFalse();
        usableBytes = Long.MAX_VALUE;
        node.pass(60_000);

        assertThat(node.list()).hasSize(2_000);
    }

    @Test
    void loadWithoutDiskSpaceMayExceedTheLimit() throws Exception {
        throwAway(700);

        restartWithSpace(0);

        assertThat(node.budgets.offsets().used())
                .isGreaterThan(node.budgets.offsets().limit());
        assertThat(node.list()).hasSize(700);
    }

    @Test
    void loadUsesTheSpaceThatRecordsLeave() throws Exception {
        throwAway(2_000);

        restartWithSpace(KEPT_BYTES);

        assertThat(node.list()).hasSize(2_000);
    }

    @Test
    void reloadKeepsItsDiskSpace() throws Exception {
        restartWithSpace(Long.MAX_VALUE);
        throwAway(2_000);
        usableBytes = 0;

        node.reloadGroups();

        assertThat(node.list()).hasSize(2_000);
    }

    @Test
    void allGroupsCanBeReadOnAFullDisk() throws Exception {
        restartWithSpace(Long.MAX_VALUE);
        // These fill the blocks that the file has been granted almost completely.
        throwAway(4_000);
        usableBytes = 0;

        for (int i = 0; i < 4_000; i++) {
            assertThat(node.hasOffset("run-" + i)).isTrue();
            assertThat(node.budgets.offsets().used())
                    .isLessThan(node.budgets.offsets().limit());
        }
    }

    @Test
    void groupsStaySwappedWhileNoOthersCanLeaveTheHeap() throws Exception {
        IntStream.range(0, 1_050).forEach(i -> commitPartitions("run-" + i, 20));
        // The file gets its first megabyte, which holds 750 groups. The others exceed the limit.
        disk.onOpen(path -> usableBytes = 0);
        restartWithSpace(Long.MAX_VALUE);
        long used = node.budgets.offsets().used();

        List<ErrorCode> errors = IntStream.range(0, 1_050)
                .mapToObj(i -> node.answer(node.groups.fetchOffsets(FetchOffsetsRequest.of("run-" + i, null)))
                        .error())
                .toList();

        assertThat(Set.copyOf(errors)).containsOnly(NONE, ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(node.budgets.offsets().used()).isEqualTo(used);
        usableBytes = Long.MAX_VALUE;
        node.pass(1_000);
        assertThat(node.hasOffset("run-" + errors.indexOf(ErrorCode.COORDINATOR_NOT_AVAILABLE)))
                .isTrue();
    }

    @Test
    void brokerInMemoryRefusesGroupsInsteadOfSwappingThem() throws Exception {
        node.swapFile = new SwapFile(new MemoryDisk(), 0);
        node.restart();

        IntStream.range(0, 1_000).forEach(i -> node.commitOffset(ALICE, "run-" + i));

        assertThat(node.groups.admin().swappedGroups()).isZero();
        assertThat(node.budgets.offsets().refusals()).isPositive();
    }

    private void restartWithSpace(long bytes) throws Exception {
        usableBytes = bytes;
        disk.reportSpace(() -> new DiskSpace(Long.MAX_VALUE, usableBytes));
        node.swapFile = new SwapFile(disk, KEPT_BYTES);
        node.restart();
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Soak.size(30, 1));
    }

    /** The same requests go to a node that has room for all groups. Responses and logs must be equal. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("scaled")
    void clientsCannotTellWhetherGroupsAreSwapped(long seed) throws Exception {
        ChurningNode roomy = new ChurningNode(DefaultHeap.dividedBy(1));
        Random random = new Random(seed);
        int swapped = 0;
        for (int step = 0; step < 6_000; step++) {
            Function<ChurningNode, Object> request = randomRequest(random, step);
            assertThat(request.apply(node)).as("step %d", step).isEqualTo(request.apply(roomy));
            swapped = Math.max(swapped, node.groups.admin().swappedGroups());
            if (step % 2_000 == 1_000) {
                node.restartWithWholeLogs();
                roomy.restartWithWholeLogs();
            }
        }

        // The offsets of deleted topics remain in the log until their group is swapped in.
        node.list().forEach(group -> node.hasOffset(group.groupId()));
        settle(node);
        settle(roomy);
        assertThat(node.stored().contents()).isEqualTo(roomy.stored().contents());
        assertThat(node.list()).containsExactlyInAnyOrderElementsOf(roomy.list());
        assertThat(swapped).isGreaterThan(200);
    }

    private static Function<ChurningNode, Object> randomRequest(Random random, int step) {
        int number = random.nextInt(1_000);
        String groupId = "g" + number;
        List<String> ids = List.of(groupId);
        String topic = "t" + random.nextInt(2);
        int partition = random.nextInt(3);
        boolean isHeads = random.nextBoolean();
        int kind = random.nextInt(1_000);
        if (kind < 1) {
            return each -> deleteTopic(each, "t1");
        } else if (kind < 10) {
            return each -> {
                each.pass(6 * HOUR_MS);
                return settle(each);
            };
        } else if (kind < 150) {
            return each -> {
                if (isHeads) {
                    each.joinAndLeaveClassic(ALICE, groupId);
                } else {
                    each.heartbeat(ALICE, groupId, 0);
                    each.heartbeat(ALICE, groupId, -1);
                }
                return commit(each, groupId, "t0", partition, step);
            };
        } else if (kind < 600) {
            return each -> {
                commit(each, groupId, "t0", 0, step);
                return commit(each, groupId, topic, partition, step);
            };
        } else if (kind < 650) {
            return each -> {
                var request = commitRequest(each, groupId, "t0", partition, step);
                each.answer(
                        each.groups.onBehalfOf(ALICE).commitOffsetsInTransaction(request, step, (short) 0, () -> true));
                var marker = new TransactionWrite.EndMarker(step, (short) 0, isHeads, 0, false);
                return each.answer(each.groups.endTransaction(each.groups.partitionFor(groupId), marker));
            };
        } else if (kind < 680) {
            return each -> each.answer(each.groups.admin().deleteGroups(ids));
        } else if (kind < 700) {
            return each ->
                    each.answer(each.groups.deleteOffsets(groupId, List.of(new OffsetKey("t1", null, partition))));
        } else if (kind < 750) {
            return each -> each.answer(each.groups.admin().describeGroups(ids));
        } else if (kind < 800) {
            return each -> each.answer(each.groups.admin().describeConsumerGroups(ids));
        }
        return each -> each.answer(each.groups.fetchOffsets(FetchOffsetsRequest.of(groupId, null)));
    }

    /** Lets a check for expired offsets finish. */
    private static Object settle(ChurningNode node) {
        node.pass(HOUR_MS);
        IntStream.range(0, 30).forEach(step -> node.pass(10));
        return NONE;
    }

    private static Object deleteTopic(ChurningNode node, String name) {
        TopicImage topic = node.image.topic(name);
        node.image = topic == null ? node.image : node.image.withoutTopic(topic.id());
        return node.answer(node.groups.admin().onTopicDeleted(name));
    }

    private static Object commit(ChurningNode node, String groupId, String topic, int partition, int step) {
        var request = commitRequest(node, groupId, topic, partition, step);
        return node.answer(node.groups.onBehalfOf(ALICE).commitOffsets(request));
    }

    private static CommitRequest commitRequest(
            ChurningNode node, String groupId, String topic, int partition, int step) {
        if (node.image.topic(topic) == null) {
            node.image = node.image.withTopic(new TopicImage(new UUID(topic.hashCode(), step), topic, 3, Map.of(), 0));
        }
        var commit = new PartitionCommit(topic, node.image.topic(topic).id(), partition, step, 1, "ä" + step);
        return new CommitRequest(groupId, -1, "", null, -1, List.of(commit));
    }
}
