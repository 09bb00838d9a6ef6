package io.splashdam.kraft.simulation;

import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedRecords;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;

/** Holds the snapshot with the first voters. */
final class MemorySnapshot implements RawSnapshotWriter, RawSnapshotReader {
    private final ByteBuffer bytes = ByteBuffer.allocate(2_048);
    private boolean isFrozen;

    @Override
    public OffsetAndEpoch snapshotId() {
        return Snapshots.BOOTSTRAP_SNAPSHOT_ID;
    }

    @Override
    public long sizeInBytes() {
        return bytes.position();
    }

    @Override
    public void append(MemoryRecords records) {
        bytes.put(records.buffer());
    }

    @Override
    public void append(UnalignedMemoryRecords records) {
        bytes.put(records.buffer());
    }

    @Override
    public UnalignedRecords slice(long position, int size) {
        throw new AssertionError("Expected the first snapshot not to be replicated");
    }

    @Override
    public Records records() {
        return MemoryRecords.readableRecords(bytes.slice(0, bytes.position()));
    }

    @Override
    public boolean isFrozen() {
        return isFrozen;
    }

    @Override
    public void freeze() {
        isFrozen = true;
    }

    @Override
    public void close() {}
}
