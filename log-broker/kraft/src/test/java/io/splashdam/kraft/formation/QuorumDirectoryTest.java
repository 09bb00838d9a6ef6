package io.splashdam.kraft.formation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.record.CheckedText;
import io.splashdam.kraft.storage.MetadataFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows runs no cluster.")
class QuorumDirectoryTest {
    private static final NodeIdentity MEMBER = FormationTest.member(1, "a");
    private static final LogDirectoryConfig LOGS = new LogDirectoryConfig(1, 4 << 20);
    private static final String SEGMENT = "quorum/__cluster_metadata-0/00000000000000000000.log";

    @TempDir
    Path root;

    private FileDisk disk;

    @BeforeEach
    void storeMember() throws Exception {
        disk = new FileDisk(root);
        try (var directory = new QuorumDirectory(disk, 1)) {
            directory.store(MEMBER);
        }
    }

    @AfterEach
    void closeDisk() throws IOException {
        disk.close();
    }

    @Test
    void directoryBelongsToOneNode() throws Exception {
        assertThat(load(1)).isEqualTo(MEMBER);
        assertThatThrownBy(() -> load(2)).hasMessageContaining("belongs to node.id=1");
    }

    @Test
    void snapshotOfAnInterruptedFoundingIsNotUsed() throws Exception {
        disk.delete("quorum/node.properties");
        disk.delete("quorum/node.properties.copy");
        try (var directory = new QuorumDirectory(disk, 1)) {
            directory.load();
            directory.store(MEMBER.inCluster("b", Map.of()));
            assertThat(disk.list(MetadataFiles.LOG)).containsExactly("voter-state");
        }
    }

    @Test
    void voterThatHasLostOnlyItsLogIsDamaged() throws Exception {
        disk.deleteTree("quorum/__cluster_metadata-0");
        try (var directory = new QuorumDirectory(disk, 1)) {
            directory.load();
            assertThat(directory.metadata().damage()).isNotNull();
        }
    }

    @Test
    void identityIsRestoredFromItsCopy() throws Exception {
        Path file = root.resolve(QuorumDirectory.IDENTITY);
        String sound = Files.readString(file);
        Files.writeString(file, sound.replace("cluster.id=a", "cluster.id=c"));
        assertThat(load(1)).isEqualTo(MEMBER);
        disk.delete("quorum/node.properties.copy");
        assertThat(load(1)).isEqualTo(MEMBER);
        Files.delete(file);
        assertThat(load(1)).isEqualTo(MEMBER);

        Files.writeString(file, sound.substring(0, sound.indexOf("founder")));
        disk.delete("quorum/node.properties.copy");
        assertThatThrownBy(() -> load(1)).hasMessageContaining("empty the whole directory");
    }

    @Test
    void newerFormatIsNotRepairedAlthoughItsChecksumIsUnknown() throws Exception {
        for (String path :
                List.of(QuorumDirectory.IDENTITY, QuorumDirectory.IDENTITY + ".copy", "splashdam.properties")) {
            Path file = Files.writeString(root.resolve(path), "format.version=4\nsha=1\n");

            assertThatThrownBy(() -> load(1))
                    .hasMessageContainingAll("format version 4", "reads up to 3", "use the newer version");

            assertThat(file).hasContent("format.version=4\nsha=1\n");
            Files.delete(file);
            assertThat(load(1)).isEqualTo(MEMBER);
        }
    }

    @Test
    void damagedVersionIsRepaired() throws Exception {
        Path file = root.resolve(QuorumDirectory.IDENTITY);
        String sound = Files.readString(file);
        assertThat(sound).contains("format.version=3");
        Files.writeString(file, sound.replace("format.version=3", "format.version=4"));

        assertThat(load(1)).isEqualTo(MEMBER);

        assertThat(file).hasContent(sound);
    }

