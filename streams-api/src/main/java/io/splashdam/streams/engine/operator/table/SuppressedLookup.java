package io.splashdam.streams.engine.operator.table;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.TaskProgress;

/**
 * Reads a suppressed table. A key whose changes are held back still has the value from before them, without a
 * timestamp. All other keys have the values of the upstream table.
 *
 * <p>Owned by the task's thread.
 */
record SuppressedLookup(SuppressionBuffer buffer, TableView.Lookup upstream) implements TableView.Lookup {

    @Override
    public TableView.Found find(Field key, TableView.Version version, long timestampMs) {
        buffer.restore();
        BufferedChange change = buffer.get(buffer.keyBytes(key));
        return change == null
                ? upstream.find(key, version.withoutHistory(), timestampMs)
                : new TableView.Found(Field.of(change.prior(), buffer.valueSerde()), TaskProgress.NONE);
    }

    @Override
    public boolean hasExpired(Field key) {
        buffer.restore();
        return upstream.hasExpired(key) && buffer.get(buffer.keyBytes(key)) == null;
    }

    @Override
    public void advance(long timestampMs) {
        upstream.advance(timestampMs);
    }
}
