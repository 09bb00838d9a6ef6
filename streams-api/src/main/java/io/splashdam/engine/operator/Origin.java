package io.splashdam.engine.operator;

import io.splashdam.cluster.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the record with which a row has entered its task. All rows that are derived from a record share one
 * instance.
 *
 * @param partition the partition that the task reads, with the name that its topic has in the log
 * @param read the partition of the log from which the record, or the one that it was derived from before a repartitioning
 *     in memory, was read; null if that is unknown
 * @param readOffset the offset in {@code read}
 * @param key the key as it was read; null if an operator has held the row and kept only its position
 * @param value the value as it was read; null if {@code key} is null
 * @param number the number of an intermediate record among those with this offset, or empty for the record itself; see
 *     {@link DerivedRecordNumbers}
 */
public record Origin(
        TopicPartition partition,
        @Nullable TopicPartition read,
        long readOffset,
        @Nullable Field key,
        @Nullable Field value,
        String number) {

    /** The offset of a record that has come through a repartitioning in memory. */
    public static final long NO_OFFSET = -1;

    /** Returns the origin of a row that an operator has held. {@code offset} may be {@link #NO_OFFSET}. */
    public static Origin at(TopicPartition partition, long offset) {
        return new Origin(partition, offset < 0 ? null : partition, offset, null, null, "");
    }

    /** Returns the name that the topic has in the log. */
    public String topic() {
        return partition.topic();
    }

    /** Returns the offset in {@link #partition}, or {@link #NO_OFFSET}. */
    public long offset() {
        return partition.equals(read) ? readOffset : NO_OFFSET;
    }

    /** Returns true if the record is known, and not only its position. */
    public boolean hasRecord() {
        return key != null;
    }

    /** Returns a copy of the key's bytes, or null if there are none. */
    public byte @Nullable [] rawKey() {
        return key == null ? null : key.copyOfBytes();
    }

    /** Returns a copy of the value's bytes, or null if there are none. */
    public byte @Nullable [] rawValue() {
        return value == null ? null : value.copyOfBytes();
    }

    /** Returns the origin of the rows that are derived from an intermediate record with this number. */
    public Origin withNumber(String derived) {
        return new Origin(partition, read, readOffset, key, value, derived);
    }

    /** Returns the same position with a record. */
    public Origin withRecord(Field readKey, Field readValue) {
        return new Origin(partition, read, readOffset, readKey, readValue, number);
    }

    /** Returns an equal origin that stays valid after the operator has returned. */
    public Origin copy() {
        return key == null || value == null ? this : withRecord(key.copy(), value.copy());
    }
}
