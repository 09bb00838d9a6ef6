package io.splashdam.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.engine.operator.RecordBatch;
import org.junit.jupiter.api.Test;

/** The batches that are kept for the results of workers do not all grow to the size of the largest result. */
class WorkQueueTest {
    private final WorkQueue queue = new WorkQueue();

    @Test
    void largeBatchIsReusedOnlyWhileItsSizeIsNeeded() {
        RecordBatch batch = queue.emptyBatch();
        recycleWithValue(batch, 1 << 20);
        assertThat(queue.emptyBatch()).isSameAs(batch);

        recycleWithValue(batch, 10);
        assertThat(queue.emptyBatch()).isNotSameAs(batch);
    }

    private void recycleWithValue(RecordBatch batch, int bytes) {
        batch.keys().addNull();
        batch.values().addBytes(new byte[bytes], 0, bytes);
        batch.endRow(0, 0);
        queue.recycle(batch);
    }
}
