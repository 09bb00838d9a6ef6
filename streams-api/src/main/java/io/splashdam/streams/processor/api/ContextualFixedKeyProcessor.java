package io.splashdam.streams.processor.api;

import org.jspecify.annotations.Nullable;

/** A {@link FixedKeyProcessor} that keeps its context. */
public abstract class ContextualFixedKeyProcessor<KIn, VIn, VOut> implements FixedKeyProcessor<KIn, VIn, VOut> {
    private @Nullable FixedKeyProcessorContext<KIn, VOut> context;

    /** Creates a processor. */
    protected ContextualFixedKeyProcessor() {}

    @Override
    public void init(FixedKeyProcessorContext<KIn, VOut> context) {
        this.context = context;
    }

    /**
     * Returns the context.
     *
     * @throws IllegalStateException if {@link #init} has not been called
     */
    protected final FixedKeyProcessorContext<KIn, VOut> context() {
        if (context == null) {
            throw new IllegalStateException("Expected init to have been called; call super.init(context) in yours");
        }
        return context;
    }
}
