package io.splashdam.pipeline.runtime;

import static io.splashdam.pipeline.ConnectorState.RETRYING;
import static io.splashdam.pipeline.ConnectorState.RUNNING;
import static io.splashdam.pipeline.ConnectorState.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.runtime.SourceWait.Result;
import io.splashdam.pipeline.task.StartLoad;
import org.junit.jupiter.api.Test;

class SourceWaitTest {
    private static final long MINUTE_MS = 60_000;

    private final SourceWait wait = new SourceWait(false, false, 0);

    @Test
    void loadIsAwaitedForFiveMinutesAfterItsLastProgress() {
        assertThat(wait.next(RUNNING, StartLoad.OPEN, 100, 4 * MINUTE_MS)).isEqualTo(Result.WAIT);
        assertThat(wait.next(RETRYING, StartLoad.OPEN, 100, 8 * MINUTE_MS)).isEqualTo(Result.WAIT);
        assertThat(wait.next(RETRYING, StartLoad.OPEN, 100, 9 * MINUTE_MS)).isEqualTo(Result.STALLED);
    }

    @Test
    void sourceOfATableIsAwaitedWhileItsDatabaseIsAway() {
        var forTable = new SourceWait(true, false, 0);

        assertThat(forTable.next(RETRYING, StartLoad.OPEN, 0, 60 * MINUTE_MS)).isEqualTo(Result.WAIT);
        assertThat(forTable.next(RUNNING, StartLoad.OPEN, 0, 61 * MINUTE_MS)).isEqualTo(Result.WAIT);
    }

    @Test
    void processThatStandsByHasNoLimitOfItsOwn() {
        assertThat(wait.next(STANDBY, StartLoad.OPEN, 0, 60 * MINUTE_MS)).isEqualTo(Result.WAIT);
        assertThat(wait.next(RUNNING, StartLoad.OPEN, 0, 61 * MINUTE_MS)).isEqualTo(Result.WAIT);
    }

    @Test
    void sourceThatReportsNoLoadGetsMoreTimeForANewTable() {
        var forTable = new SourceWait(true, true, 0);

        assertThat(wait.next(RUNNING, StartLoad.UNREPORTED, 100, MINUTE_MS)).isEqualTo(Result.COPIED);
        assertThat(forTable.next(RUNNING, StartLoad.UNREPORTED, 100, MINUTE_MS)).isEqualTo(Result.WAIT);
        assertThat(forTable.next(RUNNING, StartLoad.ENDED, 100, MINUTE_MS)).isEqualTo(Result.COPIED);
    }
}
