package org.example.dropin;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.StoreSupplier;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowStore;

/** Provides stores of the application's own. They wrap built-in stores of bytes, and know one further type of query. */
final class QueriedSuppliers {
    /** Asks for the name of a store. */
    record NameQuery() implements Query<String> {}

    private QueriedSuppliers() {}

    static List<StoreBuilder<?>> builders() {
        return List.of(
                Stores.keyValueStoreBuilder(keyValues("own"), null, null),
                Stores.timestampedKeyValueStoreBuilder(keyValues("own-timestamped"), null, null),
                Stores.windowStoreBuilder(
                        wrapped(
                                WindowBytesStoreSupplier.class,
                                Stores.inMemoryWindowStore(
                                        "own-window", QueriedStores.RETENTION, QueriedStores.SIZE, false),
                                WindowStore.class),
                        null,
                        null),
                Stores.sessionStoreBuilder(
                        wrapped(
                                SessionBytesStoreSupplier.class,
                                Stores.inMemorySessionStore("own-session", QueriedStores.RETENTION),
                                SessionStore.class),
                        null,
                        null));
    }

    static KeyValueBytesStoreSupplier keyValues(String name) {
        return wrapped(KeyValueBytesStoreSupplier.class, Stores.inMemoryKeyValueStore(name), KeyValueStore.class);
    }

    private static <S extends StoreSupplier<?>> S wrapped(Class<S> type, S supplier, Class<?> storeType) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getName().equals("get")
                        ? wrapped(supplier.get(), storeType)
                        : method.invoke(supplier, arguments)));
    }

    private static Object wrapped(StateStore store, Class<?> type) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getName().equals("query") && arguments[0] instanceof NameQuery) {
                return QueryResult.forResult(store.name());
            }
            try {
                return method.invoke(store, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }
}
