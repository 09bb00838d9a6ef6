package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.StateStoreContext;
import io.splashdam.streams.query.Position;
import io.splashdam.streams.query.PositionBound;
import io.splashdam.streams.query.Query;
import io.splashdam.streams.query.QueryConfig;
import io.splashdam.streams.query.QueryResult;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Passes the life cycle of a store on to the store of bytes that it wraps. */
public abstract class TypedStore<K, V, S extends StateStore> implements StateStore {
    final S bytes;
    final StoreEntries<K, V> entries;

    TypedStore(S bytes, StoreEntries<K, V> entries) {
        this.bytes = bytes;
        this.entries = entries;
    }

    /** Returns the wrapped store. */
    public S wrapped() {
        return bytes;
    }

    /** Returns a view whose values have no timestamps. This store must have been initialized. */
    public StateStore withoutTimestamps() {
        return this;
    }

    @Override
    public String name() {
        return bytes.name();
    }

    @Override
    public void init(StateStoreContext stateStoreContext, StateStore root) {
        entries.init(stateStoreContext);
        bytes.init(stateStoreContext, root);
    }

    @Override
    @Deprecated
    public void flush() {
        bytes.flush();
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        bytes.commit(changelogOffsets);
    }

    @Override
    public @Nullable Long committedOffset(TopicPartition partition) {
        return bytes.committedOffset(partition);
    }

    @Override
    @Deprecated
    public boolean managesOffsets() {
        return bytes.managesOffsets();
    }

    @Override
    public long approximateNumUncommittedBytes() {
        return bytes.approximateNumUncommittedBytes();
    }

    @Override
    public <R> QueryResult<R> query(Query<R> query, PositionBound positionBound, QueryConfig config) {
        return new TypedQueries<>(this, positionBound, config).run(query);
    }

    /** Passes a query of the application to a store of bytes, and refuses the built-in queries. */
    public static <R> QueryResult<R> queryBytes(
            StateStore bytes, Query<R> query, PositionBound positionBound, QueryConfig config) {
        // These queries contain keys and return values that the wrapped store would misread as bytes.
        boolean isTyped = query.getClass().getPackage().equals(Query.class.getPackage());
        return isTyped ? QueryResult.forUnknownQueryType(query, bytes) : bytes.query(query, positionBound, config);
    }

    @Override
    public Position getPosition() {
        return bytes.getPosition();
    }

    @Override
    public void close() {
        bytes.close();
    }

    @Override
    public boolean persistent() {
        return bytes.persistent();
    }

    @Override
    public boolean isOpen() {
        return bytes.isOpen();
    }
}
