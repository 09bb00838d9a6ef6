package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Random operations on a versioned store. Each result is compared with that of a list of all versions. Time advances,
 * and sometimes goes back.
 */
public final class VersionedWalk {
    private static final byte[][] KEYS = {{}, {1}, {1, 0}, {1, 0, 0, 0, 0, 0, 0, 0, 0}, {2}, {-1}};

    private final Random random;
    private final long retentionMs;
    private Model model = new Model(-1, List.of(), List.of());
    private Model committed = model;
    private long baseMs;

    private record Ended(int key, long fromMs, long toMs, byte @Nullable [] value) {}

    private record Latest(int key, long timeMs, byte[] value) {}

    private record Model(long streamTimeMs, List<Ended> ended, List<Latest> latest) {}

    public VersionedWalk(Random random, long retentionMs) {
        this.random = random;
        this.retentionMs = retentionMs;
    }

    public void step(VersionedStore store) {
        baseMs += random.nextInt(2_000);
        int key = random.nextInt(KEYS.length);
        long atMs = Math.max(0, baseMs - random.nextInt(random.nextInt(3) == 0 ? 200_000 : 3_000)) / 500 * 500;
        switch (random.nextInt(5)) {
            case 0, 1 -> put(store, key, atMs, value());
            case 2 -> put(store, key, atMs, random.nextInt(3) == 0 ? value() : null);
            case 3 -> compare(store.get(KEYS[key], atMs), asOf(key, atMs));
            default -> {
                long fromMs = atMs - random.nextInt(100_000);
                List<VersionedStore.Version> found = store.versions(KEYS[key], fromMs, atMs);
                List<VersionedStore.Version> expected = between(key, fromMs, atMs);
                assertThat(found).hasSameSizeAs(expected);
                for (int i = 0; i < found.size(); i++) {
                    compare(found.get(i), expected.get(i));
                }
            }
        }
    }

    private void put(VersionedStore store, int key, long atMs, byte @Nullable [] value) {
        long expected = put(key, atMs, value);
        assertThat(store.put(KEYS[key], atMs, value)).isEqualTo(expected);
        compare(store.get(KEYS[key]), asOf(key, Long.MAX_VALUE));
    }

    private long put(int key, long atMs, byte @Nullable [] value) {
        if (atMs < model.streamTimeMs() - retentionMs) {
            return VersionedStore.NOT_PUT;
        }
        List<Ended> ended = new ArrayList<>(model.ended());
        List<Latest> latest = new ArrayList<>(model.latest());
        model = new Model(Math.max(atMs, model.streamTimeMs()), ended, latest);
        Latest newest = latest(key);
        if (newest != null && newest.timeMs() <= atMs) {
            latest.remove(newest);
            if (newest.timeMs() < atMs) {
                ended.add(new Ended(key, newest.timeMs(), atMs, newest.value()));
            }
            if (value != null) {
                latest.add(new Latest(key, atMs, value));
            }
            return VersionedStore.VALID_TO_UNDEFINED;
        }
        long next = newest == null ? Long.MAX_VALUE : newest.timeMs();
        for (Ended other : model.ended()) {
            if (other.key() == key && other.fromMs() <= atMs && atMs < other.toMs()) {
                ended.remove(other);
                ended.add(new Ended(key, atMs, other.toMs(), value));
                if (other.fromMs() < atMs) {
                    ended.add(new Ended(key, other.fromMs(), atMs, other.value()));
                }
                return other.toMs();
            }
            next = other.key() == key && other.fromMs() > atMs ? Math.min(next, other.fromMs()) : next;
        }
        if (next < Long.MAX_VALUE) {
            ended.add(new Ended(key, atMs, next, value));
            return next;
        }
        if (value != null) {
            latest.add(new Latest(key, atMs, value));
        } else {
            ended.add(new Ended(key, atMs, atMs, null));
        }
        return VersionedStore.VALID_TO_UNDEFINED;
    }

    private @Nullable Latest latest(int key) {
        return model.latest().stream()
                .filter(entry -> entry.key() == key)
                .findAny()
                .orElse(null);
    }

    private VersionedStore.@Nullable Version asOf(int key, long atMs) {
        Latest newest = latest(key);
        if (newest != null && newest.timeMs() <= atMs) {
            return new VersionedStore.Version(newest.value(), newest.timeMs(), VersionedStore.VALID_TO_UNDEFINED);
        }
        List<VersionedStore.Version> found = atMs < model.streamTimeMs() - retentionMs || atMs == Long.MAX_VALUE
                ? List.of()
                : between(key, atMs, atMs);
        return found.isEmpty() ? null : found.get(0);
    }

    private List<VersionedStore.Version> between(int key, long fromMs, long toMs) {
        long firstMs = Math.max(fromMs, model.streamTimeMs() - retentionMs);
        List<VersionedStore.Version> found = new ArrayList<>();
        for (Ended other : model.ended()) {
            if (other.key() == key && other.toMs() > firstMs && other.fromMs() <= toMs && other.value() != null) {
                found.add(new VersionedStore.Version(other.value(), other.fromMs(), other.toMs()));
            }
        }
        found.sort(Comparator.comparingLong(VersionedStore.Version::validFromMs));
        Latest newest = latest(key);
        if (newest != null && newest.timeMs() <= toMs) {
            found.add(new VersionedStore.Version(newest.value(), newest.timeMs(), VersionedStore.VALID_TO_UNDEFINED));
        }
        return found;
    }

    private static void compare(VersionedStore.@Nullable Version found, VersionedStore.@Nullable Version expected) {
        if (found == null || expected == null) {
            assertThat(found).isEqualTo(expected);
            return;
        }
        assertThat(found.value()).isEqualTo(expected.value());
        assertThat(List.of(found.validFromMs(), found.validToMs()))
                .isEqualTo(List.of(expected.validFromMs(), expected.validToMs()));
    }

    /** Compares all retained versions of each key with the model. */
    public void compare(VersionedStore store) {
        comparePages(store);
        for (int key = 0; key < KEYS.length; key++) {
            List<VersionedStore.Version> found = store.versions(KEYS[key], 0, Long.MAX_VALUE);
            List<VersionedStore.Version> expected = between(key, 0, Long.MAX_VALUE);
            assertThat(found).as(Arrays.toString(KEYS[key])).hasSameSizeAs(expected);
            for (int i = 0; i < found.size(); i++) {
                compare(found.get(i), expected.get(i));
            }
        }
        assertThat(store.streamTimeMs()).isEqualTo(model.streamTimeMs());
    }

    public void committed() {
        committed = model;
    }

    public void rolledBack() {
        model = committed;
    }

    private byte[] value() {
        byte[] value = new byte[random.nextInt(40)];
        random.nextBytes(value);
        return value;
    }

    /** Checks that a page contains the latest version of each key. */
    private void comparePages(VersionedStore store) {
        List<Latest> expected = new ArrayList<>(model.latest());
        expected.sort(Comparator.comparing(latest -> KEYS[latest.key()], Arrays::compareUnsigned));
        List<StorePage.Entry> found = PageWalk.all(store.entries(), null, null, 0, 0, random);
        assertThat(found).hasSameSizeAs(expected);
        for (int i = 0; i < found.size(); i++) {
            assertThat(found.get(i).key()).isEqualTo(KEYS[expected.get(i).key()]);
            assertThat(found.get(i).startMs()).isEqualTo(expected.get(i).timeMs());
            assertThat(found.get(i).value()).isEqualTo(expected.get(i).value());
        }
    }
}
