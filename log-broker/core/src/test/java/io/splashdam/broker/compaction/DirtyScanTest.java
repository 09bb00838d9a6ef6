package io.splashdam.broker.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** The cleaner recommends more memory only if a scan is full. */
class DirtyScanTest {
    private static final int RECORDS = 10;

    @Test
    void scanThatFindsNoBatchBelowItsLimitIsNotFull() {
        var scan = new DirtyScan(KeyOffsets.within(1 << 20, RECORDS), 0, RECORDS - 1);
        assertThat(scan.add(batch())).isFalse();
        assertThat(scan.isFull()).isFalse();
    }

    @Test
    void scanIsFullIfTheKeysOfABatchDoNotFit() {
        var scan = new DirtyScan(KeyOffsets.within(2 * KeyOffsets.SLOT_BYTES, RECORDS), 0, RECORDS);
        assertThat(scan.add(batch())).isFalse();
        assertThat(scan.isFull()).isTrue();
    }

    private static BatchView batch() {
        var builder = new BatchBuilder();
        builder.begin(ByteBuffer.allocate(1024));
        for (byte key = 0; key < RECORDS; key++) {
            builder.append(0, new byte[] {key}, new byte[0]);
        }
        return new BatchView().wrap(builder.build(), 0);
    }
}
