package io.splashdam.engine.operator;

import io.splashdam.perf.jmh.SteadyState;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;

/** Fills a long-lived column with new objects, with G1 as the collector. The figures are per row. */
@Fork(value = 2, jvmArgsAppend = "-XX:+UseG1GC")
public class ColumnBenchmark extends SteadyState {
    private static final int RENEWED_ROWS = 512;
    private static final int EMPTIED_ROWS = RENEWED_ROWS - 1;

    private final Column column = new Column(RecordBatch.FULL_RECORDS);

    /** Moves the column to the old generation. */
    @Setup
    public void collect() {
        System.gc();
    }

    @Benchmark
    @OperationsPerInvocation(RENEWED_ROWS)
    public Column newArray() {
        return fill(RENEWED_ROWS);
    }

    @Benchmark
    @OperationsPerInvocation(EMPTIED_ROWS)
    public Column plainSameArray() {
        return fill(EMPTIED_ROWS);
    }

    private Column fill(int rows) {
        column.clear();
        for (int row = 0; row < rows; row++) {
            column.addObject(1_000L + row);
        }
        return column;
    }
}
