package io.splashdam.broker.console;

import java.util.List;
import java.util.Locale;

/**
 * Describes a connector in one process at one moment, with the conventions of {@link InstanceReport}.
 *
 * @param pipeline the id of its pipeline
 * @param system the file, table or address on the other side, without secrets
 * @param topics what a source writes or a sink reads
 * @param group the group with the offsets of a sink, or empty
 * @param missed the offsets of its input that were deleted before it read them
 * @param rowConflict describes a row that a sink has got from two partitions with the same time and different values, or is empty
 * @param position how far a source is, for people
 * @param error the latest failure while it retries or after it has failed, or empty
 */
public record ConnectorReport(
        String pipeline,
        String name,
        String host,
        boolean isSource,
        String system,
        List<String> topics,
        String group,
        String deadLetterTopic,
        String state,
        long timeMs,
        long records,
        long rejected,
        long retries,
        long missed,
        String rowConflict,
        String position,
        List<InstanceReport.Input> inputs,
        String error) {
    /** Describes input that a connector or an application has missed, without a final period. */
    public static String describeMissed(long offsets) {
        return String.format(
                Locale.ROOT,
                "Up to %,d records were deleted before they were read; the log names their offsets."
                        + " To prevent further losses, raise retention.ms and retention.bytes of the topic",
                offsets);
    }
}
