package io.splashdam.broker.simulation.cluster;

import static io.splashdam.broker.partition.AppendRule.ACKS_ALL;
import static io.splashdam.broker.simulation.cluster.Machine.Failure.KILL;
import static io.splashdam.broker.simulation.cluster.Machine.Failure.POWER_LOSS;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repairs replica 2 on a disk that has no space for a second copy of its log (docs/internals/design/damage.md). */
class RepairSpaceTest {

    private static final String[] KEYS =
            IntStream.range(0, 120).mapToObj(i -> "key-" + i).toArray(String[]::new);

    private Script script;

    private void create(List<Integer> replicas, String policy, int segmentBytes) {
        script = new Script(
                replicas,
                1,
                Map.of(
                        "cleanup.policy",
                        policy,
                        "delete.retention.ms",
                        "100",
                        "internal.segment.bytes",
                        String.valueOf(segmentBytes)));
        script.cluster.machine(2).capacity.setFreeBytes(DiskCapacity.MARGIN_BYTES + 3_000);
    }

    @Test
    void aReplicaThatHasMissedNoTombstoneKeepsItsLog() throws IOException {
        create(List.of(1, 2, 3), "compact", 200);
        script.commit("deleted");
        delete("deleted");
        script.commit(KEYS);
        script.fail(2, KILL);
        compactRepeatedly();
        script.fail(1, POWER_LOSS);
        script.start(1);
        script.heal();
        assertThat(script.replica(2).log().truncator().count()).isZero();
        assertThat(script.keysOn(2)).contains(KEYS);
    }

    @Test
    void aCopyReplacesTheOldSegmentsOneByOne() throws IOException {
        create(List.of(1, 2), "compact", 200);
        missATombstone();
        script.heal();
        assertThat(script.keysOn(2)).contains(KEYS).doesNotContain("deleted");
    }

    @Test
    void aCopyContinuesAfterAPowerFailureAndAnElection() throws IOException {
        create(List.of(1, 2, 3), "compact", 200);
        missATombstone();
        interruptCopyWithin(40, 100);
        script.elect(3);
        script.heal();
        assertThat(script.replica(2).log().truncator().count()).isZero();
        assertThat(script.keysOn(2)).contains(KEYS).doesNotContain("deleted");
    }

    @Test
    void aCopyStartsAgainIfATombstoneExpiresWhileItIsInterrupted() throws IOException {
        create(List.of(1, 2, 3), "compact", 200);
        missATombstone();
        interruptCopyWithin(40, 100);
        delete(KEYS[0]);
        script.elect(3);
        compactRepeatedly();
        script.heal();
        assertThat(script.keysOn(2)).contains(KEYS[1]).doesNotContain("deleted", KEYS[0]);
    }

    @Test
    void anInterruptedCopyRepeatsATransactionWhoseMarkerMayHaveExpired() throws IOException {
        create(List.of(1, 2, 3), "compact", 200);
        script.commit("first");
        script.writeInTransaction(0, "replaced");
        Stream.of(KEYS).forEach(key -> script.commit("within-" + key));
        script.endTransaction(0, true);
        script.writeInTransaction(1, "last");
        script.endTransaction(1, true);
        missATombstone();
        interruptCopyWithin(3, 120);
        script.commit("replaced");
        script.elect(3);
        compactRepeatedly();
        script.heal();
        assertThat(script.replica(2).lastStableOffset())
                .isEqualTo(script.replica(3).endOffset());
        assertThat(script.replica(2).log().damage().isSound()).isTrue();
    }

    @Test
    void anInterruptedCopyEndsAlthoughTransactionsOverlap() throws IOException {
        create(List.of(1, 2, 3), "compact", 200);
        script.writeInTransaction(7, 0, "first");
        for (int epoch = 0; epoch < 20; epoch++) {
            script.writeInTransaction(8, epoch, "a-" + epoch);
            script.endTransaction(7, epoch, true);
            script.writeInTransaction(7, epoch + 1, "b-" + epoch);
            script.endTransaction(8, epoch, true);
            script.commit(epoch == 15 ? "deleted" : "c-" + epoch);
        }
        script.endTransaction(7, 20, true);
        missATombstone();
        interruptCopyWithin(40, 70);
        script.heal();
        assertThat(script.replica(2).log().truncator().count()).isZero();
        assertThat(script.keysOn(2)).contains(KEYS).contains("b-19").doesNotContain("deleted");
    }

