package io.splashdam.streams.errors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import org.junit.jupiter.api.Test;

class FailureLogTest {
    @Test
    void oneLineHasTheMessageThePlaceAndTheCause() {
        Exception thrown = catchException(() -> Long.parseLong("x"));

        assertThat(FailureLog.line(thrown)).matches(".*NumberFormatException: .* \\(at FailureLogTest.java:\\d+\\)");
        assertThat(FailureLog.line(new IllegalStateException("two\nlines", thrown)))
                .contains("two lines")
                .endsWith(", caused by " + thrown);
        assertThat(FailureLog.line(new IllegalStateException(thrown))).doesNotContain("caused by");
    }
}
