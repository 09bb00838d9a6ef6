package io.splashdam.pipeline.internal.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PlacementTest {
    @Test
    void processedRecordsMoveUpToTheLastOfThem() {
        Placement placement = new Placement(0, 7, 10);
        long[] records = {0, 1, 3, 5, 7, 9};
        Arrays.stream(records).forEach(placement::add);

        assertThat(Arrays.stream(records).map(placement::of)).containsExactly(2L, 3L, 4L, 5L, 7L, 9L);
        assertThat(placement.beginning()).isEqualTo(2);
    }

    @Test
    void eachOffsetKeepsItsPlaceAmongTheRecords() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            long beginning = random.nextInt(3) * 3_000L;
            long end = beginning + random.nextInt(15_000);
            long firstUnread = random.nextLong(end + 2);
            int sparseness = 1 << random.nextInt(14);
            long[] records = LongStream.range(beginning, end)
                    .filter(any -> random.nextInt(sparseness) == 0)
                    .toArray();
            Placement placement = new Placement(beginning, firstUnread, end);
            Arrays.stream(records).forEach(placement::add);
            long[] copies = Arrays.stream(records).map(placement::of).toArray();

            long[] misplaced = LongStream.rangeClosed(beginning, end)
                    .filter(offset -> countBefore(copies, placement.of(offset)) != countBefore(records, offset)
                            || placement.of(offset) < Math.max(offset, placement.beginning())
                            || (offset >= Math.max(firstUnread, placement.beginning())
                                    && placement.of(offset) != offset))
                    .toArray();
            assertThat(misplaced).as("seed %d", seed).isEmpty();
        }
    }

    private static int countBefore(long[] sorted, long offset) {
        int found = Arrays.binarySearch(sorted, offset);
        return found >= 0 ? found : -found - 1;
    }
}
