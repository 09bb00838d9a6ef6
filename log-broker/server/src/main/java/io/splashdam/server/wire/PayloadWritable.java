package io.splashdam.server.wire;

import io.splashdam.server.net.Payload;
import org.apache.kafka.common.record.internal.BaseRecords;

/** Writes a generated response to a payload. Records in files become parts of the payload, and are not copied. */
final class PayloadWritable extends ByteBufWritable {
    private final Payload payload;

    PayloadWritable(Payload payload) {
        super(payload.head());
        this.payload = payload;
    }

    @Override
    public void writeRecords(BaseRecords records) {
        if (records instanceof FileRegionRecords region) {
            payload.add(region.file(), region.position(), region.sizeInBytes(), region.release());
        } else {
            super.writeRecords(records);
        }
    }
}
