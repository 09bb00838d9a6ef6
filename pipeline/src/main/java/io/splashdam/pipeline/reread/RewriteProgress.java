package io.splashdam.pipeline.reread;

import java.util.List;

/**
 * Records how far a {@link TopicRewrite} has come. It is stored as JSON, so the names are part of the format. Each list has an
 * offset for each partition. Immutable.
 *
 * @param start where the history begins
 * @param ends where the records end that the step copies, and where their copies begin
 * @param next the next record to copy
 * @param processed the end of the records whose results had been sent before the rewrite; empty if that does not matter
 * @param processedStart where the history began before the rewrite
 */
record RewriteProgress(
        Step step,
        List<Long> start,
        List<Long> ends,
        List<Long> next,
        List<Long> processedStart,
        List<Long> processed) {

    /** Names the steps in their order. */
    enum Step {
        /** The records that stay are copied to the end of the topic. */
        KEEP,
        /** The sources append their new reading. */
        READ,
        /** The records that have to come first are copied to the end. */
        SORT_FIRST,
        /** All other records are copied behind them. */
        SORT_REST,
        /** The records before the start are deleted. */
        DELETE,
        DONE
    }

    /** Returns the progress at the beginning of a step that copies the history up to some offsets. */
    RewriteProgress copying(Step nextStep, List<Long> upTo) {
        return new RewriteProgress(nextStep, start, upTo, start, processedStart, processed);
    }

    RewriteProgress withNext(List<Long> offsets) {
        return new RewriteProgress(step, start, ends, List.copyOf(offsets), processedStart, processed);
    }

    /** Returns the progress at the beginning of a step, after the copies have become the history. */
    RewriteProgress afterCopy(Step nextStep) {
        return new RewriteProgress(nextStep, ends, ends, ends, processedStart, processed);
    }

    RewriteProgress withProcessed(List<Long> from, List<Long> upTo) {
        return new RewriteProgress(step, start, ends, next, from, upTo);
    }
}
