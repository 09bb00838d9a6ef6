package io.splashdam.streams.engine.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LatenessTest {
    private final Lateness lateness = new Lateness();

    @Test
    void gracePeriodThatKeepsAllRecordsNamesNoShare() {
        lateness.add(Duration.ofMinutes(4).toMillis(), false);

        assertThat(lateness.explanation()).isEqualTo("A grace period of 5 min would have kept them");
    }

    @Test
    void rareOutlierDoesNotDetermineTheGracePeriod() {
        for (int i = 0; i < 2_000; i++) {
            lateness.add(Duration.ofMinutes(4).toMillis(), false);
        }
        lateness.add(Duration.ofDays(300).toMillis(), false);

        assertThat(lateness.explanation()).isEqualTo("A grace period of 5 min would have kept 99.9 % of them");
    }
}
