package io.splashdam.pipeline;

import io.splashdam.broker.failure.Printable;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.streams.KafkaStreams;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts what a pipeline has done in this process since its start. Its text has a line for each part. Immutable.
 *
 * <p>A record that has waited since an earlier run counts as added. The console also counts the earlier runs of each
 * process that ended orderly, back to the last reset or change of the steps. It says which steps have tasks in other
 * processes. The numbers of combined and written updates can vary with timing, but the final results do not. With
 * {@code exchange=local} and several threads, the steps before a repartitioning can count a record twice after a skip.
 * A task counts at most 10,000 waiting results. A join warns if it has matched nothing. The console shows keys without
 * a partner only to users who may read all inputs of the application. In the output of {@code --look}, a line with
 * {@code out} is a result without a known input, such as that of a closed window.
 *
 * <p>In each step, the records that came in plus those that it added equal the records that went out plus those with a reason. A
 * {@code flatMap} that turns one record into 4 has added 3. These are the reasons:
 *
 * <ul>
 *   <li>{@code filtered}, {@code duplicate}: the record was removed by {@code filter} or {@code deduplicate}.
 *   <li>{@code no_branch}, {@code no_result}, {@code not_forwarded}: it had no output in {@code split}, {@code flatMap} or your own
 *       processor.
 *   <li>{@code null_key}, {@code null_value}, {@code null_foreign_key}, {@code invalid_timestamp}: it lacked what the step requires.
 *   <li>{@code no_partner}: it found no row in the joined table.
 *   <li>{@code left_no_partner_on_arrival}, {@code right_no_partner_on_arrival}: it was stored by a join of two streams or two tables.
 *       Its partner may have come later.
 *   <li>{@code late}, {@code saved_late}: it was late, and was dropped or set aside.
 *   <li>{@code dead_letter}, {@code skipped}: it caused an exception.
 *   <li>{@code merged}: it was combined with other records, was replaced by a later update of its key, or has changed no result.
 *   <li>{@code waiting}: it waits for time, a call or a retry. An open window counts once.
 *   <li>{@code unfinished}: it is being processed, or has stopped its application.
 * </ul>
 *
 * <p>Two {@code notes} count records that went out: {@code kept_no_partner} for left and outer joins, and {@code filtered_as_deletion}
 * for the {@code filter} of a table.
 *
 * @param steps the totals of each step of the applications. The text omits the steps that have forwarded each record once
 * @param losses describes the input that was deleted before it was read, each operator that has dropped more than
 *     {@code late.records.max.percent} of its records, and each sink with a {@link ConnectorStatus#rowConflict}
 * @param waiting has an element for each operator in which results wait for event time. While the pipeline runs, it can
 *     be some seconds old
 * @param recalculation what this run has recalculated. The counts are those since then
 * @param differences the changes that apply from this run on, and the differences that need an answer
 * @param unsent the sinks and share groups that have skipped the results of old input
 */
public record PipelineSummary(
        List<Counts> applications,
        List<ConnectorStatus> connectors,
        List<String> losses,
        List<Waiting> waiting,
        Recalculation recalculation,
        List<Difference> differences,
        List<Unsent> unsent,
        List<Step> steps) {
    /**
     * Counts the records of an application, without those of its internal topics.
     *
     * @param saved the dead letters, and the late records that {@code withLateRecords} has received
     * @param dropped the lost records. {@link KafkaStreams#droppedRecords} has the causes
     */
    public record Counts(String name, String applicationId, long read, long written, long saved, long dropped) {}

    /**
     * Describes the results that an operator forwards only when event time has advanced, such as those of open windows.
     *
     * @param application the name of the application
     * @param operator the name of the operator's node
     * @param hasMore true if counting has stopped at a limit, so that more than {@code count} results wait
     * @param timeMs the event time that releases the first of the counted results
     * @param text says how many results wait, where, and for what
     */
    public record Waiting(String application, String operator, long count, boolean hasMore, long timeMs, String text) {
        /** Returns the line of the summary. */
        @Override
        public String toString() {
            return "app." + application + ": " + text;
        }
    }

    /**
     * Counts the skipped results of input that had been processed before a recalculation, or before a sink was added. {@link
     * RecalculateOptions#resend} sends them.
     *
     * @param name {@code sink.NAME}, or {@code group.ID} for a share group
     */
    public record Unsent(String name, long records) {
        /** Returns the line of the summary. */
        @Override
        public String toString() {
            return name + ": " + records + " results of old input not sent; " + PipelineRemedies.resend(name)
                    + " sends them";
        }
    }

    /**
     * Counts the records of one call of the DSL. {@code in + added} equals {@code out} plus the sum of {@code reasons}. When a
     * thread starts again from its last commit, the counts return to that commit.
     *
     * @param application the name of the application
     * @param name the method, followed by the topic or the name that the application has given, such as {@code count visits}
     * @param line the file and line of the call, such as {@code Trips.java:21}
     * @param added the outputs beyond one for each record, for example those of {@code flatMap}
     * @param reasons the records without an output, for example by {@code filtered}, {@code no_partner} or {@code late}
     * @param notes the parts of {@code out} that are {@code kept_no_partner} or {@code filtered_as_deletion}
     * @param unmatchedLeftKeys up to three keys of the left side of a join that have no partner. Text is in single quotes
     * @param unmatchedRightKeys the same for the right side of a join of two streams, or of two tables by their keys
     * @param warning says that a join has matched nothing, with a key from each side, or has a line for each field of a class that an input lacks; otherwise empty
     */
    public record Step(
            String application,
            String name,
            String line,
            long in,
            long out,
            long added,
            Map<String, Long> reasons,
            Map<String, Long> notes,
            List<String> unmatchedLeftKeys,
            List<String> unmatchedRightKeys,
            String warning) {}

    /** Returns the counts of the application with this name, or throws an {@link IllegalArgumentException}. */
    public Counts application(String name) {
        return applications.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no application " + name + "; expected one of "
                        + applications.stream().map(Counts::name).toList()));
    }

    @Override
    public String toString() {
        return Printable.lines(recalculated()
                + connectorLines(true, "source.", "read")
                + applications.stream().map(this::applicationLine).collect(Collectors.joining())
                + connectorLines(false, "sink.", "written")
                + unsent.stream().map(each -> each + "\n").collect(Collectors.joining())
                + waiting.stream().map(each -> each + "\n").collect(Collectors.joining())
                + differences.stream().map(each -> each + "\n").collect(Collectors.joining())
                + stepTable());
    }

    /** Returns a table of the steps whose output differs from their input, and their warnings. The text is empty if there are none. */
    public String stepTable() {
        return StepTable.of(steps, applications.size() > 1);
    }

    /** Returns a line with the recalculated parts and the reasons, or an empty text. */
    private String recalculated() {
        if (recalculation.steps().isEmpty()) {
            return "";
        }
        return "recalculated " + String.join(", ", recalculation.parts())
                + Stream.concat(
                                recalculation.differences().stream().map(each -> each.part() + ": " + each.reason()),
                                recalculation.steps().stream()
                                        .filter(step -> step.name().startsWith("source."))
                                        .map(step -> step.name() + " has read " + step.detail()))
                        .map(line -> "\n  " + line)
                        .collect(Collectors.joining())
                + "\n";
    }

    private String connectorLines(boolean ofSources, String prefix, String verb) {
        return connectors.stream()
                .filter(each -> each.isSource() == ofSources)
                .map(each ->
                        line(prefix + each.name(), count(each.records(), verb), count(each.rejected(), "rejected")))
                .collect(Collectors.joining());
    }

    private String applicationLine(Counts counts) {
        return line(
                "app." + counts.name(),
                count(counts.read(), "read"),
                count(counts.written(), "written"),
                count(counts.saved(), "set aside as late or bad"),
                count(counts.dropped(), "dropped"));
    }

    private String line(String part, String... counts) {
        String text = Stream.of(counts).filter(count -> !count.isEmpty()).collect(Collectors.joining(", "));
        // The counts start again after a recalculation, and a source may have read records before or during it.
        String nothing = recalculation.steps().isEmpty() ? "nothing new" : "nothing more since the recalculation";
        return part + ": " + (text.isEmpty() ? nothing : text) + "\n";
    }

    /** Returns an empty text for 0. */
    private static String count(long records, String what) {
        return records == 0 ? "" : records + " " + what;
    }
}
