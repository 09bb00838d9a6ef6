package io.splashdam.broker;

import static io.splashdam.broker.coordinator.share.DeliveryState.ACKNOWLEDGED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateBatch;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.partition.Partition;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the share coordinator of a single node, with its real log. */
class ShareStateIT {
    private static final String THREAD = "splashdam-share-coordinator";

    private final MemoryDisk disk = new MemoryDisk();
    private final Map<String, String> settings =
            new HashMap<>(Map.of("share.coordinator.state.topic.num.partitions", "1"));
    private Broker broker;
    private SharePersister persister;
    private UUID jobs;

    @AfterEach
    void stop() {
        assertThat(broker.shareCoordinator().unexpectedErrors()).isZero();
        broker.close();
    }

    @Test
    void theFirstRequestCreatesTheTopicAndTheThread() throws IOException {
        start();
        assertThat(stateTopic()).isNull();
        assertThat(broker.supervisor().threadNames()).doesNotContain(THREAD);

        assertThat(join(persister.initialize(key("workers"), 1, 7, Owner.NONE))).isEqualTo(ErrorCode.NONE);

        assertThat(stateTopic().isInternal()).isTrue();
        assertThat(broker.supervisor().threadNames()).contains(THREAD);
    }

    @Test
    void stateAndFencesSurviveARestart() throws IOException {
        start();
        join(persister.initialize(key("workers"), 2, 0, Owner.NONE));
        join(persister.read(key("workers"), 5));
        ShareState change = new ShareState(2, 10, 3, 4, List.of(new StateBatch(12, 14, ACKNOWLEDGED, 1)));
        assertThat(join(persister.write(key("workers"), 5, change))).isEqualTo(ErrorCode.NONE);

        restart();

        assertThat(join(persister.write(key("workers"), 4, change))).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
        assertThat(join(persister.write(key("workers"), 5, startAt(20)))).isEqualTo(ErrorCode.FENCED_STATE_EPOCH);
        assertThat(join(persister.read(key("workers"), 6)).state())
                .isEqualTo(new ShareState(2, 10, ShareState.UNKNOWN, 4, change.batches()));
        assertThat(summary("workers")).isEqualTo(new ShareState(2, 10, 3, 4, List.of()));
    }

    @Test
    void pruningKeepsTheStateOfIdlePartitions() throws IOException {
        settings.put("share.coordinator.state.topic.prune.interval.ms", "1");
        settings.put("share.coordinator.cold.partition.snapshot.interval.ms", "1");
        start();
        join(persister.initialize(key("idle"), 1, 7, Owner.NONE));
        join(persister.initialize(key("deleted"), 1, 8, Owner.NONE));
        join(persister.initialize(key("busy"), 1, 0, Owner.NONE));
        join(persister.delete(key("deleted")));

        for (int offset = 1; offset <= 200; offset++) {
            assertThat(join(persister.write(key("busy"), 0, startAt(offset)))).isEqualTo(ErrorCode.NONE);
        }

        Partition log = broker.partitions().leader(stateTopic().id(), 0);
        await().until(() -> log.startOffset() > 190);
        restart();
        assertThat(summary("idle").startOffset()).isEqualTo(7);
        assertThat(summary("busy").startOffset()).isEqualTo(200);
        assertThat(summary("deleted")).isEqualTo(ShareState.NONE);
    }

    @Test
    void aDeletedTopicLosesItsState() throws IOException {
        start();
        join(persister.initialize(key("workers"), 1, 0, Owner.NONE));
        assertThat(broker.budgets().shareState().used()).isPositive();

        join(broker.topics().delete("jobs"));

        await().until(() -> broker.budgets().shareState().used() == 0);
        assertThat(join(persister.readSummary(key("workers"))).error()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void aGroupAtItsLimitCanStillAdvanceAndLeavesRoomForOthers() throws IOException {
        settings.put("share.coordinator.state.max.bytes", "20000");
        start();
        join(persister.initialize(key("greedy"), 1, 0, Owner.NONE));
        assertThat(join(persister.write(key("greedy"), 0, everyOtherRecord(300))))
                .isEqualTo(ErrorCode.NONE);

        assertThat(join(persister.write(key("greedy"), 0, everyOtherRecord(400))))
                .isEqualTo(ErrorCode.POLICY_VIOLATION);

        assertThat(join(persister.initialize(key("modest"), 1, 0, Owner.NONE))).isEqualTo(ErrorCode.NONE);
        assertThat(join(persister.write(key("greedy"), 0, startAt(1_000)))).isEqualTo(ErrorCode.NONE);
        assertThat(broker.budgets().shareState().used()).isLessThan(1_000);
    }

    @Test
    void aUserGetsOneShareForAllGroupsAlsoAfterPruningAndARestart() throws IOException {
        settings.put("share.coordinator.state.max.bytes", "20000");
        settings.put("share.coordinator.state.topic.prune.interval.ms", "1");
        settings.put("share.coordinator.cold.partition.snapshot.interval.ms", "1");
        start();
        Owner eve = Owner.named("User:eve");
        int groups = 0;
        while (join(persister.initialize(key("group-" + groups), 1, 0, eve)).isNone()) {
            groups++;
        }
        for (int offset = 1; offset <= groups; offset++) {
            join(persister.write(key("group-0"), 0, startAt(offset)));
        }
        await().until(() -> broker.partitions().leader(stateTopic().id(), 0).startOffset() > 0);

        restart();

        assertThat(join(persister.initialize(key("one more"), 1, 0, eve))).isEqualTo(ErrorCode.POLICY_VIOLATION);
        assertThat(join(persister.initialize(key("of bob"), 1, 0, Owner.named("User:bob"))))
                .isEqualTo(ErrorCode.NONE);
    }

    private static ShareState everyOtherRecord(int count) {
        List<StateBatch> batches = IntStream.range(0, count)
                .mapToObj(i -> new StateBatch(2L * i + 1, 2L * i + 1, ACKNOWLEDGED, 1))
                .toList();
        return new ShareState(1, 0, count, 0, batches);
    }

    private static ShareState startAt(long offset) {
        return new ShareState(1, offset, 0, 0, List.of());
    }

    private ShareState summary(String group) {
        SharePersister.Result result = join(persister.readSummary(key(group)));
        assertThat(result.error()).isEqualTo(ErrorCode.NONE);
        return result.state();
    }

    private SharePartitionKey key(String group) {
        return new SharePartitionKey(group, jobs, 0);
    }

    private TopicImage stateTopic() {
        return broker.image().topic(ClusterImage.SHARE_STATE_TOPIC);
    }

    private void start() throws IOException {
        broker =
                Broker.start(BrokerConfig.of(settings), disk, Broker.Threads.OWN, InstantSource.system(), new Random());
        persister = broker.sharePersister();
        join(broker.topics().findOrCreate("jobs"));
        jobs = broker.image().topic("jobs").id();
    }

    private void restart() throws IOException {
        stop();
        start();
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
    }
}
