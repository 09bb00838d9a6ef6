package io.splashdam.streams.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExtractedHoldTest {
    @Test
    void restartKeepsTheHoldAndEndsItWithoutANewerRecord() {
        ExtractedHold before = new ExtractedHold();
        before.onRead(900);
        before.translate(901, 10);
        before.onRead(903);
        assertThat(before.translate(901, 10)).isEqualTo(10);

        ExtractedHold after = new ExtractedHold();
        after.resume(before.writtenMs(), before.safeMs());

        assertThat(after.translate(901, 40)).isEqualTo(10);
        after.onRead(901);
        assertThat(after.translate(950, 40)).isEqualTo(950);
    }
}
