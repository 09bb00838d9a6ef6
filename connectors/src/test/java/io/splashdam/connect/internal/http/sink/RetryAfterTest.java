package io.splashdam.connect.internal.http.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class RetryAfterTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void secondsAndDatesAreRead() {
        assertThat(RetryAfter.ms("120", NOW)).isEqualTo(120_000);
        assertThat(RetryAfter.ms(" Thu, 01 Jan 2026 00:00:03 GMT", NOW)).isEqualTo(3000);
    }

    @Test
    void pastOrInvalidTimesMeanNoDelay() {
        assertThat(RetryAfter.ms("Wed, 31 Dec 2025 23:59:00 GMT", NOW)).isZero();
        assertThat(RetryAfter.ms("-3", NOW)).isZero();
        assertThat(RetryAfter.ms("99999999999999999999", NOW)).isZero();
        assertThat(RetryAfter.ms("soon", NOW)).isZero();
    }
}
