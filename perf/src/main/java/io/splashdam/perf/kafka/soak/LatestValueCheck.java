package io.splashdam.perf.kafka.soak;

import java.util.Arrays;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Checks a compacted {@link Flow} after its end: the records of a key are unchanged and in order, and its last one
 * still exists. Synchronized, because another thread reads the progress.
 */
final class LatestValueCheck implements Check {
    private final long sent;
    private final long[] latestByKey = new long[Flow.KEYS];

    LatestValueCheck(long sent) {
        this.sent = sent;
        Arrays.fill(latestByKey, -1);
    }

    @Override
    public synchronized void accept(ConsumerRecord<byte[], byte[]> record) {
        long index = Flow.indexOf(record.value());
        int key = Math.floorMod(index, Flow.KEYS);
        if (index <= latestByKey[key] || index >= sent || !Arrays.equals(record.value(), Flow.value(index))) {
            throw new IllegalStateException("Expected an unchanged record after " + latestByKey[key] + " at offset "
                    + record.offset() + " of " + record.topic() + "-" + record.partition() + ", but got " + index);
        }
        latestByKey[key] = index;
    }

    /** The last record of a key accounts for all records of this key. */
    @Override
    public synchronized long accounted() {
        return Arrays.stream(latestByKey)
                .filter(index -> index >= 0 && index >= sent - Flow.KEYS)
                .map(index -> index / Flow.KEYS + 1)
                .sum();
    }
}
