package io.splashdam.connect.internal.parse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineEndsTest {
    @Test
    void findsTheSameByteAsALoop() {
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = new byte[random.nextInt(40)];
            random.nextBytes(bytes);
            int to = random.nextInt(bytes.length + 1);
            int from = random.nextInt(to + 1);
            char last = "\n\r\"".charAt(random.nextInt(3));

            int expected = IntStream.range(from, to)
                    .filter(at -> (bytes[at] & 0xff) <= last)
                    .findFirst()
                    .orElse(to);
            assertThat(LineEnds.nextUpTo(last, bytes, from, to))
                    .as("round %d, -Dseed=%d", round, seed)
                    .isEqualTo(expected);
        }
    }
}
