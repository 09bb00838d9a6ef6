package io.splashdam.kraft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.kraft.concurrent.Components;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.LeaderChangeMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.MetadataLogConfig;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Damages the files that Kafka's log has written. Its epochs are 1, 3 and 6, and the second has only one batch. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows runs no cluster.")
class MetadataFilesTest {
    private static final String SEGMENT = "00000000000000000000.log";
    private static final OffsetAndEpoch END = new OffsetAndEpoch(6, 6);
    private static final ElectionState VOTE =
            ElectionState.withVotedCandidate(7, ReplicaKey.of(2, new Uuid(2, 2)), Set.of());

    private final Components components = new Components();
    private final List<String> stops = new ArrayList<>();
    private FileDisk disk;
    private MetadataFiles files;
    private RaftLog log;

    @BeforeEach
    void writeLog(@TempDir Path root) throws IOException {
        disk = new FileDisk(root);
        new MetadataFiles(disk).create(VoterState.first(new Uuid(1, 1), VoterState.EMPTY, null), directory -> {});
        open();
        files.votes(stops::add).writeElectionState(VOTE, KRaftVersion.KRAFT_VERSION_1);
        elect(1);
        append(1);
        append(1);
        elect(3);
        elect(6);
        append(6);
        log.flush(false);
    }

    @AfterEach
    void close() throws IOException {
        components.close();
        disk.close();
    }

    @Test
    void everyFlippedBitAndEveryCutOfASegmentIsDamage() throws Throwable {
        components.close();
        forEachFault(SEGMENT, 8, () -> assertThat(checked().damage()).isNotNull());
        assertThat(checked().damage()).isNull();
    }

    @Test
    void damagedLogIsLeftAsItIs() throws IOException {
        components.close();
        byte[] damaged = flipped(Files.readAllBytes(file(SEGMENT)), 8 * 200);
        overwrite(file(SEGMENT), damaged);
        files.recover();
        assertThat(files.damage()).contains(SEGMENT + " at position");
        assertThat(files.end()).isEqualTo(END);
        assertThat(file(SEGMENT)).hasBinaryContent(damaged);
    }

    @Test
    void tornWriteAfterTheAcknowledgedEndIsRemoved() throws IOException {
        long forcedBytes = Files.size(file(SEGMENT));
        append(6);
        components.close();
        byte[] bytes = Files.readAllBytes(file(SEGMENT));
        overwrite(file(SEGMENT), flipped(bytes, 8 * bytes.length - 1));
        open();
        assertThat(file(SEGMENT)).hasSize(forcedBytes);
    }

    @Test
    void batchThatWasNotForcedIsAcknowledgedAtTheNextStart() throws IOException {
        append(6);
        open();
        assertThat(files.state().end()).isEqualTo(new OffsetAndEpoch(7, 6));
    }

    @Test
    void batchOfAnEpochThatTheVoterHasForgottenIsDamage() throws IOException {
        elect(8);
        assertThat(checked().damage()).isNotNull();
    }

    @Test
    void truncationIsNoDamage() throws IOException {
        log.truncateTo(4);
        assertThat(checked().damage()).isNull();
        assertThat(checked().end()).isEqualTo(new OffsetAndEpoch(4, 3));
    }

    @Test
    void oneCopyOfTheVoteIsEnough() throws Throwable {
        components.close();
        byte[] sound = Files.readAllBytes(file(VoterStateFile.NAME));
        for (int at = 0; at < 200; at++) {
            for (int copy = 0; copy < 2; copy++) {
                overwrite(file(VoterStateFile.NAME), flipped(sound, 8 * (copy * Disk.BLOCK_BYTES + at) + at % 8));
                assertThat(checked().state().election()).isEqualTo(VOTE);
            }
        }
        files.recover();
        assertThat(new VoterStateFile(disk, MetadataFiles.LOG).read()).isTrue();
        Files.delete(file(VoterStateFile.NAME));
        assertThat(checked().damage()).isNotNull();
    }

    @Test
    void filesWithoutAChecksumAreWrittenAgain() throws Throwable {
        components.close();
        for (String name : List.of(LogScan.EPOCHS, "partition.metadata")) {
            byte[] sound = Files.readAllBytes(file(name));
            forEachFault(name, 1, () -> {
                files.recover();
                // If the list contradicts the only batch of an epoch, either may be wrong.
                assertThat(files.damage() != null || Arrays.equals(Files.readAllBytes(file(name)), sound))
                        .isTrue();
            });
        }
        for (String ending : List.of(LogFiles.INDEX, LogFiles.TIME_INDEX)) {
            Files.writeString(file(LogFiles.name(0) + ending), "not the content of an index");
        }
        open();
        assertThat(log.read(4, Isolation.UNCOMMITTED, 1)
                        .records
                        .batchIterator()
                        .next()
                        .baseOffset())
                .isEqualTo(4);
    }

    @Test
    void snapshotIsOnlyNeededIfTheLogLacksItsRecords() throws Throwable {
        String name = snapshot(new OffsetAndEpoch(3, 1));
        components.close();
        Files.writeString(file(name), "damaged");
        open();
        assertThat(file(name)).doesNotExist();

        name = snapshot(new OffsetAndEpoch(4, 7));
        assertThat(log.truncateToLatestSnapshot()).isTrue();
        components.close();
        assertThat(checked().damage()).isNull();
        forEachFault(name, 1, () -> assertThat(checked().damage()).isNotNull());
    }

