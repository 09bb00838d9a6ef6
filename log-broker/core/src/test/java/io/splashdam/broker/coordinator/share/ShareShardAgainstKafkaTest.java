package io.splashdam.broker.coordinator.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ShareCoordinatorConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.coordinator.share.SharePersister.Result;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.coordinator.share.PersisterStateBatchCombiner;
import org.apache.kafka.server.share.persister.PersisterStateBatch;
import org.junit.jupiter.api.Test;

/** Compares the share coordinator with Kafka's classes on random input: results, records, and the combined batches. */
class ShareShardAgainstKafkaTest {
    private static final TopicImage TOPIC = new TopicImage(new UUID(-5, 77), "jobs", 2, Map.of(), 0);
    private static final ClusterImage IMAGE = ClusterImage.empty("cluster", 1).withTopic(TOPIC);
    private static final Map<String, String> SETTINGS =
            Map.of("share.coordinator.snapshot.update.records.per.snapshot", "5");
    private static final ShareCoordinatorConfig CONFIG =
            BrokerConfig.of(SETTINGS).shareCoordinator();
    private static final ClockReading NOW = new ClockReading(0, KafkaShareShard.WALL_MS);
    private static final List<String> GROUPS = List.of("workers", "größe:2");
    private static final int STEPS = 200;

    @Test
    void batchesAreCombinedAsInKafka() {
        forSeeds(20_000, random -> {
            List<StateBatch> stored = batches(random, 0, 8);
            List<StateBatch> changes = batches(random, 0, 8);
            long startOffset = random.nextInt(20) - 1;

            List<StateBatch> combined = StateBatches.combine(stored, changes, startOffset);

            var kafka = new PersisterStateBatchCombiner(toKafka(stored), toKafka(changes), startOffset);
            assertThat(toKafka(combined)).isEqualTo(kafka.combineStateBatches());
        });
    }

