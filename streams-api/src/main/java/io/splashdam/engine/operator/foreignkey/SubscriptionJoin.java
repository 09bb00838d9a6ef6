package io.splashdam.engine.operator.foreignkey;

import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.table.TableView;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Responds to subscriptions with the current values of the right table. Each batch requires one lookup. Owned by the
 * task's thread.
 */
public final class SubscriptionJoin implements Operator {
    private final Output output;
    private final TableView.Lookup table;
    private final Codec<?> keySerde;
    private final Codec<?> foreignValueSerde;
    private final ByteSink bytes = new ByteSink(256);
    private final RecordBatch out = new RecordBatch();

    private SubscriptionJoin(OperatorContext context, ForeignKeyJoin join, TableView table) {
        this.output = context.output();
        this.table = table.open(context);
        this.keySerde = join.leftKeyCodec(context);
        this.foreignValueSerde = join.foreignValueCodec(context);
    }

    /** Returns a factory for the operator. {@code table} is the right table. */
    public static OperatorFactory of(ForeignKeyJoin join, TableView table) {
        return context -> new SubscriptionJoin(context, join, table);
    }

    @Override
    public void process(RecordBatch in) {
        table.find(in.keys(), in.count());
        out.clear();
        out.keys().serde(keySerde);
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            if (in.values().get(row) instanceof SubscriptionMessage subscription) {
                respond(in, row, subscription);
            }
        }
        output.forward(out);
    }

    private void respond(RecordBatch in, int row, SubscriptionMessage subscription) {
        // isNull does not deserialize the value.
        boolean isFound = !table.values().isNull(row);
        switch (subscription.instruction()) {
            case DELETE_KEY_NO_PROPAGATE -> {}
            case DELETE_KEY_AND_PROPAGATE -> add(in, row, subscription, isFound, null);
            case PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE -> add(in, row, subscription, isFound, found(row, isFound));
            case PROPAGATE_ONLY_IF_FK_VAL_AVAILABLE -> {
                if (isFound) {
                    add(in, row, subscription, true, found(row, true));
                }
            }
        }
    }

    private byte @Nullable [] found(int row, boolean isFound) {
        if (!isFound) {
            return null;
        }
        bytes.clear();
        table.values().serialize(row, foreignValueSerde, bytes);
        return Arrays.copyOf(bytes.array(), bytes.size());
    }

    private void add(
            RecordBatch in,
            int row,
            SubscriptionMessage subscription,
            boolean isFound,
            byte @Nullable [] foreignValue) {
        out.keys().addBytes(subscription.primaryKey(), 0, subscription.primaryKey().length);
        out.values()
                .addObject(
                        new SubscriptionResponse(subscription.hash(), foreignValue, subscription.primaryPartition()));
        long timestampMs = in.timestampMs(row);
        out.endRow(isFound ? Math.max(timestampMs, table.timestampMs(row)) : timestampMs, in.origin(row));
        out.setLastHeaders(in.headers(row));
    }
}
