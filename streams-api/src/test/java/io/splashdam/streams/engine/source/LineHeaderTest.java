package io.splashdam.streams.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineHeaderTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 9, 10, 35, 36, 1L << 32, Long.MAX_VALUE})
    void markedLinesHaveTheBytesOfTheirTexts(long number) {
        String name = LineHeader.marked("w" + Long.toString(number, Character.MAX_RADIX), "größe.csv");

        assertThat(new LineHeader.MarkedLines("w", "größe.csv").of(number, number))
                .isEqualTo(LineHeader.of(name, number));
    }

    @Test
    void consecutiveLinesHaveTheBytesOfTheirTexts() {
        var lines = new LineHeader.MarkedLines("w", "a.csv");
        for (long mark = 0, line = 2; mark < 50_000; mark++, line += mark % 1_000 == 0 ? 2 : 1) {
            String name = LineHeader.marked("w" + Long.toString(mark, Character.MAX_RADIX), "a.csv");

            assertThat(lines.of(mark, line)).isEqualTo(LineHeader.of(name, line));
        }
    }
}
