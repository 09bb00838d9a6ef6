package io.splashdam.pipeline.internal.index;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdSetTest {
    @Test
    void equalsASetAlsoAfterItHasBeenKept(@TempDir Path directory) {
        var random = new Random(1);
        var index = new IndexDirectory(directory.resolve("state/index"));
        Set<String> expected = new HashSet<>();
        try (var ids = new IdSet()) {
            index.create(ids);
            for (int i = 0; i < 200_000; i++) {
                String id = List.of("", "o", "order-of-2026-").get(i % 3)
                        + Integer.toString(random.nextInt(50_000), i % 2 == 0 ? 10 : 16);
                boolean isNew = ids.addWhileNew(new long[] {entryOf(id)}, 1) == 1;
                assertThat(isNew).isEqualTo(expected.add(id));
                if (i % 7 == 0) {
                    ids.remove(entryOf(id));
                    expected.remove(id);
                }
                if (i == 100_000) {
                    index.keep("ids", ids);
                    assertThat(index.take("ids", ids)).isTrue();
                }
            }
            assertThat(expected).allMatch(id -> ids.contains(entryOf(id)));
        }
    }

    @Test
    void aRunEndsBeforeARepeatedOrMissingId() {
        try (var ids = new IdSet()) {
            assertThat(ids.addWhileNew(new long[] {entryOf("1"), entryOf("2"), entryOf("1"), entryOf("3")}, 4))
                    .isEqualTo(2);
            assertThat(ids.addWhileNew(new long[] {entryOf("3"), IdSet.NO_ID, entryOf("4")}, 3))
                    .isOne();
            assertThat(ids.contains(entryOf("4"))).isFalse();
            assertThat(ids.size()).isOne();
        }
    }

    private static long entryOf(String id) {
        return IdSet.entryOf(id.getBytes(UTF_8), 0, id.length());
    }
}
