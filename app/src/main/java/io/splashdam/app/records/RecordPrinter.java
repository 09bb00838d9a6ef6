package io.splashdam.app.records;

import java.io.IOException;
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

/** Polls records and prints them. Used by the command's thread. */
final class RecordPrinter {
    private static final long POLL_MS = 200;
    private static final long COMMIT_INTERVAL_MS = 1_000;

    private final Consumer<byte[], byte[]> consumer;
    private final RecordOutput output;
    private final long maxRecords;
    private final boolean isMember;
    private final Map<TopicPartition, OffsetAndMetadata> printedUpTo = new HashMap<>();
    private long printed;

    RecordPrinter(Consumer<byte[], byte[]> consumer, RecordOutput output, long maxRecords, boolean isMember) {
        this.consumer = consumer;
        this.output = output;
        this.maxRecords = maxRecords;
        this.isMember = isMember;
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
        for (TopicPartition partition : records.partitions()) {
            print(partition, records.records(partition), end.of(partition));
        }
        return output.out().checkError() || printed == maxRecords;
    }

    private void print(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records, long end)
            throws IOException {
        int done = 0;
        try {
            for (;
                    done < records.size()
                            && printed < maxRecords
                            && records.get(done).offset() < end;
                    done++) {
                printed += output.print(records.get(done)) ? 1 : 0;
            }
        } finally {
            // The records before an unreadable one count as printed.
            if (done > 0) {
                printedUpTo.put(
                        partition, new OffsetAndMetadata(records.get(done - 1).offset() + 1));
            }
        }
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
