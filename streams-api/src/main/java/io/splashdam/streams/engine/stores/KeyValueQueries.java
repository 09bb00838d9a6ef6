package io.splashdam.streams.engine.stores;

import io.splashdam.state.StateException;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.query.KeyQuery;
import io.splashdam.streams.query.Query;
import io.splashdam.streams.query.RangeQuery;
import io.splashdam.streams.query.ResultOrder;
import io.splashdam.streams.query.TimestampedKeyQuery;
import io.splashdam.streams.query.TimestampedKeyWithHeadersQuery;
import io.splashdam.streams.query.TimestampedRangeQuery;
import io.splashdam.streams.query.TimestampedRangeWithHeadersQuery;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Translates queries to calls of a key-value store. */
final class KeyValueQueries {
    private KeyValueQueries() {}

    /** Returns the code that computes the result, if the store supports the query. */
    static Optional<Supplier<@Nullable Object>> plan(StoreAccess access, Query<?> query) {
        ValueLayout layout = access.spec().layout();
        if (query instanceof KeyQuery<?, ?> plain) {
            return Optional.of(() -> view(access, ValueForm.PLAIN).get(plain.getKey()));
        }
        if (query instanceof RangeQuery<?, ?> plain) {
            return Optional.of(() -> range(
                    view(access, ValueForm.PLAIN), plain.getLowerBound(), plain.getUpperBound(), plain.resultOrder()));
        }
        if (query instanceof TimestampedKeyQuery<?, ?> timed && layout.hasTimestamp()) {
            return Optional.of(() -> view(access, ValueForm.TIMESTAMPED).get(timed.key()));
        }
        if (query instanceof TimestampedRangeQuery<?, ?> timed && layout.hasTimestamp()) {
            return Optional.of(() -> range(
                    view(access, ValueForm.TIMESTAMPED), timed.lowerBound(), timed.upperBound(), timed.resultOrder()));
        }
        if (query instanceof TimestampedKeyWithHeadersQuery<?, ?> whole && layout.hasHeaders()) {
            return Optional.of(
                    () -> record(whole.key(), view(access, ValueForm.HEADERS).get(whole.key())));
        }
        if (query instanceof TimestampedRangeWithHeadersQuery<?, ?> whole && layout.hasHeaders()) {
            return Optional.of(() -> new StoredRecords<>(range(
                    view(access, ValueForm.HEADERS), whole.lowerBound(), whole.upperBound(), whole.resultOrder())));
        }
        return Optional.empty();
    }

    // The view of a key-value store has this interface.
    @SuppressWarnings("unchecked")
    private static ReadOnlyKeyValueStore<Object, Object> view(StoreAccess access, ValueForm form) {
        return (ReadOnlyKeyValueStore<Object, Object>) StoreViews.of(access, form);
    }

    private static KeyValueIterator<Object, Object> range(
            ReadOnlyKeyValueStore<Object, Object> view, Optional<?> lower, Optional<?> upper, ResultOrder order) {
        return BuiltInQueries.opened(
                order == ResultOrder.DESCENDING
                        ? view.reverseRange(lower.orElse(null), upper.orElse(null))
                        : view.range(lower.orElse(null), upper.orElse(null)));
    }

    private static @Nullable Object record(Object key, @Nullable Object stored) {
        try {
            return stored == null ? null : StoredRecords.record(key, stored);
        } catch (StreamsException e) {
            // Kafka Streams reports this as a failure of the partition.
            throw new StateException(String.valueOf(e.getMessage()), e);
        }
    }
}
