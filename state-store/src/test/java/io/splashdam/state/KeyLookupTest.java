package io.splashdam.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyLookupTest {
    private final Random random = new Random(3);

    @Test
    void onlyTheBytesOfAKeyDecideItsHashAndEquality() {
        byte[] bytes = new byte[40];
        random.nextBytes(bytes);
        for (int at = 0; at <= bytes.length; at++) {
            for (int length = 0; at + length <= bytes.length; length++) {
                byte[] key = Arrays.copyOfRange(bytes, at, at + length);
                assertThat(KeyBytes.hash(bytes, at, length)).isEqualTo(KeyBytes.hash(key, 0, length));
                assertThat(KeyBytes.areEqual(bytes, at, key, 0, length)).isTrue();
                for (int changed = 0; changed < length; changed++) {
                    key[changed] ^= (byte) 0x80;
                    assertThat(KeyBytes.areEqual(bytes, at, key, 0, length)).isFalse();
                    key[changed] ^= (byte) 0x80;
                }
            }
        }
    }

    @Test
    void keysThatAreLookedUpTogetherGetTheSameSlotsAsOneByOne() {
        StoreCache together = StoreCache.smallest();
        StoreCache oneByOne = StoreCache.smallest();
        byte[] bytes = new byte[300];
        for (int round = 0; round < 60; round++) {
            if (round % 20 == 0) {
                together.clear();
                oneByOne.clear();
                random.nextBytes(bytes);
            }
            int count = random.nextInt(700);
            int[] at = random.ints(count, 0, bytes.length - 20).toArray();
            int[] lengths = random.ints(count, 0, 21).toArray();
            int[] expected = new int[count];
            Arrays.setAll(expected, i -> oneByOne.slot(bytes, at[i], lengths[i]));

            int[] found = new int[count];
            together.slots(bytes, at, lengths, count, found);

            assertThat(found).isEqualTo(expected);
        }
    }
}
