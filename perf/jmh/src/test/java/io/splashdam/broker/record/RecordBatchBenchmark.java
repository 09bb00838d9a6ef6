package io.splashdam.broker.record;

import io.splashdam.perf.jmh.SampleText;
import io.splashdam.perf.jmh.SteadyState;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;

/** Writes and reads a batch of 100 B records with our classes and with Kafka's. The figures are per record. */
@OperationsPerInvocation(RecordBatchBenchmark.RECORDS)
public class RecordBatchBenchmark extends SteadyState {
    static final int RECORDS = 128;

    private final byte[] key = SampleText.key(1);
    private final byte[] value = SampleText.ofBytes(100);
    private final ByteBuffer buffer = ByteBuffer.allocate(32 * 1024);
    private final BatchBuilder builder = new BatchBuilder();
    private final BatchView view = new BatchView();
    private final RecordCursor cursor = new RecordCursor();
    private ByteBuffer batch;

    @Setup
    public void build() {
        batch = writeWithBuilder().slice();
    }

    @Benchmark
    public ByteBuffer writeWithBuilder() {
        builder.begin(buffer);
        for (int i = 0; i < RECORDS; i++) {
            builder.append(1_000 + i, key, value);
        }
        return builder.build();
    }

    @Benchmark
    public MemoryRecords plainWriteWithKafka() {
        var records = MemoryRecords.builder(
                buffer.clear(), org.apache.kafka.common.compress.Compression.NONE, TimestampType.CREATE_TIME, 0);
        for (int i = 0; i < RECORDS; i++) {
            records.append(1_000 + i, key, value);
        }
        return records.build();
    }

    @Benchmark
    public long readWithCursor() {
        long sum = 0;
        cursor.open(view.wrap(batch, 0));
        while (cursor.next()) {
            sum += cursor.record().timestampMs() + cursor.record().valueBytes();
        }
        return sum;
    }

    @Benchmark
    public long plainReadWithKafka() {
        long sum = 0;
        for (var record : MemoryRecords.readableRecords(batch).records()) {
            sum += record.timestamp() + record.valueSize();
        }
        return sum;
    }
}
