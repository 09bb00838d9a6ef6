package io.splashdam.engine.task;

import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.serde.StandardCodecs;
import io.splashdam.perf.jmh.SteadyState;
import io.splashdam.state.ByteSink;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;

/** Repartitions words of 2 to 7 characters for a count. The figures are per word. */
@OperationsPerInvocation(RecordBatch.FULL_RECORDS)
public class ColumnExchangeBenchmark extends SteadyState {
    private static final byte[] NOTHING = {};

    /** So many batches keep the processor from learning the order of the partitions. */
    private final RecordBatch[] batches = new RecordBatch[32];

    private final LocalPartition[] partitions = new LocalPartition[6];
    private final ColumnExchange exchange = new ColumnExchange(StandardCodecs.STRING, null, partitions.length);
    private final ByteSink key = new ByteSink(64);
    private int next;

    @Setup
    public void fill() {
        var random = new SplittableRandom(1);
        Arrays.setAll(batches, index -> new RecordBatch());
        for (RecordBatch batch : batches) {
            for (int row = 0; row < RecordBatch.FULL_RECORDS; row++) {
                String word = "w" + random.nextInt(1 << random.nextInt(1, 19));
                batch.keys().addObject(word);
                batch.values().addObject(word);
                batch.endRow(0, row);
            }
        }
        Arrays.setAll(partitions, index -> LocalPartition.proxy(new Discarding()));
        if (!byColumn()) {
            throw new IllegalStateException("Expected the exchange to accept the batch");
        }
    }

    @Benchmark
    public boolean byColumn() {
        return exchange.route(nextBatch(), partitions);
    }

    @Benchmark
    public void plainByRow() {
        RecordBatch in = nextBatch();
        for (int row = 0; row < in.count(); row++) {
            key.clear();
            in.keys().serialize(row, StandardCodecs.STRING, key);
            RecordBatch pending =
                    partitions[PartitionHash.partition(key.array(), 0, key.size(), partitions.length)].pending();
            pending.keys().addBytes(key.array(), 0, key.size());
            pending.values().addBytes(NOTHING, 0, 0);
            pending.endRowLike(in, row);
        }
    }

    private RecordBatch nextBatch() {
        next = (next + 1) % batches.length;
        return batches[next];
    }

    private static final class Discarding implements LocalPartition.Receiver {
        private final RecordBatch only = new RecordBatch();

        @Override
        public RecordBatch emptyBatch() {
            return only;
        }

        @Override
        public void take(RecordBatch batch) {
            batch.clear();
        }
    }
}
