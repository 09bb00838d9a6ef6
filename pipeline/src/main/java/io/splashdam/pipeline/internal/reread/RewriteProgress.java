package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.internal.metadata.RecordType;
import java.util.List;
import java.util.Map;

/**
 * Records how far a {@link TopicRewrite} has come. It is stored as JSON, so the names are part of the format. Each list has an
 * offset for each partition. Immutable.
 *
 * @param start where the history begins
 * @param ends where the records end that the step copies, and where their copies begin
 * @param next the next record to copy
 * @param same which records of the history the new reading has too
 * @param before what was true when the rewrite began
 */
record RewriteProgress(Step step, List<Long> start, List<Long> ends, List<Long> next, Before before, SameRecords same) {

    /** Named by {@link InputTopic#progressName}. */
    static final RecordType<RewriteProgress> TYPE = RecordType.of("rewrite", RewriteProgress.class);

    /** Names the steps in their order. */
    enum Step {
        /** The history is copied to the end of the topic, and each copy says whether the new reading replaces it. */
        MARK,
        /** The sources append their new reading. */
        READ,
        /** The first part of the new history is appended. */
        COPY_FIRST,
        /** Its other records are appended. */
        COPY_REST,
        /** The bookmarks are moved, and the records before the start are deleted. */
        SWITCH,
        DONE
    }

    /**
     * Describes the topic before the rewrite.
     *
     * @param ends the end of its history
     * @param bookmarks the offsets that others have stored, by their names
     */
    record Before(List<Long> ends, Map<String, List<Long>> bookmarks) {}

    /** Returns the progress of a rewrite that has yet to copy anything. */
    static RewriteProgress beginning(List<Long> start, Before before) {
        return new RewriteProgress(Step.READ, start, start, start, before, SameRecords.EQUAL);
    }

    /** Returns the progress at the beginning of a step that copies the history up to some offsets. */
    RewriteProgress copying(Step nextStep, List<Long> upTo) {
        return new RewriteProgress(nextStep, start, upTo, start, before, same);
    }

    RewriteProgress comparing(SameRecords records) {
        return new RewriteProgress(step, start, ends, next, before, records);
    }

    RewriteProgress withNext(List<Long> offsets) {
        return new RewriteProgress(step, start, ends, List.copyOf(offsets), before, same);
    }

    /** Returns the progress at the beginning of a step, after the copies have become the history. */
    RewriteProgress afterCopy(Step nextStep) {
        return new RewriteProgress(nextStep, ends, ends, ends, before, same);
    }

    /** Returns the progress of a rewrite that has finished. */
    static RewriteProgress done(List<Long> start) {
        return new RewriteProgress(Step.DONE, start, start, start, new Before(List.of(), Map.of()), SameRecords.EQUAL);
    }
}
