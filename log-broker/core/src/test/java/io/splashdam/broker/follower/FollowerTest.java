package io.splashdam.broker.follower;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.Deletions;
import io.splashdam.broker.log.directory.LogFixture;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.replication.Watermarks;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** A leader of Apache Kafka sends batches whose base offsets are damaged. */
class FollowerTest {
    /** Returns how many of the batches an empty follower appends, or -1 if it reports an error. */
    private static int appended(long... baseOffsets) throws IOException {
        var node = new LogFixture(new MemoryDisk(), LogFixture.FSYNC, LogFixture.SMALL.inCluster("cluster"));
        var follower = new Follower(Partition.follower(node.log, 0, new Watermarks.Committed(0, 0)), 0);
        ByteBuffer batches = ByteBuffer.allocate(baseOffsets.length * BatchView.HEADER_BYTES);
        for (long baseOffset : baseOffsets) {
            batches.put(BatchBuilder.empty(baseOffset, baseOffset + 10, 0));
        }
        // The request of an empty replica begins a copy, during which gaps are expected.
        follower.position(batches.capacity(), 0);
        return follower.decide(new LeaderConnection.Records(batches.flip(), 100, 0, Deletions.UNKNOWN), 0)
                        instanceof Follower.Append append
                ? append.records().batches().remaining() / BatchView.HEADER_BYTES
                : -1;
    }

    @Test
    void aBatchAfterAGapIsRefusedIfTheNextOneContradictsIt() throws IOException {
        assertThat(appended(0, 10, 4116, 30)).isEqualTo(2);
        assertThat(appended(0, 10, 4116)).isEqualTo(2);
        assertThat(appended(4096, 10)).isEqualTo(-1);
    }

    @Test
    void theGapsOfACompactedLogAreCopied() throws IOException {
        assertThat(appended(20, 50, 60)).isEqualTo(3);
        assertThat(appended(20, 50, 80)).isEqualTo(2);
        assertThat(appended(80)).isEqualTo(1);
    }
}
