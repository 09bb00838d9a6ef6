package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.query.KeyQuery;
import io.splashdam.streams.query.MultiVersionedKeyQuery;
import io.splashdam.streams.query.PositionBound;
import io.splashdam.streams.query.Query;
import io.splashdam.streams.query.QueryConfig;
import io.splashdam.streams.query.QueryResult;
import io.splashdam.streams.query.RangeQuery;
import io.splashdam.streams.query.ResultOrder;
import io.splashdam.streams.query.TimestampedKeyQuery;
import io.splashdam.streams.query.TimestampedRangeQuery;
import io.splashdam.streams.query.VersionedKeyQuery;
import io.splashdam.streams.query.WindowKeyQuery;
import io.splashdam.streams.query.WindowRangeQuery;
import io.splashdam.streams.state.VersionedRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Passes a query to the store of bytes in a typed store. The keys and results of Kafka's queries are converted, as in
 * Kafka Streams. Other queries are passed unchanged.
 */
// The class of a query determines the type of its result, and the application names the types of the store.
@SuppressWarnings({"unchecked", "NullAway"})
public final class TypedQueries<K, V> {
    private final TypedStore<K, V, ?> store;
    private final StoreEntries<K, V> entries;
    private final PositionBound bound;
    private final QueryConfig config;

    TypedQueries(TypedStore<K, V, ?> store, PositionBound bound, QueryConfig config) {
        this.store = store;
        this.entries = store.entries.withTimestamps();
        this.bound = bound;
        this.config = config;
    }

    /** Returns true if a query is one of those in the API. */
    public static boolean isBuiltIn(Query<?> query) {
        return query.getClass().getPackage().equals(Query.class.getPackage());
    }

    <R> QueryResult<R> run(Query<R> query) {
        if (!isBuiltIn(query)) {
            return store.bytes.query(query, bound, config);
        }
        QueryResult<?> result = store instanceof TypedKeyValueStore
                ? onKeyValues(query)
                : store instanceof TypedVersionedStore ? onVersions(query) : onWindows(query);
        return result != null ? (QueryResult<R>) result : QueryResult.forUnknownQueryType(query, store);
    }

    private @Nullable QueryResult<?> onKeyValues(Query<?> query) {
        StoreEntries<K, Object> plain = entries.withoutTimestamps();
        boolean isTimestamped = entries.isTimestamped();
        if (query instanceof KeyQuery<?, ?> one) {
            KeyQuery<Bytes, byte[]> raw = KeyQuery.withKey(rawKey(one.getKey()));
            return converted(one.isSkipCache() ? raw.skipCache() : raw, plain::value);
        }
        if (query instanceof TimestampedKeyQuery<?, ?> one && isTimestamped) {
            return converted(KeyQuery.<Bytes, byte[]>withKey(rawKey(one.key())), entries::value);
        }
        if (query instanceof RangeQuery<?, ?> range) {
            return range(range.getLowerBound(), range.getUpperBound(), range.resultOrder(), plain);
        }
        if (query instanceof TimestampedRangeQuery<?, ?> range && isTimestamped) {
            return range(range.lowerBound(), range.upperBound(), range.resultOrder(), entries);
        }
        return null;
    }

    private QueryResult<?> range(Optional<?> lower, Optional<?> upper, ResultOrder order, StoreEntries<K, ?> form) {
        RangeQuery<Bytes, byte[]> raw = RangeQuery.withRange(
                lower.map(this::rawKey).orElse(null), upper.map(this::rawKey).orElse(null));
        if (order != ResultOrder.ANY) {
            raw = order == ResultOrder.ASCENDING ? raw.withAscendingKeys() : raw.withDescendingKeys();
        }
        return converted(raw, found -> new MappedIterator<>(found, form::key, form::value));
    }

    private @Nullable QueryResult<?> onWindows(Query<?> query) {
        if (query instanceof WindowKeyQuery<?, ?> one && store instanceof TypedWindowStore) {
            return converted(
                    WindowKeyQuery.<Bytes, byte[]>withKeyAndWindowStartRange(
                            rawKey(one.getKey()),
                            one.getTimeFrom().orElseThrow(),
                            one.getTimeTo().orElseThrow()),
                    found -> MappedIterator.ofStarts(found, entries::value));
        }
        if (!(query instanceof WindowRangeQuery<?, ?> range)
                || range.getKey().isPresent() == store instanceof TypedWindowStore) {
            return null;
        }
        WindowRangeQuery<Bytes, byte[]> raw = range.getKey().isPresent()
                ? WindowRangeQuery.withKey(rawKey(range.getKey().get()))
                : (WindowRangeQuery<Bytes, byte[]>) range;
        return converted(raw, found -> new MappedIterator<>(found, entries::windowed, entries::value));
    }

    private @Nullable QueryResult<?> onVersions(Query<?> query) {
        if (query instanceof VersionedKeyQuery<?, ?> one) {
            VersionedKeyQuery<Bytes, byte[]> raw = VersionedKeyQuery.withKey(rawKey(one.key()));
            return converted(one.asOfTimestamp().map(raw::asOf).orElse(raw), this::version);
        }
        if (!(query instanceof MultiVersionedKeyQuery<?, ?> many)) {
            return null;
        }
        MultiVersionedKeyQuery<Bytes, byte[]> raw = MultiVersionedKeyQuery.<Bytes, byte[]>withKey(rawKey(many.key()))
                .fromTime(many.fromTime().orElse(Instant.ofEpochMilli(Long.MIN_VALUE)))
                .toTime(many.toTime().orElse(Instant.ofEpochMilli(Long.MAX_VALUE)));
        if (many.resultOrder() != ResultOrder.ANY) {
            raw = many.resultOrder() == ResultOrder.ASCENDING
                    ? raw.withAscendingTimestamps()
                    : raw.withDescendingTimestamps();
        }
        return converted(raw, found -> {
            try (found) {
                List<VersionedRecord<V>> versions = new ArrayList<>();
                found.forEachRemaining(each -> versions.add(version(each)));
                return new CopiedVersions<>(versions.iterator());
            }
        });
    }

    private VersionedRecord<V> version(VersionedRecord<byte[]> raw) {
        V value = entries.value(raw.value());
        return raw.validTo()
                .map(validTo -> new VersionedRecord<>(value, raw.timestamp(), validTo))
                .orElseGet(() -> new VersionedRecord<>(value, raw.timestamp()));
    }

    private Bytes rawKey(Object key) {
        return entries.rawKey((K) key);
    }

    private <R> QueryResult<?> converted(Query<R> raw, Function<R, ?> conversion) {
        QueryResult<R> found = store.bytes.query(raw, bound, config);
        if (found.isFailure() || found.getResult() == null) {
            return found;
        }
        QueryResult<?> typed = QueryResult.forResult(conversion.apply(found.getResult()));
        typed.setPosition(found.getPosition());
        found.getExecutionInfo().forEach(typed::addExecutionInfo);
        return typed;
    }
}
