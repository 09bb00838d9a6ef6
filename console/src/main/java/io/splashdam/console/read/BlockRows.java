package io.splashdam.console.read;

import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import io.splashdam.broker.record.RowBlock;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Shows the rows that {@code exchange=packed} has put into one record of a repartition topic. */
public final class BlockRows {
    private BlockRows() {}

    /** Returns the rows, or null if the record is not a block. */
    public static @Nullable List<RowBlock.Row> of(RecordView record) {
        return record.keyBytes() < 0
                ? RowBlock.rowsOf(record.buffer().array(), record.valuePosition(), record.valueBytes())
                : null;
    }

    /** Tests each row as a record with the offset of its block. */
    public static boolean anyMatch(List<RowBlock.Row> rows, long offset, Predicate<RecordView> test) {
        BatchBuilder builder = new BatchBuilder(LeaderLogs.MAX_BATCH_BYTES);
        RecordCursor cursor = new RecordCursor();
        return rows.stream().anyMatch(row -> {
            builder.begin(ByteBuffer.allocate(128));
            builder.append(Math.max(0, row.timestampMs()), wrap(row.key()), wrap(row.value()), row.headers());
            cursor.open(new BatchView().wrap(builder.build().putLong(0, offset), 0));
            return cursor.next() && test.test(cursor.record());
        });
    }

    private static @Nullable ByteBuffer wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
