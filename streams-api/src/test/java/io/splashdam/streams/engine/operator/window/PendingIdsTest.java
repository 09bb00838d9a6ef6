package io.splashdam.streams.engine.operator.window;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PendingIdsTest {
    @Test
    void behavesLikeAMapWhileItGrowsAndWhileItsPeriodsExpire() {
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        PendingIds ids = new PendingIds();
        Map<String, byte[]> model = new HashMap<>();
        for (int step = 0; step < 30_000; step++) {
            long first = step / 500;
            long period = first + random.nextInt(20);
            String id = "x".repeat(random.nextInt(3)) + (step % 50 == 0 ? "" : random.nextInt(1 + step / 100));
            byte[] bytes = id.getBytes(UTF_8);
            assertThat(ids.get(bytes, PendingIds.hash(bytes), period))
                    .as("%s, -Dseed=%d", id, seed)
                    .isEqualTo(model.get(period + " " + id));
            byte[] value = new byte[random.nextInt(30)];
            random.nextBytes(value);
            ids.put(bytes, PendingIds.hash(bytes), period, value);
            model.put(period + " " + id, value);
            if (ids.isFull()) {
                ids.expireBefore(first);
                ids.compact();
            }
        }
        ids.expireBefore(Long.MAX_VALUE);
        assertThat(ids.keptBytes()).isZero();
    }
}
