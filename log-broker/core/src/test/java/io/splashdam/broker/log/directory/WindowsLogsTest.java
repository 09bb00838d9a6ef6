package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.log.LogRemoval;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.simulation.WindowsDisk;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WindowsLogsTest {
    private final WindowsDisk disk = new WindowsDisk(new MemoryDisk());

    @Test
    void aLogWhoseNameDiffersOnlyInCaseDoesNotDisplaceAnother() throws IOException {
        var first = new LogFixture(disk, LogFixture.OS);
        first.append(3, 10, 0);

        assertThatThrownBy(() -> first.directory.create(new TopicIdPartition(new UUID(9, 9), "T", 0), LogFixture.OS))
                .hasMessageContaining("cannot hold both topics 't' and 'T'");

        first.directory.close();
        assertThat(new LogFixture(disk, LogFixture.OS).readAll()).isEqualTo(3);
    }

    @Test
    void aLogIsDeletedWhileItIsRead() throws IOException {
        var first = new LogFixture(disk, LogFixture.OS);
        first.append(3, 10, 0);
        LogSlice reading = first.log.read(0, 1000, Long.MAX_VALUE, true);

        first.directory.delete(first.log, LogRemoval.Reason.TOPIC_DELETED);

        assertThat(disk.refusals()).contains("rename the directory logs/t-0");
        assertThat(disk.exists("logs/t-0")).isFalse();
        reading.release();
        first.directory.close();
        assertThat(new LogFixture(disk, LogFixture.OS).readAll()).isZero();
        assertThat(disk.list("logs")).noneMatch(name -> name.endsWith("-delete"));
    }
}
