package io.splashdam.pipeline.internal.pause;

import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.remedy.ChangedCode;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.remedy.QuestionException;
import io.splashdam.streams.engine.metrics.ThisProcess;
import io.splashdam.streams.engine.operator.FailedRecord;
import org.jspecify.annotations.Nullable;

/**
 * Describes a failure that has paused a part. Immutable.
 *
 * @param record the record that can be skipped, or null
 * @param isTemporary true if the part tries again by itself
 * @param sinceMs the time of the first of the failures that have followed each other
 * @param failedMs the time of the latest failure
 * @param isAttempting true if the part has been resumed after a temporary failure, and may fail again
 */
record Pause(
        SupervisedPart part,
        String cause,
        Throwable failure,
        @Nullable FailedRecord record,
        boolean isTemporary,
        long sinceMs,
        long failedMs,
        boolean isAttempting) {
    private static final long MAX_DELAY_MS = 10_000;

    /** Returns true if a temporary failure is to be tried again. The delay is as long as the failures have lasted, up to 10 s. */
    boolean isDue(long nowMs) {
        return isTemporary && !isAttempting && Math.abs(nowMs - failedMs) >= Math.min(failedMs - sinceMs, MAX_DELAY_MS);
    }

    /** Returns true if an attempt has lasted long enough that the failure need no longer be shown. */
    boolean isOver(long nowMs) {
        return isAttempting && Math.abs(nowMs - failedMs) >= 2 * MAX_DELAY_MS;
    }

    Pause attempting() {
        return new Pause(part, cause, failure, record, isTemporary, sinceMs, failedMs, true);
    }

    /** Returns the sentences that say how the part continues. */
    String remedy(PartGraph parts, ChangedCode changedCode) {
        if (isTemporary) {
            return "It tries again without a limit";
        }
        if (failure instanceof QuestionException) {
            return "Stop the service first";
        }
        String resume = "When the cause is removed, use " + PipelineRemedies.RESUME + ", or start again";
        if (record == null) {
            return resume;
        }
        // The topic keeps an unreadable line, so it would fail again after a correction of its file.
        String correction = RecordFailure.of(part, record, cause, FailedRecord.isUnreadable(failure))
                .correctionOfFile(parts)
                .map(steps -> changedCode.addTo("To process it, stop the service, correct " + steps))
                .orElse(resume);
        return "To move the record to topic " + part.deadLetterTopic() + " and continue, use the console or "
                + PipelineRemedies.SKIP + ". " + correction;
    }

    PauseLog.Entry entry() {
        return new PauseLog.Entry(ThisProcess.NAME, cause, sinceMs, isTemporary, record, part.deadLetterTopic());
    }
}
