package io.splashdam.streams.engine.stores;

import io.splashdam.state.ValueLayout;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.query.Query;
import io.splashdam.streams.query.TimestampedWindowKeyWithHeadersQuery;
import io.splashdam.streams.query.TimestampedWindowRangeWithHeadersQuery;
import io.splashdam.streams.query.WindowKeyQuery;
import io.splashdam.streams.query.WindowRangeQuery;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Translates queries to calls of a window or session store. Both plans are empty if the store does not support the query. */
// The kind of the store determines the interface of its view.
@SuppressWarnings("unchecked")
final class WindowQueries {
    private WindowQueries() {}

    static Optional<Supplier<@Nullable Object>> planWindows(StoreAccess access, Query<?> query) {
        ValueLayout layout = access.spec().layout();
        ValueForm form = layout.hasTimestamp() ? ValueForm.TIMESTAMPED : ValueForm.PLAIN;
        if (query instanceof WindowKeyQuery<?, ?> one) {
            return Optional.of(() -> BuiltInQueries.opened(windows(access, form)
                    .fetch(
                            one.getKey(),
                            one.getTimeFrom().orElseThrow(),
                            one.getTimeTo().orElseThrow())));
        }
        if (query instanceof WindowRangeQuery<?, ?> all && all.getKey().isEmpty()) {
            return Optional.of(() -> BuiltInQueries.opened(windows(access, form)
                    .fetchAll(all.getTimeFrom().orElseThrow(), all.getTimeTo().orElseThrow())));
        }
        if (query instanceof TimestampedWindowKeyWithHeadersQuery<?, ?> one && layout.hasHeaders()) {
            return Optional.of(() -> records(windows(access, ValueForm.HEADERS)
                    .fetch(
                            one.key(),
                            one.key(),
                            one.timeFrom().orElseThrow(),
                            one.timeTo().orElseThrow())));
        }
        if (query instanceof TimestampedWindowRangeWithHeadersQuery<?, ?> all
                && all.key().isEmpty()
                && layout.hasHeaders()) {
            return Optional.of(() -> records(windows(access, ValueForm.HEADERS)
                    .fetchAll(all.timeFrom().orElseThrow(), all.timeTo().orElseThrow())));
        }
        return Optional.empty();
    }

    static Optional<Supplier<@Nullable Object>> planSessions(StoreAccess access, Query<?> query) {
        if (query instanceof WindowRangeQuery<?, ?> one && one.getKey().isPresent()) {
            return Optional.of(() -> BuiltInQueries.opened(
                    sessions(access, ValueForm.PLAIN).fetch(one.getKey().orElseThrow())));
        }
        if (query instanceof TimestampedWindowRangeWithHeadersQuery<?, ?> one
                && one.key().isPresent()
                && access.spec().layout().hasHeaders()) {
            return Optional.of(() ->
                    records(sessions(access, ValueForm.HEADERS).fetch(one.key().orElseThrow())));
        }
        return Optional.empty();
    }

    private static ReadOnlyWindowStore<Object, Object> windows(StoreAccess access, ValueForm form) {
        return (ReadOnlyWindowStore<Object, Object>) StoreViews.of(access, form);
    }

    private static ReadOnlySessionStore<Object, Object> sessions(StoreAccess access, ValueForm form) {
        return (ReadOnlySessionStore<Object, Object>) StoreViews.of(access, form);
    }

    private static Object records(KeyValueIterator<Windowed<Object>, Object> entries) {
        return new StoredRecords<>(BuiltInQueries.opened(entries));
    }
}
