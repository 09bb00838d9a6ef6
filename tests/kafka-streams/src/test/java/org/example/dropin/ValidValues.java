package org.example.dropin;

import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.state.*;

/** Creates valid receivers and arguments for one call. Streams and tables belong to the same builder. */
final class ValidValues {
    static final String SOURCE = "source";
    static final String SINK = "sink";
    static final String STORE = "store";
    static final String TOPIC = "topic";

    /** The types whose methods are called. */
    static final List<Class<?>> RECEIVERS = List.of(
            StreamsBuilder.class,
            Topology.class,
            AutoOffsetReset.class,
            Stores.class,
            StoreBuilder.class,
            KStream.class,
            KTable.class,
            BranchedKStream.class,
            KGroupedStream.class,
            KGroupedTable.class,
            CogroupedKStream.class,
            TimeWindowedKStream.class,
            SessionWindowedKStream.class,
            TimeWindowedCogroupedKStream.class,
            SessionWindowedCogroupedKStream.class,
            Branched.class,
            Consumed.class,
            Grouped.class,
            Joined.class,
            Materialized.class,
            Named.class,
            Printed.class,
            Produced.class,
            Repartitioned.class,
            StreamJoined.class,
            Suppressed.class,
            Suppressed.BufferConfig.class,
            TableJoined.class,
            JoinWindows.class,
            SessionWindows.class,
            SlidingWindows.class,
            TimeWindows.class,
            UnlimitedWindows.class);

    private static final String PROCESSOR = "processor";
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Map<Class<?>, Function<ValidValues, Object>> FACTORIES = new HashMap<>();

    static {
        add(StreamsBuilder.class, ValidValues::builder);
        add(Topology.class, values -> topology());
        add(KStream.class, ValidValues::stream);
        add(KTable.class, values -> values.builder().table(values.name()));
        add(GlobalKTable.class, values -> values.builder().globalTable(values.name()));
        add(BranchedKStream.class, values -> values.stream().split());
        add(KGroupedStream.class, values -> values.stream().groupByKey());
        add(KGroupedTable.class, values -> values.stream().toTable().groupBy(KeyValue::pair));
        add(CogroupedKStream.class, ValidValues::cogroup);
        add(TimeWindowedKStream.class, values -> values.stream().groupByKey().windowedBy(timeWindows()));
        add(SessionWindowedKStream.class, values -> values.stream().groupByKey().windowedBy(sessions()));
        add(TimeWindowedCogroupedKStream.class, values -> values.cogroup().windowedBy(timeWindows()));
        add(SessionWindowedCogroupedKStream.class, values -> values.cogroup().windowedBy(sessions()));
        add(AutoOffsetReset.class, values -> AutoOffsetReset.earliest());
        add(Branched.class, values -> Branched.as(values.name()));
        add(Consumed.class, values -> Consumed.as(values.name()));
        add(Grouped.class, values -> Grouped.as(values.name()));
        add(Joined.class, values -> Joined.as(values.name()));
        add(Materialized.class, values -> Materialized.as(values.name()));
        add(Named.class, values -> Named.as(values.name()));
        add(Printed.class, values -> Printed.toSysOut());
        add(Produced.class, values -> Produced.as(values.name()));
        add(Repartitioned.class, values -> Repartitioned.as(values.name()));
        add(StreamJoined.class, values -> StreamJoined.as(values.name()));
        add(TableJoined.class, values -> TableJoined.as(values.name()));
        add(Suppressed.class, values -> Suppressed.untilTimeLimit(SECOND, Suppressed.BufferConfig.unbounded()));
        add(Suppressed.BufferConfig.class, values -> Suppressed.BufferConfig.maxRecords(1));
        add(Suppressed.StrictBufferConfig.class, values -> Suppressed.BufferConfig.unbounded());
        add(EmitStrategy.class, values -> EmitStrategy.onWindowClose());
        add(JoinWindows.class, values -> JoinWindows.ofTimeDifferenceWithNoGrace(SECOND));
        add(SessionWindows.class, values -> sessions());
        add(SlidingWindows.class, values -> SlidingWindows.ofTimeDifferenceWithNoGrace(SECOND));
        add(TimeWindows.class, values -> timeWindows());
        add(Windows.class, values -> timeWindows());
        add(UnlimitedWindows.class, values -> UnlimitedWindows.of());
        add(StoreBuilder.class, values -> store(values.name()));
        add(KeyValueBytesStoreSupplier.class, values -> Stores.inMemoryKeyValueStore(values.name()));
        add(VersionedBytesStoreSupplier.class, values -> Stores.persistentVersionedKeyValueStore("versions", SECOND));
        add(WindowBytesStoreSupplier.class, values -> Stores.inMemoryWindowStore(values.name(), SECOND, SECOND, false));
        add(SessionBytesStoreSupplier.class, values -> Stores.inMemorySessionStore(values.name(), SECOND));
        add(DslStoreSuppliers.class, values -> BuiltInDslStoreSuppliers.IN_MEMORY);
        add(Serde.class, values -> Serdes.String());
        add(Serializer.class, values -> Serdes.String().serializer());
        add(Deserializer.class, values -> Serdes.String().deserializer());
        add(String.class, ValidValues::name);
        add(String[].class, values -> new String[0]);
        add(Collection.class, values -> List.of(values.name()));
        add(Map.class, values -> new HashMap<>());
        add(Properties.class, values -> new Properties());
        add(Pattern.class, values -> Pattern.compile("other.*"));
        add(Duration.class, values -> SECOND);
        add(Instant.class, values -> Instant.EPOCH);
        add(int.class, values -> 1);
        add(long.class, values -> 1L);
        add(boolean.class, values -> false);
    }

