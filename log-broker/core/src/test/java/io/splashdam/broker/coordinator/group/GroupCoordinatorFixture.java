package io.splashdam.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ConsumerGroupConfig;
import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.AppendOutcome;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.CoordinatorRuntime;
import io.splashdam.broker.coordinator.CoordinatorRuntimeConfig;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.LogReplay;
import io.splashdam.broker.coordinator.MemoryShardLog;
import io.splashdam.broker.coordinator.SchemaWriter;
import io.splashdam.broker.coordinator.ShardLog;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.SwapFile;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.group.classic.HeartbeatRequest;
import io.splashdam.broker.coordinator.group.classic.JoinRequest;
import io.splashdam.broker.coordinator.group.classic.JoinResponse;
import io.splashdam.broker.coordinator.group.classic.LeaveRequest;
import io.splashdam.broker.coordinator.group.classic.LeaveRequest.LeavingMember;
import io.splashdam.broker.coordinator.group.classic.LeaveResponse;
import io.splashdam.broker.coordinator.group.classic.MemberProtocol;
import io.splashdam.broker.coordinator.group.classic.SyncRequest;
import io.splashdam.broker.coordinator.group.classic.SyncRequest.MemberAssignment;
import io.splashdam.broker.coordinator.group.classic.SyncResponse;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitRequest.PartitionCommit;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest.OffsetKey;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse.FetchedOffset;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A coordinator with an in-memory log and a clock that the test controls. Everything runs on the test's thread. */
public final class GroupCoordinatorFixture {
    static final int SESSION_TIMEOUT_MS = 10_000;
    static final int REBALANCE_TIMEOUT_MS = 30_000;
    static final UUID TOPIC_ID = new UUID(1, 2);

    final MemoryShardLog log;
    public final GroupCoordinator coordinator;
    final GroupConfig config;
    final int partitions;
    private final List<GroupShard> shards = new ArrayList<>();
    private final List<@Nullable GroupShard> live = new ArrayList<>();
    final ManualPersister persister = new ManualPersister();
    final Budgets budgets;
    long nowMs;
    long wallMs;
    boolean isCommitting = true;
    public ClusterImage image;

    public GroupCoordinatorFixture() {
        this(config(0, Integer.MAX_VALUE), 1, 7);
    }

    /** Creates a coordinator with one shard and these settings for its limits. */
    public GroupCoordinatorFixture(Map<String, String> limits) {
        this(
                config(0, Integer.MAX_VALUE),
                1,
                1,
                new MemoryShardLog(1),
                1_000_000,
                1_000_000,
                1_800_000_000_000L,
                ClusterImage.empty("c", 1),
                limits);
    }

    public GroupCoordinatorFixture(GroupConfig config, int partitions, long seed) {
        this(config, partitions, seed, new MemoryShardLog(partitions), 1_000_000);
    }

    GroupCoordinatorFixture(GroupConfig config, int partitions, long seed, MemoryShardLog log, int maxBatchBytes) {
        this(
                config,
                partitions,
                seed,
                log,
                maxBatchBytes,
                1_000_000,
                1_800_000_000_000L,
                ClusterImage.empty("c", 1),
                Map.of());
    }

    private GroupCoordinatorFixture(
            GroupConfig config,
            int partitions,
            long seed,
            MemoryShardLog log,
            int maxBatchBytes,
            long nowMs,
            long wallMs,
            ClusterImage image,
            Map<String, String> settings) {
        this.nowMs = nowMs;
        this.wallMs = wallMs;
        this.image = image;
        this.config = config;
        this.partitions = partitions;
        this.log = log;
        live.addAll(Collections.nCopies(partitions, null));
        SplittableRandom random = new SplittableRandom(seed);
        budgets = BrokerConfig.of(settings).newBudgets(refusal -> {});
        CoordinatorRuntimeConfig limits = new CoordinatorRuntimeConfig(config.pendingMaxBytes(), maxBatchBytes, 1_000);
        GroupSwap swap = new GroupSwap(budgets, swapFile(), random, GroupListener.NONE);
        coordinator = new GroupCoordinator(
                new CoordinatorRuntime<>(limits, () -> {
                    GroupShard shard = new GroupShard(
                            config,
                            limits.maxDecisionBytes(),
                            random,
                            GroupListener.NONE,
                            () -> this.image,
                            GroupMemory.of(budgets),
                            swap);
                    shards.add(shard);
                    return shard;
                }),
                ShardPartitioner.of(partitions),
                swap,
                config.consumer(),
                persister,
                Owner.NONE);
        for (int partition = 0; partition < partitions; partition++) {
            coordinator.elect(partition, 0, new Watched(log));
        }
        run();
    }

