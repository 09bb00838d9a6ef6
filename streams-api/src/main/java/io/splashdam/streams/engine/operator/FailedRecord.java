package io.splashdam.streams.engine.operator;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.streams.engine.metrics.DropCounts;
import io.splashdam.streams.kstream.Windowed;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a record that has caused a failure. It is the same when the record is processed again.
 *
 * @param topic the topic that contains the record, or empty if there is none. Partition and offset are then -1
 * @param detail distinguishes the records that have the same position or none; otherwise empty
 */
public record FailedRecord(String topic, int partition, long offset, String detail) {
    /** Returns a record that no topic contains, such as a line of a file. Other bytes at the same place are another record. */
    public static FailedRecord at(String place, byte @Nullable [] bytes) {
        return withChecksum(place, Arrays.hashCode(bytes));
    }

    /** Returns true if an application has failed because a serde cannot read the record. */
    public static boolean isUnreadable(Throwable failure) {
        return failure.getCause() instanceof UnreadableRecord;
    }

    private static FailedRecord withChecksum(String place, int checksum) {
        return new FailedRecord("", -1, -1, place + " (checksum " + Integer.toHexString(checksum) + ")");
    }

    /** Returns the input record from which a row was derived, or else the row itself. */
    public static FailedRecord of(String operator, Row row) {
        Origin origin = row.origin();
        TopicPartition read = origin == null ? null : origin.read();
        if (origin == null || read == null) {
            String time = " at " + DropCounts.time(row.timestampMs());
            return withChecksum(
                    "a record" + describeKey(row.key()) + time, 31 * operator.hashCode() + Arrays.hashCode(keyOf(row)));
        }
        String detail = origin.isOfBlock() ? "row " + origin.offset() % RowBlock.MAX_ROWS : "";
        return new FailedRecord(read.topic(), read.partition(), origin.readOffset(), detail);
    }

    /** Names only the keys whose text is the same in each process. */
    private static String describeKey(Field field) {
        Object key = KeyExamples.read(field);
        Object inner = key instanceof Windowed<?> windowed ? windowed.key() : key;
        boolean hasStableText = inner instanceof String || inner instanceof Number;
        return key != null && hasStableText ? " with key " + KeyExamples.describe(key) : "";
    }

    private static byte @Nullable [] keyOf(Row row) {
        try {
            return row.key().copyOfBytes();
        } catch (RuntimeException e) {
            // The serde of the key may be the cause of the failure.
            return null;
        }
    }

    @Override
    public String toString() {
        if (topic.isEmpty()) {
            return detail;
        }
        return "topic " + topic + ", partition " + partition + ", offset " + offset
                + (detail.isEmpty() ? "" : ", " + detail);
    }
}
