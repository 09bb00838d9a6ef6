package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.move.Progress;
import io.splashdam.pipeline.internal.runtime.RunSignals;
import java.util.function.Consumer;

/** Reports the progress of a preview, and ends it when a stop has been requested. Used by one thread. */
record Watch(Consumer<String> receiver, RunSignals signals) {
    private static final int RECORDS_PER_CHECK = 1024;

    /** Reports that a step begins. */
    Progress begin(String step) {
        expectNoStop();
        return new Progress(receiver, step);
    }

    /** Begins a step that reads at most this many records, and returns the action for each of them. */
    Runnable counting(String step, long maxRecords) {
        Progress progress = begin(step);
        long[] count = {0};
        return () -> {
            if (++count[0] % RECORDS_PER_CHECK == 0) {
                expectNoStop();
                progress.onReached(count[0], maxRecords, "records");
            }
        };
    }

    void expectNoStop() {
        if (signals.isStopRequested() || Thread.currentThread().isInterrupted()) {
            throw new PipelineException(PipelineException.Reason.STOPPED, "the preview has been stopped");
        }
    }
}
