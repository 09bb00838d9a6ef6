package io.splashdam.server.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.server.wire.FetchRequest;
import io.splashdam.server.wire.FetchedPartition;
import io.splashdam.server.wire.RequestedTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/** Tests incremental fetch sessions (KIP-227). */
class FetchSessionsTest {
    private static final short VERSION = 12;
    private static final Owner ALICE = Owner.named("alice");
    private static final RequestedTopic TOPIC = RequestedTopic.named("t");

    private final FetchSessions sessions = new FetchSessions(2, new Random(1), Budget.unlimited());

    @Test
    void clientFetchesWithoutASessionIfTheCacheIsFull() {
        assertThat(open(0).session()).isNotNull();
        assertThat(open(0).session()).isNotNull();
        FetchSessions.SessionLookup third = open(1000);
        assertThat(third.error()).isEqualTo(ErrorCode.NONE);
        assertThat(third.session()).isNull();
        assertThat(sessions.size()).isEqualTo(2);
    }

    @Test
    void oneUserCannotTakeAllSlots() {
        var shared = new FetchSessions(1_000, new Random(1), new Budget("limit", 10_000_000, refusal -> {}));
        FetchRequest opening = request(0, 0, List.of(partition(0, 0)), List.of());
        for (int i = 0; i < 1_000; i++) {
            shared.find(opening, 0, ALICE);
        }
        assertThat(shared.size()).isEqualTo(750);
        assertThat(shared.find(opening, 0, Owner.named("bob")).session()).isNotNull();
    }

    @Test
    void leastRecentlyUsedSessionIsEvicted() {
        FetchSession unused = open(0).session();
        FetchSession used = open(0).session();
        sessions.find(request(used.id(), 1, List.of(), List.of()), FetchSessions.MIN_EVICTION_MS, ALICE);

        assertThat(open(FetchSessions.MIN_EVICTION_MS).session()).isNotNull();
        assertThat(sessions.find(request(unused.id(), 1, List.of(), List.of()), 0, ALICE)
                        .error())
                .isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
        assertThat(sessions.find(request(used.id(), 2, List.of(), List.of()), 0, ALICE)
                        .error())
                .isEqualTo(ErrorCode.NONE);
    }

    @Test
    void sessionWithoutPartitionsIsClosed() {
        FetchSession session = open(0).session();
        List<FetchRequest.ForgottenPartition> all = List.of(new FetchRequest.ForgottenPartition(TOPIC, 0));
        assertThat(sessions.find(request(session.id(), 1, List.of(), all), 0, ALICE)
                        .session())
                .isNull();
        assertThat(sessions.size()).isZero();
    }

    @Test
    void idlePartitionIsSkippedUntilItProgressesOrAllAreRead() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("t", 1, Map.of());
            Partition idle = Broker.of(splashdam)
                    .partitions()
                    .of(Broker.of(splashdam).image().topic("t").id(), 0);
            FetchSession session = open(0).session();
            BooleanSupplier park = () -> session.tryPark(partition(0, 0), idle, IsolationLevel.READ_COMMITTED);
            LongConsumer fetchAt =
                    nowMs -> sessions.find(request(session.id(), session.epoch(), List.of(), List.of()), nowMs, ALICE);
            fetchAt.accept(1);
            assertThat(park.getAsBoolean()).as("before the offsets are sent").isFalse();
            session.updateSent(new FetchedPartition(TOPIC, 0).offsets(0, 0, 0));

            for (Runnable wake : List.<Runnable>of(idle::notifyProgressListeners, () -> fetchAt.accept(500))) {
                assertThat(park.getAsBoolean()).isTrue();
                fetchAt.accept(499);
                assertThat(session.wanted()).isEmpty();
                wake.run();
                assertThat(session.wanted()).hasSize(1);
            }

            assertThat(idle.pollReaders()).isTrue();
            sessions.remove(session.id());
            assertThat(idle.pollReaders()).as("a listener remains").isFalse();
        }
    }

    @Test
    void epochWrapsAroundToOne() {
        assertThat(FetchSession.nextEpoch(Integer.MAX_VALUE)).isEqualTo(1);
        assertThat(FetchSession.nextEpoch(1)).isEqualTo(2);
        assertThat(FetchSession.nextEpoch(FetchSession.FINAL_EPOCH)).isEqualTo(FetchSession.FINAL_EPOCH);
    }

    /**
     * Uses a random seed. To repeat it: {@code mvn -pl log-broker/server -am verify -Dtest=FetchSessionsTest
     * -Dseed=N}.
     */
    @Test
    void sessionContainsAddedPartitionsUntilTheyAreForgotten() {
        long seed = Long.getLong("seed", 1);
        System.out.println("seed " + seed + ", again with: mvn -pl log-broker/server -am verify"
                + " -Dtest=FetchSessionsTest -Dseed=" + seed);
        Random random = new Random(seed);
        FetchSession session = open(0).session();
        Map<Integer, Long> model = new HashMap<>(Map.of(0, 0L));
        for (int epoch = 1; epoch < 2_000; epoch++) {
            List<FetchRequest.FetchPartition> wanted = new ArrayList<>();
            List<FetchRequest.ForgottenPartition> forgotten = new ArrayList<>();
            Set<Integer> touched = new HashSet<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                int partition = 1 + random.nextInt(20);
                if (touched.add(partition) && random.nextBoolean()) {
                    long offset = random.nextInt(1000);
                    wanted.add(partition(partition, offset));
                    model.put(partition, offset);
                } else if (touched.contains(partition) && wanted.stream().noneMatch(p -> p.partition() == partition)) {
                    forgotten.add(new FetchRequest.ForgottenPartition(TOPIC, partition));
                    model.remove(partition);
                }
            }
            FetchSessions.SessionLookup found =
                    sessions.find(request(session.id(), epoch, wanted, forgotten), epoch, ALICE);
            assertThat(found.isIncremental()).isTrue();
            Map<Integer, Long> held = new HashMap<>();
            found.session().wanted().forEach(each -> held.put(each.partition(), each.fetchOffset()));
            assertThat(held).as("epoch %d", epoch).isEqualTo(model);
        }
    }

    private FetchSessions.SessionLookup open(long nowMs) {
        return sessions.find(request(0, 0, List.of(partition(0, 0)), List.of()), nowMs, ALICE);
    }

    private static FetchRequest.FetchPartition partition(int number, long offset) {
        return new FetchRequest.FetchPartition(
                TOPIC, number, -1, offset, -1, -1, 1 << 20, new UUID(0, 0), FetchRequest.HIGH_WATERMARK_UNSUPPORTED);
    }

    private static FetchRequest request(
            int sessionId,
            int epoch,
            List<FetchRequest.FetchPartition> wanted,
            List<FetchRequest.ForgottenPartition> forgotten) {
        return new FetchRequest(
                VERSION, null, -1, -1, 500, 1, 1 << 20, (byte) 0, sessionId, epoch, wanted, forgotten, "");
    }
}
