package io.splashdam.streams.engine.input;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.order.TimedPosition;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Splits the records of one partition by their writers. If one writer is far ahead of another, its records do not fit
 * into memory. They are then skipped, and read again when their lane is empty.
 *
 * <pre>
 *   log      a b b b a b b b b a
 *   lane a   a       a         a│     has all its records up to the cursor
 *   lane b     b b b│                 is full; the cursor returns here later
 * </pre>
 *
 * <p>Owned by the stream thread.
 */
final class Lanes {
    private final Map<Long, Lane> byWriter = new LinkedHashMap<>();
    private final LongFunction<Lane> factory;

    private final boolean isPacked;

    private final TimedPosition ignored = new TimedPosition(new Position());

    /** The offset at which the source continues. */
    private long cursor;

    /** All records before this offset have been seen, so that their writers have lanes. */
    private long seenOffset;

    Lanes(LongFunction<Lane> factory, boolean isPacked) {
        this.factory = factory;
        this.isPacked = isPacked;
    }

    Collection<Lane> all() {
        return byWriter.values();
    }

    Lane of(long writer) {
        return byWriter.computeIfAbsent(writer, factory::apply);
    }

    /** Returns the logical time of the processed records of a writer, or {@link TaskProgress#NONE}. */
    long logicalTimeMs(long writer) {
        Lane lane = byWriter.get(writer);
        return lane == null ? TaskProgress.NONE : lane.logicalTimeMs();
    }

    void startAt(long offset) {
        cursor = offset;
        seenOffset = offset;
    }

    long seenOffset() {
        return seenOffset;
    }

    long sizeBytes() {
        long bytes = 0;
        for (Lane lane : all()) {
            bytes += lane.sizeBytes();
        }
        return bytes;
    }

    /** Returns true if records have been skipped that a lane does not have yet. */
    boolean isBehind(Lane lane) {
        return lane.addedOffset() < seenOffset;
    }

    /** Returns true if the source has gone back by itself, as it does when its offset is beyond the end of the log. */
    boolean isRewound(SourceBatch batch) {
        return batch.offset(0) < cursor;
    }

    /** Makes all lanes accept the records from an earlier offset on. */
    void rewindTo(long offset) {
        startAt(offset);
        all().forEach(lane -> lane.rewindTo(offset));
    }

    /** Adds a whole batch to one lane, which owns it from now on. */
    void addTo(Lane lane, SourceBatch batch) {
        lane.add(batch);
        startAt(batch.nextOffset());
    }

    /** Copies the records of the next batch to their lanes. Above {@code maxBytes}, each lane keeps only its share. */
    void split(SourceBatch batch, long round, long maxBytes) {
        long shareBytes = sizeBytes() > maxBytes ? maxBytes / byWriter.size() : Long.MAX_VALUE;
        Lane only = onlyLaneOf(batch);
        boolean isWhole = only != null
                && only.addedOffset() == cursor
                && cursor <= batch.offset(0)
                && only.sizeBytes() <= shareBytes;
        Map<Lane, SourceBatch> taken = new HashMap<>();
        Map<Lane, Long> skippedFrom = new HashMap<>();
        RecordBatch records = batch.records();
        if (only != null && isWhole) {
            taken.put(only, only.queue().context().copy(batch, round));
        }
        for (int index = 0; !isWhole && index < records.count(); index++) {
            long offset = batch.offset(index);
            Lane lane = of(writerOf(records, index, batch.partition().partition()));
            if (lane.addedOffset() < cursor || offset < lane.addedOffset()) {
                continue;
            }
            if (lane.sizeBytes() > shareBytes && !lane.isTentative()) {
                skippedFrom.putIfAbsent(lane, offset);
            } else {
                taken.computeIfAbsent(lane, any -> SourceBatch.from(batch.partition(), offset, round))
                        .add(batch, index);
            }
        }
        for (Lane lane : all()) {
            SourceBatch ofLane = taken.get(lane);
            if (ofLane != null) {
                ofLane.end(batch.nextOffset(), ofLane.bytes());
                lane.add(ofLane);
            } else if (lane.addedOffset() >= cursor) {
                lane.advanceTo(Math.max(lane.addedOffset(), skippedFrom.getOrDefault(lane, batch.nextOffset())));
            }
        }
        cursor = batch.nextOffset();
        seenOffset = Math.max(seenOffset, cursor);
    }

    /** Returns the lane that all records of a batch belong to, or null. */
    private @Nullable Lane onlyLaneOf(SourceBatch batch) {
        RecordBatch records = batch.records();
        int partition = batch.partition().partition();
        if (isPacked || records.count() == 0) {
            return null;
        }
        long writer = writerOf(records, 0, partition);
        for (int index = 1; index < records.count(); index++) {
            if (!records.continuesWriter(index) && writerOf(records, index, partition) != writer) {
                return null;
            }
        }
        return of(writer);
    }

    private long writerOf(RecordBatch records, int index, int partition) {
        RowBlock block = isPacked ? PackedInput.blockOf(records, index) : null;
        return block == null ? records.readPosition(index, partition, ignored) : block.writer();
    }

    /**
     * Moves the cursor to the first record that one of some lanes lacks.
     *
     * @return the offset to which the source has to seek, or -1
     */
    long readFor(List<Lane> wanted) {
        long offset = wanted.stream().mapToLong(Lane::addedOffset).reduce(seenOffset, Math::min);
        if (wanted.isEmpty() || offset == cursor) {
            return -1;
        }
        cursor = offset;
        return offset;
    }
}
