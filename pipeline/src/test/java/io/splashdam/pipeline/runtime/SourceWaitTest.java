package io.splashdam.pipeline.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.task.StartLoad;
import org.junit.jupiter.api.Test;

class SourceWaitTest {
    private static final long MINUTE_MS = 60_000;

    private final SourceWait wait = new SourceWait(false, 0);

    @Test
    void loadIsAwaitedWithoutALimit() {
        assertThat(wait.hasCopied(StartLoad.OPEN, 100_000 * MINUTE_MS)).isFalse();
        assertThat(wait.hasCopied(StartLoad.ENDED, 100_000 * MINUTE_MS)).isTrue();
    }

    @Test
    void sourceThatReportsNoLoadGetsMoreTimeForANewTable() {
        var forTable = new SourceWait(true, 0);

        assertThat(wait.hasCopied(StartLoad.UNREPORTED, MINUTE_MS)).isTrue();
        assertThat(forTable.hasCopied(StartLoad.UNREPORTED, MINUTE_MS)).isFalse();
        assertThat(forTable.hasCopied(StartLoad.ENDED, MINUTE_MS)).isTrue();
    }
}
