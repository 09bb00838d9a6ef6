package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.foreignkey.ResultMessage.Kind;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Keeps a copy of the left table, and joins it with the responses of the right table. Owned by the task's thread. */
public final class ResultJoin implements Operator {
    private final Output output;
    private final ForeignKeyJoin join;
    private final RawStore rows;
    private final RawStore statuses;
    private final Codec<?> keySerde;
    private final StoreValues values;
    private final Codec<?> foreignValueSerde;
    private final ByteSink bytes = new ByteSink(256);

    public ResultJoin(OperatorContext context, ForeignKeyJoin join, String rowStore, String statusStore) {
        this.output = context.output();
        this.join = join;
        this.rows = context.store(rowStore);
        this.statuses = context.store(statusStore);
        this.keySerde = join.leftKeyCodec(context);
        this.values = new StoreValues(rows, join.leftValueCodec(context));
        this.foreignValueSerde = join.foreignValueCodec(context);
    }

    @Override
    public void process(Row in) {
        ResultMessage message =
                (ResultMessage) Objects.requireNonNull(in.value().get());
        byte[] key = in.key().toArray(keySerde, bytes);
        int slot = statuses.slot(key, 0, key.length);
        statuses.load();
        byte[] before = statuses.copyOfValue(slot);
        RowStatus status = new RowStatus(before);
        RowStatus.Partner partner;
        if (message.kind() == Kind.ROW) {
            putRow(key, message.value(), in.timestampMs());
            partner = status.onRow(message, in.timestampMs());
        } else {
            partner = status.onResponse(message, in.timestampMs());
        }
        byte[] after = status.toBytes(bytes);
        if (after == null) {
            statuses.delete(slot);
        } else if (!Arrays.equals(before, after)) {
            statuses.put(slot, after, 0, after.length);
        }
        if (partner != null) {
            output.forward(in.withValue(joined(in, key, partner.value())).withTimestamp(partner.timestampMs()));
        }
    }

    private void putRow(byte[] key, @Nullable CarriedValue value, long timestampMs) {
        if (value == null) {
            rows.delete(key);
        } else {
            value.putInto(values, rows.slot(key, 0, key.length), timestampMs);
        }
    }

    private @Nullable Object joined(Row in, byte[] key, @Nullable CarriedValue right) {
        int slot = rows.slot(key, 0, key.length);
        rows.load();
        Object left = right != null || join.isLeft() ? values.get(slot) : null;
        return left == null
                ? null
                : join.joiner().apply(in.key().get(), left, right == null ? null : right.read(foreignValueSerde));
    }

    @Override
    public void readAhead(NextKeys keys) {
        keys.load(statuses, keySerde);
        keys.load(rows, keySerde);
    }
}
