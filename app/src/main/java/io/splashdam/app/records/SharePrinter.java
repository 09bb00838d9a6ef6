package io.splashdam.app.records;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;

/** Prints records as a member of a share group, and accepts those that it has printed. Used by the command's thread. */
final class SharePrinter {
    private static final long POLL_MS = 200;

    private final ShareConsumer<byte[], byte[]> consumer;
    private final RecordOutput output;
    private final PrintStream err;
    private final long maxRecords;
    private long printed;

    SharePrinter(ShareConsumer<byte[], byte[]> consumer, RecordOutput output, PrintStream err, long maxRecords) {
        this.consumer = consumer;
        this.output = output;
        this.err = err;
        this.maxRecords = maxRecords;
    }

    long printed() {
        return printed;
    }

    /**
     * Prints records until there are enough, the command is stopped, or standard output is closed.
     *
     * @param isAtEnd is asked after each poll, because a busy topic may never run out of records
     * @return false if no record has arrived for {@code idleTimeoutMs}
     */
    boolean run(long idleTimeoutMs, BooleanSupplier isAtEnd, BooleanSupplier isStopped) throws IOException {
        long lastRecordNs = System.nanoTime();
        while (printed < maxRecords
                && !isStopped.getAsBoolean()
                && !output.out().checkError()) {
            ConsumerRecords<byte[], byte[]> records =
                    consumer.poll(Duration.ofMillis(Math.min(POLL_MS, idleTimeoutMs)));
            if (!records.isEmpty()) {
                print(records);
                lastRecordNs = System.nanoTime();
            }
            if (isAtEnd.getAsBoolean()) {
                return true;
            }
            if (records.isEmpty() && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastRecordNs) >= idleTimeoutMs) {
                return false;
            }
        }
        return true;
    }

    /** A record that is skipped is rejected. The broker releases those that were not reached when the consumer closes. */
    private void print(ConsumerRecords<byte[], byte[]> records) throws IOException {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            boolean isPrinted = output.print(record);
            if (output.out().checkError()) {
                break;
            }
            consumer.acknowledge(record, isPrinted ? AcknowledgeType.ACCEPT : AcknowledgeType.REJECT);
            if (isPrinted && ++printed == maxRecords) {
                break;
            }
        }
        consumer.commitSync()
                .forEach((partition, failure) -> failure.ifPresent(cause -> err.println("warning: records of "
                        + partition.topicPartition() + " may be delivered again: " + cause.getMessage())));
    }
}
