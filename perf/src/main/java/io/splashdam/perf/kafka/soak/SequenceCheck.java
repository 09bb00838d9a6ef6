package io.splashdam.perf.kafka.soak;

import java.util.Arrays;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Requires each record of a {@link Flow} once, in order and unchanged. Synchronized for the members of a group. */
final class SequenceCheck implements Check {
    private final long[] received = new long[Flow.PARTITIONS];

    @Override
    public synchronized void accept(ConsumerRecord<byte[], byte[]> record) {
        long expected = received[record.partition()] * Flow.PARTITIONS + record.partition();
        if (!Arrays.equals(record.value(), Flow.value(expected))) {
            long found = Flow.indexOf(record.value());
            throw new IllegalStateException("Expected record " + expected + " at offset " + record.offset() + " of "
                    + record.topic() + "-" + record.partition() + ", but got "
                    + (found == expected ? "other content" : "record " + found));
        }
        received[record.partition()]++;
    }

    @Override
    public synchronized long accounted() {
        return Arrays.stream(received).sum();
    }
}
