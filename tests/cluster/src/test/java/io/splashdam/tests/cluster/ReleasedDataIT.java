package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts the current build on a copy of the data that each release has written, and continues the work. A failure means
 * that users cannot upgrade. Change the code then, and never the data (docs/internals/formats.md).
 */
class ReleasedDataIT {
    /** Has a directory for each release, which {@link WriteReleasedDataIT} has added. */
    static final Path RELEASES = Path.of("src/test/resources/released");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    static List<Path> releases() throws IOException {
        try (Stream<Path> releases = Files.list(RELEASES)) {
            return releases.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void killedSingleNodeRecovers(Path release) throws Exception {
        unpack(release.resolve(ReleasedNode.ARCHIVE));

        ReleasedNode.verify(directory);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void backupIsRestored(Path release) throws Exception {
        unpack(release.resolve(ReleasedNode.ARCHIVE));

        ReleasedNode.verifyBackup(directory);
    }

    @ParameterizedTest
    @MethodSource("releases")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The test uses several loopback addresses.")
    void securedClusterKeepsItsRecordsUsersAndAcls(Path release) throws Exception {
        unpack(release.resolve(ReleasedCluster.ARCHIVE));

        ReleasedCluster.verify(directory);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void killedPipelineContinuesWithItsStores(Path release) throws Exception {
        unpack(release.resolve(ReleasedPipeline.ARCHIVE));

        String log = ReleasedPipeline.verify(directory);

        // The store of open calls is in memory.
        assertThat(log.lines().filter(line -> !line.contains("KSTREAM-CALLS")))
                .anyMatch(line -> line.contains("replaying offsets"))
                .noneMatch(line -> line.contains(SumPrograms.REBUILT));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void killedPipelineContinuesFromItsChangelogs(Path release) throws Exception {
        unpack(release.resolve(ReleasedPipeline.ARCHIVE));
        Files.move(directory.resolve("state"), directory.resolve("unused"));

        String log = ReleasedPipeline.verify(directory);

        assertThat(log).containsPattern("Store windows, .*" + SumPrograms.REBUILT);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void declaredTypesAndRankingsContinue(Path release) throws Exception {
        unpack(release.resolve(ReleasedShop.ARCHIVE));

        ReleasedShop.verify(directory);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void pipelineReturnsToItsSavepoint(Path release) throws Exception {
        unpack(release.resolve(ReleasedShop.ARCHIVE));

        ReleasedPipeline.complete(directory, UnaryOperator.identity(), "rollback", "saved", "--execute");

        ReleasedShop.verify(directory);
    }

    private void unpack(Path archive) throws IOException {
        System.out.printf("%s, logs in %s%n", archive, directory);
        try (var zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectory(path);
                } else {
                    Files.copy(zip, path);
                }
            }
        }
    }
}
