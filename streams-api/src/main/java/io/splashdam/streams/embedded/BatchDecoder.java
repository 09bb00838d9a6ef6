package io.splashdam.streams.embedded;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordSlices;
import io.splashdam.broker.record.RecordView;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Column;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.source.LineHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the record batches of one partition into columns that refer to the bytes that were read. Several uncompressed
 * batches are combined. A compressed batch is returned alone, because the next one overwrites the memory into which it
 * was decompressed.
 *
 * <p>Owned by its source.
 */
final class BatchDecoder {
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);
    private static final byte[] LINE_KEY = LineHeader.KEY.getBytes(StandardCharsets.UTF_8);
    private static final byte[] POSITION_KEY = PositionHeader.KEY.getBytes(StandardCharsets.UTF_8);

    /** The batches that follow a larger one are not decoded ahead. */
    static final int MAX_AHEAD_BYTES = 1 << 20;

    private final TopicPartition partition;
    private final SourceBatch out = new SourceBatch();
    private final BatchView view = new BatchView();
    private final RecordCursor cursor = RecordCursor.skippingDamage();
    private final RecordSlices slices = new RecordSlices();
    private ByteBuffer batches = EMPTY;
    private int at;
    private long position;
    private long endPosition;
    private boolean hasMoved;
    private @Nullable AheadDecoder ahead;

    /**
     * Creates a decoder.
     *
     * @param position offset at which to begin; earlier records are skipped
     */
    BatchDecoder(TopicPartition partition, long position) {
        this.partition = partition;
        this.position = position;
    }

    /** Lets other threads help with compressed batches. */
    void decodeAhead(AheadDecoder helper) {
        release();
        ahead = helper;
    }

    /** Releases the memory of the batches that were decoded ahead. They are decoded again if they are needed. */
    void release() {
        if (ahead != null) {
            ahead.clear();
        }
    }

    /**
     * Sets the batches to decode next.
     *
     * @param endPosition the offset after the last record in {@code batches}
     */
    void setBatches(ByteBuffer batches, long endPosition) {
        this.batches = batches;
        this.at = batches.position();
        this.endPosition = endPosition;
    }

    /** Discards the batches and continues at an offset, which the next result reports. */
    void seek(long offset) {
        release();
        setBatches(EMPTY, offset);
        position = offset;
        hasMoved = true;
    }

    boolean isEmpty() {
        return at >= batches.limit();
    }

    /**
     * Returns the next records, or null if all batches have been decoded. The result can be empty, for example after a
     * transaction marker. It then only advances the position.
     */
    @Nullable
    SourceBatch next() {
        if (isEmpty() && position >= endPosition && !hasMoved) {
            return null;
        }
        hasMoved = false;
        SourceBatch batch = ahead == null || ahead.isEmpty() ? decodeNext() : take(ahead);
        if (isEmpty()) {
            position = Math.max(position, endPosition);
        }
        batch.end(position, batch.bytes());
        if (ahead != null && batch.bytes() <= MAX_AHEAD_BYTES) {
            ahead.submit(batches, at, position);
        }
        return batch;
    }

    private SourceBatch take(AheadDecoder from) {
        SourceBatch batch = from.take();
        at += view.wrap(batches, at).sizeBytes();
        position = batch.nextOffset();
        return batch;
    }

    private SourceBatch decodeNext() {
        long bytes = 0;
        RecordBatch records = out.begin(partition, position);
        while (!isEmpty() && !records.isFull()) {
            view.wrap(batches, at);
            boolean isCompressed = view.compressionId() != 0;
            if (isCompressed && records.count() > 0) {
                break;
            }
            at += view.sizeBytes();
            long next = view.nextOffset();
            int recordBytes = !view.isControl() && next > position ? decode(records) : 0;
            // Callers limit their memory by this size.
            bytes += Math.max(view.sizeBytes(), recordBytes);
            position = Math.max(position, next);
            if (isCompressed && records.count() > 0) {
                break;
            }
        }
        out.end(position, bytes);
        return out;
    }

    /** Returns the size of the keys and values. */
    private int decode(RecordBatch records) {
        return cursor.open(view).readAll(slices) ? addSlices(records) : addEach(records);
    }

    private int addSlices(RecordBatch records) {
        byte[] array = slices.buffer().array();
        int shift = slices.buffer().arrayOffset();
        int count = view.count();
        int firstOrigin = (int) (view.baseOffset() - out.baseOffset());
        if (records.count() == 0) {
            records.borrow(array);
        }
        int bytes = 0;
        for (int i = Math.clamp(position - view.baseOffset(), 0, count); i < count; i++) {
            add(records.keys(), slices.keyPosition(i) + shift, slices.keyBytes(i));
            add(records.values(), slices.valuePosition(i) + shift, slices.valueBytes(i));
            bytes += Math.max(0, slices.keyBytes(i)) + Math.max(0, slices.valueBytes(i));
            records.endRow(slices.timestampMs(i), firstOrigin + i);
            addHeaders(records, i, array, shift);
        }
        return bytes;
    }

    /** Gives the last row the headers of a slice. A line or a position as the only header needs no objects. */
    private void addHeaders(RecordBatch records, int index, byte[] array, int shift) {
        int end = slices.endPosition(index);
        int at = slices.positionOfOnlyHeader(index, LINE_KEY);
        if (at >= 0 && LineHeader.isOfLaterRow(array, at + shift, end - at)) {
            records.setLastLine(at + shift, end - at);
            return;
        }
        at = slices.positionOfOnlyHeader(index, POSITION_KEY);
        if (at >= 0 && PositionHeader.isPosition(array, at + shift, end - at)) {
            records.setLastPosition(at + shift, end - at);
        } else {
            records.setLastHeaders(slices.headers(index, RecordHeader::new));
        }
    }

    /** Reads a batch that is compacted or damaged, or whose timestamps are far apart. */
    private int addEach(RecordBatch records) {
        int bytes = 0;
        Column keys = records.keys();
        Column values = records.values();
        RecordView record = cursor.record();
        boolean isFirst = records.count() == 0;
        while (cursor.next()) {
            if (record.offset() < position) {
                continue;
            }
            if (isFirst) {
                records.borrow(record.buffer().array());
                isFirst = false;
            }
            int shift = record.buffer().arrayOffset();
            add(keys, record.keyPosition() + shift, record.keyBytes());
            add(values, record.valuePosition() + shift, record.valueBytes());
            bytes += Math.max(0, record.keyBytes()) + Math.max(0, record.valueBytes());
            records.endRow(record.timestampMs(), (int) (record.offset() - out.baseOffset()));
            records.setLastHeaders(headers(record));
        }
        SkippedRecords.report(partition.topic(), partition.partition(), view, cursor);
        return bytes;
    }

    private static void add(Column column, int sliceAt, int length) {
        if (length < 0) {
            column.addNull();
        } else {
            column.addSlice(sliceAt, length);
        }
    }

    static List<Header> headers(RecordView record) {
        return record.headers(RecordHeader::new);
    }
}
