package io.splashdam.engine.operator.foreignkey;

import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.operator.table.TableView;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import org.jspecify.annotations.Nullable;

/**
 * Joins a row of the left table with the response of the right table. Drops the response if the left row has changed
 * since its subscription was sent. Owned by the task's thread.
 */
public final class ResponseJoin implements Operator {
    private final Output output;
    private final TaskProgress taskProgress;
    private final TableView.Lookup table;
    private final Codec<?> valueSerde;
    private final Codec<?> foreignValueSerde;
    private final ForeignKeyJoin join;
    private final ByteSink bytes = new ByteSink(256);
    private final RecordBatch out = new RecordBatch();

    private ResponseJoin(OperatorContext context, ForeignKeyJoin join, TableView table) {
        this.output = context.output();
        this.taskProgress = context.progress();
        this.table = table.open(context);
        this.valueSerde = join.leftValueCodec(context);
        this.foreignValueSerde = join.foreignValueCodec(context);
        this.join = join;
    }

    /** Returns a factory for the operator. {@code table} is the left table. */
    public static OperatorFactory of(ForeignKeyJoin join, TableView table) {
        return context -> new ResponseJoin(context, join, table);
    }

    @Override
    public void process(RecordBatch in) {
        table.find(in.keys(), in.count());
        out.clear();
        out.keys().borrow(in.keys());
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            if (!(in.values().get(row) instanceof SubscriptionResponse response)) {
                throw new IllegalStateException("Expected a response, but found none");
            }
            ValueHash now = SubscriptionSender.hash(table.values(), row, valueSerde, bytes);
            if (now == null ? response.hash() != null : !now.equals(response.hash())) {
                taskProgress.recordDropped();
                continue;
            }
            out.keys().addRow(in.keys(), row);
            out.values().addObject(joined(in.keys().get(row), table.values().get(row), response.foreignValue()));
            out.endRowLike(in, row);
        }
        output.forward(out);
    }

    private @Nullable Object joined(@Nullable Object key, @Nullable Object left, byte @Nullable [] foreignValue) {
        if (foreignValue == null) {
            return join.isLeft() && left != null ? join.joiner().apply(key, left, null) : null;
        }
        return join.joiner().apply(key, left, foreignValueSerde.deserialize(foreignValue, 0, foreignValue.length));
    }
}
