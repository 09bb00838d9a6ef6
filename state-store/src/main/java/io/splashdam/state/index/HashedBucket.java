package io.splashdam.state.index;

import java.util.Arrays;

/**
 * A bucket for the stores of joins, which have an entry for each record and delete none. It keeps only the hashes of
 * the keys. A key can therefore get a time of another key, at which the store has no value for it.
 *
 * <pre>
 *   table   entry+1 by hash; 0 is free
 *   entry   hash | time since the start of the interval | sequence number | next entry+1, latest addition first
 * </pre>
 */
final class HashedBucket implements TimeBucket {
    static final long MAX_INTERVAL_MS = Integer.MAX_VALUE;

    private static final int TIME = 1;
    private static final int SEQUENCE = 2;
    private static final int NEXT = 3;
    private static final int FIELDS = 4;

    private final long intervalMs;
    private long number;
    private int[] table = new int[16];
    private int[] entries = new int[16 * FIELDS];
    private int count;

    HashedBucket(long intervalMs) {
        this.intervalMs = intervalMs;
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public void begin(long number) {
        this.number = number;
        Arrays.fill(table, 0);
        count = 0;
    }

    @Override
    public long sizeBytes() {
        return (FIELDS + 2L) * Integer.BYTES * count;
    }

    @Override
    public void add(int hash, byte[] bytes, int at, int length, long timeMs, long second, boolean isUnique) {
        if (count * FIELDS == entries.length) {
            entries = Arrays.copyOf(entries, (count + count / 2) * FIELDS);
        }
        if (count == table.length) {
            table = new int[2 * count];
            for (int entry = 0; entry < count; entry++) {
                link(entry);
            }
        }
        entries[count * FIELDS] = hash;
        entries[count * FIELDS + TIME] = (int) (timeMs - number * intervalMs);
        entries[count * FIELDS + SEQUENCE] = (int) second;
        link(count++);
    }

    private void link(int entry) {
        int place = entries[entry * FIELDS] & (table.length - 1);
        entries[entry * FIELDS + NEXT] = table[place];
        table[place] = entry + 1;
    }

    @Override
    public void find(int hash, byte[] bytes, int at, int length, long fromMs, long toMs, SlotList into) {
        for (int next = table[hash & (table.length - 1)]; next != 0; ) {
            int fieldsAt = (next - 1) * FIELDS;
            long timeMs = number * intervalMs + entries[fieldsAt + TIME];
            if (entries[fieldsAt] == hash && timeMs >= fromMs && timeMs <= toMs) {
                into.add(-1, timeMs, entries[fieldsAt + SEQUENCE]);
            }
            next = entries[fieldsAt + NEXT];
        }
    }
}
