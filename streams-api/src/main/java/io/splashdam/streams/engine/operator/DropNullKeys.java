package io.splashdam.streams.engine.operator;

/** Drops records without a key, because they cannot be grouped. Does not deserialize any record. */
public final class DropNullKeys implements StatelessOperator {
    private final Output output;
    private final Drops drops;

    private DropNullKeys(OperatorContext context) {
        this.output = context.output();
        this.drops = context.drops();
    }

    /** Returns a factory for the operator. */
    public static OperatorFactory factory() {
        return OperatorFactory.withoutUserCode(DropNullKeys::new);
    }

    @Override
    public void process(Row in) {
        if (in.key().isNull()) {
            drops.addIncomplete(in);
        } else {
            output.forward(in);
        }
    }

    @Override
    public void readAhead(NextKeys keys) {
        output.readAhead(keys);
    }
}
