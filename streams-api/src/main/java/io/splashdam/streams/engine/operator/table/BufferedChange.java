package io.splashdam.streams.engine.operator.table;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.ByteSink;
import io.splashdam.state.StateException;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.StoredRow;
import io.splashdam.streams.engine.remedy.Remedy;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Holds the latest change of a key in the buffer of {@link Suppress}, or a record that a join delays. Its bytes are
 * those of Kafka Streams' version 3.
 *
 * <pre>
 *   time:8  offset:8  topic  partition:4  headers  prior value  old value  new value  buffer time:8
 *   headers               count:4 ( name value )*
 *   topic, name, values   length:4 bytes; the length is -1 for null, and -2 for an old value that equals the prior one
 * </pre>
 *
 * @param bufferTimeMs the time at which the wait has begun
 * @param prior the value before the first change that is held back; other operators still see this value
 * @param old the value that the latest change replaces; only Kafka Streams forwards it
 */
// The arrays are never compared by the record's methods.
@SuppressWarnings("ArrayRecordComponent")
public record BufferedChange(
        long bufferTimeMs,
        long timestampMs,
        Source source,
        List<Header> headers,
        byte @Nullable [] prior,
        byte @Nullable [] old,
        byte @Nullable [] value) {
    /** Kafka Streams finds the version of the format in this header of a changelog record. */
    static final Header VERSION = new RecordHeader("v", new byte[] {3});

    private static final int SAME_AS_PRIOR = -2;

    /** The two times, the offset and the partition. */
    private static final int FIXED_BYTES = 3 * Long.BYTES + Integer.BYTES;

    /** The position of the record that has caused a change. */
    public record Source(String topic, int partition, long offset) {
        /** Returns the position of a row. Its topic is empty if no input record has caused it. */
        public static Source of(@Nullable Origin origin) {
            return origin == null
                    ? new Source("", -1, Origin.NO_OFFSET)
                    : new Source(origin.topic(), origin.partition().partition(), origin.offset());
        }

        /** Returns the origin of the row when it is released. */
        public @Nullable Origin origin() {
            return topic.isEmpty() ? null : Origin.at(new TopicPartition(topic, partition), offset);
        }
    }

    /** Returns the size without the key, as Kafka Streams estimates it. */
    long bytes() {
        long bytes = FIXED_BYTES + source.topic().length() + length(prior) + length(value);
        for (Header header : headers) {
            bytes += header.key().length() + length(header.value());
        }
        return Arrays.equals(prior, old) ? bytes : bytes + length(old);
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    public void write(ByteSink into) {
        into.writeLong(timestampMs);
        into.writeLong(source.offset());
        StoredRow.writeSized(source.topic().getBytes(StandardCharsets.UTF_8), into);
        into.writeInt(source.partition());
        StoredRow.writeHeaders(headers, into);
        StoredRow.writeSized(prior, into);
        if (old != null && Arrays.equals(prior, old)) {
            into.writeInt(SAME_AS_PRIOR);
        } else {
            StoredRow.writeSized(old, into);
        }
        StoredRow.writeSized(value, into);
        into.writeLong(bufferTimeMs);
    }

    /**
     * Parses a value of a store.
     *
     * @throws StateException if it has another format
     */
    public static BufferedChange read(byte[] bytes, String store) {
        ByteBuffer from = ByteBuffer.wrap(bytes);
        try {
            BufferedChange change = read(from);
            if (!from.hasRemaining()) {
                return change;
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            // Reported below.
        }
        throw new StateException("Store " + store + " holds records in the format of Kafka Streams before 2.6. Use "
                + Remedy.START_AGAIN);
    }

    private static BufferedChange read(ByteBuffer from) {
        long timestampMs = from.getLong();
        long offset = from.getLong();
        byte[] topic = StoredRow.readSized(from);
        Source source =
                new Source(topic == null ? "" : new String(topic, StandardCharsets.UTF_8), from.getInt(), offset);
        List<Header> headers = StoredRow.readHeaders(from);
        byte[] prior = StoredRow.readSized(from);
        byte[] old = prior;
        if (from.getInt(from.position()) == SAME_AS_PRIOR) {
            from.position(from.position() + Integer.BYTES);
        } else {
            old = StoredRow.readSized(from);
        }
        byte[] value = StoredRow.readSized(from);
        return new BufferedChange(from.getLong(), timestampMs, source, headers, prior, old, value);
    }
}
