package io.splashdam.streams.kstream;

import org.apache.kafka.common.header.Headers;

/**
 * Describes the record for which a call is made.
 *
 * @param topic the topic of the input record
 * @param partition the partition of the input record
 * @param offset the offset of the input record; -1 downstream of a local repartition or a table
 * @param id empty if the record has none
 * @param timestampMs the timestamp of the record, in milliseconds since the epoch
 * @param attempt the number of the attempt, from 1
 */
public record AsyncCall(
        String topic, int partition, long offset, String id, long timestampMs, Headers headers, int attempt) {
    /** Returns whether the record has an {@link #id}. */
    public boolean hasId() {
        return !id.isEmpty();
    }

    /**
     * Returns an id that can be used as an idempotency key, such as {@code orders-3-1024-TOPIC_ID}. It names the source
     * record, also behind repartitionings, delays and joins with a table. Further results of the same record, and those
     * of branches and of earlier calls, have a suffix.
     *
     * <p>The id is the same for each attempt, after a crash or a reset, and in every deployment. Two records never have
     * the same id, as long as the topology and the results of its functions stay the same.
     *
     * @throws IllegalStateException if the record is not derived from one source record, like an aggregate, the result of
     *     a join of two streams, or that of a punctuation
     */
    @Override
    public String id() {
        if (!hasId()) {
            throw new IllegalStateException(
                    "This record has no id, because a table, an aggregation, a join of streams or a punctuation has produced it."
                            + " Derive the idempotency key from its content, or write it to a topic and read it again");
        }
        return id;
    }
}
