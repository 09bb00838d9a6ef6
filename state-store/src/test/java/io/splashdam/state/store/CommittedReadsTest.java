package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommittedReadsTest {
    private static final int KEYS = 20;

    /** The small cache is written and trimmed often, the large one only when the test asks for it. */
    @ParameterizedTest
    @ValueSource(longs = {500, 1 << 20})
    void committedReadsSeeTheLastCommit(long cacheBytes) {
        StateStores stores =
                new StateStores(List.of(new StoreSpec("s", ValueLayout.PLAIN, true)), new MemoryBackend(1), cacheBytes);
        RawStore store = stores.store("s");
        store.allowCommittedReads();
        Random random = new Random(1);
        Map<Byte, Integer> latest = new TreeMap<>();
        Map<Byte, Integer> committed = Map.of();
        for (int step = 0; step < 3000; step++) {
            byte key = (byte) random.nextInt(KEYS);
            int action = random.nextInt(20);
            if (action < 2) {
                stores.commit(Map.of("s", (long) step));
                committed = Map.copyOf(latest);
                if (action == 0) {
                    stores.write();
                }
            } else if (action < 8) {
                store.delete(new byte[] {key});
                latest.remove(key);
            } else {
                latest.put(key, random.nextInt(40));
                store.put(new byte[] {key}, new byte[latest.get(key)]);
            }

            assertThat(store.readCommitted(CommittedReadsTest::lengths))
                    .as("step %d", step)
                    .isEqualTo(committed);
            assertThat(lengths(store)).as("step %d", step).isEqualTo(latest);
        }
    }

    /** Returns the lengths of the values, and checks that lookups agree with the range. */
    private static Map<Byte, Integer> lengths(RawStore store) {
        Map<Byte, Integer> found = new TreeMap<>();
        try (StateCursor all = store.all()) {
            while (all.next()) {
                found.put(all.key()[0], all.value().length);
            }
        }
        for (byte key = 0; key < KEYS; key++) {
            byte[] value = store.get(new byte[] {key});
            assertThat(value == null ? null : value.length).isEqualTo(found.get(key));
        }
        return found;
    }
}
