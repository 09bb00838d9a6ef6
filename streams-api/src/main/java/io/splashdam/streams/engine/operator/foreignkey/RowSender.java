package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.foreignkey.ResultMessage.Kind;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionMessage.Instruction;
import io.splashdam.streams.engine.serde.Codec;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends each change of the left table to the {@link ResultJoin}, and its subscription to the right table. Owned by the
 * task's thread.
 */
public final class RowSender implements Operator {
    private final OperatorContext context;
    private final ForeignKeyJoin join;
    private final Output output;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final Codec<?> foreignKeySerde;
    private final ByteSink bytes = new ByteSink(256);
    /** Makes the versions of this run differ from those of all others. No result depends on its value. */
    private final long run = UUID.randomUUID().getLeastSignificantBits();

    private long changes;

    /** @param rowSink the child that gets the rows; the other child gets the subscriptions */
    public RowSender(OperatorContext context, ForeignKeyJoin join, String rowSink) {
        this.context = context;
        this.join = join;
        this.output = context.output();
        this.keySerde = join.leftKeyCodec(context);
        this.valueSerde = join.leftValueCodec(context);
        this.foreignKeySerde = join.foreignKeyCodec(context);
        output.excludeChild(rowSink);
    }

    @Override
    public void process(Row in) {
        if (in.key().isNull() || in.isSuperseded()) {
            context.drops().addIgnoredChange(in);
            return;
        }
        Field before = foreignKey(in, in.oldObject());
        Field now = foreignKey(in, in.value().get());
        if (now == null && !in.value().isNull()) {
            context.drops().add(Cause.NULL_FOREIGN_KEY, in);
        }
        if (before != null || now != null) {
            send(in, before, now);
        }
    }

    /** Returns null if the row has no subscription. A left join subscribes to {@link Field#NULL} too. */
    private @Nullable Field foreignKey(Row in, @Nullable Object value) {
        Object key = value == null ? null : join.extractor().apply(in.key().get(), value);
        return key != null || (value != null && join.isLeft()) ? Field.of(key) : null;
    }

    private void send(Row in, @Nullable Field before, @Nullable Field now) {
        byte[] key = in.key().toArray(keySerde, bytes);
        CarriedValue value = now == null ? null : CarriedValue.of(in.value(), valueSerde, bytes);
        boolean isMoved = before != null && now != null && !Arrays.equals(bytesOf(before), bytesOf(now));
        var row = new ResultMessage(Kind.ROW, new ValueHash(run, ++changes), null, value, context.partition());
        BiConsumer<Field, Instruction> subscribe = (foreignKey, instruction) -> output.forward(in.with(
                foreignKey, Field.of(new SubscriptionMessage(row.version(), instruction, key, row.partition()))));
        output.forwardToExcluded(in.with(Field.of(key, keySerde), Field.of(row)));
        if (before != null && (now == null || isMoved)) {
            subscribe.accept(
                    before, join.isLeft() ? Instruction.DELETE_KEY_NO_PROPAGATE : Instruction.DELETE_KEY_AND_PROPAGATE);
        }
        if (now != null) {
            subscribe.accept(
                    now,
                    join.isLeft() || isMoved
                            ? Instruction.PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE
                            : Instruction.PROPAGATE_ONLY_IF_FK_VAL_AVAILABLE);
        }
    }

    private byte @Nullable [] bytesOf(Field foreignKey) {
        return foreignKey.isNull() ? null : foreignKey.toArray(foreignKeySerde, bytes);
    }
}
