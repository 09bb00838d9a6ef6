package io.splashdam.pipeline;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says how the results of a pipeline's present code, the <i>candidate</i>, differ from the live results. Its text is the report of
 * {@code splashdam preview}. Immutable.
 *
 * <p>The last value of each key counts for the updates of a table, and for a topic that is compacted, is read as a
 * table, or has a sink with {@code upserting}. The columns of that sink are then the key, which is shown like
 * {@code ('c4')}. Timestamps, headers, dead letters and results that a rollback has withdrawn do not count.
 *
 * <p>With {@code -o json}, the command prints this record, so the column {@code NEW} has the name {@code added}.
 *
 * <p>The windows and timers of the new code stop at the event time that the live ones have reached. Unchanged code
 * gives the same results, with the exceptions of a recalculation and these:
 *
 * <ul>
 *   <li>The live results may be from earlier code, or may lack late records that a replay counts. The report has a note
 *       in both cases.
 *   <li>Functions may use the current time or random numbers. Timers of the wall clock, expiring rows and windows that
 *       only the wall clock has closed depend on the time too.
 * </ul>
 *
 * @param topics the topics that the applications write, by name
 * @param notes sentences about differences that need not come from the edit, and about results that are not compared
 * @param replayed the records that the applications have read in this preview
 * @param isCatchUp true if this preview has continued an earlier one of the same code
 */
public record Preview(List<Topic> topics, List<String> notes, long replayed, boolean isCatchUp) {
    /**
     * Describes the comparison of one topic.
     *
     * @param isByKey true if the last value of each key is compared. Otherwise each record is an event, and their order does not count
     * @param keyFields the fields of a value that are its key; empty for the key of the record
     * @param fields the fields of JSON values that have changed, with the most frequent one first
     * @param examples up to three differences of each kind
     */
    public record Topic(
            String name,
            boolean isByKey,
            List<String> keyFields,
            Counts counts,
            List<Field> fields,
            List<Change> examples) {}

    /**
     * Counts the keys or the events of a topic.
     *
     * @param changed the keys with another value. A changed event counts as one that is gone and one that is added
     * @param added what only the candidate has
     * @param gone what only the live version has
     * @param unsettled what the live version has written around the end of the replayed input. It is no difference
     * @param expired what only the candidate has, from a time whose live results have expired. It is no difference
     */
    public record Counts(
            long live, long candidate, long same, long changed, long added, long gone, long unsettled, long expired) {
        /** Returns the number of changed, added and gone results. */
        public long differences() {
            return changed + added + gone;
        }

        /** Returns the number of unsettled and expired results, which may or may not differ. */
        public long uncompared() {
            return unsettled + expired;
        }
    }

    /** Counts the keys in whose values a field has changed. A nested field has a name such as {@code address.city}. */
    public record Field(String name, long changed) {}

    /** Distinguishes the differences. */
    public enum Kind {
        /** Both versions have the key, with different values. */
        CHANGED,
        /** Only the candidate has the result. */
        NEW,
        /** Only the live version has the result. */
        GONE
    }

    /**
     * Describes one difference. Keys and values are texts or JSON, or else hexadecimal digits after {@code 0x}.
     *
     * @param live the live value, or null if there is none. The same applies to {@code candidate}
     * @param fields the changed fields, if both values are JSON objects
     */
    public record Change(
            String topic,
            Kind kind,
            @Nullable String key,
            @Nullable String live,
            @Nullable String candidate,
            List<FieldChange> fields) {}

    /** Holds both values of a changed field. A text is in quotes, and the value of a missing field is null. */
    public record FieldChange(
            String name, @Nullable String live, @Nullable String candidate) {}

    /** Returns true if any result is changed, new or gone. It is also false if nothing has been compared, so a test should call {@link #expectSame}. */
    public boolean hasDifferences() {
        return topics.stream().anyMatch(topic -> topic.counts().differences() > 0);
    }

    /** Throws a {@link PipelineException} if a result differs, if there are no results, or if none of a topic's results has been compared. */
    public void expectSame() {
        long differences =
                topics.stream().mapToLong(topic -> topic.counts().differences()).sum();
        if (differences > 0) {
            throw notSame("found " + differences + (differences == 1 ? " difference" : " differences"));
        }
        for (Topic topic : topics) {
            if (topic.counts().same() == 0 && topic.counts().uncompared() > 0) {
                throw notSame("all those of topic " + topic.name()
                        + " are unsettled or expired; compare with a finished run on test data");
            }
        }
        if (topics.stream().allMatch(topic -> topic.counts().same() == 0)) {
            throw notSame("neither version has any; first run the live version on input that gives results");
        }
    }

    private static PipelineException notSame(String reason) {
        return new PipelineException(PipelineException.Reason.FAILED, "expected the same results, but " + reason);
    }

    /** Returns the topic with this name, or throws an {@link IllegalArgumentException}. */
    public Topic topic(String name) {
        return topics.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("there is no topic " + name + " with results; expected one of "
                                + topics.stream().map(Topic::name).toList()));
    }

    @Override
    public String toString() {
        return PreviewText.of(this);
    }
}