    @Test
    void anInterruptedCopyGoesBackOnceAlthoughTransactionsOverlap() throws IOException {
        create(List.of(1, 2, 3), "compact", 200);
        script.commit("before");
        script.writeInTransaction(7, 0, "first");
        for (int epoch = 0; epoch < 20; epoch++) {
            script.writeInTransaction(8, epoch, "a-" + epoch);
            script.commit("replaced");
            script.endTransaction(7, epoch, true);
            script.writeInTransaction(7, epoch + 1, "b-" + epoch);
            script.commit("replaced");
            script.endTransaction(8, epoch, true);
        }
        script.endTransaction(7, 20, true);
        missATombstone();
        interruptCopyWithin(40, 100);
        Machine machine = script.cluster.machine(2);
        List<String> openedWithLock = new ArrayList<>();
        machine.disk().onOpen(path -> {
            if (path.endsWith(LogFiles.SNAPSHOT)
                    && machine.broker() != null
                    && Thread.holdsLock(machine.broker().directory.checkpointer())) {
                openedWithLock.add(path);
            }
        });
        machine.start();
        script.cluster.await(
                "it has gone back",
                () -> script.replica(2) != null
                        && script.replica(2).log().truncator().count() > 0);
        assertThat(openedWithLock).hasSizeLessThan(3);
        script.heal();
        assertThat(script.replica(2).log().truncator().count()).isOne();
        assertThat(script.keysOn(2)).contains(KEYS).contains("b-19").doesNotContain("deleted");
    }

    /** The invariants are checked after each step. */
    @Test
    void aCopyThatIsInterruptedOftenMissesNoTombstoneAndNoMarker() throws IOException {
        for (int seed = 0; seed < Integer.getInteger("simulation.seeds", 3); seed++) {
            var random = new Random(seed);
            create(List.of(1, 2, 3), "compact", 200);
            missATombstone();
            int epoch = 0;
            for (int round = 0; round < 12; round++) {
                script.cluster.machine(2).start();
                script.cluster.await("it has started", () -> script.replica(2) != null);
                script.cluster.time.runFor(random.nextInt(400));
                script.fail(2, random.nextBoolean() ? KILL : POWER_LOSS);
                script.elect(script.partition.state().leader() == 1 ? 3 : 1);
                script.writeInTransaction(epoch, KEYS[random.nextInt(4)]);
                random.ints(random.nextInt(30), 4, KEYS.length).forEach(i -> script.commit(KEYS[i]));
                script.endTransaction(epoch++, random.nextBoolean());
                if (random.nextInt(3) == 0) {
                    delete(KEYS[random.nextInt(KEYS.length)]);
                }
                script.cluster.time.runFor(random.nextInt(1_500));
            }
            script.heal();
        }
    }

    @Test
    void aLargeSegmentIsDeletedInAdvanceOnlyWhileTwoOtherReplicasAreInSync() throws IOException {
        create(List.of(1, 2, 3), "delete", 100_000);
        script.commit(KEYS);
        script.fail(3, KILL);
        script.awaitIsr(1, 2);
        script.replica(2).log().damage().report(0, "test");
        script.cluster.time.runFor(10_000);
        assertThat(script.asideFilesOn(2)).hasSize(1);
        assertThat(script.replica(2).endOffset()).isBetween(1L, KEYS.length - 1L);
        script.heal();
        assertThat(script.keysOn(2)).containsExactly(KEYS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWaitingCopyContinuesWhenItsFilesAreMovedAwayOrSpaceIsFreed(boolean isMoved) throws IOException {
        create(List.of(1, 2), "delete", 100_000);
        script.commit(KEYS);
        script.replica(2).log().damage().report(0, "test");
        script.cluster.time.runFor(10_000);
        assertThat(script.replica(2).endOffset()).isLessThan(KEYS.length);

        if (isMoved) {
            script.cluster.machine(2).disk().delete(script.asideFilesOn(2).get(0));
        } else {
            script.cluster.machine(2).capacity.setFreeBytes(DiskCapacity.MARGIN_BYTES + 100_000);
        }

        script.awaitIsr(1, 2);
        assertThat(script.keysOn(2)).containsExactly(KEYS);
    }

    private void missATombstone() throws IOException {
        script.commit("deleted");
        script.commit(KEYS);
        script.fail(2, KILL);
        delete("deleted");
        // A new leader epoch keeps no tombstones for a follower that has not fetched in it.
        script.fail(1, KILL);
        script.start(1);
        script.cluster.await(
                "broker 1 is in sync", () -> script.partition.state().isr().contains(1));
        script.elect(1);
        compactRepeatedly();
        assertThat(script.keysOn(1)).doesNotContain("deleted");
    }

    private void interruptCopyWithin(long from, long to) {
        script.cluster.machine(2).start();
        for (int ms = 0; ms < 60_000 && !hasCopied(from); ms++) {
            script.cluster.time.runFor(1);
        }
        assertThat(script.replica(2).endOffset()).isBetween(from, to);
        script.fail(2, POWER_LOSS);
    }

    private boolean hasCopied(long offset) {
        Partition replica = script.replica(2);
        return replica != null && replica.log().damage().isIncomplete() && replica.flushedEnd() >= offset;
    }

    private void delete(String key) {
        script.write(ACKS_ALL, new BatchBuilder(), key, null);
    }

    private void compactRepeatedly() {
        for (int round = 0; round < 5; round++) {
            script.commit("other", "other", "other");
            script.cluster.time.runFor(3_000);
        }
    }
}
