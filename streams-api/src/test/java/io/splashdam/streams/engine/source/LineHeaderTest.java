package io.splashdam.streams.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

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
}
