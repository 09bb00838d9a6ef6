package io.splashdam.streams.engine.processor;

import io.splashdam.streams.engine.operator.DeferringOperator;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.stores.BuiltInStoreBuilder;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.processor.api.FixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.processor.api.ProcessorWrapper;
import io.splashdam.streams.state.StoreBuilder;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies a topology's {@link ProcessorWrapper} to its nodes. Owned by the thread that builds the topology. */
public final class ProcessorWrapping {
    /** The prefixes of the operators that are fixed-key processors in Kafka Streams. */
    private static final Set<String> FIXED_KEY = Set.of(
            "KSTREAM-FILTER-", "KSTREAM-MAPVALUES-", "KSTREAM-FLATMAPVALUES-", "KSTREAM-PEEK-", "KTABLE-TOSTREAM-");

    private final @Nullable ProcessorWrapper wrapper;
    private final Set<String> fixedKeyNodes = new HashSet<>();
    private final Set<String> wrappedNodes = new HashSet<>();

    /**
     * The operator of a wrapped node.
     *
     * @param stores the stores that the wrapper adds to the node
     */
    public record Wrapped(OperatorFactory plain, OperatorFactory wrapper, Set<StoreBuilder<?>> stores)
            implements OperatorFactory {
        @Override
        public Operator create(OperatorContext context) {
            Operator operator = plain.create(context);
            // The results of asynchronous calls are forwarded outside of the wrapper's calls.
            return operator instanceof DeferringOperator ? operator : new WrappedOperator(context, operator, wrapper);
        }

        @Override
        public OperatorKind kind() {
            return plain.kind();
        }
    }

    /** Creates the wrapping of one topology. {@code wrapper} is null if it has none. */
    public ProcessorWrapping(@Nullable ProcessorWrapper wrapper) {
        this.wrapper = wrapper;
    }

    /** Notes the kind of a node, which is the prefix that its generated name has. */
    public void declare(String node, String prefix) {
        if (FIXED_KEY.contains(prefix)) {
            fixedKeyNodes.add(node);
        }
    }

    /** Returns the supplier that replaces one of the application. */
    public ProcessorSupplier<?, ?, ?, ?> wrap(String node, ProcessorSupplier<?, ?, ?, ?> supplier) {
        wrappedNodes.add(node);
        return wrapper == null ? supplier : wrapper.wrapProcessorSupplier(node, supplier);
    }

    /** Returns the supplier that replaces one of the application. */
    public FixedKeyProcessorSupplier<?, ?, ?> wrap(String node, FixedKeyProcessorSupplier<?, ?, ?> supplier) {
        wrappedNodes.add(node);
        return wrapper == null ? supplier : wrapper.wrapFixedKeyProcessorSupplier(node, supplier);
    }

    /** Returns the operator that replaces that of a node. Null if there is no wrapper, or it has been applied. */
    public @Nullable Wrapped wrap(ProcessorNode node) {
        if (wrapper == null
                || wrappedNodes.contains(node.name())
                || !(node.operator() instanceof OperatorFactory plain)) {
            return null;
        }
        if (fixedKeyNodes.contains(node.name())) {
            var supplier = wrapper.<Object, Object, Object>wrapFixedKeyProcessorSupplier(
                    node.name(), OperatorAsProcessor::new);
            return new Wrapped(plain, ProcessorOperator.of(supplier), BuiltInStoreBuilder.storesOf(supplier));
        }
        var supplier =
                wrapper.<Object, Object, Object, Object>wrapProcessorSupplier(node.name(), OperatorAsProcessor::new);
        return new Wrapped(plain, ProcessorOperator.of(supplier), BuiltInStoreBuilder.storesOf(supplier));
    }
}
