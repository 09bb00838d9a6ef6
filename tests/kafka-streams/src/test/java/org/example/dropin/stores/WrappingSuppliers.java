package org.example.dropin.stores;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslKeyValueParams;
import org.apache.kafka.streams.state.DslSessionParams;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.DslWindowParams;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.StoreSupplier;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowStore;

/** Supplies stores of the application's own, which wrap in-memory stores. The program can read the wrapped ones. */
public final class WrappingSuppliers implements DslStoreSuppliers {
    /** The wrapped stores by name. They are static because the library creates the instances of this class. */
    static final Map<String, StateStore> WRAPPED = new TreeMap<>();

    /** The requests that the library has made. */
    static final Set<String> REQUESTS = new TreeSet<>();

    private boolean claimsPersistence;

    @Override
    public void configure(Map<String, ?> configs) {
        claimsPersistence = configs.containsKey("claims.persistence");
    }

    @Override
    public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
        REQUESTS.add(params.toString());
        return wrap(
                KeyValueBytesStoreSupplier.class,
                KeyValueStore.class,
                BuiltInDslStoreSuppliers.IN_MEMORY.keyValueStore(params));
    }

    @Override
    public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
        REQUESTS.add(List.of(
                        params.name(),
                        params.retentionPeriod(),
                        params.windowSize(),
                        params.retainDuplicates(),
                        params.emitStrategy().type(),
                        params.isSlidingWindow(),
                        params.dslStoreFormat())
                .toString());
        return wrap(
                WindowBytesStoreSupplier.class,
                WindowStore.class,
                BuiltInDslStoreSuppliers.IN_MEMORY.windowStore(params));
    }

    @Override
    public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
        REQUESTS.add(List.of(
                        params.name(),
                        params.retentionPeriod(),
                        params.emitStrategy().type())
                .toString());
        return wrap(
                SessionBytesStoreSupplier.class,
                SessionStore.class,
                BuiltInDslStoreSuppliers.IN_MEMORY.sessionStore(params));
    }

    /** Forwards all calls to an object. The stores of a supplier are wrapped too. */
    private <T> T wrap(Class<T> type, Class<?> storeType, Object wrapped) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (wrapped instanceof StoreSupplier<?> supplier
                            && method.getName().equals("get")) {
                        StateStore store = supplier.get();
                        WRAPPED.put(store.name(), store);
                        return wrap(storeType, storeType, store);
                    }
                    try {
                        return method.getName().equals("persistent")
                                ? claimsPersistence
                                : method.invoke(wrapped, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    /** Returns the bytes in all wrapped stores. */
    @SuppressWarnings("unchecked")
    static List<String> contents() {
        List<String> all = new ArrayList<>();
        WRAPPED.forEach((name, store) -> {
            try (KeyValueIterator<?, byte[]> entries = store instanceof KeyValueStore
                    ? ((KeyValueStore<Bytes, byte[]>) store).all()
                    : store instanceof WindowStore
                            ? ((WindowStore<Bytes, byte[]>) store).all()
                            : ((SessionStore<Bytes, byte[]>) store).fetch(null, null)) {
                entries.forEachRemaining(entry ->
                        all.add(name + " " + entry.key + " " + HexFormat.of().formatHex(entry.value)));
            }
        });
        return all;
    }
}
