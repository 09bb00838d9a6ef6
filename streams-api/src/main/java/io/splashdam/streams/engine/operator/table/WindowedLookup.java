package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StoreShape;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.StoreValues;
import io.splashdam.streams.engine.time.JoinLimit;
import io.splashdam.streams.engine.watermark.OperatorTimes;

/** Reads a table of windows or sessions by its windowed keys. Owned by the task's thread. */
final class WindowedLookup implements TableView.Lookup {
    private final RawStore store;
    private final StoreShape shape;
    private final Codec<?> windowedSerde;
    private final StoreValues values;
    private final JoinLimit limit;

    /** False if a join takes an expired window for a missing one, as in Kafka Streams. */
    private final boolean isLimitChecked;

    private final ByteSink windowed = new ByteSink(64);
    private final ByteSink stored = new ByteSink(64);

    WindowedLookup(OperatorContext context, RawStore store, Codec<?> windowedSerde, Codec<?> valueSerde) {
        this.store = store;
        this.shape = store.spec().shape();
        this.windowedSerde = windowedSerde;
        this.values = new StoreValues(store, valueSerde);
        TaskProgress progress = context.progress();
        this.limit = progress.clock()
                .addJoinLimit(context.name(), store.time(), shape.retentionMs(), context.isOrderOfTime());
        progress.operatorTimes()
                .keepAside(progress.storedName(store.name()) + OperatorTimes.JOINED, limit::limitMs, limit::resume);
        store.time().retainFrom(limit::limitMs);
        this.isLimitChecked = context.isOrderOfTime();
    }

    static Codec<?> keyCodec(OperatorContext context, RawStore store, Codec<?> keys) {
        return store.spec().shape().kind() == StoreShape.Kind.SESSION
                ? Codecs.sessionWindowed(keys)
                : Codecs.timeWindowed(keys, context.storeWindowSize(store.name()));
    }

    @Override
    public boolean hasExpired(Field key) {
        if (!isLimitChecked) {
            return false;
        }
        serialize(key);
        long timeMs = shape.timeMs(windowed.array(), 0, windowed.size());
        // A store of the application deletes its entries regardless of the limit.
        boolean mayBeDeleted =
                store.external() != null && timeMs <= store.time().latestEntryMs() - shape.retentionMs();
        return timeMs < limit.limitMs()
                || (mayBeDeleted && findLatest(key).value().isNull());
    }

    /** The timestamp of a session is its end. */
    @Override
    public TableView.Found find(Field key, TableView.Version version, long timestampMs) {
        int slot = slot(key);
        store.load();
        if (!store.isPresent(slot) || store.spec().layout().hasTimestamp()) {
            return TableView.Found.in(values, slot);
        }
        int front = shape.prefixBytes();
        return new TableView.Found(
                StoredFields.view(values, slot),
                shape.timeMs(store.keys(), store.keyAt(slot) + front, store.keyLength(slot) - front));
    }

    private void serialize(Field key) {
        windowed.clear();
        key.serialize(windowedSerde, windowed);
        if (shape.kind() == StoreShape.Kind.WINDOW) {
            windowed.writeInt(0);
        }
    }

    private int slot(Field key) {
        serialize(key);
        stored.clear();
        stored.writeLong(shape.segmentOf(windowed.array(), 0, windowed.size()));
        stored.write(windowed.array(), 0, windowed.size());
        return store.slot(stored.array(), 0, stored.size());
    }
}
