package io.splashdam.streams.engine.watermark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HeldTimesTest {
    private final HeldTimes times = new HeldTimes(64);

    @Test
    void isNeverAfterAHeldTimestamp() {
        Random random = new Random(1);
        List<Long> held = new ArrayList<>();
        for (int step = 0; step < 5000; step++) {
            if (held.size() < 2 || random.nextInt(5000) > step) {
                held.add(step + random.nextLong(300));
                times.add(held.getLast());
            } else {
                times.remove(held.remove(random.nextInt(held.size())));
            }
            assertThat(times.oldestMs()).isLessThanOrEqualTo(Collections.min(held));
        }
        held.forEach(times::remove);
        assertThat(times.oldestMs()).isEqualTo(HeldTimes.NOTHING);
    }

    @Test
    void isExactUpToTheLimitOfRanges() {
        Random random = new Random(1);
        List<Long> held = new ArrayList<>();
        for (int step = 0; step < 20_000; step++) {
            if (held.size() <= random.nextInt(64)) {
                held.add(step / 4 + random.nextLong(step % 1000 < 500 ? 3 : 300));
                times.add(held.getLast());
            } else {
                times.remove(held.remove(random.nextInt(held.size())));
            }
            long oldestMs = held.isEmpty() ? HeldTimes.NOTHING : Collections.min(held);
            assertThat(times.oldestMs()).isEqualTo(oldestMs);
        }
    }

    @Test
    void advancesWhileSomeTimestampsAreFarAhead() {
        long aheadMs = 86_400_000;
        for (long timeMs = 0; timeMs < 20_000; timeMs++) {
            times.add(timeMs % 100 == 99 ? timeMs + aheadMs : timeMs);
            if (timeMs >= 1600) {
                times.remove((timeMs % 100 == 99 ? timeMs + aheadMs : timeMs) - 1600);
                assertThat(timeMs - times.oldestMs()).isBetween(1598L, 1800L);
            }
        }
    }

    @Test
    void staysCloseBehindASteadyDelay() {
        for (long timeMs = 0; timeMs < 10_000; timeMs++) {
            times.add(timeMs);
            if (timeMs >= 1600) {
                times.remove(timeMs - 1600);
                assertThat(timeMs - times.oldestMs()).isBetween(1599L, 1700L);
            }
        }
    }
}
