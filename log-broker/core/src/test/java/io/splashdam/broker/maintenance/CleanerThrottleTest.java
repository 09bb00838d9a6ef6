package io.splashdam.broker.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CleanerThrottleTest {
    @Test
    void aNewLimitEndsTheWaitOfTheOldOne() {
        var pace = new CleanerThrottle(1);
        var goesOn = new AtomicBoolean();
        var cleaner = new Thread(() -> goesOn.set(pace.acquire(1_000_000) && pace.acquire(2_000_000)));
        cleaner.setDaemon(true);
        cleaner.start();
        // Without a new limit, the cleaner would wait for eleven days.
        await().until(() -> cleaner.getState() == Thread.State.TIMED_WAITING);

        pace.setLimit(Double.MAX_VALUE);

        await().untilAsserted(() -> assertThat(goesOn).isTrue());
    }
}
