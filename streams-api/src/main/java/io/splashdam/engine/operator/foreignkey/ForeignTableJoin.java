package io.splashdam.engine.operator.foreignkey;

import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Sends each change of the right table to the partitions of all left rows that refer to the changed row. Owned by the
 * task's thread.
 */
public final class ForeignTableJoin implements Operator {
    private final Output output;
    private final TaskProgress taskProgress;
    private final SubscriptionStore subscriptions;
    private final Codec<?> keySerde;
    private final Codec<?> foreignValueSerde;
    private final ByteSink bytes = new ByteSink(256);
    private final RecordBatch out = new RecordBatch();

    private ForeignTableJoin(OperatorContext context, ForeignKeyJoin join) {
        this.output = context.output();
        this.taskProgress = context.progress();
        this.subscriptions = new SubscriptionStore(context, join);
        this.keySerde = join.leftKeyCodec(context);
        this.foreignValueSerde = join.foreignValueCodec(context);
        clear();
    }

    /** Returns a factory for the operator. */
    public static OperatorFactory of(ForeignKeyJoin join) {
        return context -> new ForeignTableJoin(context, join);
    }

    private void clear() {
        out.clear();
        out.keys().serde(keySerde);
    }

    @Override
    public void process(RecordBatch in) {
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            if (in.keys().isNull(row) || in.isSuperseded(row)) {
                taskProgress.recordDropped();
                continue;
            }
            byte[] value = value(in, row);
            for (SubscriptionMessage subscription : subscriptions.of(in.keys(), row)) {
                out.keys().addBytes(subscription.primaryKey(), 0, subscription.primaryKey().length);
                out.values()
                        .addObject(
                                new SubscriptionResponse(subscription.hash(), value, subscription.primaryPartition()));
                out.endRowLike(in, row);
                if (out.isFull()) {
                    output.forward(out);
                    clear();
                }
            }
        }
        output.forward(out);
        clear();
    }

    private byte @Nullable [] value(RecordBatch in, int row) {
        if (in.values().get(row) == null) {
            return null;
        }
        bytes.clear();
        in.values().serialize(row, foreignValueSerde, bytes);
        return Arrays.copyOf(bytes.array(), bytes.size());
    }
}
