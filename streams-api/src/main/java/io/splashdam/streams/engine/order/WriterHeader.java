package io.splashdam.streams.engine.order;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.plan.order.PipelineGraph;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * Names the task that has written a record without a position, so that readers can treat each task as a source partition
 * (docs/internals/order.md#separate-applications). Such a writer has the negated number of {@link PipelineGraph.Vertex#writer}.
 *
 * <pre>
 *   _sd   application  2 * sub-topology + claim  partition of the task  oldest held?       zig-zag varints
 * </pre>
 *
 * <p>One sub-topology can <em>claim</em> a topic. Its task 2 then owns the records without a header in partition 2, so
 * records that keep their partition need no header. Owned by the task's thread.
 *
 * <p>The header has 11 bytes, or 17 while earlier records are held. It is on all records of a topic's second writer, of
 * an application that can hold records, and of an application that changes keys and finds earlier records in the topic.
 */
public final class WriterHeader {
    static final String KEY = "_sd";

    private final long writer;
    private final boolean hasClaim;
    private final LongSupplier oldestHeldMs;
    private List<Header> encoded = List.of();
    private long encodedHeldMs;

    /** @param oldestHeldMs returns the oldest timestamp that is held before the task's sinks for the topic */
    public WriterHeader(long writer, boolean hasClaim, LongSupplier oldestHeldMs) {
        this.writer = writer;
        this.hasClaim = hasClaim;
        this.oldestHeldMs = oldestHeldMs;
    }

    /** Returns the header in a reused list, or an empty list if a record for this partition needs none. */
    public List<Header> of(int partition) {
        long heldMs = oldestHeldMs.getAsLong();
        long task = writer & ((1 << PipelineGraph.PARTITION_BITS) - 1);
        if (hasClaim && partition == task && heldMs == HeldTimes.NOTHING) {
            return List.of();
        }
        if (encoded.isEmpty() || heldMs != encodedHeldMs) {
            ByteSink bytes = new ByteSink(16);
            bytes.writeVarlong(writer >> 32);
            bytes.writeVarlong(2L * ((int) writer >>> PipelineGraph.PARTITION_BITS) + (hasClaim ? 1 : 0));
            bytes.writeVarlong(task);
            if (heldMs != HeldTimes.NOTHING) {
                bytes.writeVarlong(heldMs);
            }
            encoded = List.of(new RecordHeader(KEY, Arrays.copyOf(bytes.array(), bytes.size())));
            encodedHeldMs = heldMs;
        }
        return encoded;
    }

    /** Returns the writer. It does not depend on any plan, because commits keep the progress of each writer. */
    static long read(Varlongs numbers, int partition, TimedPosition into) {
        long application = numbers.next();
        long packed = numbers.next();
        long task = numbers.next();
        into.setTimes(WatermarkInput.NONE, numbers.hasNext() ? numbers.next() : HeldTimes.NOTHING);
        return application >> 24 != 1 || (packed % 2 == 1 && task == partition)
                ? PositionHeader.NO_WRITER
                : -Math.abs(application << 32 | (packed / 2) << PipelineGraph.PARTITION_BITS | task);
    }
}