    @Test
    void damageIsNotServedToOtherNodes() throws Throwable {
        byte[] sound = Files.readAllBytes(file(SEGMENT));
        for (int bit = 0; bit < 8 * sound.length; bit += bit / 8 % 71 < 17 ? 1 : 7) {
            overwrite(file(SEGMENT), flipped(sound, bit));
            stops.clear();
            assertThatThrownBy(this::readAll).as("bit %d", bit).hasMessageContaining("start the node again");
            assertThat(stops).hasSize(1);
        }
        overwrite(file(SEGMENT), sound);
        readAll();

        var id = new OffsetAndEpoch(3, 1);
        Files.writeString(file(snapshot(id)), "damaged");
        assertThatThrownBy(() -> log.readSnapshot(id)).hasMessageContaining("is damaged");
    }

    @Test
    void epochOfARebuiltQuorumIsNeverAdopted() throws IOException {
        var rebuilt = ElectionState.withUnknownLeader(5 + Rebuild.GAP, Set.of());
        assertThatThrownBy(() -> files.votes(stops::add).writeElectionState(rebuilt, KRaftVersion.KRAFT_VERSION_1))
                .hasMessageContaining("has been rebuilt");
        assertThat(checked().isSuperseded()).isTrue();
        assertThat(checked().state().election()).isEqualTo(VOTE);
    }

    @Test
    void interruptedReplacementIsCompleted() throws IOException {
        components.close();
        MetadataFiles.write(disk, "quorum/next", VoterState.first(new Uuid(3, 3), VoterState.EMPTY, null), each -> {});
        disk.rename(MetadataFiles.LOG, MetadataFiles.REPLACED);
        assertThat(checked().state().voterId()).isEqualTo(new Uuid(3, 3));
        assertThat(disk.list(MetadataFiles.REPLACED)).contains(SEGMENT);
    }

    private void readAll() {
        for (long offset = 0; offset < END.offset(); ) {
            for (var batch :
                    log.read(offset, Isolation.UNCOMMITTED, 200).records.batches()) {
                offset = batch.nextOffset();
            }
        }
    }

    /** Flips so many bits of each byte, cuts the file at each byte, and deletes it. */
    private void forEachFault(String name, int bitsPerByte, ThrowingCallable check) throws Throwable {
        byte[] sound = Files.readAllBytes(file(name));
        for (int at = 0; at < sound.length; at++) {
            for (int bit = at; bit < at + bitsPerByte; bit++) {
                overwrite(file(name), flipped(sound, 8 * at + bit % 8));
                check.call();
            }
            overwrite(file(name), Arrays.copyOf(sound, at));
            check.call();
        }
        Files.delete(file(name));
        check.call();
        overwrite(file(name), sound);
    }

    /** Does not empty the file first, because ext4 would then force it. */
    private static void overwrite(Path path, byte[] bytes) throws IOException {
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            file.write(bytes);
            file.setLength(bytes.length);
        }
    }

    private static byte[] flipped(byte[] bytes, int bit) {
        byte[] copy = bytes.clone();
        copy[bit / 8] ^= (byte) (1 << bit % 8);
        return copy;
    }

    private MetadataFiles checked() throws IOException {
        var again = new MetadataFiles(disk);
        again.check();
        return again;
    }

    private Path file(String name) {
        return files.path().resolve(name);
    }

    private void open() throws IOException {
        components.close();
        files = new MetadataFiles(disk);
        files.recover();
        assertThat(files.damage()).isNull();
        var scheduler = new KafkaScheduler(1);
        scheduler.startup();
        components.onClose(scheduler::shutdown);
        var settings = new MetadataLogConfig(new AbstractConfig(MetadataLogConfig.CONFIG_DEF, Map.of(), false));
        RaftLog opened = KafkaRaftLog.createLog(
                Topic.CLUSTER_METADATA_TOPIC_PARTITION,
                Uuid.METADATA_TOPIC_ID,
                files.path().toFile(),
                Time.SYSTEM,
                scheduler,
                settings,
                1);
        log = components.add(files.checked(opened, stops::add));
    }

    private void elect(int epoch) {
        long offset = log.endOffset().offset();
        var change = new LeaderChangeMessage().setLeaderId(1);
        log.appendAsFollower(
                MemoryRecords.withLeaderChangeMessage(offset, 0, epoch, ByteBuffer.allocate(256), change), epoch);
    }

    private void append(int epoch) {
        long offset = log.endOffset().offset();
        log.appendAsFollower(
                MemoryRecords.withRecords(offset, Compression.NONE, epoch, new SimpleRecord(new byte[3])), epoch);
    }

    /** Returns the name of the file. */
    private String snapshot(OffsetAndEpoch id) {
        try (var writer = new RecordsSnapshotWriter.Builder()
                .setRawSnapshotWriter(log.createNewSnapshotUnchecked(id).orElseThrow())
                .build(MetadataRecordSerde.INSTANCE)) {
            writer.freeze();
        }
        return Snapshots.snapshotPath(files.path(), id).getFileName().toString();
    }
}
