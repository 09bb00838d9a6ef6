package io.splashdam.server.wire;

import io.splashdam.broker.log.segment.LogSlice;
import java.io.IOException;
import java.nio.channels.FileChannel;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Puts batches of the log into a generated ShareFetch response. */
public final class ShareFetchRecords {
    private ShareFetchRecords() {}

    /** Returns the response for a partition without records. The field for them must not be null. */
    public static PartitionData emptyPartition(int index) {
        return new PartitionData().setPartitionIndex(index).setRecords(MemoryRecords.EMPTY);
    }

    /**
     * Sets the records of a partition. Releases the slice, or hands it over to the response.
     *
     * @param mayCopy if false, the kernel sends the records. Those of a log in memory are always copied
     */
    public static void set(PartitionData partition, LogSlice slice, boolean mayCopy) throws IOException {
        FileChannel file = slice.isEmpty() || mayCopy ? null : slice.file().channel();
        if (file != null) {
            partition.setRecords(new FileRegionRecords(file, slice.position(), slice.bytes(), slice::release));
            return;
        }
        try {
            partition.setRecords(MemoryRecords.readableRecords(slice.read()));
        } finally {
            slice.release();
        }
    }
}