    @Test
    void resultsAndRecordsAreThoseOfKafka() {
        Set<ErrorCode> errors = new TreeSet<>();
        forSeeds(100, random -> {
            OurShard ours = new OurShard();
            KafkaShareShard kafka = new KafkaShareShard(SETTINGS, IMAGE);
            for (int step = 0; step < STEPS; step++) {
                StateRequest request = request(random, step);
                Result result = ours.handle(request);
                assertThat(result).as("%s", request).isEqualTo(kafka.handle(request));
                errors.add(result.error());
            }
            assertThat(ours.log).isEqualTo(kafka.log);
        });
        assertThat(errors)
                .containsExactlyInAnyOrder(
                        ErrorCode.NONE,
                        ErrorCode.INVALID_REQUEST,
                        ErrorCode.FENCED_LEADER_EPOCH,
                        ErrorCode.FENCED_STATE_EPOCH,
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void bothLoadTheSameStateFromAPrunedLog() {
        forSeeds(100, random -> {
            OurShard writer = new OurShard();
            IntStream.range(0, STEPS).forEach(step -> writer.handle(request(random, step)));
            int logStart = random.nextInt(writer.log.size() + 1);
            writer.apply(writer.shard.onTime(NOW));

            OurShard ours = new OurShard();
            KafkaShareShard kafka = new KafkaShareShard(SETTINGS, IMAGE);
            for (CoordinatorRecord record : writer.log.subList(logStart, writer.log.size())) {
                ours.shard.replay(record, NOW);
                kafka.replay(record);
            }

            for (StateRequest request : readsOfAllKeys()) {
                assertThat(writer.handle(request))
                        .isEqualTo(ours.handle(request))
                        .isEqualTo(kafka.handle(request));
            }
        });
    }

    @Test
    void aRepeatedOrLateWriteChangesNothing() {
        forSeeds(5_000, random -> {
            ShareState stored = ShareState.NONE.with(change(random, 0, 0));
            ShareState first = change(random, 0, 0);
            ShareState second = change(random, 0, 0);

            assertThat(stored.with(first).with(second).with(first))
                    .isEqualTo(stored.with(first).with(second))
                    .isEqualTo(stored.with(second).with(first));
        });
    }

    @Test
    void kafkaIgnoresTheExhaustedCount() {
        SharePartitionKey key = new SharePartitionKey("workers", TOPIC.id(), 0);
        OurShard ours = new OurShard();
        ours.handle(new StateRequest.Initialize(key, 1, 0, Owner.NONE));
        ours.handle(new StateRequest.Write(key, 0, new ShareState(1, 9, 0, 3, List.of())));
        KafkaShareShard kafka = new KafkaShareShard(SETTINGS, IMAGE);

        ours.log.forEach(kafka::replay);

        assertThat(kafka.handle(new StateRequest.ReadSummary(key)).state())
                .isEqualTo(new ShareState(1, 9, 0, 0, List.of()));
    }

    @Test
    void keysHaveKafkasText() {
        forSeeds(100, random -> {
            var key = new SharePartitionKey("a:b", new UUID(random.nextLong(), random.nextLong()), random.nextInt(99));
            assertThat(key.coordinatorKey())
                    .isEqualTo(org.apache.kafka.server.share.SharePartitionKey.asCoordinatorKey(
                            key.groupId(), KafkaShareShard.uuid(key.topicId()), key.partition()));
        });
    }

    private static List<StateRequest> readsOfAllKeys() {
        return GROUPS.stream()
                .flatMap(group -> Stream.of(0, 1).map(number -> new SharePartitionKey(group, TOPIC.id(), number)))
                .flatMap(key ->
                        Stream.<StateRequest>of(new StateRequest.ReadSummary(key), new StateRequest.Read(key, STEPS)))
                .toList();
    }

    /** The epochs and offsets grow with the step, so that some requests are outdated and most are not. */
    private static StateRequest request(Random random, int step) {
        int partition = random.nextInt(30) == 0 ? 2 : random.nextInt(2);
        SharePartitionKey key = new SharePartitionKey(GROUPS.get(random.nextInt(2)), TOPIC.id(), partition);
        int leaderEpoch = step / 20 + random.nextInt(2);
        int stateEpoch = step / 30 + random.nextInt(2);
        int kind = random.nextInt(40);
        if (kind < 3) {
            return new StateRequest.Initialize(
                    key, stateEpoch, random.nextBoolean() ? ShareState.UNKNOWN : step, Owner.NONE);
        }
        if (kind < 4) {
            return new StateRequest.Delete(key);
        }
        if (kind < 8) {
            return new StateRequest.ReadSummary(key);
        }
        return kind < 14
                ? new StateRequest.Read(key, leaderEpoch)
                : new StateRequest.Write(key, leaderEpoch, change(random, stateEpoch, step / 4));
    }

    private static ShareState change(Random random, int stateEpoch, long base) {
        long startOffset = random.nextInt(5) == 0 ? ShareState.UNKNOWN : base + random.nextInt(4);
        return new ShareState(stateEpoch, startOffset, random.nextInt(10) - 1, 0, batches(random, base, 4));
    }

    private static List<StateBatch> batches(Random random, long base, int maxCount) {
        List<StateBatch> batches = new ArrayList<>();
        for (int i = random.nextInt(maxCount + 1); i > 0; i--) {
            long first = base + random.nextInt(40);
            DeliveryState state = DeliveryState.values()[random.nextInt(DeliveryState.values().length)];
            batches.add(new StateBatch(first, first + random.nextInt(12), state, 1 + random.nextInt(3)));
        }
        return batches;
    }

    private static List<PersisterStateBatch> toKafka(List<StateBatch> batches) {
        return batches.stream()
                .map(each -> new PersisterStateBatch(
                        each.firstOffset(), each.lastOffset(), each.state().code(), (short) each.deliveryCount()))
                .toList();
    }

    private static void forSeeds(int count, Consumer<Random> test) {
        Long given = Long.getLong("seed");
        for (long seed : given == null ? LongStream.rangeClosed(1, count).toArray() : new long[] {given}) {
            try {
                test.accept(new Random(seed));
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(
                        "Repeat with: mvn -pl log-broker/core -am verify -Dtest=ShareShardAgainstKafkaTest -Dseed="
                                + seed,
                        e);
            }
        }
    }

    private static final class OurShard {
        final ShareShard shard = new ShareShard(CONFIG, () -> IMAGE, Budget.unlimited());
        final List<CoordinatorRecord> log = new ArrayList<>();

        Result handle(StateRequest request) {
            Decision decision = shard.handle(request, new PendingRequest<>(0, Result::of), NOW);
            apply(decision);
            return (Result) decision.completions().get(0).response();
        }

        void apply(Decision decision) {
            decision.records().forEach(record -> shard.replay(record, NOW));
            log.addAll(decision.records());
        }
    }
}
