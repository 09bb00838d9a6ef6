package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreShape;
import io.splashdam.state.index.SlotList;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Random operations on a session store. Each result is compared with that of a list. */
public final class SessionWalk {
    private static final byte[][] KEYS = {{}, {1}, {1, 0}, {1, 0, 0, 0, 0, 0, 0, 0, 0}, {2}, {-1}};

    private final Random random;
    private final StoreShape shape;
    private List<Entry> model = new ArrayList<>();
    private List<Entry> committed = new ArrayList<>();
    private long streamTimeMs = -1;
    private long baseMs;

    private record Entry(byte[] key, long startMs, long endMs, byte[] value) {}

    public SessionWalk(Random random, StoreShape shape) {
        this.random = random;
        this.shape = shape;
    }

    public void step(RawSessionStore store) {
        baseMs += random.nextInt(4_000);
        byte[] key = KEYS[random.nextInt(KEYS.length)];
        long endMs = Math.max(0, baseMs - random.nextInt(random.nextInt(4) == 0 ? 400_000 : 10_000)) / 500 * 500;
        long startMs = Math.max(0, endMs - random.nextInt(20_000)) / 500 * 500;
        switch (random.nextInt(5)) {
            case 0, 1 -> put(store, key, startMs, endMs, value());
            case 2 -> remove(store);
            case 3 -> {
                long earliestMs = endMs - random.nextInt(100_000);
                compare(store.findSessions(key, earliestMs, endMs), of(key, key, earliestMs, endMs));
                compareFound(store, key, earliestMs, endMs);
                compare(
                        PageWalk.all(store.entries(), key, key, earliestMs, endMs, random),
                        of(key, key, earliestMs, endMs));
                List<Entry> one = of(key, key, endMs, startMs).stream()
                        .filter(entry -> entry.startMs() == startMs && entry.endMs() == endMs)
                        .toList();
                assertThat(store.fetchSession(key, startMs, endMs))
                        .isEqualTo(one.isEmpty() ? null : one.get(0).value());
            }
            default -> {
                compare(store.findSessions(null, key, 0, endMs), of(null, key, 0, endMs));
                compare(PageWalk.all(store.entries(), null, key, 0, endMs, random), of(null, key, 0, endMs));
            }
        }
    }

    private void put(RawSessionStore store, byte[] key, long startMs, long endMs, byte @Nullable [] value) {
        store.put(key, startMs, endMs, value);
        streamTimeMs = Math.max(streamTimeMs, endMs);
        long firstSegment = Math.max(0, streamTimeMs - shape.retentionMs()) / shape.segmentMs();
        model.removeIf(entry -> entry.endMs() / shape.segmentMs() < firstSegment);
        if (endMs / shape.segmentMs() < firstSegment) {
            return;
        }
        model.removeIf(
                entry -> entry.startMs() == startMs && entry.endMs() == endMs && Arrays.equals(entry.key(), key));
        if (value != null) {
            model.add(new Entry(key, startMs, endMs, value));
        }
    }

    private void remove(RawSessionStore store) {
        if (!model.isEmpty()) {
            Entry entry = model.get(random.nextInt(model.size()));
            put(store, entry.key(), entry.startMs(), entry.endMs(), null);
        }
    }

    private List<Entry> of(byte @Nullable [] from, byte @Nullable [] to, long earliestEndMs, long latestStartMs) {
        TreeMap<byte[], Entry> found = new TreeMap<>(Arrays::compareUnsigned);
        for (Entry entry : model) {
            if (entry.endMs() >= Math.max(earliestEndMs, streamTimeMs - shape.retentionMs() + 1)
                    && entry.startMs() <= latestStartMs
                    && (from == null || Arrays.compareUnsigned(from, entry.key()) <= 0)
                    && (to == null || Arrays.compareUnsigned(entry.key(), to) <= 0)) {
                found.put(
                        ByteBuffer.allocate(24 + entry.key().length)
                                .putLong(entry.endMs() / shape.segmentMs())
                                .put(entry.key())
                                .putLong(entry.endMs())
                                .putLong(entry.startMs())
                                .array(),
                        entry);
            }
        }
        return List.copyOf(found.values());
    }

    private void compareFound(RawSessionStore store, byte[] key, long earliestEndMs, long latestStartMs) {
        SlotList slots = new SlotList();
        store.find(key, earliestEndMs, latestStartMs, slots);
        RawStore entries = store.entries();
        entries.load();
        List<Entry> expected = of(key, key, earliestEndMs, latestStartMs);
        int at = 0;
        for (int i = 0; i < slots.count(); i++) {
            if (entries.isPresent(slots.slot(i))) {
                Entry entry = expected.get(at++);
                assertThat(slots.timeMs(i)).isEqualTo(entry.endMs());
                assertThat(slots.discriminator(i)).isEqualTo(entry.startMs());
                int valueAt = entries.valueAt(slots.slot(i));
                assertThat(Arrays.copyOfRange(entries.arena(), valueAt, valueAt + entries.valueLength(slots.slot(i))))
                        .isEqualTo(entry.value());
            }
        }
        assertThat(at).isEqualTo(expected.size());
    }

    private static void compare(SessionCursor cursor, List<Entry> expected) {
        try (cursor) {
            for (Entry entry : expected) {
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.key()).isEqualTo(entry.key());
                assertThat(cursor.startMs()).isEqualTo(entry.startMs());
                assertThat(cursor.endMs()).isEqualTo(entry.endMs());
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
            assertThat(pages.get(i).endMs()).isEqualTo(expected.get(i).endMs());
            assertThat(pages.get(i).value()).isEqualTo(expected.get(i).value());
        }
    }

    public void compare(RawSessionStore store) {
        compare(store.all(), of(null, null, 0, Long.MAX_VALUE));
    }

    public void committed() {
        committed = new ArrayList<>(model);
    }

    public void rolledBack(RawSessionStore store) {
        model = new ArrayList<>(committed);
        streamTimeMs = store.streamTimeMs();
    }

    private byte[] value() {
        byte[] value = new byte[random.nextInt(40)];
        random.nextBytes(value);
        return value;
    }
}
