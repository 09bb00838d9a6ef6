package io.splashdam.app.records;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Polls records and prints them. Used by the command's thread. */
final class RecordPrinter {
    private static final long POLL_MS = 200;
    private static final long COMMIT_INTERVAL_MS = 1_000;

    private final Consumer<byte[], byte[]> consumer;
    private final PrintFormat format;
    private final PrintStream out;
    private final long maxRecords;
    private final boolean isMember;
    private final boolean skipsUnreadable;
    private final Map<TopicPartition, OffsetAndMetadata> printedUpTo = new HashMap<>();
    private long printed;

    RecordPrinter(
            Consumer<byte[], byte[]> consumer,
            PrintFormat format,
            PrintStream out,
            long maxRecords,
            boolean isMember,
            boolean skipsUnreadable) {
        this.consumer = consumer;
        this.format = format;
        this.out = out;
        this.maxRecords = maxRecords;
        this.isMember = isMember;
        this.skipsUnreadable = skipsUnreadable;
    }

    long printed() {
        return printed;
    }

    /**
     * Prints records until the end is reached or the command is stopped. Also stops if standard output is closed.
     *
     * @param idleTimeoutMs how long to wait for the next record
     * @return false if no record has arrived for {@code idleTimeoutMs}
     */
    boolean run(long idleTimeoutMs, EndOffsets end, BooleanSupplier isStopped) throws IOException {
        long lastRecordMs = nowMs();
        long lastCommitMs = lastRecordMs;
        while (!isStopped.getAsBoolean() && !end.isReached(consumer)) {
            ConsumerRecords<byte[], byte[]> records =
                    consumer.poll(Duration.ofMillis(Math.min(POLL_MS, idleTimeoutMs)));
            long nowMs = nowMs();
            if (!records.isEmpty()) {
                lastRecordMs = nowMs;
                if (print(records, end)) {
                    return true;
                }
            } else if (nowMs - lastRecordMs >= idleTimeoutMs) {
                return false;
            }
            if (nowMs - lastCommitMs >= COMMIT_INTERVAL_MS) {
                commitPrinted();
                lastCommitMs = nowMs;
            }
        }
        return true;
    }

    /** Returns true if the maximum number of records is reached or standard output is closed. */
    private boolean print(ConsumerRecords<byte[], byte[]> records, EndOffsets end) throws IOException {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            var partition = new TopicPartition(record.topic(), record.partition());
            if (end.isPastEnd(partition, record.offset())) {
                continue;
            }
            boolean isPrinted = print(record);
            printedUpTo.put(partition, new OffsetAndMetadata(record.offset() + 1));
            if (isPrinted && ++printed == maxRecords) {
                out.flush();
                return true;
            }
        }
        return out.checkError();
    }

    /** Returns false if the record was skipped. */
    boolean print(ConsumerRecord<byte[], byte[]> record) throws IOException {
        try {
            List<ConsumerRecord<byte[], byte[]>> rows = rowsOf(record);
            for (ConsumerRecord<byte[], byte[]> row : rows) {
                format.write(row, out);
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

    /** Returns the rows that {@code exchange=packed} has put into a record, or else the record. */
    private static List<ConsumerRecord<byte[], byte[]>> rowsOf(ConsumerRecord<byte[], byte[]> record) {
        byte[] value = record.key() == null ? record.value() : null;
        List<RowBlock.Row> rows = value == null ? null : RowBlock.rowsOf(value, 0, value.length);
        return rows == null
                ? List.of(record)
                : rows.stream().map(row -> asRecord(row, record)).toList();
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

    /**
     * Commits the offsets of printed records. Records that were only fetched are not committed. Does nothing without a
     * group.
     */
    void commitPrinted() {
        if (printedUpTo.isEmpty() || !isMember) {
            return;
        }
        printedUpTo.keySet().retainAll(consumer.assignment());
        consumer.commitSync(printedUpTo, Duration.ofSeconds(5));
        printedUpTo.clear();
    }

    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }
}
