package io.splashdam.streams.engine.timer;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.timer.KeyTimers.Clock;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a queue that exceeds its cache and its loaded entries with a sorted set. */
class DueQueueTest {
    private static final int KEYS = 25_000;
    private static final int STEPS = 4 * KEYS;

    private final StateStores stores =
            new StateStores(List.of(new StoreSpec("queue", ValueLayout.PLAIN, true)), new MemoryBackend(1), 500_000);
    private final NavigableSet<byte[]> expected = new TreeSet<>(Arrays::compareUnsigned);
    private final long[] timersMs = new long[KEYS];
    private DueQueue queue = open();

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void entriesAreDueInTheirOrderAcrossCommitsAndRestarts(long seed) {
        Random random = new Random(seed);
        Arrays.fill(timersMs, DueQueue.NEVER);
        for (long nowMs = 0; nowMs < STEPS; nowMs++) {
            long laterMs = nowMs + 2L * KEYS + random.nextInt(KEYS);
            int key = random.nextInt(KEYS);
            if (random.nextInt(20_000) == 0) {
                byte[] record = queue.entry(laterMs, nowMs, bytes(key));
                queue.put(record, new byte[1]);
                expected.add(record);
            } else {
                move(key, random.nextInt(20) == 0 ? DueQueue.NEVER : laterMs);
            }
            releaseUpTo(nowMs);
            if (stores.isFull()) {
                commit();
            }
            if (nowMs % KEYS == KEYS / 2) {
                expectLastRecord();
            }
            if (seed == 2 && nowMs == STEPS / 2) {
                commit();
                queue = open();
            }
        }
        assertThat(expected).hasSizeGreaterThan(20_000);
        releaseUpTo(DueQueue.NEVER);
        expectLastRecord();
        commit();
        assertThat(stores.store("queue").approximateCount()).isZero();
    }

    private DueQueue open() {
        stores.store("queue").keepCacheComplete();
        return new DueQueue(stores.store("queue"), Clock.EVENT_TIME);
    }

    private void commit() {
        queue.storeAll();
        stores.commit(Map.of());
    }

    private void move(int key, long toMs) {
        queue.moveTimer(bytes(key), timersMs[key], toMs);
        expected.remove(queue.entry(timersMs[key], -1, bytes(key)));
        timersMs[key] = toMs;
        if (toMs != DueQueue.NEVER) {
            expected.add(queue.entry(toMs, -1, bytes(key)));
        }
    }

    private void releaseUpTo(long timeMs) {
        while (!expected.isEmpty() && DueQueue.timeMs(expected.getFirst()) <= timeMs) {
            byte[] first = expected.removeFirst();
            assertThat(queue.firstUpTo(timeMs)).isEqualTo(first);
            if (DueQueue.isTimer(first)) {
                move(ByteBuffer.wrap(DueQueue.key(first)).getInt(), DueQueue.NEVER);
            } else {
                queue.delete(first);
            }
        }
        assertThat(queue.firstUpTo(timeMs)).isNull();
    }

    private void expectLastRecord() {
        assertThat(queue.lastRecordMs())
                .isEqualTo(expected.stream()
                        .filter(entry -> !DueQueue.isTimer(entry))
                        .mapToLong(DueQueue::timeMs)
                        .max()
                        .orElse(-1));
    }

    private static byte[] bytes(int key) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(key).array();
    }
}
