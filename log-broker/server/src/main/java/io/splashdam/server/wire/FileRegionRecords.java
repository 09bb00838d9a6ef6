package io.splashdam.server.wire;

import java.nio.channels.FileChannel;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/**
 * Stands for batches of a file in a generated response. {@link ResponseEncoder} lets the kernel send them.
 *
 * @param release is run when the batches have been sent or dropped
 */
record FileRegionRecords(FileChannel file, long position, int sizeInBytes, Runnable release) implements BaseRecords {

    /** Returns how many bytes of a response are sent from files. */
    static int bytesIn(ApiMessage response) {
        if (!(response instanceof ShareFetchResponseData fetch)) {
            return 0;
        }
        return fetch.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToInt(partition -> partition.records() instanceof FileRegionRecords region ? region.sizeInBytes : 0)
                .sum();
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("Expected to be sent as a part of a Payload, but toSend was called");
    }
}
