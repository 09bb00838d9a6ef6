package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.record.RecordView;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Counts by key, with a number of keys that can be raised. Each new key occurs once; afterwards the keys are chosen
 * uniformly, which is the worst case for caches. A key has a hash of its number first, so the keys have no useful order.
 */
public final class GrowingCount implements ScaledTopology {
    private static final long HASH_MULTIPLIER = 0x9e3779b97f4a7c15L;

    private final SplittableRandom random = new SplittableRandom(1);

    /** The lowest 16 bits of the last count of each key. */
    private char[] counts = new char[0];

    private int usedKeys;

    /** Raises the number of keys. Returns the number of inputs after which all of them have occurred. */
    public int growTo(int keys) {
        counts = Arrays.copyOf(counts, keys);
        return keys - usedKeys;
    }

    /** Returns the memory that the check occupies on the heap. */
    public long checkBytes() {
        return (long) counts.length * Character.BYTES;
    }

    @Override
    public KStream<byte[], Long> apply(KStream<byte[], Long> input) {
        return input.groupByKey(Grouped.with(Serdes.ByteArray(), Serdes.Long()))
                .count()
                .toStream();
    }

    @Override
    public byte[] nextKey() {
        int number = usedKeys < counts.length ? usedKeys++ : random.nextInt(usedKeys);
        return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(number * HASH_MULTIPLIER)
                .putInt(number)
                .array();
    }

    @Override
    public long account(RecordView output) {
        int number = output.buffer().getInt(output.keyPosition() + Long.BYTES);
        long count = output.buffer().getLong(output.valuePosition());
        char added = (char) (count - counts[number]);
        if (added == 0) {
            throw new IllegalStateException("Expected a new count of key " + number + ", but got " + count + " again");
        }
        counts[number] = (char) count;
        return added;
    }
}
