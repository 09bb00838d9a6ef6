package io.splashdam.broker.supervision;

import static io.splashdam.broker.supervision.Repeats.Verdict.COUNTED;
import static io.splashdam.broker.supervision.Repeats.Verdict.WITHOUT_STACK;
import static io.splashdam.broker.supervision.Repeats.Verdict.WITH_STACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.supervision.Repeats.Count;
import org.junit.jupiter.api.Test;

class RepeatsTest {
    private final Repeats repeats = new Repeats();

    @Test
    void anErrorIsLoggedOnceAndThenCountedUntilAPeriodIsQuiet() {
        assertThat(repeats.onLine("Cannot read t-0 at offset 0", "here")).isEqualTo(WITH_STACK);
        for (int offset = 1; offset < 170; offset++) {
            assertThat(repeats.onLine("Cannot read t-0 at offset " + offset, "here"))
                    .isEqualTo(COUNTED);
        }
        assertThat(repeats.endPeriod()).containsExactly(new Count(169, "Cannot read t-0 at offset 169"));
        assertThat(repeats.onLine("Cannot read t-0 at offset 0", "here")).isEqualTo(COUNTED);
        assertThat(repeats.endPeriod()).hasSize(1);

        assertThat(repeats.endPeriod()).isEmpty();
        assertThat(repeats.onLine("Cannot read t-0 at offset 0", "here")).isEqualTo(WITH_STACK);
    }

    @Test
    void anotherPartitionGetsALineButNotTheSameStack() {
        repeats.onLine("Cannot read t-0", "here");

        assertThat(repeats.onLine("Cannot read t-1", "here")).isEqualTo(WITHOUT_STACK);
    }

    @Test
    void inventedLinesShareACountAndHideNoException() {
        for (int i = 0; i < Repeats.MAX_LINES + 500; i++) {
            repeats.onLine("client-" + i, null);
        }

        assertThat(repeats.onLine("a bug", "there")).isEqualTo(WITH_STACK);
        assertThat(repeats.endPeriod()).extracting(Count::lines).containsExactly(500L);
    }
}
