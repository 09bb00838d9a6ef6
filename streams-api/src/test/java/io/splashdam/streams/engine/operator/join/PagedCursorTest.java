package io.splashdam.streams.engine.operator.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PagedCursorTest {
    private final StateStores stores =
            new StateStores(List.of(new StoreSpec("waiting", ValueLayout.PLAIN, true)), new MemoryBackend(1), 4096);
    private final RawStore store = stores.store("waiting");

    @Test
    void returnsWrittenAndUnwrittenEntriesWithoutTheDeletedOnes() {
        var random = new Random(1);
        var model = new TreeMap<Integer, Integer>();
        for (int step = 1; step <= 3_000; step++) {
            int key = random.nextInt(500);
            if (random.nextBoolean()) {
                model.put(key, step);
                store.put(bytes(key), bytes(step));
            } else {
                model.remove(key);
                store.delete(bytes(key));
            }
            if (step % 700 == 0) {
                stores.commit(Map.of());
            }
            if (step % 20 == 0) {
                assertThat(entriesFrom(key))
                        .isEqualTo(List.copyOf(model.tailMap(key).entrySet()));
            }
        }
    }

    private List<Map.Entry<Integer, Integer>> entriesFrom(int key) {
        List<Map.Entry<Integer, Integer>> entries = new ArrayList<>();
        try (StateCursor cursor = new PagedCursor(store, bytes(key))) {
            while (cursor.next()) {
                entries.add(Map.entry(number(cursor.key()), number(cursor.value())));
            }
        }
        return entries;
    }

    private static byte[] bytes(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static int number(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getInt();
    }
}
