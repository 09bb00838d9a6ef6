package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SharedValuesTest {
    private final CountingBackend backend = new CountingBackend(new MemoryBackend(1));
    private final StateStores stores =
            new StateStores(List.of(new StoreSpec("s", ValueLayout.PLAIN, false)), backend, 1_000);
    private final RawStore store = stores.store("s");

    @Test
    void eachLookupHasTheCurrentValueAndItsObject() {
        var random = new Random(1);
        for (int step = 0; step < 20_000; step++) {
            byte[] key = {(byte) random.nextInt(60)};
            switch (random.nextInt(10)) {
                case 0 -> store.delete(key);
                case 1 -> store.put(key, new byte[] {(byte) random.nextInt(3)});
                default -> {
                    SharedValues.Value value = store.sharedValues().get(key);
                    assertThat(value.bytes()).as("step %d", step).isEqualTo(store.get(key));
                    assertThat(value.object()).isIn(null, value.bytes());
                    value.setObject(value.bytes());
                }
            }
            if (stores.isFull()) {
                stores.commit(Map.of());
            }
            if (step % 5_000 == 0) {
                stores.discard("s");
            }
        }
    }

    @Test
    void aValueIsReadFromTheBackendOnceWhileOtherKeysChange() {
        store.put(new byte[] {1}, new byte[2_000]);
        stores.commit(Map.of());
        store.put(new byte[] {2}, new byte[2_000]);
        stores.commit(Map.of());
        store.sharedValues().get(new byte[] {1}).setObject("row");
        assertThat(backend.lookups).isEqualTo(1);

        store.put(new byte[] {3}, new byte[1]);

        assertThat(store.sharedValues().get(new byte[] {1}).object()).isEqualTo("row");
        assertThat(backend.lookups).isEqualTo(1);
    }
}
