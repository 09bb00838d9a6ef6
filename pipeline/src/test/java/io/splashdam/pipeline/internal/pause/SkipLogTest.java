package io.splashdam.pipeline.internal.pause;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SkipLogTest {
    @Test
    void longErrorIsCutAfterAWord() {
        assertThat(SkipLog.shortened("a short error")).isEqualTo("a short error");
        assertThat(SkipLog.shortened("record ".repeat(100)))
                .endsWith(" record…")
                .hasSizeLessThanOrEqualTo(500);
        assertThat(SkipLog.shortened("value " + "x".repeat(600))).endsWith("x…").hasSize(500);
    }
}
