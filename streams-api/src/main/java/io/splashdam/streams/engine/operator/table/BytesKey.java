package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.cache.KeyBytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A part of an array as the key of a map. The array must not change while the key is used. */
public final class BytesKey implements Comparable<BytesKey> {
    private final byte[] bytes;
    private final int at;
    private final int length;
    private final int hash;

    public BytesKey(byte[] bytes, int at, int length) {
        this.bytes = bytes;
        this.at = at;
        this.length = length;
        this.hash = KeyBytes.hash(bytes, at, length);
    }

    /** Returns an equal key with an array of its own. */
    public BytesKey copy() {
        return new BytesKey(Arrays.copyOfRange(bytes, at, at + length), 0, length);
    }

    public int length() {
        return length;
    }

    public void writeTo(ByteSink into) {
        into.write(bytes, at, length);
    }

    @Override
    public int compareTo(BytesKey other) {
        return Arrays.compareUnsigned(bytes, at, at + length, other.bytes, other.at, other.at + other.length);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof BytesKey other && compareTo(other) == 0;
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
