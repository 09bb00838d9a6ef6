package io.splashdam.streams.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.watermark.HeldTimes;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class UnreadTimesTest {
    @Test
    void oldestTimeIsExactWhileTheRangesSuffice() {
        long[] timesMs = new Random(1).longs(500, 0, 10_000).toArray();
        UnreadTimes times = of(timesMs, 500);

        for (int offset = 0; offset < timesMs.length; offset++) {
            assertThat(times.oldestMs(offset)).isEqualTo(oldestFrom(timesMs, offset));
        }
        assertThat(times.oldestMs(timesMs.length)).isEqualTo(HeldTimes.NOTHING);
    }

    @Test
    void mergedRangesAreNeverAfterAnUnreadRecordAndStillAdvance() {
        Random random = new Random(2);
        long[] timesMs = new long[10_000];
        Arrays.setAll(timesMs, offset -> 10L * offset + random.nextInt(100));
        UnreadTimes times = of(timesMs, 16);

        for (int offset = 0; offset < timesMs.length; offset += 7) {
            times.removeBefore(offset);
            long exactMs = oldestFrom(timesMs, offset);
            assertThat(times.oldestMs()).isBetween(exactMs - 10 * timesMs.length / 8, exactMs);
        }
    }

    private static UnreadTimes of(long[] timesMs, int maxRanges) {
        UnreadTimes times = new UnreadTimes(maxRanges);
        for (int offset = 0; offset < timesMs.length; offset++) {
            times.add(offset, timesMs[offset]);
        }
        return times;
    }

    private static long oldestFrom(long[] timesMs, int offset) {
        return Arrays.stream(timesMs, offset, timesMs.length).min().orElseThrow();
    }
}
