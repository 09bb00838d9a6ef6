package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.cache.KeyBytes;
import io.splashdam.state.cache.StoreCache;
import io.splashdam.state.memory.MemoryBackend;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyLookupTest {
    private final Random random = new Random(3);

    @Test
    void onlyTheBytesOfAKeyDecideItsHashAndEquality() {
        byte[] bytes = new byte[40];
        random.nextBytes(bytes);
        for (int at = 0; at <= bytes.length; at++) {
            for (int length = 0; at + length <= bytes.length; length++) {
                byte[] key = Arrays.copyOfRange(bytes, at, at + length);
                assertThat(KeyBytes.hash(bytes, at, length)).isEqualTo(KeyBytes.hash(key, 0, length));
                assertThat(KeyBytes.areEqual(bytes, at, key, 0, length)).isTrue();
                for (int changed = 0; changed < length; changed++) {
                    key[changed] ^= (byte) 0x80;
                    assertThat(KeyBytes.areEqual(bytes, at, key, 0, length)).isFalse();
                    key[changed] ^= (byte) 0x80;
                }
            }
        }
    }

    @Test
    void keysThatAreReadAheadGetTheirOwnSlotsWhicheverOfThemAreAskedFor() {
        StoreCache cache = StoreCache.smallest();
        byte[] bytes = new byte[300];
        for (int round = 0; round < 60; round++) {
            if (round % 20 == 0) {
                random.nextBytes(bytes);
            }
            int count = random.nextInt(700);
            int[] at = random.ints(count, 0, bytes.length - 20).toArray();
            int[] lengths = random.ints(count, -1, 21).toArray();

            cache.expect(bytes, at, lengths, count / 10, count);
            if (round % 7 == 6) {
                cache.clear();
            }

            // As behind a filter, keys are left out in every other round.
            for (int i = count / 10; i < count; i += 1 + round % 2 * random.nextInt(3)) {
                if (lengths[i] >= 0) {
                    int slot = cache.slot(bytes, at[i], lengths[i]);
                    assertThat(cache.key(slot)).isEqualTo(Arrays.copyOfRange(bytes, at[i], at[i] + lengths[i]));
                    assertThat(slot).isEqualTo(cache.find(bytes, at[i], lengths[i]));
                }
            }
        }
    }

    @Test
    void anyKeyFindsAKeyOnTheHeapOrInTheBackend() {
        List<StoreSpec> specs = List.of(new StoreSpec("s", ValueLayout.PLAIN, true));
        MemoryBackend backend = new MemoryBackend(1);
        StateStores stores = new StateStores(specs, backend, 1 << 20);
        RawStore store = stores.store("s");
        store.delete(new byte[] {3});
        store.put(new byte[] {1}, new byte[1]);
        assertThat(store.reader().anyKey(new byte[] {2})).isNull();

        store.put(new byte[] {4}, new byte[1]);
        assertThat(store.reader().anyKey(new byte[] {2})).containsExactly(4);

        stores.commit(Map.of());
        stores.write(0);
        RawStore reopened = new StateStores(specs, backend, 1 << 20).store("s");
        assertThat(reopened.reader().anyKey(new byte[] {2})).containsExactly(4);
    }

    @Test
    void largeValuesAreReadAheadOnlyAsFarAsTheyFitIntoTheCache() {
        List<StoreSpec> specs = List.of(new StoreSpec("s", ValueLayout.PLAIN, true));
        MemoryBackend backend = new MemoryBackend(1);
        StateStores before = new StateStores(specs, backend, 1 << 20);
        byte[] keys = new byte[100];
        for (byte key = 0; key < keys.length; key++) {
            keys[key] = key;
            before.store("s").put(new byte[] {key}, new byte[100_000]);
        }
        before.commit(Map.of());
        RawStore store = new StateStores(specs, backend, 1 << 20).store("s");
        int[] at = IntStream.range(0, keys.length).toArray();
        int[] lengths = IntStream.of(at).map(any -> 1).toArray();

        store.readAhead(keys, at, lengths, 0, keys.length);
        store.slot(keys, 0, 1);
        store.load();
        store.readAhead(keys, at, lengths, 1, keys.length);

        assertThat(store.arena().length).isBetween(1 << 20, 2 << 20);
    }
}
