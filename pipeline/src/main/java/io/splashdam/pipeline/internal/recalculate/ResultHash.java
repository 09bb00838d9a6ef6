package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.internal.index.Digester;
import io.splashdam.streams.engine.operator.Row;
import java.nio.ByteBuffer;

/** Stands for a result in a comparison. The hashes are stored while a recalculation lasts. */
record ResultHash(long ofKeyAndTime, long ofKeyAndValue) {
    static final int BYTES = 2 * Long.BYTES;

    static ResultHash of(Row result, Digester digester) {
        byte[] key = result.keyBytes();
        return new ResultHash(
                digester.add(key).add(result.timestampMs()).finish().high(),
                digester.add(key).add(result.valueBytes()).finish().high());
    }

    static ResultHash read(ByteBuffer from) {
        return new ResultHash(from.getLong(), from.getLong());
    }

    void write(ByteBuffer into) {
        into.putLong(ofKeyAndTime).putLong(ofKeyAndValue);
    }
}
