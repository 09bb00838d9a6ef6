package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.broker.console.StepReason;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.JoinMatches;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;

/**
 * Sends each change of the right table to the partitions of all left rows that refer to the changed row. Owned by the
 * task's thread.
 */
public final class ForeignTableJoin implements Operator {
    private final Output output;
    private final OperatorMeter meter;
    private final JoinMatches matches;
    private final Drops drops;
    private final SubscriptionStore subscriptions;
    private final Codec<?> keySerde;
    private final Codec<?> foreignValueSerde;
    private final Codec<?> foreignKeySerde;
    private final boolean isForward;
    private final ByteSink bytes = new ByteSink(256);

    private ForeignTableJoin(OperatorContext context, ForeignKeyJoin join, boolean isForward) {
        this.isForward = isForward;
        this.foreignKeySerde = join.foreignKeyCodec(context);
        this.output = context.output();
        this.meter = context.meter();
        this.matches = JoinMatches.of(context, join.store());
        this.drops = context.drops();
        this.subscriptions = new SubscriptionStore(context, join);
        this.keySerde = join.leftKeyCodec(context);
        this.foreignValueSerde = join.foreignValueCodec(context);
    }

    /** Returns a factory for the operator. {@code isForward} is true if it responds to a {@link ResultJoin}. */
    public static OperatorFactory of(ForeignKeyJoin join, boolean isForward) {
        return context -> new ForeignTableJoin(context, join, isForward);
    }

    @Override
    public void process(Row in) {
        if (in.key().isNull() || in.isSuperseded()) {
            drops.addIgnoredChange(in);
            return;
        }
        CarriedValue value = in.value().isNull() ? null : CarriedValue.of(in.value(), foreignValueSerde, bytes);
        byte[] foreignKey = in.key().toArray(foreignKeySerde, bytes);
        boolean hasSubscriber = false;
        for (SubscriptionMessage subscription : subscriptions.of(in.key())) {
            hasSubscriber = true;
            Object response = isForward
                    ? ResultMessage.response(ResultMessage.Kind.PARTNER, subscription, foreignKey, value)
                    : SubscriptionResponse.to(subscription, value);
            output.forward(in.with(Field.of(subscription.primaryKey(), keySerde), Field.of(response)));
        }
        if (value != null && hasSubscriber) {
            matches.onMatch(in.key());
        } else if (value != null) {
            meter.count(StepReason.RIGHT_NO_PARTNER_ON_ARRIVAL);
        }
    }
}
