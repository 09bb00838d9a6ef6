package io.splashdam.perf.kafka.soak;

import io.splashdam.perf.workload.Inputs;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Defines the numbered records of a topic. Everything about a record follows from its index, so a reader can check it.
 *
 * @param burst the number of records that are due at the same time
 * @param intervalMs the time between two bursts
 * @param startMs the timestamp of the first burst
 */
record Flow(String topic, int burst, int intervalMs, long startMs) {
    static final int PARTITIONS = 3;

    /** A multiple of {@link #PARTITIONS}, so that each key stays in one partition. */
    static final int KEYS = 600;

    private static final int VALUE_BYTES = 200;

    ProducerRecord<byte[], byte[]> record(long index) {
        return new ProducerRecord<>(
                topic, (int) (index % PARTITIONS), timestampMs(index), Inputs.key(index % KEYS), value(index));
    }

    long timestampMs(long index) {
        return startMs + dueAfterMs(index);
    }

    long dueAfterMs(long index) {
        return index / burst * intervalMs;
    }

    /** Returns the index, followed by random letters. */
    static byte[] value(long index) {
        ByteBuffer value = ByteBuffer.allocate(VALUE_BYTES).putLong(index);
        var random = new SplittableRandom(index);
        while (value.hasRemaining()) {
            value.putLong(random.nextLong() & 0x0f0f0f0f0f0f0f0fL | 0x6060606060606060L);
        }
        return value.array();
    }

    static long indexOf(byte[] value) {
        return ByteBuffer.wrap(value).getLong();
    }
}
