package io.splashdam.streams.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class PartitionHashTest {
    /** The expected values are those of Kafka's own test of murmur2. */
    @Test
    void hashesAreTheSameAsInKafka() {
        assertThat(hash("21")).isEqualTo(-973932308);
        assertThat(hash("foobar")).isEqualTo(-790332482);
        assertThat(hash("a-little-bit-long-string")).isEqualTo(-985981536);
        assertThat(hash("a-little-bit-longer-string")).isEqualTo(-1486304829);
        assertThat(hash("lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8")).isEqualTo(-58897971);
        assertThat(hash("abc")).isEqualTo(479470107);
    }

    @Test
    void bytesAroundAKeyDoNotChangeItsHash() {
        byte[] bytes = new byte[24];
        new Random(1).nextBytes(bytes);
        for (int at = 0; at <= bytes.length; at++) {
            for (int end = at; end <= bytes.length; end++) {
                assertThat(PartitionHash.murmur2(bytes, at, end - at))
                        .isEqualTo(Utils.murmur2(Arrays.copyOfRange(bytes, at, end)));
            }
        }
    }

    private static int hash(String text) {
        byte[] bytes = (" " + text).getBytes(StandardCharsets.UTF_8);
        return PartitionHash.murmur2(bytes, 1, bytes.length - 1);
    }
}
