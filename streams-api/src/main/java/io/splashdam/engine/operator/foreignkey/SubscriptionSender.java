package io.splashdam.engine.operator.foreignkey;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.operator.foreignkey.SubscriptionMessage.Instruction;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import java.util.Arrays;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Converts the changes of the left table to subscriptions, which are sent to the partitions of the right table. Owned
 * by the task's thread.
 */
public final class SubscriptionSender implements Operator {
    private final Output output;
    private final TaskProgress taskProgress;
    private final int partition;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final Codec<Object> foreignKeySerde;
    private final BiFunction<@Nullable Object, Object, @Nullable Object> extractor;
    private final boolean isLeft;
    private final ByteSink bytes = new ByteSink(256);
    private final RecordBatch out = new RecordBatch();

    // The topology determines the types. If they do not match, the exception names this operator.
    @SuppressWarnings("unchecked")
    private SubscriptionSender(OperatorContext context, ForeignKeyJoin join) {
        this.output = context.output();
        this.taskProgress = context.progress();
        this.partition = context.partition();
        this.keySerde = join.leftKeyCodec(context);
        this.valueSerde = join.leftValueCodec(context);
        this.foreignKeySerde = (Codec<Object>) join.foreignKeyCodec(context);
        this.extractor = join.extractor();
        this.isLeft = join.isLeft();
    }

    /** Returns a factory for the operator. */
    public static OperatorFactory of(ForeignKeyJoin join) {
        return context -> new SubscriptionSender(context, join);
    }

    @Override
    public void process(RecordBatch in) {
        out.clear();
        Column olds = in.oldValues();
        for (int row = 0; row < in.count(); row++) {
            if (in.keys().isNull(row) || in.isSuperseded(row)) {
                taskProgress.recordDropped();
                continue;
            }
            in.currentRow(row);
            Object key = in.keys().get(row);
            Object before = olds == null ? null : olds.get(row);
            Object now = in.values().get(row);
            Object foreignBefore = before == null ? null : extractor.apply(key, before);
            Object foreignNow = now == null ? null : extractor.apply(key, now);
            if (isLeft) {
                left(in, row, before != null || now != null, foreignBefore, foreignNow);
            } else {
                inner(in, row, now != null, foreignBefore, foreignNow);
            }
        }
        output.forward(out);
    }

    private void left(
            RecordBatch in, int row, boolean isThere, @Nullable Object foreignBefore, @Nullable Object foreignNow) {
        if (!isThere) {
            return;
        }
        if (foreignBefore != null && !isSame(foreignBefore, foreignNow)) {
            send(in, row, foreignBefore, Instruction.DELETE_KEY_NO_PROPAGATE);
        }
        send(in, row, foreignNow, Instruction.PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE);
    }

    private void inner(
            RecordBatch in, int row, boolean isThere, @Nullable Object foreignBefore, @Nullable Object foreignNow) {
        if (isThere && foreignNow == null) {
            taskProgress.recordDropped();
        }
        if (foreignNow == null) {
            if (foreignBefore != null) {
                send(in, row, foreignBefore, Instruction.DELETE_KEY_AND_PROPAGATE);
            }
        } else if (foreignBefore != null && !isSame(foreignBefore, foreignNow)) {
            send(in, row, foreignBefore, Instruction.DELETE_KEY_NO_PROPAGATE);
            send(in, row, foreignNow, Instruction.PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE);
        } else {
            send(in, row, foreignNow, Instruction.PROPAGATE_ONLY_IF_FK_VAL_AVAILABLE);
        }
    }

    private boolean isSame(Object before, @Nullable Object now) {
        return now != null && Arrays.equals(foreignKey(before), foreignKey(now));
    }

    private byte[] foreignKey(Object key) {
        bytes.clear();
        foreignKeySerde.serialize(key, bytes);
        return Arrays.copyOf(bytes.array(), bytes.size());
    }

    private void send(RecordBatch in, int row, @Nullable Object foreignKey, Instruction instruction) {
        bytes.clear();
        in.keys().serialize(row, keySerde, bytes);
        byte[] primaryKey = Arrays.copyOf(bytes.array(), bytes.size());
        out.keys().addObject(foreignKey);
        out.values()
                .addObject(new SubscriptionMessage(
                        hash(in.values(), row, valueSerde, bytes), instruction, primaryKey, partition));
        out.endRowLike(in, row);
    }

    static @Nullable ValueHash hash(Column values, int row, Codec<?> serde, ByteSink bytes) {
        if (values.get(row) == null) {
            return null;
        }
        bytes.clear();
        values.serialize(row, serde, bytes);
        return ValueHash.of(bytes.array(), 0, bytes.size());
    }
}
