package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.record.RecordView;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.kstream.KStream;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A chain of stateless operators whose functions cost almost nothing, so that the cost of the engine remains. Kinds and
 * functions alternate, because the JIT compiler would inline a single function that all operators share.
 */
public final class OperatorChain implements ScaledTopology {
    private static final int KINDS = 8;

    /** What each kind of operator adds to the value. */
    private static final List<Integer> INCREMENTS = List.of(1, 0, 2, 3, 0, 4, 5, 0);

    private final int depth;
    private long totalIncrement;
    private int keys;

    /** @param depth the number of operators between source and sink */
    public OperatorChain(int depth) {
        this.depth = depth;
        for (int index = 0; index < depth; index++) {
            totalIncrement += INCREMENTS.get(index % KINDS);
        }
    }

    @Override
    public KStream<byte[], Long> apply(KStream<byte[], Long> input) {
        KStream<byte[], Long> stream = input;
        for (int index = 0; index < depth; index++) {
            stream = switch (index % KINDS) {
                case 0 -> stream.mapValues(value -> value + 1);
                case 1 -> stream.filter((key, value) -> value > 0);
                case 2 -> stream.map((key, value) -> KeyValue.pair(key, value + 2));
                case 3 -> stream.mapValues(value -> value + 3);
                case 4 -> stream.filterNot((key, value) -> value < 0);
                case 5 -> stream.flatMapValues(value -> List.of(value + 4));
                case 6 -> stream.mapValues(value -> value + 5);
                default -> stream.filter((key, value) -> key.length > 0);
            };
        }
        return stream;
    }

    @Override
    public byte[] nextKey() {
        return ByteBuffer.allocate(Integer.BYTES).putInt(keys++).array();
    }

    @Override
    public long account(RecordView output) {
        long value = output.buffer().getLong(output.valuePosition());
        if (value != output.timestampMs() + totalIncrement) {
            throw new IllegalStateException(
                    "Expected " + (output.timestampMs() + totalIncrement) + ", but got " + value);
        }
        return 1;
    }
}
