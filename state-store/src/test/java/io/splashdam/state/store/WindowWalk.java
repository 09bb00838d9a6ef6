package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreShape;
import io.splashdam.state.index.SlotList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Random operations on a window store. Each result is compared with that of a list. Time advances, and sometimes goes
 * back.
 */
public final class WindowWalk {
    private static final byte[][] KEYS = {{}, {1}, {1, 0}, {1, 0, 0, 0, 0, 0, 0, 0, 0}, {1, 0, 0, 0, 0, 0, 1}, {2}, {-1}
    };

    /** Keys of the same length. If one key is a prefix of another, their order depends on the sequence numbers. */
    private static final byte[][] KEYS_OF_ONE_LENGTH = {{1}, {2}, {-1}};

    private final Random random;
    private final StoreShape shape;
    private final byte[][] keys;
    private List<Entry> model = new ArrayList<>();
    private List<Entry> committed = new ArrayList<>();
    private long streamTimeMs = -1;
    private long baseMs;

    private record Entry(byte[] key, long startMs, byte[] value) {}

    public WindowWalk(Random random, StoreShape shape) {
        this.random = random;
        this.shape = shape;
        this.keys = shape.retainsDuplicates() ? KEYS_OF_ONE_LENGTH : KEYS;
    }

    public void step(RawWindowStore store) {
        baseMs += random.nextInt(4_000);
        byte[] key = keys[random.nextInt(keys.length)];
        long atMs = Math.max(0, baseMs - random.nextInt(random.nextInt(4) == 0 ? 400_000 : 10_000)) / 500 * 500;
        if (baseMs % 3 == 0) {
            store.expect(key, 0, key.length, atMs);
            store.expect(key, 0, key.length, baseMs);
            store.readAhead();
        }
        switch (random.nextInt(6)) {
            case 0, 1, 2 -> put(store, key, atMs, value());
            case 3 -> put(store, key, atMs, null);
            case 4 -> {
                long fromMs = atMs - random.nextInt(300_000);
                compare(store.fetch(key, fromMs, atMs), of(key, key, fromMs, atMs));
                compareFound(store, key, fromMs, atMs);
                compare(PageWalk.all(store.entries(), key, key, fromMs, atMs, random), of(key, key, fromMs, atMs));
                if (!shape.retainsDuplicates()) {
                    List<Entry> one = of(key, key, atMs, atMs);
                    assertThat(store.fetch(key, atMs))
                            .isEqualTo(one.isEmpty() ? null : one.get(0).value());
                }
            }
            default -> {
                byte[] other = keys[random.nextInt(keys.length)];
                byte[] from = random.nextBoolean() ? null : Arrays.compareUnsigned(key, other) <= 0 ? key : other;
                byte[] to = random.nextBoolean() ? null : from == key ? other : key;
                if (from == null || to == null || Arrays.compareUnsigned(from, to) <= 0) {
                    List<Entry> expected = of(from, to, atMs - 100_000, atMs);
                    compare(store.fetch(from, to, atMs - 100_000, atMs), expected);
                    compare(PageWalk.all(store.entries(), from, to, atMs - 100_000, atMs, random), expected);
                }
            }
        }
    }

    private void put(RawWindowStore store, byte[] key, long startMs, byte @Nullable [] value) {
        if (value == null) {
            store.put(key, startMs, null);
        } else if (!shape.retainsDuplicates() && random.nextBoolean()) {
            int slot = store.slot(key, 0, key.length, startMs);
            if (slot >= 0) {
                store.entries().load();
                store.entries().put(slot, value, 0, value.length);
            }
        } else {
            store.put(key, startMs, value);
        }
        if (shape.retainsDuplicates() && value == null) {
            return;
        }
        streamTimeMs = Math.max(streamTimeMs, startMs);
        long firstSegment = Math.max(0, streamTimeMs - shape.retentionMs()) / shape.segmentMs();
        model.removeIf(entry -> entry.startMs() / shape.segmentMs() < firstSegment);
        if (startMs / shape.segmentMs() < firstSegment) {
            return;
        }
        if (!shape.retainsDuplicates()) {
            model.removeIf(entry -> entry.startMs() == startMs && Arrays.equals(entry.key(), key));
        }
        if (value != null) {
            model.add(new Entry(key, startMs, value));
        }
    }

