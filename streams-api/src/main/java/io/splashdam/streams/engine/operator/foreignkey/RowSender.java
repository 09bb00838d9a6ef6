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
        boolean hasRow = !(join.isLeft() ? in.value() : now).isNull();
        if (!hasRow && !in.value().isNull()) {
            context.drops().add(Cause.NULL_FOREIGN_KEY, in);
        }
        if (hasRow || (join.isLeft() ? in.oldObject() != null : !before.isNull())) {
            send(in, hasRow ? in.value().toArray(valueSerde, bytes) : null, before, now);
        }
    }

    private Field foreignKey(Row in, @Nullable Object value) {
        return Field.of(value == null ? null : join.extractor().apply(in.key().get(), value));
    }

    private void send(Row in, byte @Nullable [] value, Field before, Field now) {
        byte[] key = in.key().toArray(keySerde, bytes);
        boolean unsubscribes = !before.isNull()
                && (now.isNull()
                        || !Arrays.equals(before.toArray(foreignKeySerde, bytes), now.toArray(foreignKeySerde, bytes)));
        Kind kind = (value == null ? before : now).isNull() ? Kind.ROW_WITHOUT_PARTNER : Kind.ROW;
        var row = new ResultMessage(kind, new ValueHash(run, ++changes), new byte[0], value, context.partition());
        BiConsumer<Field, Instruction> subscribe = (foreignKey, instruction) -> output.forward(in.with(
                foreignKey, Field.of(new SubscriptionMessage(row.version(), instruction, key, row.partition()))));
        output.forwardToExcluded(in.with(Field.of(key, keySerde), Field.of(row)));
        if (unsubscribes) {
            subscribe.accept(
                    before, join.isLeft() ? Instruction.DELETE_KEY_NO_PROPAGATE : Instruction.DELETE_KEY_AND_PROPAGATE);
        }
        if (!now.isNull()) {
            subscribe.accept(
                    now,
                    join.isLeft() || unsubscribes
                            ? Instruction.PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE
                            : Instruction.PROPAGATE_ONLY_IF_FK_VAL_AVAILABLE);
        }
    }
}
