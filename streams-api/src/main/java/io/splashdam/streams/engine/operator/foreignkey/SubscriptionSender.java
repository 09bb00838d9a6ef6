package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionMessage.Instruction;
import io.splashdam.streams.engine.serde.CheckedJson;
import io.splashdam.streams.engine.serde.Codec;
import java.util.Arrays;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Converts the changes of the left table to subscriptions, which are sent to the partitions of the right table. Owned
 * by the task's thread.
 */
public final class SubscriptionSender implements Operator {
    private final Output output;
    private final Drops drops;
    private final int partition;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final Codec<Object> foreignKeySerde;
    private final BiFunction<@Nullable Object, Object, @Nullable Object> extractor;
    private final boolean isLeft;
    private final ByteSink bytes = new ByteSink(256);
    private final SubscriptionRetries retries;

    // The topology determines the types. If they do not match, the exception names this operator.
    @SuppressWarnings("unchecked")
    private SubscriptionSender(OperatorContext context, ForeignKeyJoin join) {
        this.output = context.output();
        this.drops = context.drops();
        this.partition = context.partition();
        this.keySerde = join.leftKeyCodec(context);
        this.valueSerde = join.leftValueCodec(context);
        this.foreignKeySerde = (Codec<Object>) join.foreignKeyCodec(context);
        this.extractor = join.extractor();
        this.isLeft = join.isLeft();
        this.retries = SubscriptionRetries.of(context, join);
        retries.setSender(
                (row, foreignKey) -> send(row, foreignKey, Instruction.PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE));
    }

    /** Returns a factory for the operator. */
    public static OperatorFactory of(ForeignKeyJoin join) {
        return context -> new SubscriptionSender(context, join);
    }

    @Override
    public void process(Row in) {
        if (in.key().isNull() || in.isSuperseded()) {
            drops.addIgnoredChange(in);
            return;
        }
        Object key = in.key().get();
        Object before = in.oldObject();
        Object now = in.value().get();
        Object foreignBefore = before == null ? null : extractor.apply(key, before);
        Object foreignNow = now == null ? null : extractor.apply(key, now);
        if (isLeft) {
            left(in, before != null || now != null, foreignBefore, foreignNow);
        } else {
            inner(in, now != null, foreignBefore, foreignNow);
        }
    }

    private void left(Row in, boolean isThere, @Nullable Object foreignBefore, @Nullable Object foreignNow) {
        if (!isThere) {
            return;
        }
        retries.end(in);
        if (foreignBefore != null && !isSame(foreignBefore, foreignNow)) {
            send(in, foreignBefore, Instruction.DELETE_KEY_NO_PROPAGATE);
        }
        send(in, foreignNow, Instruction.PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE);
    }

    private void inner(Row in, boolean isThere, @Nullable Object foreignBefore, @Nullable Object foreignNow) {
        boolean wasRetried = retries.end(in);
        if (isThere && foreignNow == null) {
            drops.add(Cause.NULL_FOREIGN_KEY, in);
        }
        if (foreignNow == null) {
            if (foreignBefore != null) {
                send(in, foreignBefore, Instruction.DELETE_KEY_AND_PROPAGATE);
            }
        } else if (foreignBefore != null && !isSame(foreignBefore, foreignNow)) {
            send(in, foreignBefore, Instruction.DELETE_KEY_NO_PROPAGATE);
            send(in, foreignNow, Instruction.PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE);
        } else if (wasRetried) {
            send(in, foreignNow, Instruction.PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE);
        } else {
            send(in, foreignNow, Instruction.PROPAGATE_ONLY_IF_FK_VAL_AVAILABLE);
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

    private void send(Row in, @Nullable Object foreignKey, Instruction instruction) {
        byte[] primaryKey = in.key().toArray(keySerde, bytes);
        ValueHash hash = hash(in.value(), valueSerde, bytes);
        if (hash != null) {
            retries.onSent(primaryKey, hash);
        }
        output.forward(in.with(
                Field.of(foreignKey), Field.of(new SubscriptionMessage(hash, instruction, primaryKey, partition))));
    }

    static @Nullable ValueHash hash(Field value, Codec<?> serde, ByteSink buffer) {
        if (value.get() == null) {
            return null;
        }
        // The bytes are never read, so they need not preserve the object.
        Field bytes = value.serialized(serde instanceof CheckedJson<?> checked ? checked.json() : serde, buffer);
        return ValueHash.of(bytes.bytes(), bytes.at(), bytes.length());
    }
}
