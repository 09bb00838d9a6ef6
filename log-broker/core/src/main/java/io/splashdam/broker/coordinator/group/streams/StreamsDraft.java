package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.group.consumer.Draft;

/** The draft of a group with the streams protocol. */
public final class StreamsDraft extends Draft<StreamsGroup> {
    /** Starts a draft without changes. The original group is never modified. */
    public StreamsDraft(StreamsGroup original) {
        super(original);
    }

    @Override
    protected StreamsGroup copy(StreamsGroup source) {
        return source.copy();
    }

    @Override
    protected void replay(CoordinatorRecord record, StreamsGroup into) {
        SchemaReader key = new SchemaReader(record.key());
        short type = key.int16();
        key.string();
        StreamsGroupRecords.replay(type, key, record.value(), into);
    }
}
