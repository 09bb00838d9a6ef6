package io.splashdam.broker.share.delivery;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Holds a random log, in the forms that our share partition and Kafka's read. */
final class RandomLog {
    private static final int BATCHES = 40;

    private final List<Batch> batches = new ArrayList<>();

    /** Holds one batch. Each aborted one has its own producer, whose id is its first offset. */
    record Batch(LogBatch ours, MemoryRecords kafkas, boolean isAborted) {}

    /** Creates a log. Unless it is plain, it has transaction markers, aborted records and compacted offsets. */
    RandomLog(RandomGenerator random, boolean isPlain) {
        int maxRecords = 1 + random.nextInt(12);
        long offset = 0;
        for (int i = 0; i < BATCHES; i++) {
            int count = 1 + random.nextInt(maxRecords);
            int kind = isPlain ? -1 : random.nextInt(10);
            switch (kind) {
                case 0 -> offset += count;
                case 1 -> offset = addMarker(offset);
                default -> offset = addRecords(offset, count, kind == 2);
            }
        }
    }

    private long addMarker(long offset) {
        var marker = new EndTransactionMarker(ControlRecordType.COMMIT, 0);
        MemoryRecords records = MemoryRecords.withEndTransactionMarker(offset, 0, 0, offset, (short) 0, marker);
        batches.add(new Batch(new LogBatch(new OffsetRange(offset, offset), 0, false), records, false));
        return offset + 1;
    }

    private long addRecords(long offset, int count, boolean isAborted) {
        var offsets = new OffsetRange(offset, offset + count - 1);
        batches.add(new Batch(new LogBatch(offsets, 0, !isAborted), recordsOf(offsets, offset), isAborted));
        return offset + count;
    }

    private static MemoryRecords recordsOf(OffsetRange offsets, long producerId) {
        var content = new SimpleRecord[(int) offsets.size()];
        Arrays.fill(content, new SimpleRecord(0, null, (byte[]) null));
        return MemoryRecords.withTransactionalRecords(
                offsets.first(), Compression.NONE, producerId, (short) 0, 0, 0, content);
    }

    /** Returns at most {@code count} batches, from the one that contains an offset or follows it. */
    List<Batch> read(long offset, int count) {
        return batches.stream()
                .filter(batch -> batch.ours().offsets().last() >= offset)
                .limit(count)
                .toList();
    }

    boolean isDeliverable(long offset) {
        return read(offset, 1).stream()
                .map(Batch::ours)
                .anyMatch(batch -> batch.isDeliverable() && batch.offsets().first() <= offset);
    }

    /** Returns the bytes of batches. An aborted batch begins at the start offset at the earliest, or Kafka would fail. */
    static MemoryRecords join(List<Batch> read, long startOffset) {
        ByteBuffer bytes = ByteBuffer.allocate(
                read.stream().mapToInt(batch -> batch.kafkas().sizeInBytes()).sum());
        for (Batch batch : read) {
            OffsetRange offsets = batch.ours().offsets();
            MemoryRecords records = batch.isAborted() && offsets.first() < startOffset
                    ? recordsOf(new OffsetRange(startOffset, offsets.last()), offsets.first())
                    : batch.kafkas();
            bytes.put(records.buffer());
        }
        return MemoryRecords.readableRecords(bytes.flip());
    }

    static List<AbortedTransaction> abortedOf(List<Batch> read) {
        return read.stream()
                .filter(Batch::isAborted)
                .map(batch -> batch.ours().offsets().first())
                .map(first -> new AbortedTransaction().setProducerId(first).setFirstOffset(first))
                .toList();
    }
}
