package io.splashdam.streams.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.serde.JsonSerde;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeySlotsTest {
    record Price(String shop, BigDecimal amount) {}

    record Basket(List<String> items) {}

    /** Each commit drops entries from the small cache, and gives the others new slots. */
    @ParameterizedTest
    @ValueSource(longs = {20_000, 1 << 20})
    void anObjectHasTheSlotOfItsBytes(long cacheBytes) {
        long seed = Long.getLong("seed", 1);
        var random = new Random(seed);
        StateStores stores = stores(StoreShape.KEY_VALUE, cacheBytes);
        RawStore store = stores.store("sums");
        Codec<?> codec = codec(Price.class);
        var slots = new KeySlots(store, codec);
        for (int step = 0; step < 20_000; step++) {
            int shop = random.nextInt(random.nextBoolean() ? 10 : 2_000);
            var key = new Price("s" + shop, new BigDecimal(random.nextBoolean() ? "7.5" : "7.50"));

            int slot = slots.slot(Field.of(key));

            byte[] bytes = Field.of(key).toArray(codec, new ByteSink(0));
            assertThat(slot).as("%s, -Dseed=%d", key, seed).isEqualTo(store.slot(bytes, 0, bytes.length));
            store.put(slot, new byte[8], 0, 8);
            if (stores.isFull()) {
                stores.commit(Map.of("sums", (long) step));
            }
        }
        assertThat(store.numbering() > 0).isEqualTo(cacheBytes == 20_000);
    }

    @Test
    void eachWindowHasItsOwnSlotUntilItExpires() {
        RawStore store = stores(StoreShape.window(100, false), 1 << 20).store("sums");
        var windows = new RawWindowStore(store);
        var slots = new KeySlots(store, codec(Price.class));
        Field key = Field.of(new Price("a", BigDecimal.ONE));
        int first = slots.slot(key, windows, 0);

        assertThat(slots.slot(key, windows, 10)).isNotEqualTo(first);
        assertThat(slots.slot(key, windows, 0)).isEqualTo(first);
        windows.advance(10_000_000);
        assertThat(slots.slot(key, windows, 0)).isNegative();
    }

    @Test
    void aKeyThatHasBeenChangedGetsAnotherSlot() {
        var slots = new KeySlots(stores(StoreShape.KEY_VALUE, 1 << 20).store("sums"), codec(Basket.class));
        var key = new Basket(new ArrayList<>(List.of("tea")));
        int before = slots.slot(Field.of(key));

        key.items().add("milk");

        assertThat(slots.slot(Field.of(key))).isNotEqualTo(before);
        assertThat(slots.slot(Field.of(new Basket(List.of("tea"))))).isEqualTo(before);
    }

    private static Codec<?> codec(Class<?> type) {
        return Codecs.forStore(JsonSerde.of(type).forKeys(), "t").forState();
    }

    private static StateStores stores(StoreShape shape, long cacheBytes) {
        var spec = new StoreSpec("sums", ValueLayout.PLAIN, true, shape);
        return new StateStores(List.of(spec), new MemoryBackend(1), cacheBytes);
    }
}
