package io.splashdam.engine.operator;

/** Drops records without a key, because they cannot be grouped. Does not deserialize any record. */
public final class DropNullKeys implements StatelessOperator {
    private final Output output;
    private final TaskProgress taskProgress;
    private final RecordBatch out = new RecordBatch();

    private DropNullKeys(OperatorContext context) {
        this.output = context.output();
        this.taskProgress = context.progress();
    }

    /** Returns a factory for the operator. */
    public static OperatorFactory factory() {
        return OperatorFactory.withoutUserCode(DropNullKeys::new);
    }

    @Override
    public void process(RecordBatch in) {
        if (!in.keys().hasNull()) {
            output.forward(in);
            return;
        }
        out.clear();
        out.keys().borrow(in.keys());
        out.values().borrow(in.values());
        for (int row = 0; row < in.count(); row++) {
            if (!in.keys().isNull(row)) {
                out.keys().addRow(in.keys(), row);
                out.values().addRow(in.values(), row);
                out.endRowLike(in, row);
            } else {
                taskProgress.recordDropped();
            }
        }
        output.forward(out);
    }
}
