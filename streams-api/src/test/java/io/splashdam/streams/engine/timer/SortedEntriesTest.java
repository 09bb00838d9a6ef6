package io.splashdam.streams.engine.timer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedEntriesTest {
    private final SortedEntries entries = new SortedEntries();
    private final NavigableSet<byte[]> model = new TreeSet<>(Arrays::compareUnsigned);

    /** The set grows and shrinks in turns. */
    @ParameterizedTest
    @ValueSource(ints = {1, 30, 100_000})
    void randomChangesGiveTheOrderOfATreeSet(int spreadMs) {
        Random random = new Random(spreadMs);
        for (int step = 0; step < 24_000; step++) {
            byte[] entry = entry(step / 20 + random.nextInt(spreadMs), random.nextInt(256));
            if (model.isEmpty() || random.nextInt(10) < (step / 3_000 % 2 == 0 ? 8 : 1)) {
                entries.add(entry);
                model.add(entry);
            } else if (random.nextInt(8) == 0) {
                assertThat(entries.removeLast()).isEqualTo(model.pollLast());
            } else {
                byte[] near = model.ceiling(entry(random.nextInt(step / 20 + spreadMs), 0));
                byte[] removed = near == null || random.nextInt(8) == 0 ? entry : near.clone();
                assertThat(entries.remove(removed)).isEqualTo(model.remove(removed));
            }
            assertThat(entries.first()).isEqualTo(model.isEmpty() ? null : model.first());
            if (step % 250 == 0) {
                compareAll(DueQueue.timeMs(entry), random.nextInt(2 * model.size() + 1));
            }
        }
    }

    private void compareAll(long timeMs, int count) {
        assertThat(entries.size()).isEqualTo(model.size());
        assertThat(entries.head(model.size() + 1, DueQueue.NEVER).toArray()).isEqualTo(model.toArray());
        assertThat(entries.head(count, timeMs).toArray())
                .isEqualTo(model.headSet(entry(timeMs, 0)).stream().limit(count).toArray());
        assertThat(entries.findLast(each -> DueQueue.timeMs(each) < timeMs)).isEqualTo(model.lower(entry(timeMs, 0)));
    }

    private static byte[] entry(long timeMs, int key) {
        return ByteBuffer.allocate(DueQueue.KEY_AT + 1)
                .putLong(1, timeMs)
                .put(DueQueue.KEY_AT, (byte) key)
                .array();
    }
}
