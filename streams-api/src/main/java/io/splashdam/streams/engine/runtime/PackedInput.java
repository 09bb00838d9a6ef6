package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.streams.engine.operator.Column;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.task.CommitMetadata;
import io.splashdam.streams.engine.task.TaskInput;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Unpacks the blocks of one partition of a repartition topic, one at a time. All rows of a block have its offset, so a
 * commit inside a block contains the number of the next row too. Owned by the stream thread.
 */
final class PackedInput implements InputQueue.Part {
    /** The entry in the metadata of an offset; see {@link Origin#offsetOfRow}. */
    private static final String NEXT_ROW = CommitMetadata.OF_INPUT + "row";

    private final TaskInput input;
    private final Consumer<RowBlock> watermarks;
    private final Deque<SourceBatch> packed = new ArrayDeque<>();
    private final SourceBatch rows = new SourceBatch();
    private long sizeBytes;
    private int nextRecord;
    private int firstRow;
    private long nextRow;

    /** @param watermarks receives a block of watermarks when all rows before it have been processed */
    PackedInput(TaskInput input, Consumer<RowBlock> watermarks) {
        this.input = input;
        this.watermarks = watermarks;
    }

    /** Returns the block in a record, or null if it is an ordinary record. */
    private static @Nullable RowBlock blockOf(RecordBatch records, int index) {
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

    void resume(CommitMetadata committed) {
        nextRow = committed.emittedMs().getOrDefault(NEXT_ROW, 0L);
    }

    CommitMetadata addPosition(CommitMetadata metadata, long offset) {
        return processedRows(offset) > 0 ? metadata.with(NEXT_ROW, nextRow) : metadata;
    }

    private int processedRows(long offset) {
        return nextRow / RowBlock.MAX_ROWS == offset ? (int) (nextRow % RowBlock.MAX_ROWS) : 0;
    }

    /** Adds a batch, which this object owns from now on. */
    void add(SourceBatch batch) {
        packed.add(batch);
        sizeBytes += InputQueue.sizeBytes(batch);
    }

    /** Returns the size of the batches that have records to unpack. */
    long sizeBytes() {
        return sizeBytes;
    }

    /** Makes this part hold the rows of the next record. Returns false if there is none. */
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
        firstRow = processedRows(offset);
        nextRow = Origin.offsetOfRow(offset, firstRow);
        if (nextRecord == batch.records().count()) {
            sizeBytes -= InputQueue.sizeBytes(packed.remove());
            nextRecord = 0;
        }
        return true;
    }

    private void unpack(RecordBatch records, int index) {
        RecordBatch into = rows.records();
        RowBlock block = blockOf(records, index);
        if (block == null) {
            into.add(records, index);
        } else if (block.kind() == RowBlock.Kind.WATERMARKS) {
            watermarks.accept(block);
        } else if (block.kind() == RowBlock.Kind.ROWS_WITHOUT_VALUES && input.readsValues()) {
            throw new StartFailure(rows.partition() + " has rows without values at offset " + rows.baseOffset()
                    + ", but the topology now reads values; let the earlier topology process them first");
        } else {
            into.borrow(records.values().bytes());
            while (block.nextRow()) {
                addRow(block, into);
            }
        }
    }

    private static void addRow(RowBlock block, RecordBatch into) {
        into.keys().addSlice(block.keyAt(), block.keyLength());
        into.values().addSlice(block.valueAt(), block.valueLength());
        into.endRow(block.timestampMs(), 0);
        if (!block.headers().isEmpty()) {
            into.setLastHeaders(block.headers().stream()
                    .<Header>map(header -> new RecordHeader(header.key(), header.value()))
                    .toList());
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
    public void process(int index) {
        nextRow++;
        input.process();
    }
}
