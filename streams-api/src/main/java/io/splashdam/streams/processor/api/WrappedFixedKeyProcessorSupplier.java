package io.splashdam.streams.processor.api;

/** Marks a supplier that a {@link ProcessorWrapper} has returned (KIP-1112). */
@FunctionalInterface
public interface WrappedFixedKeyProcessorSupplier<KIn, VIn, VOut> extends FixedKeyProcessorSupplier<KIn, VIn, VOut> {}
