package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.record.RecordView;
import io.splashdam.streams.kstream.KStream;

/** A topology of {@code perf scale} with its input and its check. An input's value and timestamp are its index. */
public interface ScaledTopology {
    /** Adds the operators. */
    KStream<byte[], Long> apply(KStream<byte[], Long> input);

    /** Returns the key of the next input. The inputs are created in the order of their indexes. */
    byte[] nextKey();

    /**
     * Returns for how many further inputs an output accounts.
     *
     * @throws IllegalStateException if the output is wrong
     */
    long account(RecordView output);
}
