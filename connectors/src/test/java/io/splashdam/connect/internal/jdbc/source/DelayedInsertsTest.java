package io.splashdam.connect.internal.jdbc.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class DelayedInsertsTest {
    private String highest = "7";
    private long nowMs;
    private final DelayedInserts delayed =
            new DelayedInserts((_, _) -> highest, Duration.ofSeconds(5), () -> Instant.ofEpochMilli(nowMs));

    @Test
    void anIdIsPassedWhenItHasBeenVisibleForTheDelay() throws Exception {
        assertThat(limitAt(0)).isNull();
        highest = "9";
        assertThat(limitAt(4_999)).isNull();
        assertThat(delayed.withholdsFirstRows()).isTrue();

        assertThat(limitAt(5_000)).isEqualTo("7");
        assertThat(delayed.withholdsFirstRows()).isFalse();

        assertThat(limitAt(6_000)).isEqualTo("7");
        assertThat(limitAt(10_999)).isEqualTo("7");
        assertThat(limitAt(11_000)).isEqualTo("9");
    }

    @Test
    void aSourceWithoutNewRowsDoesNotWait() throws Exception {
        delayed.completeUpTo(null, new JdbcPosition(null, "7"));

        assertThat(delayed.withholdsFirstRows()).isFalse();
    }

    private String limitAt(long timeMs) throws Exception {
        nowMs = timeMs;
        return delayed.completeUpTo(null, null);
    }
}
