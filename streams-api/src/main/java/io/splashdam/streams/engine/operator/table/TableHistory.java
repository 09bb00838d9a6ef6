package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.StoreShape;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.VersionedStore;
import io.splashdam.streams.engine.operator.OperatorContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** Tells the joins with a versioned table how far back its versions reach. Owned by the task's thread. */
public final class TableHistory {
    private final VersionedStore versions;
    private final List<LongConsumer> listeners = new ArrayList<>();

    private TableHistory(RawStore store) {
        this.versions = new VersionedStore(store);
    }

    /** Returns the instance that the writer and the readers of a versioned store share. */
    static TableHistory of(OperatorContext context, RawStore store) {
        return context.shared("history of " + store.name(), () -> new TableHistory(store));
    }

    /** Returns the histories of a table's versioned stores. There are none if joins behave as in Kafka Streams. */
    public static List<TableHistory> of(OperatorContext context, TableView table) {
        return table.stores().stream()
                .map(context::store)
                .filter(store -> store.time().hasClock() && store.spec().shape().kind() == StoreShape.Kind.VERSIONED)
                .map(store -> of(context, store))
                .toList();
    }

    /** Returns the earliest time whose versions are known, and can still change. */
    public long startMs() {
        return versions.historyStartMs();
    }

    /** Adds a listener that gets the new {@link #startMs} before it takes effect, and can still look up older versions. */
    public void beforeAdvance(LongConsumer listener) {
        listeners.add(listener);
    }

    void beforePut(long timestampMs) {
        for (int i = 0; i < listeners.size(); i++) {
            long nextMs = versions.historyStartAfterPutMs(timestampMs);
            if (nextMs > startMs()) {
                listeners.get(i).accept(nextMs);
            }
        }
    }
}
