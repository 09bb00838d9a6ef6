package io.splashdam.streams.engine.operator;

import io.splashdam.state.StoreShape;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.serde.Codec;

/**
 * The serialized keys of the records that an operator is likely to receive next: the rows of a batch from {@code from}
 * to {@code to} (exclusive). See {@link Operator#readAhead}.
 *
 * @param hasTimestamps false if a timestamp extractor replaces the timestamps of the batch
 */
public record NextKeys(RecordBatch batch, int from, int to, Codec<?> codec, boolean hasTimestamps) {

    /**
     * Returns true if the keys are those of a store whose keys {@code storeCodec} writes. A store of the application is
     * never read ahead, because it would notice.
     */
    public boolean areKeysOf(RawStore store, Codec<?> storeCodec) {
        return storeCodec.format().equals(codec.format()) && store.external() == null;
    }

    /** Loads the entries of these keys with one lookup, if they {@linkplain #areKeysOf are keys of} the store. */
    public void load(RawStore store, Codec<?> storeCodec) {
        if (areKeysOf(store, storeCodec) && store.spec().shape().kind() == StoreShape.Kind.KEY_VALUE) {
            batch.keys().readAhead(store, from, to);
        }
    }
}
