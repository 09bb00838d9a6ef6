package io.splashdam.streams.processor.api;

import org.jspecify.annotations.Nullable;

/** A {@link Processor} that keeps its context. */
public abstract class ContextualProcessor<KIn, VIn, KOut, VOut> implements Processor<KIn, VIn, KOut, VOut> {
    private @Nullable ProcessorContext<KOut, VOut> context;

    /** Creates a processor. */
    protected ContextualProcessor() {}

    @Override
    public void init(ProcessorContext<KOut, VOut> context) {
        this.context = context;
    }

    /**
     * Returns the context.
     *
     * @throws IllegalStateException if {@link #init} has not been called
     */
    protected final ProcessorContext<KOut, VOut> context() {
        if (context == null) {
            throw new IllegalStateException("Expected init to have been called; call super.init(context) in yours");
        }
        return context;
    }
}
