package io.splashdam.streams.kstream;

import java.util.regex.Pattern;
import org.apache.kafka.common.header.Headers;

/**
 * Describes the record for which a call is made.
 *
 * @param topic the topic of the input record
 * @param partition the partition of the input record
 * @param offset the offset of the input record; -1 downstream of a local repartition or a table
 * @param part the index among the records that were derived from the input record, from 0. Each asynchronous step adds
 *     a level: {@code 2-1} is the second record that was derived from the result for the third record.
 * @param timestampMs the timestamp of the record, in milliseconds since the epoch
 * @param attempt the number of the attempt, from 1
 */
public record AsyncCall(
        String topic, int partition, long offset, String part, long timestampMs, Headers headers, int attempt) {
    private static final Pattern FIRST_PARTS = Pattern.compile("(-0)+$");

    /** Returns whether the record has an offset, and therefore an {@link #id}. */
    public boolean hasId() {
        return offset >= 0;
    }

    /**
     * Returns an id of the record that can be used as an idempotency key, such as {@code orders-3-1024}. The id is the
     * same for each attempt and after a crash. Derived records have a suffix, such as {@code -2} for the third one.
     *
     * <p>The id is unique, with one exception: if a stream is merged with the results of its own calls, a record and
     * its result have the same id.
     *
     * @throws IllegalStateException if the record has no offset
     */
    public String id() {
        if (!hasId()) {
            throw new IllegalStateException(
                    "A record of " + topic
                            + " has no offset here, and so no id: call the service before the repartitioning or table, or with exchange=packed");
        }
        return topic + "-" + partition + "-" + offset
                + FIRST_PARTS.matcher("-" + part).replaceFirst("");
    }
}
