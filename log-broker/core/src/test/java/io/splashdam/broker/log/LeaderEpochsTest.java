package io.splashdam.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.MemoryDisk;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class LeaderEpochsTest {
    @Test
    void anEpochEndsWhereTheNextOneStarts() throws IOException {
        LeaderEpochs epochs = LeaderEpochs.NONE.assign(1, 0).assign(3, 10).assign(4, 20);
        assertThat(epochs.assign(2, 30)).isSameAs(epochs);
        assertThat(epochs.latest()).isEqualTo(4);
        assertThat(epochs.endOf(4, 25)).isEqualTo(new EpochEnd(4, 25));
        assertThat(epochs.endOf(3, 25)).isEqualTo(new EpochEnd(3, 20));
        assertThat(epochs.endOf(2, 25)).isEqualTo(new EpochEnd(1, 10));
        assertThat(epochs.endOf(0, 25)).isEqualTo(new EpochEnd(0, 0));
        assertThat(epochs.endOf(5, 25)).isEqualTo(EpochEnd.UNKNOWN);
        assertThat(epochs.truncatedTo(20).latest()).isEqualTo(3);
        assertThat(epochs.startingAt(15).endOf(1, 25)).isEqualTo(new EpochEnd(1, 15));
        assertThat(epochs.assign(6, 10).endOf(1, 25)).isEqualTo(new EpochEnd(1, 10));

        Disk disk = new MemoryDisk();
        disk.createDirectories("t-0");
        String path = "t-0/" + LeaderEpochs.FILE;
        LogFiles.replace(disk, path, epochs.encode());
        assertThat(LeaderEpochs.read(disk, "t-0").startOffsets()).containsExactly(0, 10, 20);
        LogFiles.replace(disk, path, epochs.encode().put(4, (byte) '0'));
        assertThat(LeaderEpochs.read(disk, "t-0")).isNull();
    }
}