    /** One file has format 2 after a kill during the migration, and both have it before. */
    @ParameterizedTest
    @ValueSource(strings = {"node.properties", "node.properties.copy", "node.properties node.properties.copy"})
    void startRaisesFormat2AndReadersKeepIt(String names) throws Exception {
        String current = Files.readString(root.resolve(QuorumDirectory.IDENTITY));
        for (String name : names.split(" ")) {
            Path file = Files.writeString(root.resolve("quorum").resolve(name), inFormat2(current));
            QuorumDirectory.ofStoppedNode(disk).close();
            assertThatThrownBy(() -> load(2)).hasMessageContaining("belongs to node.id=1");
            assertThat(file).hasContent(inFormat2(current));
        }

        assertThat(load(1)).isEqualTo(MEMBER);

        assertThat(root.resolve(QuorumDirectory.IDENTITY)).hasContent(current);
        assertThat(root.resolve(QuorumDirectory.IDENTITY + ".copy")).hasContent(current);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 6})
    void damagedVersionOfFormat2IsRepaired(int damaged) throws Exception {
        Path file = root.resolve(QuorumDirectory.IDENTITY);
        String current = Files.readString(file);
        Files.writeString(root.resolve(QuorumDirectory.IDENTITY + ".copy"), inFormat2(current));
        Files.writeString(file, inFormat2(current).replace("format.version=2", "format.version=" + damaged));

        assertThat(load(1)).isEqualTo(MEMBER);

        assertThat(file).hasContent(current);
    }

    private static String inFormat2(String content) {
        String lines = content.substring(0, content.indexOf(CheckedText.KEY));
        return UTF_8.decode(CheckedText.encode(lines.replace("format.version=3", "format.version=2")))
                .toString();
    }

    @Test
    void errorOfTheOperatingSystemGetsARemedy() throws IOException {
        Path other = Files.createDirectory(root.resolve("other"));
        Files.createFile(other.resolve("metadata"));
        assertThatThrownBy(() -> Splashdam.open(other, Map.of())).hasMessageContaining("check the path");
    }

    @Test
    void damagedEpochDoesNotCount() throws IOException {
        registered().markCleanShutdown();
        Path file = root.resolve(PreviousEpoch.FILE);
        Files.writeString(file, Files.readString(file).replace("epoch=7", "epoch=6"));
        assertThat(epochIn("boot 1").read()).isEqualTo(PreviousEpoch.NONE);
    }

    @Test
    void brokerThatHasLostOnlyItsLogsIsRefused() throws Exception {
        runBroker();
        disk.deleteTree("logs");
        disk.delete(CheckpointFile.PATH);
        assertThatThrownBy(() -> load(1)).hasMessageContaining("has lost the file checkpoint");
    }

    @Test
    void replicasWithoutTheirQuorumDirectoryAreNotMistakenForASingleNode() throws Exception {
        runBroker();
        disk.deleteTree("quorum");
        assertThatThrownBy(() -> load(1)).hasMessageContaining("has lost quorum/node.properties");
        assertThatThrownBy(() -> openLogs(disk, LOGS)).hasMessageContaining("holds replicas of cluster.id=a");
    }

    @Test
    void epochOfAKilledBrokerCountsUntilTheMachineRestarts() throws IOException {
        registered().markDurability(false);
        assertThat(epochIn("boot 1").read()).isEqualTo(7);
        assertThat(epochIn("boot 2").read()).isEqualTo(PreviousEpoch.NONE);
    }

    @Test
    void epochOfACleanShutdownCountsUntilTheNextStart() throws IOException {
        registered().markCleanShutdown();
        assertThat(epochIn("boot 2").read()).isEqualTo(7);
        epochIn("boot 2").markRegistered(8);
        assertThat(epochIn("boot 3").read()).isEqualTo(PreviousEpoch.NONE);
    }

    @Test
    void epochDoesNotCountInACopyOfARunningBroker() throws IOException {
        registered().markDurability(true);
        disk.rename(QuorumDirectory.LOCK, "original");
        Files.copy(root.resolve("original"), root.resolve(QuorumDirectory.LOCK));
        assertThat(epochIn("boot 1").read()).isEqualTo(PreviousEpoch.NONE);
    }

    @Test
    void epochDoesNotCountWithoutTheLogs() throws IOException {
        PreviousEpoch epoch = registered();
        epoch.markCleanShutdown();
        disk.deleteTree("logs");
        assertThat(epoch.read()).isEqualTo(PreviousEpoch.NONE);
    }

    @Test
    void epochCountsAfterAPowerFailureIfAllReplicasWereAlwaysForced() throws IOException {
        PreviousEpoch epoch = registered();
        epoch.markDurability(true);
        assertThat(epochIn("boot 2").read()).isEqualTo(7);
        epoch.markDurability(false);
        epoch.markDurability(true);
        assertThat(epochIn("boot 2").read()).isEqualTo(PreviousEpoch.NONE);
    }

    @Test
    void epochDoesNotCountAfterAShutdownThatWasNotClean() throws IOException {
        PreviousEpoch epoch = registered();
        epoch.forget();
        epoch.markDurability(true);
        assertThat(epoch.read()).isEqualTo(PreviousEpoch.NONE);
    }

    private void runBroker() throws Exception {
        Files.createFile(root.resolve(SEGMENT));
        try (var logs = openLogs(new FileDisk(root), LOGS.inCluster("a"));
                var directory = new QuorumDirectory(disk, 1)) {
            logs.recover(Map.of(), topicId -> true);
            directory.markRecovered();
        }
        assertThat(load(1)).isEqualTo(MEMBER);
    }

    private static LogDirectory openLogs(FileDisk on, LogDirectoryConfig config) throws IOException {
        return LogDirectory.open(on, config, InstantSource.system(), new Random(1));
    }

    private PreviousEpoch registered() throws IOException {
        PreviousEpoch epoch = epochIn("boot 1");
        epoch.markRegistered(7);
        return epoch;
    }

    private PreviousEpoch epochIn(String boot) throws IOException {
        disk.createDirectories("logs/t-0");
        Files.writeString(root.resolve(CheckpointFile.PATH), "");
        return new PreviousEpoch(disk, Files.writeString(root.resolve("boot_id"), boot));
    }

    private NodeIdentity load(int nodeId) throws Exception {
        try (var directory = new QuorumDirectory(disk, nodeId)) {
            directory.load();
            return directory.identity();
        }
    }
}
