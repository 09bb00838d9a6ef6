package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExpiredSegmentsTest {
    private static final int CACHE_BYTES = 10_000;
    private static final long MINUTE_MS = 60_000;
    private static final byte[] KEY = {'k'};

    /** With its key and the overhead, a window then has 100 bytes. */
    private static final byte[] VALUE = new byte[31];

    private static StateStores open(StateBackend backend) {
        StoreSpec spec = new StoreSpec("windows", ValueLayout.PLAIN, true, StoreShape.window(500, false));
        StateStores stores = new StateStores(List.of(spec), backend, CACHE_BYTES);
        stores.store("windows").time().keepExpired();
        return stores;
    }

    private static RawWindowStore windows(StateStores stores) {
        return new RawWindowStore(stores.store("windows"));
    }

    private static void commit(StateStores stores) {
        stores.commit(Map.of());
        stores.write();
    }

    private static List<Long> starts(StateStores stores) {
        List<Long> starts = new ArrayList<>();
        try (WindowCursor cursor = windows(stores).fetch(KEY, 0, Long.MAX_VALUE)) {
            while (cursor.next()) {
                starts.add(cursor.startMs());
            }
        }
        return starts;
    }

    @Test
    void segmentsAreKeptFromTheLimitOfAJoin() {
        StoreSpec spec = new StoreSpec("windows", ValueLayout.PLAIN, true, StoreShape.window(500, false));
        StateBackend backend = new MemoryBackend(1);
        StateStores stores = new StateStores(List.of(spec), backend, CACHE_BYTES);
        long[] limitMs = {7 * MINUTE_MS + 1_000};
        stores.store("windows").time().retainFrom(() -> limitMs[0]);

        for (int minute = 0; minute < 10; minute++) {
            windows(stores).put(KEY, minute * MINUTE_MS + 1_000, VALUE);
            commit(stores);
        }
        assertThat(segments(backend)).containsExactly(7L, 8L, 9L);
        assertThat(starts(stores)).containsExactly(9 * MINUTE_MS + 1_000);

        limitMs[0] = 9 * MINUTE_MS;
        commit(stores);
        assertThat(segments(backend)).containsExactly(9L);
    }

    private static List<Long> segments(StateBackend backend) {
        List<Long> segments = new ArrayList<>();
        try (StateCursor cursor = backend.range(0, null, null)) {
            while (cursor.next()) {
                segments.add(ByteBuffer.wrap(cursor.key()).getLong());
            }
        }
        return segments;
    }

    @Test
    void aCursorSkipsTheGapsBetweenExpiredWindows() {
        StateStores stores = open(new MemoryBackend(1));
        windows(stores).put(KEY, 0, VALUE);
        windows(stores).put(KEY, Long.MAX_VALUE / 2, VALUE);
        windows(stores).put(KEY, 1_700_000_000_000L, VALUE);

        assertThat(starts(stores)).containsExactly(0L, 1_700_000_000_000L, Long.MAX_VALUE / 2);
    }

    @Test
    void anOpenCursorReadsWindowsThatExpireInSeveralSteps() {
        StoreSpec spec = new StoreSpec("windows", ValueLayout.PLAIN, true, StoreShape.window(500, false));
        RawWindowStore windows = windows(new StateStores(List.of(spec), new MemoryBackend(1), CACHE_BYTES));
        windows.put(KEY, 0, VALUE);

        try (WindowCursor closed = windows.fetchAll(0, 0)) {
            windows.put(KEY, 2 * MINUTE_MS, VALUE);
            windows.put(KEY, 4 * MINUTE_MS, VALUE);

            assertThat(closed.next()).isTrue();
        }
    }

    @Test
    void keepsOneToTwoCachesOfExpiredWindowsWheneverItCommits() {
        StateStores often = open(new MemoryBackend(1));
        StateStores never = open(new MemoryBackend(1));
        for (int minute = 0; minute < 1000; minute++) {
            windows(often).put(KEY, minute * MINUTE_MS, VALUE);
            windows(never).put(KEY, minute * MINUTE_MS, VALUE);
            commit(often);

            assertThat(starts(often)).isEqualTo(starts(never)).hasSizeBetween(Math.min(minute, 100), 202);
        }
    }

    @Test
    void replacedSessionsDoNotCountAsGrowth() {
        StoreSpec spec = new StoreSpec("sessions", ValueLayout.PLAIN, true, StoreShape.session(2 * MINUTE_MS));
        RawStore store = new StateStores(List.of(spec), new MemoryBackend(1), CACHE_BYTES).store("sessions");
        store.time().keepExpired();
        RawSessionStore sessions = new RawSessionStore(store);
        sessions.put(KEY, 0, 0, VALUE);
        for (int minute = 10; minute < 1000; minute++) {
            sessions.remove(KEY, MINUTE_MS, (minute - 1) * MINUTE_MS);
            sessions.put(KEY, MINUTE_MS, minute * MINUTE_MS, VALUE);
        }

        assertThat(sessions.fetchSession(KEY, 0, 0)).isNotNull();
    }

    @Test
    void expiredSegmentsAreDeletedWhenTheStoreIsOpenedAgain() {
        MemoryBackend backend = new MemoryBackend(1);
        StateStores before = open(backend);
        windows(before).put(KEY, 0, VALUE);
        windows(before).put(KEY, 10 * MINUTE_MS, VALUE);
        commit(before);

        assertThat(starts(open(backend))).containsExactly(10 * MINUTE_MS);
    }
}
