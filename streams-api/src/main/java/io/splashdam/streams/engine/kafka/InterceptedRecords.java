package io.splashdam.streams.engine.kafka;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Repairs the offsets of records that an interceptor or a wrapper of the consumer has returned. */
final class InterceptedRecords {
    private InterceptedRecords() {}

    /**
     * Returns the records with offsets that never decrease and lie in the range that was fetched. A commit between two
     * records therefore stays in that range, whatever offsets the interceptor has given to its own records.
     *
     * @param from the consumer's position before the poll
     * @param end its position after the poll
     */
    static List<ConsumerRecord<Object, Object>> inOrder(
            List<ConsumerRecord<Object, Object>> records, long from, long end) {
        List<ConsumerRecord<Object, Object>> ordered = new ArrayList<>(records);
        // A commit before a record continues at its offset, so no later record may have a smaller one.
        long next = Math.max(0, end - 1);
        for (int i = ordered.size() - 1; i >= 0; i--) {
            ConsumerRecord<Object, Object> record = ordered.get(i);
            if (record.offset() >= from && record.offset() <= next) {
                next = record.offset();
            } else {
                ordered.set(i, withOffset(record, next));
            }
        }
        return ordered;
    }

    private static ConsumerRecord<Object, Object> withOffset(ConsumerRecord<Object, Object> record, long offset) {
        return new ConsumerRecord<>(
                record.topic(),
                record.partition(),
                offset,
                record.timestamp(),
                record.timestampType(),
                record.serializedKeySize(),
                record.serializedValueSize(),
                record.key(),
                record.value(),
                record.headers(),
                record.leaderEpoch());
    }
}
