package io.splashdam.console.groups;

import static io.splashdam.console.groups.ExhaustionCheck.RECENT_MS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ExhaustionCheckTest {
    private final ExhaustionCheck check = new ExhaustionCheck();

    @Test
    void theFindingEndsAnHourAfterTheLastExhaustedRecordAndReturnsWithTheNext() {
        assertThat(check.findings(Map.of("workers", 1L), 0)).hasSize(1);
        assertThat(check.findings(Map.of("workers", 1L), RECENT_MS - 1)).hasSize(1);
        assertThat(check.findings(Map.of("workers", 1L), RECENT_MS)).isEmpty();

        assertThat(check.findings(Map.of("workers", 2L), RECENT_MS + 1))
                .singleElement()
                .matches(finding -> finding.text().contains("2 records"));
    }
}
