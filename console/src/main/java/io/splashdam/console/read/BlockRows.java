package io.splashdam.console.read;

import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.broker.record.RecordView;
import io.splashdam.broker.record.RowBlock;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Shows the rows that {@code exchange=packed} has put into one record of a repartition topic. */
public final class BlockRows {
    private static final Pattern REPARTITION =
            Pattern.compile("-repartition$|(?i)-subscription-(registration|response)(-\\d+)?-topic$");

    private BlockRows() {}

    /** Returns true if a topic has the name of a repartition topic. Those of foreign-key joins end differently. */
    public static boolean mayBeIn(String topic) {
        return REPARTITION.matcher(topic).find();
    }

    /** Returns the rows, or null if the record is not a block. */
    public static @Nullable List<RowBlock.Row> of(RecordView record) {
        return record.keyBytes() < 0
                ? RowBlock.rowsOf(record.buffer().array(), record.valuePosition(), record.valueBytes())
                : null;
    }

    /** Returns the first row that matches as a record with the offset of its block. */
    public static Optional<RowBlock.Row> firstMatch(List<RowBlock.Row> rows, long offset, Predicate<RecordView> test) {
        return rows.stream()
                .filter(row ->
                        test.test(record(offset, row.timestampMs(), wrap(row.key()), wrap(row.value()), row.headers())))
                .findFirst();
    }

    /** Returns a record that is in no log. */
    public static RecordView record(
            long offset,
            long timeMs,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers) {
        BatchBuilder builder = new BatchBuilder(LeaderLogs.MAX_BATCH_BYTES);
        builder.begin(ByteBuffer.allocate(128));
        builder.append(Math.max(0, timeMs), key, value, headers);
        RecordCursor cursor =
                new RecordCursor().open(new BatchView().wrap(builder.build().putLong(0, offset), 0));
        cursor.next();
        return cursor.record();
    }

    static @Nullable ByteBuffer wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
