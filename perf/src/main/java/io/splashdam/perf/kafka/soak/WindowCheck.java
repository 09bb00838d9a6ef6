package io.splashdam.perf.kafka.soak;

import io.splashdam.perf.workload.Inputs;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Checks the output of an application that counts the records of a {@link Flow} by key and window. Each count must be
 * that of the inputs up to its timestamp, no output may be repeated, and each window must reach its final count.
 * Synchronized, because another thread reads the progress.
 */
final class WindowCheck implements Check {
    private final Flow input;
    private final long windowMs;
    private final long[] inputsByKey = new long[Flow.KEYS];
    private final long[] windowByKey = new long[Flow.KEYS];
    private final long[] countByKey = new long[Flow.KEYS];

    WindowCheck(Flow input, long windowMs) {
        this.input = input;
        this.windowMs = windowMs;
    }

    @Override
    public synchronized void accept(ConsumerRecord<byte[], byte[]> record) {
        // The key of the input is followed by the start of the window.
        int key = Inputs.numberOf(record.key(), 0, record.key().length - Long.BYTES);
        long window = ByteBuffer.wrap(record.key()).getLong(record.key().length - Long.BYTES);
        long count = ByteBuffer.wrap(record.value()).getLong();
        long added = window == windowByKey[key] ? count - countByKey[key] : count;
        long firstMs = timestampMs(key, inputsByKey[key]);
        long lastMs = timestampMs(key, inputsByKey[key] + added - 1);
        if (added < 1 || firstMs < window || firstMs >= window + windowMs || lastMs != record.timestamp()) {
            throw new IllegalStateException("Expected the next count of key " + key + " after " + countByKey[key]
                    + " in window " + windowByKey[key] + ", but got " + count + " in window " + window
                    + " with timestamp " + record.timestamp());
        }
        inputsByKey[key] += added;
        windowByKey[key] = window;
        countByKey[key] = count;
    }

    private long timestampMs(int key, long occurrence) {
        return input.timestampMs(occurrence * Flow.KEYS + key);
    }

    @Override
    public synchronized long accounted() {
        return Arrays.stream(inputsByKey).sum();
    }
}
