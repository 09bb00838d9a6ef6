package io.splashdam.broker.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import java.nio.ByteBuffer;
import java.util.BitSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cleaner recommends more memory only if a scan is full. */
class DirtyScanTest {
    private static final int RECORDS = 10;
    private static final SipHash HASH = new SipHash(1, 2);

    @Test
    void scanThatFindsNoBatchBelowItsLimitIsNotFull() {
        var scan = new DirtyScan(KeyOffsets.within(1 << 20, RECORDS, HASH), 0, RECORDS - 1);
        assertThat(scan.add(batch())).isFalse();
        assertThat(scan.isFull()).isFalse();
    }

    @Test
    void scanIsFullIfTheKeysOfABatchDoNotFit() {
        var scan = new DirtyScan(KeyOffsets.within(2 * KeyOffsets.SLOT_BYTES, RECORDS, HASH), 0, RECORDS);
        assertThat(scan.add(batch())).isFalse();
        assertThat(scan.isFull()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {127, 128, 129, 256, 1_000})
    void theNewestRecordOfEachKeyIsFoundInALongBatch(int count) {
        var builder = new BatchBuilder();
        builder.begin(ByteBuffer.allocate(1 << 16));
        BitSet expected = new BitSet();
        for (int index = 0; index < count; index++) {
            boolean hasKey = index % 10 > 0;
            builder.append(0, hasKey ? new byte[] {(byte) (index % 100)} : null, new byte[0]);
            expected.set(index, hasKey && index >= count - 100);
        }
        BatchView batch = new BatchView().wrap(builder.build(), 0);
        KeyOffsets keys = KeyOffsets.within(1 << 20, count, HASH);
        BitSet newest = new BitSet();

        assertThat(new DirtyScan(keys, 0, count).add(batch)).isTrue();
        keys.findNewest(RecordCursor.skippingDamage().open(batch), newest);

        assertThat(newest).isEqualTo(expected);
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
