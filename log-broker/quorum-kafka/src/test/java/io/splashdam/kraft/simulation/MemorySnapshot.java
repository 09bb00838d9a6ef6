package io.splashdam.kraft.simulation;

import io.splashdam.shaded.kafka.common.record.internal.MemoryRecords;
import io.splashdam.shaded.kafka.common.record.internal.Records;
import io.splashdam.shaded.kafka.common.record.internal.UnalignedMemoryRecords;
import io.splashdam.shaded.kafka.common.record.internal.UnalignedRecords;
import io.splashdam.shaded.kafka.server.common.OffsetAndEpoch;
import io.splashdam.shaded.kafka.snapshot.RawSnapshotReader;
import io.splashdam.shaded.kafka.snapshot.RawSnapshotWriter;
import io.splashdam.shaded.kafka.snapshot.Snapshots;
import java.nio.ByteBuffer;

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