    public static GroupCoordinatorFixture withMembersLimit(long bytes) {
        return new GroupCoordinatorFixture(Map.of("group.coordinator.members.max.bytes", String.valueOf(bytes)));
    }

    public static SwapFile swapFile() {
        return new SwapFile(new SimulatedDisk(new SplittableRandom(1)), 0);
    }

    static GroupSwap noSwap() {
        return new GroupSwap(Budgets.unlimited(), swapFile(), new SplittableRandom(1), GroupListener.NONE);
    }

    static GroupConfig config(int initialRebalanceDelayMs, int maxSize) {
        return new GroupConfig(
                6_000,
                1_800_000,
                maxSize,
                initialRebalanceDelayMs,
                64L << 20,
                4_096,
                7L * 24 * 3_600_000,
                600_000,
                1,
                1 << 20,
                consumerConfig(),
                BrokerConfig.of(Map.of()).group().streams(),
                BrokerConfig.of(Map.of()).group().share());
    }

    static ConsumerGroupConfig consumerConfig() {
        return new ConsumerGroupConfig(
                45_000,
                1,
                60_000,
                5_000,
                1,
                15_000,
                Integer.MAX_VALUE,
                List.of("uniform", "range"),
                "bidirectional",
                0,
                0,
                15_000);
    }

    /** Restarts the broker with the same log. */
    public GroupCoordinatorFixture restarted() {
        return new GroupCoordinatorFixture(config, partitions, nowMs, log, 1_000_000, nowMs, wallMs, image, Map.of());
    }

    // ---- time

    void run() {
        while (coordinator.doWork(new ClockReading(nowMs, wallMs)) > 0 || isCommitting && log.commitAll()) {
            // Repeats until there is nothing to do.
        }
    }

    /** Advances both clocks, and stops at every timer. */
    public void advance(long ms) {
        long end = nowMs + ms;
        while (nowMs < end) {
            long next = Math.min(end, Math.max(nowMs + 1, coordinator.nextDeadlineMs()));
            wallMs += next - nowMs;
            nowMs = next;
            run();
        }
    }

    // ---- requests

    public <R> CompletableFuture<R> send(CompletionStage<R> stage) {
        run();
        return stage.toCompletableFuture();
    }

    public static <R> R answer(CompletableFuture<R> future) {
        assertThat(future).isCompleted();
        return future.join();
    }

    static JoinRequest joinRequest(String groupId, String memberId, @Nullable String instanceId, String... protocols) {
        List<MemberProtocol> list = new ArrayList<>();
        for (String protocol : protocols.length == 0 ? new String[] {"range"} : protocols) {
            list.add(new MemberProtocol(protocol, subscription("topic")));
        }
        return new JoinRequest(
                groupId,
                memberId,
                instanceId,
                "client",
                "/127.0.0.1",
                SESSION_TIMEOUT_MS,
                REBALANCE_TIMEOUT_MS,
                "consumer",
                list,
                true,
                true,
                "");
    }

    CompletableFuture<JoinResponse> join(String groupId, String memberId) {
        return send(coordinator.joinGroup(joinRequest(groupId, memberId, null)));
    }

    /** Sends both JoinGroup requests of a new dynamic member. The second one may have to wait. */
    Joining joinNew(String groupId, String... protocols) {
        JoinResponse first = answer(send(coordinator.joinGroup(joinRequest(groupId, "", null, protocols))));
        assertThat(first.error()).isEqualTo(ErrorCode.MEMBER_ID_REQUIRED);
        return new Joining(
                first.memberId(), send(coordinator.joinGroup(joinRequest(groupId, first.memberId(), null, protocols))));
    }

    CompletableFuture<JoinResponse> joinStatic(String groupId, String instanceId) {
        return send(coordinator.joinGroup(joinRequest(groupId, "", instanceId)));
    }

