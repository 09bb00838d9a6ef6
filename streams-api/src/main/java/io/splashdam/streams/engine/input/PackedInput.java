package io.splashdam.streams.engine.input;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Column;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.task.TaskInput;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Unpacks the blocks of a {@link Lane}, one at a time. Owned by the stream thread.
 */
final class PackedInput implements Lane.Slice {

    private final TaskInput input;

    private final Deque<SourceBatch> packed = new ArrayDeque<>();
    private final SourceBatch rows = new SourceBatch();
    private long sizeBytes;
    private int nextRecord;
    private int firstRow;
    private long skippedRow;

    /** False if the only row was an ordinary record, which has its timed position in a header. */
    private boolean isBlock;

    // The timed positions are decoded one after the other, when their rows are next.
    private int[] timedPositionsAt = new int[1];
    private int decodedTimedPositions;
    private @Nullable TimedPosition decodedInto;

    PackedInput(TaskInput input) {
        this.input = input;
    }

    /** Returns the block in a record, or null if it is an ordinary record. */
    static @Nullable RowBlock blockOf(RecordBatch records, int index) {
        Column values = records.values();
        return records.keys().isNull(index)
                ? RowBlock.of(values.bytes(), values.at(index), values.length(index))
                : null;
    }

    /** Keeps an application with {@code exchange=topic} from reading a block as one of its records. */
    static void expectNoBlocks(SourceBatch batch) {
        for (int index = 0; index < batch.records().count(); index++) {
            if (blockOf(batch.records(), index) != null) {
                throw new StartFailure(batch.partition() + " has a block of rows at offset " + batch.offset(index)
                        + ", which exchange=topic cannot read; set exchange=packed");
            }
        }
    }

    /** Skips the rows of one block that an earlier run has processed; see {@link Origin#offsetOfRow}. */
    void skipBefore(long row) {
        skippedRow = row;
    }

    /** Adds a batch, which this object owns from now on. */
    void add(SourceBatch batch) {
        packed.add(batch);
        sizeBytes += RecordQueue.sizeBytes(batch);
    }

    /** Returns the size of the batches that have records to unpack. */
    long sizeBytes() {
        return sizeBytes;
    }

    /** Returns an input with the blocks that have not been unpacked, which can be read without changing this one. */
    PackedInput remaining() {
        PackedInput copy = new PackedInput(input);
        packed.forEach(copy::add);
        copy.nextRecord = nextRecord;
        return copy;
    }

    /** Makes this slice hold the rows of the next record. Returns false if there is none. */
    boolean unpackNext() {
        SourceBatch batch = packed.peek();
        if (batch == null) {
            return false;
        }
        long offset = batch.offset(nextRecord);
        rows.begin(batch.partition(), offset);
        if (nextRecord < batch.records().count()) {
            unpack(batch.records(), nextRecord++);
        }
        rows.end(batch.offset(nextRecord), 0);
        rows.setRound(batch.round());
        rows.setQueuedMs(batch.queuedMs());
        boolean isResumed =
                Origin.blockOfRow(skippedRow) == offset && rows.records().count() > 0;
        firstRow = isResumed ? (int) (skippedRow - Origin.offsetOfRow(offset, 0)) : 0;
        if (nextRecord == batch.records().count()) {
            sizeBytes -= RecordQueue.sizeBytes(packed.remove());
            nextRecord = 0;
        }
        return true;
    }

    private void unpack(RecordBatch records, int index) {
        RecordBatch into = rows.records();
        RowBlock block = blockOf(records, index);
        isBlock = block != null;
        if (block == null) {
            into.add(records, index);

        } else if (block.kind().lacksValues() && input.readsValues()) {
            throw new StartFailure(rows.partition() + " has rows without values at offset " + rows.baseOffset()
                    + ", but the topology now reads values; let the earlier topology process them first");
        } else {
            into.borrow(block.bytes());
            decodedTimedPositions = 0;
            while (block.nextRow()) {
                addTimedPosition(block, into.count());
                addRow(block, into);
            }
        }
    }

    private void addTimedPosition(RowBlock block, int row) {
        if (row == timedPositionsAt.length) {
            timedPositionsAt = Arrays.copyOf(timedPositionsAt, 2 * row);
        }
        timedPositionsAt[row] = block.timedPositionAt();
    }

    private static void addRow(RowBlock block, RecordBatch into) {
        into.keys().addSlice(block.keyAt(), block.keyLength());
        into.values().addSlice(block.valueAt(), block.valueLength());
        into.endRow(block.timestampMs(), 0);
        if (!block.headers().isEmpty()) {
            Header[] headers = new Header[block.headers().size()];
            for (int i = 0; i < headers.length; i++) {
                var header = block.headers().get(i);
                headers[i] = new RecordHeader(header.key(), header.value());
            }
            into.setLastHeaders(List.of(headers));
        }
    }

    @Override
    public SourceBatch batch() {
        return rows;
    }

    @Override
    public int from() {
        return firstRow;
    }

    @Override
    public int to() {
        return rows.records().count();
    }

    @Override
    public long read(int index) {
        return input.readRow(rows.records(), index, rows.partition(), rows.baseOffset());
    }

    @Override
    public boolean readTimedPosition(int index, TimedPosition into) {
        if (!isBlock) {
            return Lane.Slice.super.readTimedPosition(index, into);
        }
        if (decodedTimedPositions == 0 || !into.equals(decodedInto)) {
            decodedTimedPositions = 0;
            decodedInto = into;
            into.clear();
        }
        while (decodedTimedPositions <= index) {
            into.read(rows.records().values().bytes(), timedPositionsAt[decodedTimedPositions++]);
        }
        return true;
    }

    @Override
    public long row(int index) {
        return index < to() ? Origin.offsetOfRow(rows.baseOffset(), index) : Origin.offsetOfRow(rows.nextOffset(), 0);
    }

    @Override
    public void process(int index) {

        input.process();
    }
}
