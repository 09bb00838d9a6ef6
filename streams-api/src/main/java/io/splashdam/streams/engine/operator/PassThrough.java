package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.topology.OperatorKind;

/** Forwards records unchanged. Used where streams are merged and where a table is converted to a stream. */
public final class PassThrough implements StatelessOperator {
    private final Output output;

    private PassThrough(Output output) {
        this.output = output;
    }

    /** Returns a factory for the operator. */
    public static OperatorFactory factory() {
        return OperatorFactory.withoutUserCode(context -> new PassThrough(context.output()))
                .as(OperatorKind.PASS);
    }

    @Override
    public void process(Row in) {
        output.forward(in);
    }

    @Override
    public void readAhead(NextKeys keys) {
        output.readAhead(keys);
    }
}
