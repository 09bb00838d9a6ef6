package io.splashdam.broker.log.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class HeadroomTest {
    private static final long KEPT = 32 << 20;
    private static final long WRITE = 100_000;

    private long usable = 100 << 20;
    private final Headroom headroom = new Headroom(() -> usable, () -> KEPT, "for a test");

    @Test
    void writesStopAtTheHeadroomAndResumeWhenSpaceIsFreed() throws IOException {
        assertThatThrownBy(this::fill).hasMessageContaining("32 MiB");
        assertThat(usable).isBetween(KEPT, KEPT + WRITE);

        usable += WRITE;
        headroom.take(WRITE);
    }

    @Test
    void newInputLeavesATwentiethOfTheDiskButAtMostOneGibibyte() {
        assertThat(Headroom.marginBytes(10L << 30)).isEqualTo(512 << 20);
        assertThat(Headroom.marginBytes(100L << 30)).isEqualTo(1 << 30);
    }

    private void fill() throws IOException {
        while (usable > 0) {
            headroom.take(WRITE);
            usable -= WRITE;
        }
    }
}
