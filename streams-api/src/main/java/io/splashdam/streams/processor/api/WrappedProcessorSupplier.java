package io.splashdam.streams.processor.api;

/** Marks a supplier that a {@link ProcessorWrapper} has returned (KIP-1112). */
@FunctionalInterface
public interface WrappedProcessorSupplier<KIn, VIn, KOut, VOut> extends ProcessorSupplier<KIn, VIn, KOut, VOut> {}
