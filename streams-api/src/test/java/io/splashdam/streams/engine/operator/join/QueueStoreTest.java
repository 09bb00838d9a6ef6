package io.splashdam.streams.engine.operator.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.StateStores;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueStoreTest {
    /** The head has room for no entry, for about ten, and for all. */
    @ParameterizedTest
    @ValueSource(ints = {0, 4_000, 1 << 20})
    void equalsASortedMapAcrossCommitsAndRestarts(int cacheBytes) {
        var spec = new StoreSpec("waiting", ValueLayout.PLAIN, true);
        var stores = new StateStores(List.of(spec), new MemoryBackend(1), cacheBytes);
        var queue = new QueueStore(stores.store("waiting"));
        var random = new Random(cacheBytes);
        var model = new TreeMap<Integer, Integer>();
        for (int step = 1; step <= 5_000; step++) {
            int key = step / 10 + random.nextInt(60);
            Integer value = model.get(key);
            assertThat(queue.get(bytes(key))).as("step %d", step).isEqualTo(value == null ? null : bytes(value));
            if (random.nextInt(5) < 2) {
                int deleted = random.nextBoolean() && !model.isEmpty() ? model.firstKey() : key;
                model.remove(deleted);
                queue.delete(bytes(deleted));
            } else if (model.put(key, step) == null) {
                queue.add(bytes(key), bytes(step));
            } else {
                queue.replace(bytes(key), bytes(step));
            }
            if (step % 7 == 0) {
                assertThat(entries(queue)).as("step %d", step).isEqualTo(List.copyOf(model.entrySet()));
            }
            if (step % 90 == 0) {
                stores.commit(Map.of());
            }
            if (step % 900 == 0) {
                queue = new QueueStore(stores.store("waiting"));
            }
        }
    }

    @Test
    void aSecondCursorLeavesTheFirstOneValidIfTheNextEntryDoesNotFit() {
        var spec = new StoreSpec("waiting", ValueLayout.PLAIN, true);
        var queue = new QueueStore(new StateStores(List.of(spec), new MemoryBackend(1), 4_000).store("waiting"));
        queue.add(bytes(1), bytes(1));
        queue.add(bytes(2), bytes(2));
        queue.add(bytes(3), new byte[2_000]);

        List<Integer> keys = new ArrayList<>();
        try (StateCursor first = queue.all()) {
            while (first.next()) {
                keys.add(ByteBuffer.wrap(first.key()).getInt());
                assertThat(entries(queue)).hasSize(3);
            }
        }

        assertThat(keys).containsExactly(1, 2, 3);
    }

    private static List<Map.Entry<Integer, Integer>> entries(QueueStore queue) {
        List<Map.Entry<Integer, Integer>> entries = new ArrayList<>();
        try (StateCursor cursor = queue.all()) {
            while (cursor.next()) {
                entries.add(Map.entry(
                        ByteBuffer.wrap(cursor.key()).getInt(),
                        ByteBuffer.wrap(cursor.value()).getInt()));
            }
        }
        return entries;
    }

    private static byte[] bytes(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }
}