    record Joining(String memberId, CompletableFuture<JoinResponse> response) {
        JoinResponse joined() {
            JoinResponse joined = answer(response);
            assertThat(joined.error()).isEqualTo(ErrorCode.NONE);
            return joined;
        }
    }

    /**
     * Sends SyncGroup.
     *
     * @param assignments the assignments that the leader sends, as {@code member=text}
     */
    CompletableFuture<SyncResponse> sync(String groupId, JoinResponse joined, String... assignments) {
        List<MemberAssignment> list = new ArrayList<>();
        for (String each : assignments) {
            int at = each.lastIndexOf('=');
            list.add(new MemberAssignment(each.substring(0, at), bytes(each.substring(at + 1))));
        }
        return send(coordinator.syncGroup(
                new SyncRequest(groupId, joined.generation(), joined.memberId(), null, null, null, list)));
    }

    ErrorCode heartbeat(String groupId, JoinResponse joined) {
        return answer(send(
                coordinator.heartbeat(new HeartbeatRequest(groupId, joined.generation(), joined.memberId(), null))));
    }

    LeaveResponse leave(String groupId, String memberId) {
        return answer(send(
                coordinator.leaveGroup(new LeaveRequest(groupId, List.of(new LeavingMember(memberId, null, ""))))));
    }

    ErrorCode commit(String groupId, int generation, String memberId, long offset) {
        return answer(send(coordinator.commitOffsets(commitRequest(groupId, generation, memberId, offset))))
                .errors()
                .get(0);
    }

    static CommitRequest commitRequest(String groupId, int generation, String memberId, long offset) {
        return new CommitRequest(
                groupId,
                generation,
                memberId,
                null,
                -1,
                List.of(new PartitionCommit("topic", TOPIC_ID, 0, offset, 5, "note")));
    }

    FetchedOffset fetch(String groupId) {
        FetchOffsetsResponse response = answer(send(coordinator.fetchOffsets(
                FetchOffsetsRequest.of(groupId, List.of(new OffsetKey("topic", TOPIC_ID, 0))))));
        assertThat(response.error()).isEqualTo(ErrorCode.NONE);
        return response.offsets().get(0);
    }

    GroupDescription describe(String groupId) {
        return answer(send(coordinator.admin().describeGroups(List.of(groupId))))
                .get(0);
    }

    /** Creates a stable group with one member. */
    JoinResponse stableAlone(String groupId) {
        JoinResponse joined = joinNew(groupId).joined();
        assertThat(answer(sync(groupId, joined, joined.memberId() + "=all")).error())
                .isEqualTo(ErrorCode.NONE);
        return joined;
    }

    // ---- bytes

    static byte[] subscription(String... topics) {
        SchemaWriter out = new SchemaWriter().int16(1).int32(topics.length);
        Arrays.stream(topics).forEach(out::string);
        return out.int32(-1).int32(0).toBytes();
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    // ---- internal state

    /** Records which shard is loaded from which partition. */
    private final class Watched implements ShardLog {
        private final ShardLog inner;

        Watched(ShardLog inner) {
            this.inner = inner;
        }

        @Override
        public void append(
                int partition,
                List<CoordinatorRecord> records,
                @Nullable TransactionWrite transaction,
                Consumer<AppendOutcome> whenKnown) {
            inner.append(partition, records, transaction, whenKnown);
        }

        @Override
        public void load(int partition, LogReplay into) throws IOException {
            live.set(partition, shards.getLast());
            inner.load(partition, into);
        }
    }

    GroupShard shard() {
        return shard(0);
    }

    /** Returns the shard that was last loaded for a partition. */
    public GroupShard shard(int partition) {
        return Objects.requireNonNull(live.get(partition));
    }

    /** Returns the state after a replay of the whole log. */
    GroupShard replayed(int partition) {
        GroupShard fresh = new GroupShard(
                config,
                1_000_000,
                new SplittableRandom(1),
                GroupListener.NONE,
                () -> this.image,
                GroupMemory.unlimited(),
                noSwap());
        for (CoordinatorRecord record : log.records(partition)) {
            fresh.replay(record, new ClockReading(nowMs, wallMs));
        }
        return fresh;
    }
}
