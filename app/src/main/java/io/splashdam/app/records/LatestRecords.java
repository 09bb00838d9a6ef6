package io.splashdam.app.records;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Keeps the latest record of each key of a changelog, instead of printing it. Used by the command's thread. */
final class LatestRecords implements PrintFormat {
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 2;
    private static final int OVERHEAD_BYTES = 256;

    /** Each partition is a store of its own, so a processor can have the same key in several of them. */
    private static final Comparator<ConsumerRecord<byte[], byte[]>> BY_KEY =
            Comparator.<ConsumerRecord<byte[], byte[]>, byte[]>comparing(ConsumerRecord::key, Arrays::compareUnsigned)
                    .thenComparingInt(ConsumerRecord::partition);

    private final NavigableSet<ConsumerRecord<byte[], byte[]>> latest = new TreeSet<>(BY_KEY);
    private final boolean isVersioned;
    private long sizeBytes;

    /** @param isVersioned true if the latest record is that with the largest timestamp, instead of the last one */
    LatestRecords(boolean isVersioned) {
        this.isVersioned = isVersioned;
    }

    @Override
    public void write(ConsumerRecord<byte[], byte[]> record, OutputStream unused) {
        ConsumerRecord<byte[], byte[]> before = latest.floor(record);
        if (before != null && BY_KEY.compare(before, record) == 0) {
            if (isVersioned && before.timestamp() > record.timestamp()) {
                return;
            }
            latest.remove(before);
            sizeBytes -= sizeBytes(before);
        }
        // A deletion hides versions that arrive later and are older.
        if (record.value() != null || isVersioned) {
            latest.add(record);
            sizeBytes += sizeBytes(record);
        }
        if (sizeBytes > MAX_BYTES) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the entries of " + record.topic() + " need more than " + (MAX_BYTES >> 20) + " MiB of memory",
                    "print one --partition at a time, or use --history");
        }
    }

    private static long sizeBytes(ConsumerRecord<byte[], byte[]> record) {
        return (long) OVERHEAD_BYTES + record.serializedKeySize() + record.serializedValueSize();
    }

    /** Returns the records that have a value, sorted by the bytes of their keys. */
    List<ConsumerRecord<byte[], byte[]>> sorted() {
        return latest.stream().filter(record -> record.value() != null).toList();
    }
}
