package io.splashdam.streams.engine.stores;

import io.splashdam.streams.engine.stores.typed.CopiedVersions;
import io.splashdam.streams.query.KeyQuery;
import io.splashdam.streams.query.MultiVersionedKeyQuery;
import io.splashdam.streams.query.Query;
import io.splashdam.streams.query.RangeQuery;
import io.splashdam.streams.query.ResultOrder;
import io.splashdam.streams.query.VersionedKeyQuery;
import io.splashdam.streams.state.VersionedKeyValueStore;
import io.splashdam.streams.state.VersionedRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Translates queries to calls of a versioned store. */
final class VersionQueries {
    private VersionQueries() {}

    /**
     * Returns the code that computes the result, if the store supports the query.
     *
     * @throws UnsupportedOperationException for the queries of key-value stores, as in Kafka Streams
     * @throws IllegalArgumentException if an interval ends before it begins
     */
    static Optional<Supplier<@Nullable Object>> plan(StoreAccess access, Query<?> query) {
        if (query instanceof KeyQuery || query instanceof RangeQuery) {
            throw new UnsupportedOperationException("Versioned stores do not support "
                    + query.getClass().getSimpleName() + "; use VersionedKeyQuery or MultiVersionedKeyQuery");
        }
        VersionedKeyValueStore<Object, Object> view = VersionedViews.ofPartition(access, () -> {});
        if (query instanceof VersionedKeyQuery<?, ?> one) {
            return Optional.of(() -> one.asOfTimestamp().isPresent()
                    ? VersionedViews.asOf(
                            access, one.key(), one.asOfTimestamp().get().toEpochMilli())
                    : view.get(one.key()));
        }
        if (!(query instanceof MultiVersionedKeyQuery<?, ?> many)) {
            return Optional.empty();
        }
        long fromMs = many.fromTime().map(Instant::toEpochMilli).orElse(Long.MIN_VALUE);
        long toMs = many.toTime().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        if (fromMs > toMs) {
            throw new IllegalArgumentException(
                    "Expected fromTime not to be after toTime, but they are " + fromMs + " and " + toMs);
        }
        return Optional.of(() -> {
            List<VersionedRecord<Object>> versions = new ArrayList<>(view.versions(many.key(), fromMs, toMs));
            if (many.resultOrder() != ResultOrder.ASCENDING) {
                Collections.reverse(versions);
            }
            return new CopiedVersions<>(versions.iterator());
        });
    }
}
