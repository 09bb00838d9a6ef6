package io.splashdam.streams.engine.operator;

/**
 * Wraps an operator that shares its store with another one. Only the other operator forwards the store's changes at a
 * commit. Owned by the task's thread.
 */
public final class WithoutFlush implements Operator {
    private final Operator operator;

    private WithoutFlush(Operator operator) {
        this.operator = operator;
    }

    /** Returns a factory that wraps the operators of {@code factory}. */
    public static OperatorFactory of(OperatorFactory factory) {
        return new OperatorFactory() {
            @Override
            public Operator create(OperatorContext context) {
                return new WithoutFlush(factory.create(context));
            }

            @Override
            public boolean runsUserCode() {
                return factory.runsUserCode();
            }

            @Override
            public boolean ignoresValues() {
                return factory.ignoresValues();
            }
        };
    }

    @Override
    public void process(Row in) {
        operator.process(in);
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        return operator.onWatermark(watermarkMs);
    }

    @Override
    public boolean catchUp(long timeMs) {
        return operator.catchUp(timeMs);
    }

    @Override
    public void countWaiting(WaitingCount count) {
        operator.countWaiting(count);
    }

    @Override
    public long nextClosingMs() {
        return operator.nextClosingMs();
    }

    @Override
    public boolean endInput() {
        return operator.endInput();
    }

    @Override
    public void readAhead(NextKeys keys) {
        operator.readAhead(keys);
    }

    @Override
    public void close() {
        operator.close();
    }
}