    /**
     * Returns the expected result of a query, sorted by segment, key and time. Duplicates are in the order in which
     * they were added.
     */
    private List<Entry> of(byte @Nullable [] from, byte @Nullable [] to, long fromMs, long toMs) {
        TreeMap<byte[], List<Entry>> found = new TreeMap<>(Arrays::compareUnsigned);
        for (Entry entry : model) {
            if (entry.startMs() >= Math.max(fromMs, streamTimeMs - shape.retentionMs() + 1)
                    && entry.startMs() <= toMs
                    && (from == null || Arrays.compareUnsigned(from, entry.key()) <= 0)
                    && (to == null || Arrays.compareUnsigned(entry.key(), to) <= 0)) {
                byte[] order = java.nio.ByteBuffer.allocate(20 + entry.key().length)
                        .putLong(entry.startMs() / shape.segmentMs())
                        .put(entry.key())
                        .putLong(entry.startMs())
                        .array();
                found.computeIfAbsent(order, any -> new ArrayList<>()).add(entry);
            }
        }
        return found.values().stream().flatMap(List::stream).toList();
    }

    private void compareFound(RawWindowStore store, byte[] key, long fromMs, long toMs) {
        SlotList slots = new SlotList();
        store.find(key, 0, key.length, fromMs, toMs, slots);
        store.entries().load();
        List<Entry> expected = new ArrayList<>(of(key, key, fromMs, toMs));
        expected.sort(java.util.Comparator.comparingLong(Entry::startMs));
        int at = 0;
        for (int i = 0; i < slots.count(); i++) {
            RawStore entries = store.entries();
            if (entries.isPresent(slots.slot(i))) {
                assertThat(slots.timeMs(i)).isEqualTo(expected.get(at).startMs());
                int valueAt = entries.valueAt(slots.slot(i));
                assertThat(Arrays.copyOfRange(entries.arena(), valueAt, valueAt + entries.valueLength(slots.slot(i))))
                        .isEqualTo(expected.get(at++).value());
            }
        }
        assertThat(at).isEqualTo(expected.size());
    }

    private static void compare(WindowCursor cursor, List<Entry> expected) {
        try (cursor) {
            for (Entry entry : expected) {
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.key()).isEqualTo(entry.key());
                assertThat(cursor.startMs()).isEqualTo(entry.startMs());
                assertThat(cursor.value()).isEqualTo(entry.value());
            }
            assertThat(cursor.next()).isFalse();
        }
    }

    private static void compare(List<StorePage.Entry> pages, List<Entry> expected) {
        assertThat(pages).hasSameSizeAs(expected);
        for (int i = 0; i < expected.size(); i++) {
            assertThat(pages.get(i).key()).isEqualTo(expected.get(i).key());
            assertThat(pages.get(i).startMs()).isEqualTo(expected.get(i).startMs());
            assertThat(pages.get(i).value()).isEqualTo(expected.get(i).value());
        }
    }

    /** Compares the complete store with the model. */
    public void compare(RawWindowStore store) {
        compare(store.all(), of(null, null, 0, Long.MAX_VALUE));
    }

    public void committed() {
        committed = new ArrayList<>(model);
    }

    /** Called after a restart. The store then only knows the stream time of its last segment. */
    public void rolledBack(RawWindowStore store) {
        model = new ArrayList<>(committed);
        streamTimeMs = store.streamTimeMs();
    }

    private byte[] value() {
        byte[] value = new byte[random.nextInt(40)];
        random.nextBytes(value);
        return value;
    }
}
