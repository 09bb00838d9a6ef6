package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;

/**
 * Reads a suppressed table. A key whose changes are held back still has the value from before them, without a
 * timestamp. All other keys have the values of the upstream table.
 *
 * <p>Owned by the task's thread.
 */
final class SuppressedLookup implements TableView.Lookup {
    private final SuppressionBuffer buffer;
    private final TableView.Lookup upstream;
    private final Column upstreamKeys = new Column(64);
    private final Column priorValues = new Column(64);
    private final Column values = new Column(64);

    SuppressedLookup(SuppressionBuffer buffer, TableView.Lookup upstream) {
        this.buffer = buffer;
        this.upstream = upstream;
    }

    @Override
    public void find(Column keys, int count) {
        findBuffered(keys, count);
        upstream.find(upstreamKeys, count);
        merge(count);
    }

    @Override
    public void findUnexpired(Column keys, RecordBatch times) {
        findBuffered(keys, times.count());
        upstream.findUnexpired(upstreamKeys, times);
        merge(times.count());
    }

    @Override
    public void advance(RecordBatch times) {
        upstream.advance(times);
    }

    /** Buffered keys are replaced by null, so that the functions of the upstream table are not called for them. */
    private void findBuffered(Column keys, int count) {
        buffer.restore();
        upstreamKeys.clear();
        upstreamKeys.borrow(keys);
        priorValues.clear();
        priorValues.serde(buffer.valueSerde());
        for (int row = 0; row < count; row++) {
            BufferedChange change = keys.isNull(row) ? null : buffer.get(buffer.keyBytes(keys, row));
            priorValues.addBytesOrNull(change == null ? null : change.prior());
            if (change == null) {
                upstreamKeys.addRow(keys, row);
            } else {
                upstreamKeys.addNull();
            }
        }
    }

    private void merge(int count) {
        values.clear();
        for (int row = 0; row < count; row++) {
            values.addObject((upstreamKeys.isNull(row) ? priorValues : upstream.values()).get(row));
        }
    }

    @Override
    public Column values() {
        return values;
    }

    @Override
    public long timestampMs(int row) {
        return upstreamKeys.isNull(row) ? TaskProgress.NONE : upstream.timestampMs(row);
    }
}
