package io.splashdam.streams.processor.internals;

import io.splashdam.streams.processor.api.FixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.processor.api.ProcessorWrapper;
import io.splashdam.streams.processor.api.WrappedFixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.WrappedProcessorSupplier;

/** Leaves all processors as they are. This is the default of {@code processor.wrapper.class}. */
public class NoOpProcessorWrapper implements ProcessorWrapper {
    @Override
    public <KIn, VIn, KOut, VOut> WrappedProcessorSupplier<KIn, VIn, KOut, VOut> wrapProcessorSupplier(
            String processorName, ProcessorSupplier<KIn, VIn, KOut, VOut> processorSupplier) {
        return ProcessorWrapper.asWrapped(processorSupplier);
    }

    @Override
    public <KIn, VIn, VOut> WrappedFixedKeyProcessorSupplier<KIn, VIn, VOut> wrapFixedKeyProcessorSupplier(
            String processorName, FixedKeyProcessorSupplier<KIn, VIn, VOut> processorSupplier) {
        return ProcessorWrapper.asWrappedFixedKey(processorSupplier);
    }
}
