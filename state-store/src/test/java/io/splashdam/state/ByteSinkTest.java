package io.splashdam.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ByteSinkTest {
    @Test
    void copiesSlicesOfEveryLengthUpToTheEndsOfBothArrays() {
        byte[] from = new byte[40];
        new Random(1).nextBytes(from);
        for (int capacity = 0; capacity < 40; capacity++) {
            for (int at = 0; at < from.length; at++) {
                ByteSink sink = new ByteSink(capacity);
                ByteArrayOutputStream expected = new ByteArrayOutputStream();
                for (int length = 0; at + length <= from.length; length++) {
                    sink.write(from, at, length);
                    expected.write(from, at, length);
                }

                assertThat(Arrays.copyOf(sink.array(), sink.size())).isEqualTo(expected.toByteArray());
            }
        }
    }
}
