package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the closing sessions with a map, while sessions are added, moved and written to the backend. */
class ClosingSessionsTest {
    private static final int END_MS = 200_000;

    /** The second case has more sessions in a segment than are kept in advance. */
    @ParameterizedTest
    @CsvSource({"1, 2000, 500", "2, 150000, 9000"})
    void eachSessionIsFoundOnceWhenTimePassesItsEnd(long seed, int count, int maxStepMs) {
        Random random = new Random(seed);
        var spec = new StoreSpec("s", ValueLayout.PLAIN, true, StoreShape.session(END_MS));
        try (var stores = new StateStores(List.of(spec), new MemoryBackend(1), 1 << 20)) {
            RawSessionStore sessions = new RawSessionStore(stores.store("s"));
            Map<Integer, Long> open = new HashMap<>();
            for (int id = 0; id < count; id++) {
                move(sessions, open, id, random.nextInt(END_MS));
            }
            for (long fromMs = 0, toMs; fromMs < END_MS; fromMs = toMs + 1) {
                toMs = fromMs + random.nextInt(maxStepMs);
                for (int i = 0; i < 20; i++) {
                    move(sessions, open, random.nextInt(count), random.nextLong(fromMs, END_MS));
                }
                if (random.nextInt(5) == 0) {
                    stores.commit(Map.of());
                    stores.write();
                }
                for (RawSessionStore.Session found : sessions.findClosing(fromMs, toMs)) {
                    assertThat(open.remove(ByteBuffer.wrap(found.key()).getInt()))
                            .isEqualTo(found.endMs())
                            .isBetween(fromMs, toMs);
                }
            }
            assertThat(open).isEmpty();
        }
    }

    private static void move(RawSessionStore sessions, Map<Integer, Long> open, int id, long endMs) {
        byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(id).array();
        Long before = open.put(id, endMs);
        if (before != null) {
            sessions.remove(key, 0, before);
        }
        sessions.put(key, 0, endMs, new byte[] {1});
    }
}
