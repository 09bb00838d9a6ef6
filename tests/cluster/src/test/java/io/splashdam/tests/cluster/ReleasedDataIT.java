package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts the current build on a copy of the data that the brokers of each release have written, and continues the work. A
 * failure means that users cannot upgrade. Change the code then, and never the data (docs/internals/formats.md).
 *
 * <p>The archives {@code node*.zip} and {@code cluster.zip} have killed nodes and their backups, with producers,
 * transactions, groups, share groups, users, ACLs and schemas. {@code pipeline.zip} and {@code shop.zip} have windows,
 * sessions, joins, versioned stores, retries, open calls, schemas, a foreign-key join and a ranking. {@link
 * ReleasedPipelinesIT} describes the other archives.
 */
class ReleasedDataIT {
    private static final String WITHOUT_SHARE_GROUPS = "0.2.0";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    static List<Path> nodes() throws IOException {
        return ReleasedArchives.named(ReleasedNode.ARCHIVE);
    }

    static List<Path> nodesWithShareGroups() throws IOException {
        return ReleasedArchives.named(ReleasedNode.WITH_SHARE_GROUP);
    }

    static List<Path> clusters() throws IOException {
        return ReleasedArchives.named(ReleasedCluster.ARCHIVE);
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void killedSingleNodeRecovers(Path archive) throws Exception {
        ReleasedArchives.unpack(archive, directory);

        ReleasedNode.verify(directory);
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void backupOfAStoppedNodeIsRestored(Path archive) throws Exception {
        ReleasedArchives.unpack(archive, directory);

        ReleasedNode.verify(ReleasedNode.restore(directory));
    }

    @ParameterizedTest
    @MethodSource("nodesWithShareGroups")
    void shareGroupOfAKilledNodeContinues(Path archive) throws Exception {
        ReleasedArchives.unpack(archive, directory);

        ReleasedNode.verifyWithShareGroup(directory);
    }

    @ParameterizedTest
    @MethodSource("nodesWithShareGroups")
    void backupOfARunningNodeIsRestored(Path archive) throws Exception {
        ReleasedArchives.unpack(archive, directory);

        ReleasedNode.verifyWithShareGroup(ReleasedNode.restore(directory));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The test uses several loopback addresses.")
    @Tag("soak")
    void securedClusterKeepsItsRecordsUsersAndGroups(Path archive) throws Exception {
        ReleasedArchives.unpack(archive, directory);

        ReleasedCluster.verify(directory, !archive.getParent().endsWith(WITHOUT_SHARE_GROUPS));
    }

    @Test
    void commandsThatOnlyReadKeepTheOldFormat() throws Exception {
        ReleasedArchives.unpack(
                ReleasedArchives.RELEASES.resolve("2a6d90b67").resolve(ReleasedNode.ARCHIVE), directory);
        Path data = directory.resolve("1-data");
        Path manifest = directory.resolve("backup/manifest");
        String identity = Files.readString(data.resolve("splashdam.properties"));

        ReleasedNode.run("backup", "--data", data, directory.resolve("another"));
        ReleasedNode.run("backup", "--verify", manifest.getParent());
        ReleasedNode.restore(directory);

        assertThat(identity).contains("format.version=2");
        assertThat(data.resolve("splashdam.properties")).hasContent(identity);
        assertThat(manifest).content().startsWith("splashdam-backup 1");
    }
}
