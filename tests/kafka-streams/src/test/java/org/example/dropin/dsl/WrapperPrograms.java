package org.example.dropin.dsl;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.ProcessorWrapper;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.WrappedFixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.WrappedProcessorSupplier;
import org.apache.kafka.streams.state.StoreBuilder;

/** Wraps all processors of topologies, and observes the records that enter and leave each of them. */
public final class WrapperPrograms {
    private static final List<String> SEEN = new ArrayList<>();
    private static final Set<String> WRAPPED = new TreeSet<>();

    private WrapperPrograms() {}

    static void observe(Map<String, Supplier<List<String>>> programs) {
        programs.put(
                "wrapped stream operators",
                () -> wrapped(
                        true,
                        builder -> builder.<String, String>stream("a")
                                .merge(builder.stream("b"))
                                .filter((key, value) -> value != null)
                                .peek((key, value) -> {})
                                .flatMapValues(value -> List.of(value, value + "!"))
                                .mapValues(value -> value + "?", Named.as("asking"))
                                .processValues(() -> new ContextualFixedKeyProcessor<String, String, String>() {
                                    @Override
                                    public void process(FixedKeyRecord<String, String> record) {
                                        context().forward(record);
                                    }
                                })
                                .split()
                                .branch(
                                        (key, value) -> value.contains("!"),
                                        Branched.withConsumer(
                                                stream -> stream.map((key, value) -> KeyValue.pair(value, key))
                                                        .to("out")))
                                .defaultBranch(Branched.withConsumer(stream -> stream.process(
                                                () -> new ContextualProcessor<String, String, String, String>() {
                                                    @Override
                                                    public void process(Record<String, String> record) {
                                                        context().forward(record.withKey("same"));
                                                    }
                                                })
                                        .to("out")))));
        programs.put(
                "wrapped table operators",
                () -> wrapped(
                        false,
                        builder -> builder.<String, String>stream("a")
                                .groupBy((key, value) -> value == null ? null : value.substring(0, 2))
                                .reduce((one, other) -> other + one.length())
                                .leftJoin(
                                        builder.<String, String>table("b").filter((key, value) -> value.length() > 2),
                                        (one, other) -> one + other)
                                .suppress(Suppressed.untilTimeLimit(
                                        Duration.ofMillis(50), Suppressed.BufferConfig.unbounded()))
                                // The old values of held changes differ on purpose, as SuppressedTotals shows.
                                .toStream()
                                .toTable()
                                .groupBy((key, value) -> KeyValue.pair("k" + value.length() % 2, value))
                                .aggregate(
                                        () -> "",
                                        (key, value, all) -> "+" + value + all.length(),
                                        (key, value, all) -> "-" + value + all.length())
                                .toStream()
                                .to("out")));
        programs.put(
                "wrapper that cannot be created",
                () -> List.of(Runs.outcome(() -> new Topology(new TopologyConfig(
                        new StreamsConfig(Runs.settings("processor.wrapper.class", String.class)))))));
    }

    /** The values of tables are an internal type in Kafka Streams, so that only those of streams are compared. */
    private static List<String> wrapped(boolean withValues, Consumer<StreamsBuilder> topology) {
        SEEN.clear();
        WRAPPED.clear();
        List<String> all = Runs.random(
                Runs.settings("processor.wrapper.class", Tracing.class, "with.values", withValues),
                topology,
                driver -> List.copyOf(WRAPPED),
                "a",
                "b");
        all.addAll(SEEN);
        return all;
    }

    /** Notes the calls of processors and of their contexts. */
    @SuppressWarnings("unchecked")
    public static final class Tracing implements ProcessorWrapper {
        private boolean withValues;

        @Override
        public void configure(Map<String, ?> configs) {
            withValues = (Boolean) configs.get("with.values");
        }

        @Override
        public <KIn, VIn, KOut, VOut> WrappedProcessorSupplier<KIn, VIn, KOut, VOut> wrapProcessorSupplier(
                String name, ProcessorSupplier<KIn, VIn, KOut, VOut> supplier) {
            WRAPPED.add(name);
            return new WrappedProcessorSupplier<>() {
                @Override
                public Processor<KIn, VIn, KOut, VOut> get() {
                    return (Processor<KIn, VIn, KOut, VOut>) traced(name, supplier.get(), Processor.class);
                }

                @Override
                public Set<StoreBuilder<?>> stores() {
                    return supplier.stores();
                }
            };
        }

        @Override
        public <KIn, VIn, VOut> WrappedFixedKeyProcessorSupplier<KIn, VIn, VOut> wrapFixedKeyProcessorSupplier(
                String name, FixedKeyProcessorSupplier<KIn, VIn, VOut> supplier) {
            WRAPPED.add(name + " with fixed keys");
            return () -> (FixedKeyProcessor<KIn, VIn, VOut>) traced(name, supplier.get(), FixedKeyProcessor.class);
        }

        /** The stateful operators of Kafka Streams cast their contexts, so only those of streams are replaced. */
        private Object traced(String name, Object target, Class<?> type) {
            InvocationHandler handler = (proxy, method, arguments) -> {
                if (method.getName().equals("init") && withValues) {
                    arguments[0] = traced(name, arguments[0], method.getParameterTypes()[0]);
                } else if (arguments != null && arguments[0] instanceof Record<?, ?> record) {
                    note(name + " " + method.getName(), record.key(), record.value(), record.timestamp());
                } else if (arguments != null && arguments[0] instanceof FixedKeyRecord<?, ?> record) {
                    note(name + " " + method.getName(), record.key(), record.value(), record.timestamp());
                }
                try {
                    return method.invoke(target, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            };
            return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
        }

        private void note(String call, Object key, Object value, long timestampMs) {
            SEEN.add(call + " " + key + " " + (withValues ? value : "") + " " + timestampMs);
        }
    }
}
