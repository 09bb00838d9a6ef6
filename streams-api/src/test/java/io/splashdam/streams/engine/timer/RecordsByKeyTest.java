package io.splashdam.streams.engine.timer;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.timer.KeyTimers.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Searches a queue that has more entries than it keeps on the heap. */
class RecordsByKeyTest {
    private static final int RECORDS = 24_000;
    private static final int KEYS = 50;

    private final StateStores stores =
            new StateStores(List.of(new StoreSpec("s", ValueLayout.PLAIN, true)), new MemoryBackend(1), 1 << 20);
    private final DueQueue queue = new DueQueue(stores.store("s"), Clock.EVENT_TIME);
    private final RecordsByKey byKey = new RecordsByKey(queue);
    private final NavigableSet<byte[]> model = new TreeSet<>(Arrays::compareUnsigned);
    private final Random random = new Random(1);
    private long number;

    @Test
    void eachKeyGetsItsFirstRecordsInTheirOrder() {
        assertThat(queue.first()).isNull();
        for (int key = 0; key < KEYS; key++) {
            queue.moveTimer(new byte[] {(byte) key}, DueQueue.NEVER, random.nextInt(RECORDS));
        }
        for (int i = 0; i < RECORDS; i++) {
            add();
        }
        queue.storeAll();
        stores.commit(Map.of());

        for (int step = 0; step < 40; step++) {
            if (step % 15 == 14) {
                add();
            }
            byKey.search(random.nextInt(4_000), random.nextInt(2 * RECORDS));
            byte[] key = {(byte) random.nextInt(KEYS)};
            List<byte[]> found = List.copyOf(byKey.of(key));
            assertThat(found.toArray())
                    .isEqualTo(expected(key).subList(0, found.size()).toArray());
            found.subList(0, found.size() / 2).forEach(this::delete);
        }

        byKey.search(2 * RECORDS, DueQueue.NEVER);
        for (int id = 0; id < KEYS; id++) {
            byte[] key = {(byte) id};
            assertThat(byKey.of(key).toArray())
                    .isNotEmpty()
                    .isEqualTo(expected(key).toArray());
        }
    }

    private void add() {
        byte[] entry = queue.entry(random.nextInt(RECORDS), ++number, new byte[] {(byte) random.nextInt(KEYS)});
        queue.put(entry, new byte[1]);
        byKey.onAdded(entry);
        model.add(entry);
    }

    private void delete(byte[] entry) {
        queue.delete(entry);
        byKey.onDeleted(entry);
        model.remove(entry);
    }

    private List<byte[]> expected(byte[] key) {
        return model.stream().filter(entry -> entry[DueQueue.KEY_AT] == key[0]).toList();
    }
}
