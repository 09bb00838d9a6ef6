package io.splashdam.streams.engine.exchange;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.serde.StandardCodecs;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Collects rows in the format that {@link RowBlock} reads. */
final class BlockBuilder {
    private static final int MAX_LENGTH_BYTES = 5;
    private static final int MAX_NUMBER_BYTES = 10;

    private final ByteSink bytes = new ByteSink(0);
    private final int prefixBytes;

    /** The timed position of the next row, which its task changes. Null if rows have none. */
    private final @Nullable TimedPosition timedPosition;

    private final TimedPosition lastTimedPosition = new TimedPosition(new Position());
    private final ByteSink timedPositionBytes = new ByteSink(32);
    private long lastTimestampMs;
    private int rows;

    BlockBuilder(boolean hasValues) {
        this(hasValues ? RowBlock.Kind.ROWS : RowBlock.Kind.ROWS_WITHOUT_VALUES, 0, null);
    }

    BlockBuilder(boolean hasValues, long writer, TimedPosition timedPosition) {
        this(hasValues ? RowBlock.Kind.ORDERED_ROWS : RowBlock.Kind.ORDERED_ROWS_WITHOUT_VALUES, writer, timedPosition);
    }

    private BlockBuilder(RowBlock.Kind kind, long writer, @Nullable TimedPosition timedPosition) {
        byte[] prefix = kind.prefix();
        bytes.write(prefix, 0, prefix.length);
        if (timedPosition != null) {
            bytes.writeVarlong(writer);
        }
        this.prefixBytes = bytes.size();
        this.timedPosition = timedPosition;
    }

    /** Returns a size that a row does not exceed in a block. */
    long maxBytesOf(Row serialized) {
        long size = MAX_NUMBER_BYTES
                + (timedPosition == null ? 0L : MAX_LENGTH_BYTES + timedPosition.maxBytes())
                + 3L * MAX_LENGTH_BYTES
                + serialized.key().length()
                + serialized.value().length();
        List<Header> headers = serialized.headers();
        for (int i = 0; i < headers.size(); i++) {
            byte[] value = headers.get(i).value();
            size += 2 * MAX_LENGTH_BYTES + 3L * headers.get(i).key().length() + (value == null ? 0 : value.length);
        }
        return size;
    }

    BlockBuilder add(Row serialized) {
        if (timedPosition != null) {
            timedPositionBytes.clear();
            timedPosition.write(lastTimedPosition, timedPositionBytes);
            bytes.writeVarlong(timedPositionBytes.size());
            bytes.write(timedPositionBytes.array(), 0, timedPositionBytes.size());
        }
        bytes.writeVarlong(serialized.timestampMs() - lastTimestampMs);
        lastTimestampMs = serialized.timestampMs();
        write(serialized.key());
        write(serialized.value());
        List<Header> headers = serialized.headers();
        bytes.writeVarlong(headers.size());
        for (int i = 0; i < headers.size(); i++) {
            write(headers.get(i).key().getBytes(StandardCharsets.UTF_8));
            write(headers.get(i).value());
        }
        rows++;
        return this;
    }

    private void write(Field field) {
        bytes.writeVarlong(field.length());
        if (field.length() > 0) {
            bytes.write(field.bytes(), field.at(), field.length());
        }
    }

    private void write(byte @Nullable [] array) {
        write(Field.of(array, StandardCodecs.BYTE_ARRAY));
    }

    int rows() {
        return rows;
    }

    ByteSink bytes() {
        return bytes;
    }

    void clear() {
        bytes.truncate(prefixBytes);
        lastTimedPosition.clear();
        lastTimestampMs = 0;
        rows = 0;
    }
}
