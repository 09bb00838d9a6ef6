package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionMessage.Instruction;

/** Stores and deletes subscriptions on the right side of the join, and forwards them. Owned by the task's thread. */
public final class SubscriptionReceiver implements Operator {
    private final Output output;
    private final Drops drops;
    private final SubscriptionStore subscriptions;

    private SubscriptionReceiver(OperatorContext context, ForeignKeyJoin join) {
        this.output = context.output();
        this.drops = context.drops();
        this.subscriptions = new SubscriptionStore(context, join);
    }

    /** Returns a factory for the operator. */
    public static OperatorFactory of(ForeignKeyJoin join) {
        return context -> new SubscriptionReceiver(context, join);
    }

    @Override
    public void process(Row in) {
        if (!(in.value().get() instanceof SubscriptionMessage subscription)) {
            throw new IllegalStateException("Expected a subscription, but found none");
        }
        boolean hasKey = !in.key().isNull();
        if (!hasKey
                && subscription.instruction() != Instruction.PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE
                && subscription.instruction() != Instruction.DELETE_KEY_NO_PROPAGATE) {
            drops.addIncomplete(in);
            return;
        }
        if (hasKey && subscription.instruction().isDeletion()) {
            subscriptions.delete(in.key(), subscription);
        } else if (hasKey) {
            subscriptions.put(in.key(), subscription, in.timestampMs());
        }
        output.forward(in);
    }

    @Override
    public void readAhead(NextKeys keys) {
        output.readAhead(keys);
    }
}
