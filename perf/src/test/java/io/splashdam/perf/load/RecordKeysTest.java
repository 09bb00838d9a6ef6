package io.splashdam.perf.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordKeysTest {
    private static final int KEYS = 20;
    private static final int RECORDS = 100_000;

    /** With 19 degrees of freedom, a correct generator exceeds this for one seed in a thousand. */
    private static final double MAX_CHI_SQUARE = 43.8;

    @ParameterizedTest
    @ValueSource(doubles = {0.5, 0.99, 1, 2.5})
    void zipfKeysHaveTheFrequenciesOfTheirRanks(double exponent) {
        assertThat(chiSquare(RecordKeys.zipf(KEYS, exponent, 42), exponent)).isLessThan(MAX_CHI_SQUARE);
    }

    @Test
    void uniformKeysAreEquallyFrequent() {
        assertThat(chiSquare(RecordKeys.uniform(KEYS, 42), 0)).isLessThan(MAX_CHI_SQUARE);
    }

    @Test
    void theSeedDeterminesTheKeys() {
        assertThat(first(RecordKeys.zipf(10_000_000_000L, 1, 1)))
                .isEqualTo(first(RecordKeys.zipf(10_000_000_000L, 1, 1)))
                .isNotEqualTo(first(RecordKeys.zipf(10_000_000_000L, 1, 2)))
                .allMatch(key -> key.matches("\\d{10}"));
    }

    @Test
    void aSingleKeyIsPossible() {
        assertThat(first(RecordKeys.zipf(1, 1.2, 1))).containsOnly("0");
    }

    private static List<String> first(RecordKeys keys) {
        return LongStream.range(0, 50).mapToObj(index -> text(keys, index)).toList();
    }

    private static double chiSquare(RecordKeys keys, double exponent) {
        int[] counts = new int[KEYS];
        for (int index = 0; index < RECORDS; index++) {
            counts[Integer.parseInt(text(keys, index))]++;
        }
        double weights = IntStream.rangeClosed(1, KEYS)
                .mapToDouble(rank -> Math.pow(rank, -exponent))
                .sum();
        double sum = 0;
        for (int key = 0; key < KEYS; key++) {
            double expected = RECORDS * Math.pow(key + 1, -exponent) / weights;
            sum += Math.pow(counts[key] - expected, 2) / expected;
        }
        return sum;
    }

    private static String text(RecordKeys keys, long index) {
        return new String(keys.key(index), StandardCharsets.US_ASCII);
    }
}
