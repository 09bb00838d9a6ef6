package io.splashdam.broker.record;

import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the records of a batch, and can be reused for further batches. Uncompressed records are read in place.
 * Compressed batches are decompressed into an internal buffer of limited size. A reused cursor allocates no memory for
 * uncompressed batches (RecordBatchBenchmark).
 *
 * <pre>{@code
 * cursor.open(batch);
 * while (cursor.next()) {
 *     use(cursor.record().key(), cursor.record().value());
 * }
 * }</pre>
 *
 * <p>Throws {@link MalformedBatchException} if a batch cannot be read. A cursor created by {@link #skippingDamage}
 * stops at the last readable record instead, so that its caller can continue with the next batch. {@link #damage} then
 * returns the cause.
 *
 * <p>Not thread-safe.
 */
public final class RecordCursor {
    /** The maximum size of a batch after decompression, unless the constructor sets another limit. */
    public static final int DEFAULT_MAX_DECOMPRESSED_BYTES = 128 * 1024 * 1024;

    private final int maxDecompressedBytes;
    private final boolean skipsDamage;

    private @Nullable MalformedBatchException damage;
    private final RecordView record = new RecordView();
    private final VarintReader reader = new VarintReader();
    private LongConsumer beforeGrowth = bytes -> {};
    private @Nullable BoundedBytes decompressed;
    private @Nullable ByteBuffer decompressedView;
    private byte[] compressed = {};

    private long baseOffset;
    private int lastOffsetDelta;
    private long previousOffset;
    private long baseTimestamp;
    private int baseSequence;
    private boolean isLogAppendTime;
    private long logAppendTimeMs;
    private int count;
    private int remaining;
    private int start;
    private int end;

    /** Creates a cursor with the default limit for decompressed batches. */
    public RecordCursor() {
        this(DEFAULT_MAX_DECOMPRESSED_BYTES);
    }

    /**
     * Creates a cursor.
     *
     * @param maxDecompressedBytes the maximum size of a batch after decompression. The cursor throws {@link
     *     DecompressedTooLargeException} for larger batches.
     */
    public RecordCursor(int maxDecompressedBytes) {
        this(maxDecompressedBytes, false);
    }

    private RecordCursor(int maxDecompressedBytes, boolean skipsDamage) {
        this.maxDecompressedBytes = maxDecompressedBytes;
        this.skipsDamage = skipsDamage;
    }

    /**
     * Returns a cursor that stops at damaged records instead of throwing an exception. The decompressed size is not
     * limited, because the limit applies when batches are appended: a large batch is not a damaged one.
     */
    public static RecordCursor skippingDamage() {
        return new RecordCursor(Integer.MAX_VALUE - 8, true);
    }

    /** Reports each new size of the buffer for decompression before it is allocated. Must precede the first batch. */
    public RecordCursor reportingGrowth(LongConsumer listener) {
        beforeGrowth = listener;
        return this;
    }

    /**
     * Returns why the records of the current batch ended early, or null if they did not. The value is set when {@link
     * #next} returns false. It is always null unless the cursor skips damage.
     */
    public @Nullable MalformedBatchException damage() {
        return damage;
    }

    /**
     * Moves to the beginning of a batch, before its first record. The batch must be complete ({@link
     * BatchView#isComplete}). The view may be moved afterwards.
     */
    public RecordCursor open(BatchView batch) {
        damage = null;
        try {
            return decompressed(batch);
        } catch (MalformedBatchException e) {
            return stopAtDamage(e);
        }
    }

    private RecordCursor stopAtDamage(MalformedBatchException e) {
        if (!skipsDamage || e instanceof DecompressedTooLargeException) {
            throw e;
        }
        damage = e;
        return this;
    }

    private RecordCursor decompressed(BatchView batch) {
        baseOffset = batch.baseOffset();
        lastOffsetDelta = batch.lastOffsetDelta();
        previousOffset = baseOffset - 1;
        baseTimestamp = batch.baseTimestamp();
        baseSequence = batch.baseSequence();
        isLogAppendTime = batch.isLogAppendTime();
        logAppendTimeMs = batch.maxTimestamp();
        count = batch.count();
        remaining = count;
        int from = batch.position() + BatchView.HEADER_BYTES;
        int to = batch.position() + batch.sizeBytes();
        if (batch.compressionId() == Compression.NONE.id()) {
            moveTo(batch.buffer(), from, to);
        } else {
            decompress(batch, from, to);
        }
        return this;
    }

    /** Moves back to the beginning of the current batch, without decompressing it again. */
    public RecordCursor restart() {
        reader.position(start);
        remaining = count;
        previousOffset = baseOffset - 1;
        damage = null;
        return this;
    }

    /** Moves to the next record. Returns false if there is none. */
    public boolean next() {
        if (!skipsDamage) {
            return readNext();
        }
        try {
            if (damage != null || !readNext()) {
                return false;
            }
            record.checkHeaders();
            return true;
        } catch (MalformedBatchException e) {
            stopAtDamage(e);
            return false;
        }
    }

    private boolean readNext() {
        if (remaining <= 0) {
            checkEnd();
            return false;
        }
        int start = reader.position();
        int bytes = reader.readLength();
        int body = reader.position();
        if (bytes > end - body) {
            throw new MalformedBatchException("Expected a record of " + bytes + " bytes at offset " + baseOffset
                    + " or after, but " + (end - body) + " are left in its batch");
        }
        record.read(reader, start, body + bytes, baseOffset, baseTimestamp, baseSequence);
        if (reader.position() > body + bytes) {
            throw new MalformedBatchException("Expected the record at offset " + record.offset()
                    + " to end within its length of " + bytes + " bytes");
        }
        if (record.offset() <= previousOffset || record.offset() > baseOffset + lastOffsetDelta) {
            throw new MalformedBatchException("Expected an offset from " + (previousOffset + 1) + " to "
                    + (baseOffset + lastOffsetDelta) + " in the batch at offset " + baseOffset + ", but found "
                    + record.offset());
        }
        previousOffset = record.offset();
        if (isLogAppendTime) {
            record.stampLogAppendTime(logAppendTimeMs);
        }
        reader.position(body + bytes);
        remaining--;
        return true;
    }

    /** Returns the record that {@link #next} moved to. The same object is returned for all records. */
    public RecordView record() {
        return record;
    }

    /** Returns whether {@code scan} accepts all records of the current batch. The cursor does not move. */
    boolean isAcceptedBy(RecordScan scan) {
        return scan.accepts(reader.buffer(), start, end, count);
    }

    /** Finds all records of the current batch at once. Returns false if the batch is unusual, and has to be read with {@link #next}. */
    public boolean readAll(RecordSlices into) {
        return damage == null
                && !isLogAppendTime
                && lastOffsetDelta >= count - 1
                && into.read(reader.buffer(), start, end, count, baseTimestamp);
    }

    /** Returns whether the cursor holds the memory of an unusually large batch. */
    boolean isLarge() {
        return compressed.length > BoundedBytes.KEPT_BYTES
                || (decompressed != null && decompressed.array().length > BoundedBytes.KEPT_BYTES);
    }

    private void moveTo(ByteBuffer buffer, int from, int to) {
        reader.move(buffer, from, to);
        start = from;
        end = to;
    }

    private void checkEnd() {
        if (reader.position() != end) {
            throw new MalformedBatchException("Expected the batch at offset " + baseOffset
                    + " to end after its last record, but " + (end - reader.position()) + " bytes follow");
        }
    }

    private void decompress(BatchView batch, int from, int to) {
        BoundedBytes into = decompressed;
        if (into == null) {
            into = new BoundedBytes(maxDecompressedBytes, beforeGrowth);
            decompressed = into;
        }
        into.clear();
        ByteBuffer buffer = batch.buffer();
        int length = to - from;
        Compression compression = compression(batch.compressionId());
        if (buffer.hasArray()) {
            compression.decompress(buffer.array(), buffer.arrayOffset() + from, length, into);
        } else if (length - BoundedBytes.KEPT_BYTES > maxDecompressedBytes) {
            // No codec adds this much, and the copy alone could fill the heap.
            throw new DecompressedTooLargeException(maxDecompressedBytes);
        } else {
            beforeGrowth.accept(length);
            compressed = compressed.length < length ? new byte[length] : compressed;
            buffer.get(from, compressed, 0, length);
            compression.decompress(compressed, 0, length, into);
        }
        moveTo(viewOf(into), 0, into.size());
    }

    private ByteBuffer viewOf(BoundedBytes bytes) {
        ByteBuffer view = decompressedView;
        if (view == null || view.array() != bytes.array()) {
            view = ByteBuffer.wrap(bytes.array());
            decompressedView = view;
        }
        return view;
    }

    private static Compression compression(int id) {
        if (!Compression.isKnown(id)) {
            throw new MalformedBatchException("Expected a compression id from 0 to 4, but found " + id);
        }
        return Compression.of(id);
    }
}
