package io.splashdam.streams.processor;

import io.splashdam.streams.query.Position;
import io.splashdam.streams.query.PositionBound;
import io.splashdam.streams.query.Query;
import io.splashdam.streams.query.QueryConfig;
import io.splashdam.streams.query.QueryResult;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Represents the state store of one task. Unless its implementation says otherwise, it must be used by the task's
 * thread only.
 *
 * <p>The library calls the methods of the life cycle: {@link #init} before the store is restored, {@link #commit} after
 * commits of the task, and {@link #close} when the task leaves the instance. A processor must not call them.
 */
public interface StateStore {
    /** Returns the name of the store. */
    String name();

    /**
     * Runs a query on this partition of the store (KIP-796). By default, no type of query is supported.
     *
     * @param positionBound the position that the store must have reached
     */
    default <R> QueryResult<R> query(Query<R> query, PositionBound positionBound, QueryConfig config) {
        return QueryResult.forUnknownQueryType(query, this);
    }

    /**
     * Returns the offsets of the last input records that the store reflects.
     *
     * @throws UnsupportedOperationException if the store does not track them, which is the default
     */
    default Position getPosition() {
        throw new UnsupportedOperationException(
                getClass().getName() + " has no position; override getPosition() to answer queries");
    }

    /**
     * Opens the store. It must {@linkplain StateStoreContext#register register} {@code root} with a callback for the
     * records of its changelog.
     *
     * @param root the outermost store if this one is wrapped, and otherwise this store
     */
    void init(StateStoreContext stateStoreContext, StateStore root);

    /**
     * Writes buffered changes.
     *
     * @deprecated implement {@link #commit}
     */
    @Deprecated
    default void flush() {}

    /**
     * Called when the changelog contains all changes of the store (KIP-1035). The default implementation calls {@link
     * #flush}.
     *
     * @param changelogOffsets the offset of the last record in the changelog; empty if the store has none or is not
     *     persistent
     */
    default void commit(Map<TopicPartition, Long> changelogOffsets) {
        flush();
    }

    /**
     * Returns the offset that the last durable {@link #commit} received, or null. Used only if {@link #managesOffsets}
     * returns true.
     */
    default @Nullable Long committedOffset(TopicPartition partition) {
        return null;
    }

    /**
     * Returns true if the store keeps the offsets of {@link #commit} together with its data. Such a store must itself
     * discard uncommitted changes after a crash.
     *
     * @deprecated Kafka Streams is going to require this of all persistent stores
     */
    @Deprecated
    default boolean managesOffsets() {
        return false;
    }

    /**
     * Returns an estimate of the size of the changes that the store buffers until the next {@link #commit}, in bytes.
     */
    default long approximateNumUncommittedBytes() {
        return 0;
    }

    /** Releases the resources of the store. May be called more than once. */
    void close();

    /**
     * Returns true if the data survives a restart, and false if it must be restored from the changelog at each start.
     */
    boolean persistent();

    /** Returns true between {@link #init} and {@link #close}. */
    boolean isOpen();
}
