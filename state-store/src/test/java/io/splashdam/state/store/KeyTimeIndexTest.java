package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.cache.KeyBytes;
import io.splashdam.state.index.KeyTimeIndex;
import io.splashdam.state.index.SlotList;
import io.splashdam.state.memory.MemoryBackend;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyTimeIndexTest {
    private static final StoreShape SHAPE = StoreShape.window(100, true);

    private final RawStore store = new StateStores(
                    List.of(new StoreSpec("s", ValueLayout.PLAIN, true, SHAPE)), new MemoryBackend(1), 1 << 20)
            .store("s");
    private final RawWindowStore windows = new RawWindowStore(store);
    private final SlotList found = new SlotList();

    @Test
    void keysWithTheSameHashFindOnlyTheirOwnValues() {
        List<byte[]> keys = collidingKeys();
        windows.keepIndex(100);
        windows.put(keys.get(0), 5, new byte[1]);
        windows.put(keys.get(1), 5, new byte[2]);

        windows.find(keys.get(1), 0, Long.BYTES, 0, 10, found);
        store.load();

        assertThat(IntStream.range(0, found.count())
                        .map(found::slot)
                        .filter(store::isPresent)
                        .map(store::valueLength))
                .containsExactly(2);
    }

    /** Kafka Streams numbers its duplicates from the beginning after a restart. */
    @Test
    void aSequenceNumberThatSuchKeysShareIsFoundOnce() {
        List<byte[]> keys = collidingKeys();
        KeyTimeIndex index = new KeyTimeIndex(100, SHAPE, 1 << 20);
        keys.forEach(key -> index.add(key, 0, key.length, 5, 1, true));

        index.find(keys.get(0), 0, Long.BYTES, 0, 10, found);

        assertThat(found.count()).isEqualTo(1);
    }

    @Test
    void expiredBucketsAreDropped() {
        windows.keepIndex(100);
        windows.put(new byte[1], 0, new byte[1]);
        KeyTimeIndex index = Objects.requireNonNull(store.segments().index());

        windows.advance(198);
        assertThat(index.sizeBytes()).isPositive();
        windows.advance(199);

        assertThat(index.sizeBytes()).isZero();
        assertThat(index.covers(100)).isTrue();
    }

    private static List<byte[]> collidingKeys() {
        Random random = new Random(1);
        Map<Integer, byte[]> byHash = new HashMap<>();
        while (true) {
            byte[] key = new byte[Long.BYTES];
            random.nextBytes(key);
            byte[] other = byHash.put(KeyBytes.hash(key, 0, key.length), key);
            if (other != null) {
                return List.of(other, key);
            }
        }
    }
}
