package io.splashdam.pipeline.internal.index;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DigestTableTest {
    private static final long BEYOND_THE_HEAP = TableMemory.MAX_HEAP_BYTES / 24;

    private final Digester digester = new Digester();

    @Test
    void equalsAMapBeyondTheLimitOfTheHeap() {
        var random = new Random(1);
        Map<Integer, Long> sums = new HashMap<>();
        try (var table = new DigestTable(2)) {
            for (int i = 0; i < 400_000; i++) {
                int id = random.nextInt(300_000);
                long slot = table.add(digester.add(id).finish());
                table.increase(slot, 1, i);
                sums.merge(id, (long) i, Long::sum);
                table.reserve(i == 200_000 ? BEYOND_THE_HEAP : 0);
            }

            Map<Integer, Long> found = new HashMap<>();
            for (int id = 0; id < 300_000; id++) {
                long slot = table.find(digester.add(id).finish());
                if (slot != DigestTable.MISSING) {
                    found.put(id, table.get(slot, 0) + table.get(slot, 1));
                }
            }
            assertThat(table.size()).isEqualTo(sums.size());
            assertThat(found.equals(sums)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKeptTableIsTakenOnceAndOnlyWithItsLabel(boolean isMapped, @TempDir Path directory) {
        int size = 100_000;
        var index = new IndexDirectory(directory.resolve("state/index"));
        var table = new DigestTable(1);
        index.create(table);
        table.reserve(isMapped ? BEYOND_THE_HEAP : 0);
        for (int id = 0; id < size; id++) {
            table.set(table.add(Digest.of(id, 0)), 0, id);
        }
        index.keep("first", table);
        try (var taken = new DigestTable(1)) {
            assertThat(index.take("second", taken)).isFalse();
            assertThat(index.take("first", taken)).isTrue();
            assertThat(index.take("first", new DigestTable(1))).isFalse();
            assertThat(taken.size()).isEqualTo(size);
            assertThat(taken.get(taken.find(Digest.of(size - 1, 0)), 0)).isEqualTo(size - 1);
        }
        assertThat(index.path()).isEmptyDirectory();
    }

    @Test
    void shortIdsHaveDifferentDigests() {
        try (var table = new DigestTable(0)) {
            for (int length = 0; length <= Digest.MAX_SHORT_BYTES; length++) {
                table.add(Digest.ofShort(new byte[length]));
                for (int bit = 0; bit < length * Byte.SIZE; bit++) {
                    byte[] id = new byte[length];
                    id[bit / Byte.SIZE] = (byte) (1 << (bit % Byte.SIZE));
                    table.add(Digest.ofShort(id));
                }
            }

            assertThat(table.size()).isEqualTo(16 + Byte.SIZE * (15 * 16 / 2));
        }
    }

    @Test
    void theBordersOfPartsCount() {
        Digest first =
                digester.add("ab".getBytes(UTF_8)).add("c".getBytes(UTF_8)).finish();
        Digest second =
                digester.add("a".getBytes(UTF_8)).add("bc".getBytes(UTF_8)).finish();

        assertThat(first).isNotEqualTo(second);
        assertThat(digester.add(null).finish())
                .isNotEqualTo(digester.add(new byte[0]).finish());
    }
}
