package io.splashdam.streams.engine.stores;

import io.splashdam.state.store.RawStore;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.api.RecordMetadata;
import io.splashdam.streams.query.PositionBound;
import io.splashdam.streams.query.Query;
import io.splashdam.streams.query.QueryConfig;
import io.splashdam.streams.query.QueryResult;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Is implemented by an {@link io.splashdam.state.ExternalStore} that processors and queries may use directly, without
 * the engine's views.
 */
public interface DirectStore {
    /** Returns the store of the application, or null if the engine's views must be used. */
    @Nullable
    StateStore store();

    /** Passes a query to the store of the application. */
    <R> QueryResult<R> query(Query<R> query, PositionBound bound, QueryConfig config);

    /** Sets the processor that is about to use the store. Must be called by the task's thread. */
    void setCaller(Caller caller);

    /** Returns the store of the application behind a store of a task, or null if the engine's views must be used. */
    static @Nullable StateStore of(RawStore store) {
        return store.external() instanceof DirectStore direct ? direct.store() : null;
    }

    /** Describes the record that a processor is processing. */
    interface Caller {
        /** Returns its source, which is empty if there is no such record. */
        Optional<RecordMetadata> recordMetadata();

        /** Returns its timestamp, or else the stream time. */
        long currentTimestampMs();
    }
}
