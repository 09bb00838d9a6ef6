package io.splashdam.broker.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.log.LogDamage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tells histories in which replicas step aside or are copied again (docs/internals/design/damage.md). */
class RepairTest {
    private static final String[] KEYS = "a b c d e f g h".split(" ");

    private static Script written(List<Integer> replicas, int minIsr, Map<String, String> settings) {
        Script script = new Script(replicas, minIsr, settings);
        script.commit(KEYS);
        return script;
    }

    private static LogDamage damageOf(Script script, int broker) {
        return script.replica(broker).log().damage();
    }

    private static void assertHeals(Script script) throws IOException {
        script.heal();
        for (int broker : script.partition.state().replicas()) {
            assertThat(script.keysOn(broker)).containsExactly(KEYS);
            assertThat(script.asideFilesOn(broker)).isEmpty();
        }
    }

    @Test
    void damagedLeaderHandsOverAndCopiesItsRecordsAgain() throws IOException {
        for (String policy : List.of("delete", "compact")) {
            Script script = written(List.of(1, 2, 3), 2, Map.of("cleanup.policy", policy));
            damageOf(script, 1).report(5, "test");
            script.awaitLeader(2);
            assertHeals(script);
        }
    }

    @Test
    void replicasWithDamageAtDifferentOffsetsRepairEachOther() throws IOException {
        for (String policy : List.of("delete", "compact")) {
            Script script = written(List.of(1, 2), 2, Map.of("cleanup.policy", policy));
            script.damageFirstBatch(1, 1);
            script.damageFirstBatch(2, 2);
            damageOf(script, 1)
                    .report(script.replica(1).log().segments().all()[1].baseOffset(), "test");
            script.cluster.await(
                    "broker 2 finds its damage", () -> !damageOf(script, 2).isSound());
            assertHeals(script);
        }
    }

    /** The numbers are bytes of a batch: its records, its base offset, its length, and a field within its checksum. */
    @ParameterizedTest
    @CsvSource({"69, 69", "7, 69", "69, 11", "11, 11", "30, 30"})
    void replicasWithDamageInDifferentBatchesOfOneSegmentRepairEachOther(int firstByte, int secondByte)
            throws IOException {
        for (int[] batches : new int[][] {{2, 5}, {4, 3}, {3, 4}, {7, 0}}) {
            Script script = written(List.of(1, 2), 2, Map.of("internal.segment.bytes", "100000"));
            script.elect(2);
            script.commit("later");
            script.elect(1);
            script.damage(1, batches[0], firstByte);
            script.damage(2, batches[1], secondByte);
            damageOf(script, 1).report(batches[0], "test");
            script.cluster.await(
                    "broker 2 finds its damage", () -> !damageOf(script, 2).isSound());
            script.heal();
            assertThat(script.keysOn(1)).startsWith(KEYS).isEqualTo(script.keysOn(2));
        }
    }

    @Test
    void compactedReplicasWithDamageAfterGapsRepairEachOther() throws IOException {
        Script script =
                new Script(List.of(1, 2), 2, Map.of("cleanup.policy", "compact", "internal.segment.bytes", "1000"));
        Stream.of(KEYS).forEach(key -> script.commit(key, key, key));
        script.cluster.time.runFor(3_000);
        script.damage(1, 11, 69);
        script.damage(2, 5, 69);
        damageOf(script, 1).report(5, "test");
        script.cluster.await(
                "broker 2 finds its damage", () -> !damageOf(script, 2).isSound());
        script.heal();
        assertThat(script.keysOn(1)).contains(KEYS);
        assertThat(script.keysOn(2)).contains(KEYS);
    }

    /** A leader that is closed in any other way than by an image would remain a coordinator. */
    @Test
    void logIsNotCutBeforeItsLeaderHasResigned() throws IOException {
        Script script = written(List.of(1, 2), 2, Map.of());
        script.cluster.machine(1).setMetadataLag(2_000);
        damageOf(script, 1).report(5, "test");
        script.awaitLeader(2);
        ClusterImage image = script.cluster.history.image();
        script.cluster
                .machine(1)
                .broker()
                .replication
                .onImageBeforeLock(ClusterImage.ofCluster(
                        image.clusterId(),
                        1,
                        image.membership(),
                        image.topics(),
                        Map.of(),
                        Map.of(),
                        image.features()));
        script.cluster.time.runFor(600);

        assertThat(script.replica(1).isLeader()).isTrue();
        assertHeals(script);
    }

    @Test
    void damageInDeletedSegmentsIsForgottenForGood() {
        Script script = written(List.of(1), 1, Map.of());
        damageOf(script, 1).report(0, "test");
        script.cluster.time.runFor(1_000);
        script.deleteRecordsBelow(4);
        damageOf(script, 1).forgetBelow(4);
        script.cluster.time.runFor(1_000);

        script.fail(1, Machine.Failure.KILL);
        script.start(1);

        assertThat(damageOf(script, 1).isSound()).isTrue();
    }

    @Test
    void hinderedLeaderStaysUntilAnotherReplicaCanTakeOver() throws IOException {
        Script script = written(List.of(1, 2), 1, Map.of());
        script.fail(2, Machine.Failure.KILL);
        script.awaitIsr(1);
        Runnable end = script.cluster.machine(1).broker().replication.stepAside(false);
        script.cluster.time.runFor(2_000);
        assertThat(script.partition.state().leaderEpoch()).isZero();

        script.start(2);
        script.awaitLeader(2);
        script.cluster.time.runFor(2_000);
        assertThat(script.partition.state().isr()).containsExactly(2);
        end.run();
        assertHeals(script);
    }

    @Test
    void replicasThatStepAsideTogetherKeepALeader() throws IOException {
        for (int minIsr = 1; minIsr <= 2; minIsr++) {
            Script script = written(List.of(1, 2), minIsr, Map.of());
            Runnable first = script.cluster.machine(1).broker().replication.stepAside(false);
            Runnable second = script.cluster.machine(2).broker().replication.stepAside(false);
            script.cluster.time.runFor(3_000);
            script.awaitLeader(script.partition.state().leader());
            first.run();
            second.run();
            assertHeals(script);
        }
    }

    @Test
    void incompleteReplicaIsNotElectedAfterARestart() throws IOException {
        Script script = written(List.of(1, 2), 2, Map.of());
        script.isolate(1);
        damageOf(script, 1).report(5, "test");
        script.cluster.await("the log is cut", damageOf(script, 1)::isIncomplete);
        script.fail(2, Machine.Failure.KILL);
        script.fail(1, Machine.Failure.POWER_LOSS);
        script.start(1);
        script.cluster.time.runFor(2_000);

        assertThat(script.partition.state().leader()).isNegative();
        assertThat(script.asideFilesOn(1)).isNotEmpty();
        assertHeals(script);
    }

    @Test
    void repairContinuesAfterACrashAtAnyStep() throws IOException {
        for (int operations = 0; operations < 70; operations += 3) {
            Script script = written(List.of(1, 2), 2, Map.of());
            Machine machine = script.cluster.machine(1);
            script.isolate(1);
            damageOf(script, 1).report(operations % 2 == 0 ? 0 : 5, "test");
            machine.crashAfter(operations, () -> {
                script.fail(1, Machine.Failure.POWER_LOSS);
                machine.start();
            });
            script.cluster.time.runFor(1_500);
            machine.disk().crashAfter(Long.MAX_VALUE / 2);
            script.start(1);

            assertThat(script.replica(1).endOffset() == KEYS.length
                            || !script.asideFilesOn(1).isEmpty())
                    .isTrue();
            assertHeals(script);
        }
    }
}
