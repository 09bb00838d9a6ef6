package io.splashdam.streams.processor.api;

import io.splashdam.streams.state.StoreBuilder;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Configurable;
import org.jspecify.annotations.Nullable;

/**
 * Wraps each processor of a topology, including the operators of the DSL (KIP-1112). It is set with {@code
 * processor.wrapper.class} in the {@link io.splashdam.streams.TopologyConfig} of a builder or a topology, and is called
 * by the thread that builds. A topology with a wrapper processes one record at a time.
 *
 * <p>The supplier of an operator of the DSL provides no stores. Its processor must be initialized during the {@code
 * init} of the wrapping one. The value of a table's record is the new value. The value that it replaces is passed on
 * only if the wrapper passes the record on during the call in which it has received it.
 */
public interface ProcessorWrapper extends Configurable {

    /** Called once, with the settings of the topology. */
    @Override
    default void configure(Map<String, ?> configs) {}

    /** Returns the supplier that is used instead of the given one. */
    <KIn, VIn, KOut, VOut> WrappedProcessorSupplier<KIn, VIn, KOut, VOut> wrapProcessorSupplier(
            String processorName, ProcessorSupplier<KIn, VIn, KOut, VOut> processorSupplier);

    /** Returns the supplier that is used instead of the given one, whose processors do not change keys. */
    <KIn, VIn, VOut> WrappedFixedKeyProcessorSupplier<KIn, VIn, VOut> wrapFixedKeyProcessorSupplier(
            String processorName, FixedKeyProcessorSupplier<KIn, VIn, VOut> processorSupplier);

    /** Marks a supplier as wrapped. The result has the same processors and stores. */
    static <KIn, VIn, KOut, VOut> WrappedProcessorSupplier<KIn, VIn, KOut, VOut> asWrapped(
            ProcessorSupplier<KIn, VIn, KOut, VOut> supplier) {
        return new WrappedProcessorSupplier<>() {
            @Override
            public Processor<KIn, VIn, KOut, VOut> get() {
                return supplier.get();
            }

            @Override
            public @Nullable Set<StoreBuilder<?>> stores() {
                return supplier.stores();
            }
        };
    }

    /** Marks a supplier as wrapped. The result has the same processors and stores. */
    static <KIn, VIn, VOut> WrappedFixedKeyProcessorSupplier<KIn, VIn, VOut> asWrappedFixedKey(
            FixedKeyProcessorSupplier<KIn, VIn, VOut> supplier) {
        return new WrappedFixedKeyProcessorSupplier<>() {
            @Override
            public FixedKeyProcessor<KIn, VIn, VOut> get() {
                return supplier.get();
            }

            @Override
            public @Nullable Set<StoreBuilder<?>> stores() {
                return supplier.stores();
            }
        };
    }
}
