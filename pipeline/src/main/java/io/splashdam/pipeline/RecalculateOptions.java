package io.splashdam.pipeline;

import java.util.Set;
import java.util.TreeSet;

/**
 * Holds the options of a recalculation, such as {@code new RecalculateOptions().allow("sink.alerts")}.
 * No argument may be null. Not thread-safe.
 *
 * <p>A call of {@code recalculate()} before {@code serve()} recalculates whenever it finds a reason, including late
 * records. In contrast, {@code serve --recalculate} recalculates only once for the same options and code.
 *
 * <p>Reading a source again replaces all records of a mirror, and those records of a feed of events that its files
 * still have. For a feed that is read as a table, and for {@code jdbc}, it replaces all versions of the keys that still
 * exist. Producers may continue meanwhile. In a topic that is not emptied, an event that is read again keeps its place,
 * so it is joined with the same rows, and its results are not sent again. A corrected line keeps its place only if all
 * lines have unique ids, and if its key stays in the same partition. A line that was missing in one export, and returns
 * in a later one, is a new event.
 *
 * <p>A dead letter topic is emptied only if all its writers are recalculated, so it can have a letter twice. Each event
 * is joined with the rows that it found at first, with these exceptions:
 *
 * <ul>
 *   <li>A global table gives all events its present rows.
 *   <li>If a source has read its events again into an emptied topic, the events are ordered by their times, and the
 *       start warns.
 *   <li>The same applies to events that look up two tables: an unversioned one with event times, and one without event
 *       times that producers or a running service have written.
 *   <li>If a producer writes an event with the timestamp 09:00 at 12:00, a recalculation cannot know whether a row of
 *       11:00 came first. Leave the timestamp to the producer's client, and put the event time into the value.
 * </ul>
 *
 * <p>These are the obstacles, with examples of their names:
 *
 * <ul>
 *   <li>An application would repeat {@code foreach} or asynchronous calls, or an edited mirror would apply changed code
 *       to earlier records ({@code app.tax}).
 *   <li>A mirror is empty, or has lost more than a tenth of its records and more than 100 ({@code source.orders}).
 *   <li>A file of a mirror has become shorter and ends within a line, although its files have ended their lines so far.
 *   <li>A mirror has lost a file whose results have been sent. They would be sent again if the file returned.
 *   <li>Processed lines without ids have changed, or more than a tenth of the ids and more than 100 have been replaced.
 *       These lines would be sent again, or be joined with newer rows.
 *   <li>Reading a source again would lose earlier versions of rows, or replace a whole topic.
 *   <li>Input has expired, or another program uses a topic that would be emptied ({@code topic.orders}).
 *   <li>Rows of a global table have changed, and would apply to all earlier events ({@code topic.shops}).
 *   <li>Results cannot be delivered before the recalculation, or a {@code delay} or {@code retry} precedes a sink that
 *       cannot take results back.
 * </ul>
 *
 * <p>These rules apply to the readers that cannot take results back:
 *
 * <ul>
 *   <li>An alert is not repeated if its amount changes, or if one correction removes it and another brings it back. If
 *       two results share a key and a timestamp, one that a correction removes can hide one that it adds. Of the
 *       updates of a table, only the last one of each key can be new.
 *   <li>The results cannot be compared if the reader is a plugin or a share group, if a source writes its topic, or if
 *       that topic is compacted or has lost records to retention. No result of processed input is sent then.
 *   <li>Results can also be resent later. For a plugin or a share group, that sends the whole topic.
 *   <li>If a session gap becomes shorter, a session that was still open is lost if the results cannot be compared.
 *       Windows that only the wall clock had closed can be sent again.
 *   <li>If the new code cannot continue with the old state, the replay does not know exactly which windows and timers
 *       had sent their results. It can omit those that still waited for late records. It can also repeat all results
 *       since a partition of the input became quiet.
 *   <li>All records of a topic that the pipeline reads for the first time count as processed.
 * </ul>
 *
 * <p>When a source is read again, the records of other writers stay, and so do those of a feed's archived files and of deleted rows.
 * Sources other than data files and {@code jdbc} replace their whole topic. The topic can need three to four times its space for a
 * while. With ACLs, the pipeline needs {@code DELETE} on it.
 *
 * <p>After a correction of the input, a result counts as sent if an earlier one had the same key, and the same timestamp or value.
 *
 * <p>If you add a sink that cannot take results back to an existing pipeline, it begins at the end of its topic. A changed deadline
 * can omit or repeat results. Suppose that the input had reached 12:00, and the session gap grows from 5 to 10 minutes. A session that
 * ended at 11:53 is open again, and is sent twice.
 */
public final class RecalculateOptions {
    final Set<String> allowed = new TreeSet<>();
    final Set<String> reread = new TreeSet<>();
    final Set<String> resent = new TreeSet<>();
    boolean includesAll;

    /** Creates options with which the changed parts are recalculated, and nothing is lost or repeated. */
    public RecalculateOptions() {}

    /** Allows what the {@linkplain Recalculation.Obstacle obstacles} with this name describe. Repeatable. */
    public RecalculateOptions allow(String name) {
        allowed.add(name);
        return this;
    }

    /**
     * Lets the source with this name read its origin again. That replaces the records which the origin still has, and the present
     * rows of a table then apply to all events. Records of archived files and of other writers stay. If a source cannot list
     * its origin, as a plugin cannot, its topics are emptied, which is an obstacle. Repeatable.
     */
    public RecalculateOptions reread(String source) {
        reread.add(source);
        return this;
    }

    /**
     * Lets a sink or a share group get the results of old input, which it otherwise {@linkplain PipelineSummary#unsent skips}. This
     * also sends what it has skipped in an earlier run. Repeatable.
     */
    public RecalculateOptions resend(String name) {
        resent.add(name);
        return this;
    }

    /** Also recalculates the applications in which no change has been noticed, or whose changes have been accepted. */
    public RecalculateOptions all() {
        includesAll = true;
        return this;
    }
}
