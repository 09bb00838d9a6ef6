package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnassignedLogsTest {
    @TempDir
    Path path;

    @Test
    void recoveryDeletesAnUnassignedLogButKeepsAnOperatorsCopy() throws IOException {
        try (LogDirectory directory = open()) {
            directory.recover(Map.of(), id -> true);
            directory.create(new TopicIdPartition(new UUID(1, 1), "t", 0), LogConfig.defaults());
        }
        Path copy = Files.createDirectory(path.resolve("logs/t-0.bak")).resolve(PartitionMetadata.FILE);
        Files.copy(path.resolve("logs/t-0").resolve(PartitionMetadata.FILE), copy);

        try (LogDirectory directory = open()) {
            assertThat(directory.recover(Map.of(), id -> true).strayDirectories())
                    .containsExactly("t-0.bak");
        }

        assertThat(path.resolve("logs/t-0")).doesNotExist();
        assertThat(copy).exists();
    }

    private LogDirectory open() throws IOException {
        return LogDirectory.open(
                new FileDisk(path),
                new LogDirectoryConfig(1, 1 << 20).inCluster("cluster"),
                InstantSource.system(),
                new Random(1));
    }
}
