package io.splashdam.broker.console;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the records that have entered and left one step of one instance since a look has begun
 * (docs/internals/design/monitoring.md).
 *
 * @param host the process, as in {@link InstanceReport#host}
 * @param node the {@link StepReport#node} of the step
 * @param step the {@linkplain StepReport#label() label} of the step
 * @param entries in the order in which the step has finished them. A later report of the same look begins with the same entries
 * @param isComplete true if no entry will follow
 */
public record LookReport(String host, String node, String step, List<Entry> entries, boolean isComplete) {
    /**
     * Holds an input with its outputs, or one output whose input is unknown.
     *
     * @param omittedOutputs the number of further outputs of the input
     * @param reason the id of a {@link StepReason}, or empty
     * @param note the reason or an exception in words, or empty. An input without outputs always has a note
     */
    public record Entry(
            String task, @Nullable Item input, List<Item> outputs, long omittedOutputs, String reason, String note) {}

    /**
     * Holds a record as text.
     *
     * @param key without the window. The key and the value are null if they are null in the record
     * @param timestampMs the event time
     * @param origin the record of a topic that has caused this one, such as {@code orders-0@17}, or empty
     */
    public record Item(
            @Nullable String key,
            @Nullable Window window,
            @Nullable String value,
            long timestampMs,
            String origin) {}

    /** Holds the bounds of a time window or a session, in milliseconds since 1970. */
    public record Window(long startMs, long endMs) {}
}
