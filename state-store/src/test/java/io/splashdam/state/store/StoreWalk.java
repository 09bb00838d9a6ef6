package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.splashdam.state.KeyRange;
import io.splashdam.state.StateCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Random operations on a store. Each result is compared with that of a sorted map. */
public final class StoreWalk {
    private final Random random;
    private final int keys;
    private NavigableMap<byte[], byte[]> model = sorted();

    public StoreWalk(Random random, int keys) {
        this.random = random;
        this.keys = keys;
    }

    private static NavigableMap<byte[], byte[]> sorted() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    /** Executes a random operation, by key or by slots, and compares its result. */
    public void step(RawStore store) {
        byte[] key = key();
        switch (random.nextInt(6)) {
            case 0, 1 -> {
                byte[] value = value();
                store.put(key, value);
                model.put(key, value);
            }
            case 2 -> {
                store.delete(key);
                model.remove(key);
            }
            case 3 -> assertThat(store.get(key)).isEqualTo(model.get(key));
            case 4 -> batch(store);
            default -> range(store);
        }
    }

    /** Accesses a batch as an operator does: all slots first, then one load, then the values. */
    private void batch(RawStore store) {
        List<byte[]> batch = new ArrayList<>();
        int[] slots = new int[1 + random.nextInt(20)];
        for (int i = 0; i < slots.length; i++) {
            batch.add(key());
            slots[i] = store.slot(batch.get(i), 0, batch.get(i).length);
        }
        store.load();
        for (int i = 0; i < slots.length; i++) {
            byte[] expected = model.get(batch.get(i));
            assertThat(store.isPresent(slots[i])).isEqualTo(expected != null);
            if (expected != null) {
                int at = store.valueAt(slots[i]);
                assertThat(Arrays.copyOfRange(store.arena(), at, at + store.valueLength(slots[i])))
                        .isEqualTo(expected);
            }
            byte[] value = value();
            store.put(slots[i], value, 0, value.length);
            model.put(batch.get(i), value);
        }
    }

    private void range(RawStore store) {
        byte[] from = random.nextBoolean() ? key() : null;
        byte[] to = random.nextBoolean() ? key() : null;
        if (from != null && to != null && Arrays.compareUnsigned(from, to) > 0) {
            return;
        }
        NavigableMap<byte[], byte[]> expected = from == null ? model : model.tailMap(from, true);
        expected = to == null ? expected : expected.headMap(to, false);
        try (StateCursor cursor = store.range(from, to)) {
            for (Map.Entry<byte[], byte[]> entry : expected.entrySet()) {
                assertTrue(cursor.next());
                assertArrayEquals(entry.getKey(), cursor.key());
                assertArrayEquals(entry.getValue(), cursor.value());
            }
            assertThat(cursor.next()).isFalse();
        }
        backward(store, new KeyRange(from, to, true), expected.descendingMap());
        pages(store, from, to);
    }

    /** Reads a range in reverse order, at once and in small pages. */
    private void backward(RawStore store, KeyRange keys, NavigableMap<byte[], byte[]> expected) {
        Iterator<StorePage.Entry> found = PageWalk.all(store, keys, random).iterator();
        try (StateCursor cursor = store.range(keys)) {
            for (Map.Entry<byte[], byte[]> entry : expected.entrySet()) {
                assertTrue(cursor.next());
                assertArrayEquals(entry.getKey(), cursor.key());
                assertArrayEquals(entry.getValue(), cursor.value());
                assertArrayEquals(entry.getKey(), found.next().key());
            }
            assertThat(cursor.next()).isFalse();
        }
        assertThat(found).isExhausted();
        assertThat(store.approximateCount()).isEqualTo(model.size());
    }

    /** Reads a range in small pages, including the key {@code to}. */
    private void pages(RawStore store, byte @Nullable [] from, byte @Nullable [] to) {
        NavigableMap<byte[], byte[]> expected = from == null ? model : model.tailMap(from, true);
        expected = to == null ? expected : expected.headMap(to, true);
        Iterator<StorePage.Entry> found =
                PageWalk.all(store, from, to, 0, 0, random).iterator();
        for (Map.Entry<byte[], byte[]> entry : expected.entrySet()) {
            StorePage.Entry next = found.next();
            assertArrayEquals(entry.getKey(), next.key());
            assertArrayEquals(entry.getValue(), next.value());
        }
        assertThat(found).isExhausted();
    }

    /** Called when the store has been reset to the state of a {@link #snapshot}. */
    public void goesBackTo(NavigableMap<byte[], byte[]> snapshot) {
        model = sorted();
        model.putAll(snapshot);
    }

    /** Compares the complete store with the model. */
    public void compare(RawStore store) {
        assertEquals(store, model);
    }

    /** Compares the committed values of some slots with the last commit. */
    public void compareCommitted(RawStore store, NavigableMap<byte[], byte[]> committed) {
        for (int i = 0; i < 10; i++) {
            byte[] key = key();
            int slot = store.slot(key, 0, key.length);
            store.load();
            assertThat(store.committedValue(slot)).isEqualTo(committed.get(key));
            assertThat(store.wasPresent(slot)).isEqualTo(committed.containsKey(key));
        }
    }

    public NavigableMap<byte[], byte[]> snapshot() {
        NavigableMap<byte[], byte[]> copy = sorted();
        copy.putAll(model);
        return copy;
    }

    public static void assertEquals(RawStore store, NavigableMap<byte[], byte[]> expected) {
        try (StateCursor cursor = store.all()) {
            for (Map.Entry<byte[], byte[]> entry : expected.entrySet()) {
                assertTrue(cursor.next());
                assertArrayEquals(entry.getKey(), cursor.key());
                assertArrayEquals(entry.getValue(), cursor.value());
            }
            assertThat(cursor.next()).isFalse();
        }
    }

    private byte[] key() {
        int number = random.nextInt(keys);
        byte[] key = new byte[1 + number % 23];
        Arrays.fill(key, (byte) (number * 31));
        key[0] = (byte) number;
        return key;
    }

    private byte[] value() {
        byte[] value = new byte[random.nextInt(40)];
        random.nextBytes(value);
        return value;
    }
}
