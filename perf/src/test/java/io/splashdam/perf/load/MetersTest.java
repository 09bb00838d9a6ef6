package io.splashdam.perf.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.shell.measure.Meter;
import org.junit.jupiter.api.Test;

class MetersTest {
    @Test
    void aCancellationFailsTheCurrentRunAndLaterOnes() {
        var meters = new Meters();
        Meter finished = meters.next();
        Meter current = meters.next();

        meters.cancel();

        assertThat(finished.hasFailed()).isFalse();
        assertThat(current.hasFailed()).isTrue();
        assertThat(meters.next().hasFailed()).isTrue();
    }
}
