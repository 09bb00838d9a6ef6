package io.splashdam.broker.record;

import io.splashdam.perf.jmh.SampleText;
import io.splashdam.perf.jmh.SteadyState;
import java.nio.ByteBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;

/** Validates a batch of 100 B records outside of the heap, as the broker receives it. The figures are per record. */
@OperationsPerInvocation(RecordScanBenchmark.RECORDS)
public class RecordScanBenchmark extends SteadyState {
    static final int RECORDS = 512;

    private final BatchView view = new BatchView();
    private final RecordCursor cursor = new RecordCursor();
    private final RecordScan scan = new RecordScan();

    @Setup
    public void build() {
        var builder = new BatchBuilder(1 << 20);
        builder.begin(ByteBuffer.allocate(1 << 20));
        for (int i = 0; i < RECORDS; i++) {
            builder.append(1_000 + i / 100, SampleText.key(i), SampleText.ofBytes(100));
        }
        ByteBuffer batch = builder.build();
        view.wrap(ByteBuffer.allocateDirect(batch.remaining()).put(batch).flip(), 0);
        if (!onePass() || !plainCursor()) {
            throw new IllegalStateException("Expected a valid batch");
        }
    }

    @Benchmark
    public boolean onePass() {
        return cursor.open(view).isAcceptedBy(scan);
    }

    @Benchmark
    public boolean plainCursor() {
        RecordView record = cursor.open(view).record();
        for (int index = 0; cursor.next(); index++) {
            record.checkHeaders();
            if (record.offset() != index || record.timestampMs() < 0 || !record.hasKey()) {
                return false;
            }
        }
        return true;
    }
}
