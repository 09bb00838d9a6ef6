package io.splashdam.connect.internal.file.data;

import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.pipeline.internal.lines.RunOutput;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts what a source passes on during one poll. Owned by one thread. */
final class CountingOutput implements RunOutput {
    /** The approximate size of a record or an offset, without its key and value. */
    private static final int OVERHEAD_BYTES = 50;

    private final SourceOutput target;
    private long bytes;

    CountingOutput(SourceOutput target) {
        this.target = target;
    }

    /** Returns the approximate size of the records, rejected lines and offsets. */
    long bytes() {
        return bytes;
    }

    @Override
    public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
        bytes += OVERHEAD_BYTES + length(record.key()) + length(record.value());
        return target.offer(sourcePartition, record, place);
    }

    @Override
    public boolean takesRuns() {
        return target instanceof RunOutput runs && runs.takesRuns();
    }

    @Override
    public boolean offerAll(String sourcePartition, LineRun run) {
        boolean isAdded = target instanceof RunOutput runs && runs.offerAll(sourcePartition, run);
        bytes += isAdded ? (long) OVERHEAD_BYTES * run.count() + run.recordBytes() : 0;
        return isAdded;
    }

    private static long length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    @Override
    public void reject(String sourcePartition, String place, byte[] data, String reason) {
        bytes += OVERHEAD_BYTES + length(data);
        target.reject(sourcePartition, place, data, reason);
    }

    @Override
    public void setOffset(String sourcePartition, @Nullable String offset) {
        bytes += OVERHEAD_BYTES + (long) sourcePartition.length() + (offset == null ? 0 : offset.length());
        target.setOffset(sourcePartition, offset);
    }
}
