package io.splashdam.broker.simulation.cluster;

import static io.splashdam.broker.simulation.cluster.Machine.Failure.KILL;
import static io.splashdam.broker.simulation.cluster.Machine.Failure.POWER_LOSS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.JournalScan;
import io.splashdam.broker.log.journal.LastHeader;
import io.splashdam.broker.simulation.DiskDamage;
import io.splashdam.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tells histories in which the disk of broker 1 is damaged, and no record is lost (docs/internals/design/damage.md).
 */
class DamageHistoriesTest {
    private static final String[] KEYS = "a b c d e f g h i j".split(" ");

    /** Each segment has two batches of this size. */
    private static final int BATCH_BYTES = 70;

    private static String segment(long baseOffset) {
        return "logs/t-0/" + LogFiles.name(baseOffset) + LogFiles.LOG;
    }

    /** Returns a cluster in which broker 1 has the fault that the test is about to inject. */
    private static Script script(Map<String, String> settings) {
        Script script = new Script(List.of(1, 2, 3), 2, settings);
        script.cluster.machine(1).setDamaged(true);
        return script;
    }

    private static SimulatedDisk disk(Script script) {
        return script.cluster.machine(1).disk();
    }

    private static void failAll(Script script, Machine.Failure failure) {
        List.of(3, 2, 1).forEach(broker -> script.fail(broker, failure));
    }

    private static void assertNothingLost(Script script) throws IOException {
        script.heal();
        for (int broker = 1; broker <= 3; broker++) {
            assertThat(script.keysOn(broker)).containsExactly(KEYS);
        }
    }

    /** The bytes belong to the base offset, the length, the leader epoch and the record. */
    @ParameterizedTest
    @CsvSource({"6, delete", "7, compact", "11, delete", "15, delete", "68, delete"})
    void aDamagedLeaderDoesNotPassItsBatchOn(int position, String policy) throws IOException {
        Script script = script(Map.of("cleanup.policy", policy));
        script.commit("a", "b");
        script.fail(3, KILL);
        script.commit("c", "d", "e", "f", "g", "h", "i", "j");
        disk(script).flip(segment(4), BATCH_BYTES + position, 0x10);

        script.start(3);
        script.cluster.time.runFor(1_000);
        script.fail(1, KILL);

        assertNothingLost(script);
    }

    /** The bytes belong to the magic number, the length, the sequence number, the part and the batch. */
    @ParameterizedTest
    @ValueSource(ints = {0, 7, 43, 60, 150})
    void aNodeWhoseLastJournalEntryIsDamagedDoesNotMakeTheOthersTruncate(int position) throws IOException {
        for (Machine.Failure failure : List.of(KILL, POWER_LOSS)) {
            Script script = script(Map.of());
            script.commit(KEYS);
            failAll(script, failure);
            DiskDamage.Place last = DiskDamage.newestEntry(disk(script));
            disk(script).flip(last.path(), last.position() + position, 1);
            disk(script).lose(LastHeader.PATH);

            script.start(1);

            assertNothingLost(script);
        }
    }

    @Test
    void aLeaderWhoseDiskHangsHandsOverWithoutUsingIt() throws IOException {
        Script script = script(Map.of());
        script.cluster.machine(1).hangDisk(5_000);

        script.awaitLeader(2);
        script.commit(KEYS);

        assertThat(script.cluster.machine(1).process().isDiskHanging()).isTrue();
        assertNothingLost(script);
    }

    @Test
    void batchesAreKeptIfTheirEntryAndItsCopyHaveVanished() throws IOException {
        Script script = script(Map.of());
        script.commit(KEYS);
        failAll(script, KILL);
        DiskDamage.Place last = DiskDamage.newestEntry(disk(script));
        disk(script).lose(LastHeader.PATH);
        for (int i = 0; i < 512; i++) {
            disk(script).flip(last.path(), last.position() + i, 0xff);
        }

        script.start(1);

        assertThat(script.keysOn(1)).containsExactly(KEYS);
    }

    /** A power failure can take a segment whose batches are still in the journal. */
    @Test
    void aNodeWithoutItsCheckpointDoesNotTakeItsFirstSegmentForTheStartOfTheLog() throws IOException {
        Script script = script(Map.of());
        script.commit(KEYS);
        script.fail(1, KILL);

        disk(script).lose("checkpoint");
        disk(script).lose(segment(0));

        assertNothingLost(script);
    }

    @Test
    void anIdentityWithADamagedChecksumLineIsRebuilt() throws IOException {
        Script script = script(Map.of());
        script.commit(KEYS);
        script.fail(1, KILL);
        String text = UTF_8.decode(LogFiles.read(disk(script), "splashdam.properties"))
                .toString();

        disk(script).flip("splashdam.properties", text.indexOf("checksum"), 1);
        disk(script).flip("splashdam.properties", text.indexOf("node.id"), 1);

        assertNothingLost(script);
    }

    /** With a new id, the node would ignore all entries, and would not know that it has lost their records. */
    @Test
    void aRebuiltIdentityKeepsTheJournalIdAlthoughTheFirstEntryIsDamaged() throws IOException {
        Script script = script(Map.of());
        script.commit(KEYS);
        script.fail(1, KILL);
        long journalId = JournalScan.findJournalId(disk(script), 0);

        disk(script).lose("splashdam.properties");
        disk(script).lose(LastHeader.PATH);
        disk(script).flip("journal/00.journal", 0, 1);

        assertThat(JournalScan.findJournalId(disk(script), 0)).isNotZero().isEqualTo(journalId);
        assertNothingLost(script);
    }

    @Test
    void aDamagedBatchInThePageCacheIsNotTakenForATornOne() throws IOException {
        Script script = script(Map.of("durability", "os"));
        script.commit(KEYS);
        failAll(script, KILL);
        disk(script).flip(segment(8), BATCH_BYTES + 68, 1);

        script.start(1);

        assertNothingLost(script);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "logs/t-0/00000000000000000000.log",
                "logs/t-0/00000000000000000004.log",
                "logs/t-0/00000000000000000008.log",
                "logs/t-0",
                "checkpoint",
                "splashdam.properties"
            })
    void aNodeStartsWithoutAFileAndIsRepaired(String path) throws IOException {
        Script script = script(Map.of("cleanup.policy", "compact"));
        script.commit(KEYS);
        script.cluster.time.runFor(1_000);
        failAll(script, KILL);
        disk(script).lose(path);

        script.start(1);

        assertNothingLost(script);
    }
}
