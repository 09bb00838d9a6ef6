package io.splashdam.broker.coordinator;

import io.splashdam.broker.limit.Owner;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Holds a record of an internal topic, with key and value already serialized. A null value is a tombstone, which
 * deletes the key.
 *
 * <p>Two records are equal if their keys and values are equal, so that tests can compare logs.
 *
 * @param owner the user for whom the record's state is counted. It is stored in a header, which Kafka ignores
 */
public record CoordinatorRecord(byte[] key, byte @Nullable [] value, Owner owner) {
    /**
     * The maximum number of bytes that a record needs in a batch in addition to its key and value: three lengths, two
     * deltas, the attributes and the header count. Of the owner's 23 bytes, 15 fit in, because these fields are much
     * shorter in a batch of a coordinator.
     */
    public static final int OVERHEAD_BYTES = 5 + 1 + 10 + 5 + 5 + 5 + 1 + 8;

    /** Creates a record without an owner. */
    public CoordinatorRecord(byte[] key, byte @Nullable [] value) {
        this(key, value, Owner.NONE);
    }

    /** Returns a record that deletes {@code key}. */
    public static CoordinatorRecord tombstone(byte[] key) {
        return new CoordinatorRecord(key, null);
    }

    /** Returns whether this record deletes its key. */
    public boolean isTombstone() {
        return value == null;
    }

    /** Returns an upper bound of the bytes that this record needs in a batch. */
    public int sizeBytes() {
        return OVERHEAD_BYTES + key.length + (value == null ? 0 : value.length);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CoordinatorRecord that
                && Arrays.equals(key, that.key)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(key) + Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return "record[key " + key.length + " bytes, " + (value == null ? "tombstone" : value.length + " bytes") + "]";
    }
}