    private StreamsBuilder builder;
    private int names;

    private static void add(Class<?> type, Function<ValidValues, Object> factory) {
        FACTORIES.put(type, factory);
    }

    static boolean exists(Class<?> type) {
        return FACTORIES.containsKey(type) || type.isEnum() || type.isInterface();
    }

    Object of(Class<?> type) {
        if (FACTORIES.containsKey(type)) {
            return FACTORIES.get(type).apply(this);
        }
        return type.isEnum() ? type.getEnumConstants()[0] : implementation(type);
    }

    /** Returns an argument. The names that the methods of a topology require must be those of its nodes. */
    Object argument(Executable executable, int position) {
        Class<?> type = executable.getParameterTypes()[position];
        if (executable.getDeclaringClass() != Topology.class) {
            return of(type);
        }
        boolean isConnection = executable.getName().startsWith("connect");
        if (type == String[].class) {
            return new String[] {isConnection ? STORE : executable.getName().equals("addSource") ? name() : PROCESSOR};
        }
        return isConnection ? PROCESSOR : of(type);
    }

    void build() {
        if (builder != null) {
            builder.build();
        }
    }

    /** Returns an instance of an interface. If it is a supplier, it returns a new instance for each call. */
    static Object implementation(Class<?> type) {
        return proxy(type, method -> implementation(method.getReturnType()));
    }

    static Object returning(Class<?> supplier, Object result) {
        return proxy(supplier, method -> result);
    }

    private static Object proxy(Class<?> type, Function<Method, Object> get) {
        return Proxy.newProxyInstance(
                ValidValues.class.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> switch (method.getName()) {
                    case "get" -> get.apply(Supplier.class.isAssignableFrom(type) ? type.getMethod("get") : method);
                    case "hashCode" -> System.identityHashCode(self);
                    case "equals" -> System.identityHashCode(self) == System.identityHashCode(arguments[0]);
                    default -> null;
                });
    }

    private String name() {
        return "name" + names++;
    }

    private StreamsBuilder builder() {
        if (builder == null) {
            builder = new StreamsBuilder().addStateStore(store(STORE));
            builder.stream(TOPIC, Consumed.as(SOURCE));
        }
        return builder;
    }

    private KStream<Object, Object> stream() {
        return builder().stream(name());
    }

    private CogroupedKStream<Object, Object> cogroup() {
        return stream().groupByKey().cogroup((key, value, all) -> value);
    }

    private static Topology topology() {
        return new Topology()
                .addSource(SOURCE, TOPIC)
                .addProcessor(
                        PROCESSOR, (ProcessorSupplier<?, ?, ?, ?>) implementation(ProcessorSupplier.class), SOURCE)
                .addStateStore(store(STORE))
                .addSink(SINK, "out", PROCESSOR);
    }

    private static StoreBuilder<?> store(String name) {
        return Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(name), Serdes.String(), Serdes.String());
    }

    private static TimeWindows timeWindows() {
        return TimeWindows.ofSizeWithNoGrace(SECOND);
    }

    private static SessionWindows sessions() {
        return SessionWindows.ofInactivityGapWithNoGrace(SECOND);
    }
}
