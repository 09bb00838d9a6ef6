package io.splashdam.engine.delay;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.Punctuations;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.StoredRow;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.StateCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Keeps records in a store until the wall clock reaches their due time. Records are released in the order of their due
 * times, and in arrival order if these are equal.
 *
 * <pre>
 *   due:8 number:8 ─► time:8 headers key value          -1:8 ─► last number:8
 * </pre>
 *
 * <p>A new record is never stored before one that has already been released, so scans can skip the deleted range. Owned
 * by the task's thread.
 */
final class HeldRecords {
    private static final byte[] MARK = {-1, -1, -1, -1, -1, -1, -1, -1};
    private static final long NEVER = Long.MAX_VALUE;
    // Limits how many batches are released before the thread does other work.
    private static final int MAX_BATCHES = 8;
    private static final int MAX_BATCH_BYTES = 1 << 20;
    private static final int PAGE_RECORDS = 512;

    private final String name;
    private final Punctuations punctuations;
    private final KeyValueStore store;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final Consumer<RecordBatch> next;
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);
    private final ByteSink part = new ByteSink(256);
    private final RecordBatch due = new RecordBatch();
    private Punctuations.Scheduled call;
    // The time of the next punctuation. No record is due earlier.
    private long callMs;
    private long number = -1;
    // The due time of the last released record.
    private long leftMs;
    // The start of the next scan. All smaller keys have been released.
    private byte @Nullable [] rest;

    /**
     * Opens the store. A null serde stands for the application's default.
     *
     * @param next receives the due records, in batches that are valid only during the call
     */
    HeldRecords(
            OperatorContext context,
            String store,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            Consumer<RecordBatch> next) {
        this.name = context.name();
        this.punctuations = context.punctuations();
        this.store = context.store(store);
        this.keySerde = context.keyCodec(store, keySerde);
        this.valueSerde = context.valueCodec(store, valueSerde);
        this.next = next;
        // An earlier run may have left records in the store.
        this.callMs = context.progress().wallClockMs();
        this.call = punctuations.byWallClockFrom(name, callMs, 1, this::release);
    }

    /** Returns true if no stored record is due at the given time. */
    boolean isNoneDue(long nowMs) {
        return nowMs < callMs;
    }

    /** Stores a row with the given headers instead of its own. */
    void hold(long dueMs, RecordBatch in, int row, List<Header> headers) {
        long atMs = Math.max(dueMs, leftMs);
        key.clear();
        key.writeLong(atMs);
        key.writeLong(nextNumber());
        value.clear();
        value.writeLong(in.timestampMs(row));
        StoredRow.writeHeaders(headers, value);
        write(in.keys(), row, keySerde);
        write(in.values(), row, valueSerde);
        store.put(store.slot(key.array(), 0, key.size()), value.array(), 0, value.size());
        if (atMs < callMs) {
            callAt(atMs);
        }
    }

    private long nextNumber() {
        if (number < 0) {
            byte[] last = store.get(MARK);
            number = last == null ? 0 : ByteBuffer.wrap(last).getLong();
        }
        number++;
        store.put(MARK, ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        return number;
    }

    private void write(Column from, int row, Codec<?> serde) {
        if (from.isNull(row)) {
            StoredRow.writeSized(null, value);
            return;
        }
        part.clear();
        from.serialize(row, serde, part);
        value.writeInt(part.size());
        value.write(part.array(), 0, part.size());
    }

    private void callAt(long atMs) {
        call.cancel();
        callMs = atMs;
        call = punctuations.byWallClockFrom(name, atMs, 1, this::release);
    }

    private void release(long nowMs) {
        call.cancel();
        callMs = NEVER;
        long restMs = nowMs;
        try {
            for (int i = 0; i < MAX_BATCHES && restMs <= nowMs; i++) {
                restMs = take(nowMs);
                if (due.count() > 0) {
                    // The receiver may store some of the records again.
                    next.accept(due);
                }
            }
        } finally {
            if (restMs < callMs) {
                callAt(restMs);
            }
        }
    }

    /** Moves due records from the store to the batch until it is full. Returns the due time of the next record. */
    private long take(long nowMs) {
        due.clear();
        due.keys().serde(keySerde);
        due.values().serde(valueSerde);
        List<byte[]> taken = new ArrayList<>();
        long restMs = find(nowMs, taken);
        taken.forEach(store::delete);
        if (!taken.isEmpty()) {
            byte[] last = taken.get(taken.size() - 1);
            leftMs = ByteBuffer.wrap(last).getLong();
            rest = Arrays.copyOf(last, last.length + 1);
        }
        return restMs;
    }

    private long find(long nowMs, List<byte[]> taken) {
        byte[] begin = rest;
        while (true) {
            byte[] end = store.endOfPage(begin, MARK, PAGE_RECORDS);
            try (StateCursor cursor = store.range(begin, end)) {
                while (cursor.next()) {
                    long dueMs = ByteBuffer.wrap(cursor.key()).getLong();
                    if (dueMs > nowMs || isFull()) {
                        return dueMs;
                    }
                    taken.add(cursor.key());
                    read(ByteBuffer.wrap(cursor.value()));
                }
            }
            if (end == MARK) {
                return NEVER;
            }
            begin = end;
        }
    }

    private boolean isFull() {
        return due.isFull() || due.keys().ownBytes() + due.values().ownBytes() > MAX_BATCH_BYTES;
    }

    private void read(ByteBuffer from) {
        long timestampMs = from.getLong();
        List<Header> headers = StoredRow.readHeaders(from);
        due.keys().addBytesOrNull(StoredRow.readSized(from));
        due.values().addBytesOrNull(StoredRow.readSized(from));
        due.endRow(timestampMs, OperatorFailure.NO_ORIGIN);
        due.setLastHeaders(headers);
    }
}
