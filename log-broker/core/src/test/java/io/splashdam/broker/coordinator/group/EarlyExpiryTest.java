package io.splashdam.broker.coordinator.group;

import static io.splashdam.broker.cluster.ErrorCode.NONE;
import static io.splashdam.broker.coordinator.group.ChurningNode.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.DefaultHeap;
import io.splashdam.broker.coordinator.transaction.ProducerIdResponse;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.process.Soak;
import io.splashdam.broker.producer.SequenceCheck;
import io.splashdam.broker.record.BatchView;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Programs leave transactional ids and producers behind, on a broker with a fifth of the default heap
 * (docs/internals/design/limits.md).
 *
 * <p>The option is {@code -Dchurn.days}.
 */
class EarlyExpiryTest {
    private static final Owner ALICE = Owner.named("User:alice");
    private static final Owner EVE = Owner.named("User:eve");
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;

    private ChurningNode node = new ChurningNode(DefaultHeap.dividedBy(5));
    private final Random random = new Random(1);
    private int checkpoint;
    private int groups;

    EarlyExpiryTest() throws Exception {}

    @Test
    void jobOutlivesTheLimitAndItsCommitsCanBeRepeated() throws Exception {
        ProducerIdResponse savepoint = node.transact(ALICE, "job1-0-0");
        ProducerIdResponse lastOfStoppedJob = null;
        for (int i = 1; i <= 600; i++) {
            node.nowMs++;
            lastOfStoppedJob = node.transact(ALICE, "job1-0-" + i);
        }
        ProducerIdResponse open = node.begin(ALICE, "job2-0-0");
        ProducerIdResponse zombie = node.init(ALICE, "payments");
        node.init(ALICE, "payments");

        for (int i = 1; i <= 5_000; i++) {
            node.nowMs++;
            node.transact(ALICE, "job2-0-" + i);
            if (i == 2_500) {
                node.restart();
            }
        }

        assertThat(node.commit("job2-0-0", open)).isEqualTo(NONE);
        assertThat(node.commit("job1-0-600", lastOfStoppedJob)).isEqualTo(NONE);
        assertThat(node.add("payments", zombie)).isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(node.commit("job1-0-0", savepoint))
                .as("the larger series expires first")
                .isEqualTo(NONE);
        ProducerIdResponse any = new ProducerIdResponse(NONE, 700, (short) 0, false);
        assertThat(node.add("job2-0-1", any)).isEqualTo(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        assertThat(node.commit("job2-0-1", any)).isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(node.commit("other-1", any)).isEqualTo(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
    }

    @Test
    void commitOfEveryIdThatHasExpiredEarlyIsFencedWhateverItsSeries() {
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            node.nowMs++;
            ids.add(new UUID(random.nextLong(), random.nextLong()) + "-sink");
            node.transact(ALICE, ids.get(i));
        }

        ProducerIdResponse any = new ProducerIdResponse(NONE, 700, (short) 0, false);
        for (String id : ids.subList(0, 100)) {
            assertThat(node.commit(id, any)).isEqualTo(ErrorCode.PRODUCER_FENCED);
        }
        assertThat(node.commit("1-unrelated", any)).isEqualTo(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
    }

    @Test
    void stateThatIsNotAbandonedIsRefusedAndTakesNothingFromASmallUser() {
        ProducerIdResponse first = node.transact(ALICE, "job-0-0");
        for (int i = 1; i < 100; i++) {
            node.nowMs++;
            node.transact(ALICE, "job-0-" + i);
        }

        int admitted = 0;
        while (node.init(EVE, "x".repeat(1_000 + admitted)).error() == NONE) {
            admitted++;
        }
        for (int i = 100; i < 160; i++) {
            node.transact(ALICE, "job-0-" + i);
        }

        assertThat(node.budgets.transactions().refusals()).isOne();
        assertThat(node.commit("job-0-0", first)).isEqualTo(NONE);
    }

    @Test
    void idempotentProducersAreNeverForgottenEarly() {
        BatchView ofAlice = batch(node.newProducerId(), false, node.wallMs());
        BatchView open = batch(node.newProducerId(), true, node.wallMs());
        BatchView backfill = batch(node.newProducerId(), false, node.wallMs() - 12 * HOUR_MS);
        node.produce(ALICE, 0, ofAlice);
        node.produce(EVE, 0, open);
        node.produce(EVE, 0, backfill);
        node.pass(0);
        while (node.produce(EVE, 0, batch(node.newProducerId(), false, node.wallMs()))) {
            // Fills the share.
        }

        for (int hour = 0; hour < 11; hour++) {
            node.pass(HOUR_MS);
        }

        assertThat(node.partitions[0].check(backfill)).isInstanceOf(SequenceCheck.Duplicate.class);
        assertThat(node.partitions[0].check(ofAlice)).isInstanceOf(SequenceCheck.Duplicate.class);
        assertThat(node.partitions[0].hasOpenTransaction(open.producerId())).isTrue();
    }

    @Test
    void partitionKeepsOneMarkerSoThatRecoveryLooksForAbortedTransactions() {
        writeTransaction(1, node.newProducerId());
        writeTransaction(1, node.newProducerId());
        while (node.produce(ALICE, 0, batch(node.newProducerId(), false, node.wallMs()))) {
            // Fills the share.
        }

        for (int i = 0; i < 3; i++) {
            node.pass(5 * MINUTE_MS);
        }

        assertThat(node.partitions[1].producerCount()).isOne();
    }

    /**
     * One user has a job with four subtasks and a checkpoint every 10 s, and a new producer and group every second. The
     * test has a tenth of that load and of the heap, because its logs are in memory.
     */
    @Test
    @Tag("soak")
    void defaultHeapSufficesBeyondAllExpirationTimes() throws Exception {
        node = new ChurningNode(DefaultHeap.dividedBy(10));
        for (int day = 0; day < Integer.getInteger("churn.days", Soak.size(8)); day++) {
            assertThat(node.commitOffset(ALICE, "once-" + day)).isEqualTo(NONE);
            assertThat(day < 6 || node.hasOffset("once-" + (day - 6))).isTrue();
            // The group is stopped from Friday to Monday.
            assertThat(day == 0 || node.hasOffset("billing")).isTrue();
            if (day % 7 < 5) {
                assertThat(node.commitOffset(ALICE, "billing")).isEqualTo(NONE);
            }
            for (int minutes = 0; minutes < 24 * 60; minutes += 5) {
                churnForFiveMinutes();
            }
            node.restart();
            System.out.printf(
                    "day %d: %d swapped groups, %d of %d bytes%n",
                    day,
                    node.groups.admin().swappedGroups(),
                    node.budgets.total().used(),
                    node.budgets.total().limit());
        }
    }

    private void churnForFiveMinutes() {
        BatchView first = batch(node.newProducerId(), false, node.wallMs());
        node.produce(ALICE, 0, first);
        for (int step = 0; step < 30; step++) {
            node.nowMs += 10_000;
            throwAwayAGroup();
            BatchView batch = batch(node.newProducerId(), false, node.wallMs());
            assertThat(node.produce(ALICE, step % 4, batch)).isTrue();
            for (int subtask = 0; subtask < 4 && step % 10 == 0; subtask++) {
                ProducerIdResponse producer = node.transact(ALICE, "job-" + subtask + "-" + checkpoint);
                for (int partition = 0; partition < 4; partition++) {
                    writeTransaction(partition, producer.producerId());
                }
            }
            checkpoint += step % 10 == 0 ? 1 : 0;
        }
        node.pass(0);
        assertThat(node.partitions[0].check(first)).isInstanceOf(SequenceCheck.Duplicate.class);
    }

    private void writeTransaction(int partition, long producerId) {
        assertThat(node.produce(ALICE, partition, batch(producerId, true, node.wallMs())))
                .isTrue();
        node.appendMarker(partition, producerId);
    }

    private void throwAwayAGroup() {
        String groupId = "anonymous." + new UUID(random.nextLong(), random.nextLong());
        if (groups++ % 2 == 0) {
            node.joinAndLeaveClassic(ALICE, groupId);
        } else {
            node.heartbeat(ALICE, groupId, 0);
            node.heartbeat(ALICE, groupId, -1);
        }
        assertThat(node.commitOffset(ALICE, groupId)).isEqualTo(NONE);
    }
}
