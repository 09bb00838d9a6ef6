package io.splashdam.streams.engine.operator.window;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PendingIdsTest {
    @Test
    void behavesLikeAMapWhileItGrowsAndAfterItIsCleared() {
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        PendingIds ids = new PendingIds();
        for (int round = 0; round < 4; round++) {
            Map<String, byte[]> model = new HashMap<>();
            int distinct = 10 << (3 * round);
            for (int step = 0; step < 3 * distinct; step++) {
                String id = "x".repeat(random.nextInt(3)) + (step % 50 == 0 ? "" : random.nextInt(distinct));
                byte[] bytes = id.getBytes(UTF_8);
                assertThat(ids.get(bytes, PendingIds.hash(bytes)))
                        .as("%s, -Dseed=%d", id, seed)
                        .isEqualTo(model.get(id));
                byte[] value = new byte[random.nextInt(30)];
                random.nextBytes(value);
                ids.put(bytes, PendingIds.hash(bytes), value);
                model.put(id, value);
            }
            ids.begin(round, true);
        }
    }
}
