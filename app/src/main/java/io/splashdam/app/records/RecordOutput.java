package io.splashdam.app.records;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to standard output.
 *
 * @param skipsUnreadable false if a record that does not have the selected format ends the command
 */
record RecordOutput(PrintFormat format, PrintStream out, boolean skipsUnreadable) {
    /** Returns false if the record was skipped. */
    boolean print(ConsumerRecord<byte[], byte[]> record) throws IOException {
        try {
            List<RowBlock.Row> rows = rowsOf(record);
            if (rows == null) {
                format.write(record, out);
                return true;
            }
            for (RowBlock.Row row : rows) {
                format.write(asRecord(row, record), out);
            }
            return !rows.isEmpty();
        } catch (ByteFormat.Mismatch mismatch) {
            if (skipsUnreadable) {
                return false;
            }
            throw new CommandFailure(
                    ExitCode.FAILED,
                    record.topic() + "-" + record.partition() + " offset " + record.offset() + ": "
                            + mismatch.getMessage(),
                    "choose --key-format, --key-window and --value-format, or pass --skip-message-on-error to consume");
        }
    }

    /** Returns the rows that {@code exchange=packed} has put into a record, or null for any other record. */
    private static @Nullable List<RowBlock.Row> rowsOf(ConsumerRecord<byte[], byte[]> record) {
        byte[] value = record.key() == null ? record.value() : null;
        return value == null ? null : RowBlock.rowsOf(value, 0, value.length);
    }

    private static ConsumerRecord<byte[], byte[]> asRecord(RowBlock.Row row, ConsumerRecord<?, ?> block) {
        var headers = new RecordHeaders();
        row.headers().forEach(header -> headers.add(header.key(), header.value()));
        return new ConsumerRecord<>(
                block.topic(),
                block.partition(),
                block.offset(),
                row.timestampMs(),
                block.timestampType(),
                row.key() == null ? -1 : row.key().length,
                row.value() == null ? -1 : row.value().length,
                row.key(),
                row.value(),
                headers,
                block.leaderEpoch());
    }
}
