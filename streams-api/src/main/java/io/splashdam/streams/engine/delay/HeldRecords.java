package io.splashdam.streams.engine.delay;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateCursor;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Punctuations;
import io.splashdam.streams.engine.operator.RecordIds;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.StoredRow;
import io.splashdam.streams.engine.operator.TaskThread;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.watermark.HeldTimes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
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
public final class HeldRecords {
    private static final byte[] MARK = {-1, -1, -1, -1, -1, -1, -1, -1};

    /** The key under which the owner keeps a value of its own. Scans end before it. */
    static final byte[] OWNER_KEY = Arrays.copyOf(MARK, MARK.length + 1);

    private static final long NEVER = Long.MAX_VALUE;
    /** The maximum number of records, and their size, that are released before the thread does other work. */
    private static final int MAX_RELEASED_RECORDS = 16 * 1024;

    private static final int MAX_RELEASED_BYTES = 8 << 20;

    private static final int PAGE_RECORDS = 512;

    /** The watermark then lags by about a thousandth of the time that the held records span. */
    private static final int MAX_TIME_RANGES = 4096;

    private final String name;
    private final Punctuations punctuations;
    private final TaskThread thread;
    private final RawStore store;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final Consumer<Row> next;
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);
    private final ByteSink scratch = new ByteSink(256);
    private Punctuations.Scheduled call;
    // The time of the next punctuation. No record is due earlier.
    private long callMs;
    private long number = -1;
    // The due time of the last released record.
    private long leftMs;
    // The start of the next scan. All smaller keys have been released.
    private byte @Nullable [] rest;
    // Null until the oldest timestamp is needed.
    private @Nullable HeldTimes times;

    /**
     * Opens the store. A null serde stands for the application's default.
     *
     * @param next receives the due records
     */
    HeldRecords(
            OperatorContext context,
            String store,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            Consumer<Row> next) {
        this.name = context.name();
        this.punctuations = context.punctuations();
        this.thread = context.thread();
        this.store = context.store(store);
        this.keySerde = context.keyCodec(store, keySerde);
        this.valueSerde = context.valueCodec(store, valueSerde);
        this.next = next;
        // An earlier run may have left records in the store.
        this.callMs = context.progress().wallClockMs();
        this.call = punctuations.byWallClockFrom(name, callMs, 1, this::release);
        context.clock().declareHeld(this::oldestMs, this::hasRecords);
    }

    private boolean hasRecords() {
        try (StateCursor cursor = store.range(rest, MARK)) {
            return cursor.next();
        }
    }

    private long oldestMs() {
        if (times == null) {
            times = new HeldTimes(MAX_TIME_RANGES);
            try (StateCursor cursor = store.range(rest, MARK)) {
                while (cursor.next()) {
                    times.add(ByteBuffer.wrap(cursor.value()).getLong());
                }
            }
        }
        return times.oldestMs();
    }

    /** Records leave in the order of their keys, so one waits if the greatest key in the changelog has a value. */
    public static boolean areLeftIn(ChangelogReader changelog) {
        TreeMap<byte[], Boolean> greatest = new TreeMap<>(Arrays::compareUnsigned);
        greatest.put(new byte[0], false);
        for (long at = changelog.beginningOffset(); at < changelog.endOffset(); ) {
            at = changelog.read(
                    Math.max(at, changelog.beginningOffset()),
                    (timeMs, key, keyAt, keyLength, value, valueAt, valueLength) -> {
                        if (key[keyAt] != MARK[0]
                                && greatest.put(Arrays.copyOfRange(key, keyAt, keyAt + keyLength), valueLength >= 0)
                                        == null) {
                            greatest.pollFirstEntry();
                        }
                    });
        }
        return greatest.containsValue(true);
    }

    /** Counts the stored records by reading all of them. */
    long count() {
        long count = 0;
        try (StateCursor cursor = store.range(rest, MARK)) {
            while (cursor.next()) {
                count++;
            }
        }
        return count;
    }

    /** Returns true if no stored record is due at the given time. */
    boolean isNoneDue(long nowMs) {
        return nowMs < callMs;
    }

    /** Stores a row. */
    void hold(long dueMs, Row in) {
        long atMs = Math.max(dueMs, leftMs);
        key.clear();
        key.writeLong(atMs);
        key.writeLong(nextNumber());
        value.clear();
        value.writeLong(in.timestampMs());
        StoredRow.writeHeaders(RecordIds.headersWithId(in), value);
        write(in.key(), keySerde);
        write(in.value(), valueSerde);
        store.put(store.slot(key.array(), 0, key.size()), value.array(), 0, value.size());
        if (times != null) {
            times.add(in.timestampMs());
        }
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

    private void write(Field field, Codec<?> serde) {
        StoredRow.writeSized(field.isNull() ? null : field.toArray(serde, scratch), value);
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
            restMs = releaseDue(nowMs);
        } finally {
            if (restMs < callMs) {
                callAt(restMs);
            }
        }
    }

    /**
     * Passes on due records until the thread's time slice is over. Returns the due time of the next record. Records that the
     * receiver stores again are due later.
     */
    private long releaseDue(long nowMs) {
        int records = 0;
        long bytes = 0;
        for (byte[] begin = rest, end = null; end != MARK; begin = end) {
            end = store.reader().endOfPage(begin, MARK, PAGE_RECORDS);
            try (StateCursor cursor = store.range(begin, end)) {
                while (cursor.next()) {
                    long dueMs = ByteBuffer.wrap(cursor.key()).getLong();
                    boolean isEnough = records == MAX_RELEASED_RECORDS || bytes > MAX_RELEASED_BYTES;
                    if (dueMs > nowMs || isEnough || (records > 0 && thread.shouldYield())) {
                        return dueMs;
                    }
                    records++;
                    bytes += cursor.value().length;
                    store.delete(cursor.key());
                    leftMs = dueMs;
                    rest = Arrays.copyOf(cursor.key(), cursor.key().length + 1);
                    Row due = read(ByteBuffer.wrap(cursor.value()));
                    if (times != null) {
                        times.remove(due.timestampMs());
                    }
                    next.accept(due);
                }
            }
        }
        return NEVER;
    }

    private Row read(ByteBuffer from) {
        long timestampMs = from.getLong();
        List<Header> headers = StoredRow.readHeaders(from);
        Field heldKey = Field.of(StoredRow.readSized(from), keySerde);
        Field heldValue = Field.of(StoredRow.readSized(from), valueSerde);
        String id = RecordIds.find(headers);
        Origin origin = id == null ? null : Origin.unknown().withId(id);
        return new Row(heldKey, heldValue, timestampMs, RecordIds.without(headers), origin);
    }

    /** Returns true if a key of the store's changelog is that of the owner's value. */
    public static boolean isOwnerKey(byte[] key, int at, int length) {
        return Arrays.equals(key, at, at + length, OWNER_KEY, 0, OWNER_KEY.length);
    }
}
