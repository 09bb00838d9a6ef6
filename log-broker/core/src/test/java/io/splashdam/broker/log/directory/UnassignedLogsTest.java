package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.LogRemoval.Reason;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnassignedLogsTest {
    private static final String SET_ASIDE = "set-aside/20270114T093000Z";

    private Instant now = Instant.parse("2027-01-14T09:30:00Z");

    @TempDir
    Path path;

    @Test
    void recoveryDeletesAnUnassignedLogButKeepsAnOperatorsCopy() throws IOException {
        try (LogDirectory directory = open()) {
            directory.recover(Map.of(), id -> true);
            directory.create(new TopicIdPartition(new UUID(1, 1), "t", 0), LogConfigBuilder.defaults());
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

    @Test
    void logWithoutARecordedReasonIsSetAsideUntilItExpires() throws IOException {
        try (LogDirectory directory = open()) {
            directory.recover(Map.of(), id -> true);
            directory.create(new TopicIdPartition(new UUID(1, 1), "unknown", 0), LogConfigBuilder.defaults());
            directory.create(new TopicIdPartition(new UUID(1, 2), "replaced", 0), LogConfigBuilder.defaults());
            directory.create(new TopicIdPartition(new UUID(1, 3), "deleted", 1), LogConfigBuilder.defaults());
        }
        var successor = Map.of(new TopicIdPartition(new UUID(1, 4), "replaced", 0), LogConfigBuilder.defaults());
        try (LogDirectory directory = open()) {
            directory.recover(successor, id -> true, (id, number) -> number == 1 ? Reason.TOPIC_DELETED : null);
        }
        assertThat(path.resolve("logs/deleted-1")).doesNotExist();
        assertThat(path.resolve(SET_ASIDE).toFile().list()).containsExactlyInAnyOrder("unknown-0", "replaced-0");

        now = now.plusSeconds(60);
        try (LogDirectory directory = open()) {
            directory.recover(successor, id -> true);
            directory.removal().expire(60_000, now.toEpochMilli());
            assertThat(directory.removal().setAsideCount()).isEqualTo(2);
            directory.removal().expire(59_999, now.toEpochMilli());
            assertThat(directory.removal().setAsideCount()).isZero();
        }
        assertThat(path.resolve("set-aside")).isEmptyDirectory();
    }

    @Test
    void newLogDoesNotEraseAnUnknownOneOfTheSameName() throws IOException {
        try (LogDirectory directory = open()) {
            directory.recover(Map.of(), id -> false);
            Files.createDirectory(path.resolve("logs/t-0"));
            Files.writeString(path.resolve("logs/t-0/00000000000000000000.log"), "records");
            directory.create(new TopicIdPartition(new UUID(1, 1), "t", 0), LogConfigBuilder.defaults());
        }
        assertThat(path.resolve(SET_ASIDE + "/t-0/00000000000000000000.log")).hasContent("records");
    }

    private LogDirectory open() throws IOException {
        return LogDirectory.open(
                new FileDisk(path), new LogDirectoryConfig(1, 1 << 20).inCluster("cluster"), () -> now, new Random(1));
    }
}
