package io.splashdam.broker.simulation.cluster;

import static io.splashdam.broker.partition.AppendRule.ACKS_ALL;
import static io.splashdam.broker.simulation.cluster.Machine.Failure.KILL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.segment.SoundBatches;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Lets leader 1 compact its log while replica 2 is away, and then damages a record that only these two have. */
class LastCopyTest {
    private final Script script =
            new Script(List.of(1, 2), 1, Map.of("cleanup.policy", "compact", "delete.retention.ms", "100"));

    @Test
    void theFollowerKeepsItsRecordsAndIsNotElectedWithoutThem() throws IOException {
        script.commit("precious");
        script.fail(2, KILL);
        script.write(ACKS_ALL, new BatchBuilder(), "deleted", null);
        compactAndDamage();
        script.start(2);
        assertStopsWithout("other");

        script.fail(1, KILL);
        script.controller.electUncleanLeader(script.partition.id);
        script.cluster.time.runFor(1_000);

        assertThat(script.partition.state().leader()).isNegative();
    }

    @Test
    void aRepairDoesNotBringADeletedKeyBack() throws IOException {
        script.commit("deleted", "precious", "sound");
        failDamaged();
        script.write(ACKS_ALL, new BatchBuilder(), "deleted", null);
        compactAndDamage();
        script.start(2);

        assertStopsWithout("deleted");
    }

    @Test
    void aRepairDoesNotBringAnAbortedRecordBack() throws IOException {
        script.writeInTransaction(0, "aborted");
        script.commit("precious", "sound");
        failDamaged();
        script.endTransaction(0, false);
        script.writeInTransaction(1, "committed");
        script.endTransaction(1, true);
        compactAndDamage();
        script.start(2);

        assertStopsWithout("aborted");
    }

    private void failDamaged() throws IOException {
        script.replica(2).log().damage().report(0, "test");
        script.replica(2).log().damage().store();
        script.fail(2, KILL);
    }

    private void compactAndDamage() throws IOException {
        // A new leader epoch keeps no tombstones for a follower that has not fetched in it.
        script.fail(1, KILL);
        script.start(1);
        script.awaitLeader(1);
        for (int round = 0; round < 5; round++) {
            script.commit("other", "other", "other");
            script.cluster.time.runFor(3_000);
        }
        assertThat(script.keysOn(1)).doesNotContain("deleted", "aborted");
        script.cluster.machine(1).setDamaged(true);
        script.damageFirstBatch(1, 0);
    }

    /** A restart neither ends the stop nor adds files. */
    private void assertStopsWithout(String key) throws IOException {
        script.cluster.time.runFor(5_000);
        List<String> files = script.asideFilesOn(2);
        script.fail(2, KILL);
        script.start(2);
        script.cluster.time.runFor(3_000);

        assertThat(script.keysOn(2)).doesNotContain(key);
        assertThat(keysIn(files)).contains("precious");
        assertThat(script.asideFilesOn(2)).isEqualTo(files);
        assertThat(script.partition.state().isr()).containsExactly(1);
    }

    private List<String> keysIn(List<String> files) throws IOException {
        List<String> keys = new ArrayList<>();
        try (var batches = new SoundBatches(script.cluster.machine(2).disk(), files, -1)) {
            for (BatchView batch = batches.next(0); batch != null; batch = batches.next(batch.nextOffset())) {
                Batches.records(batch)
                        .forEach(each -> keys.add(UTF_8.decode(each.key()).toString()));
            }
        }
        return keys;
    }
}
