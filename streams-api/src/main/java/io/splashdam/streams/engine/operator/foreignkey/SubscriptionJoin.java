package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.broker.console.StepReason;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.operator.ChangedKeys;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.JoinMatches;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.foreignkey.ResultMessage.Kind;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.serde.Codec;

/**
 * Responds to subscriptions with the current values of the right table.  Owned by the
 * task's thread.
 */
public final class SubscriptionJoin implements Operator {
    private final Output output;
    private final OperatorMeter meter;
    private final JoinMatches matches;
    private final TableView.Lookup table;
    private final ChangedKeys changedKeys;
    private final Codec<?> keySerde;
    private final Codec<?> foreignValueSerde;
    private final Codec<?> foreignKeySerde;
    private final boolean isForward;
    private final StepReason reasonOfMiss;
    private final ByteSink bytes = new ByteSink(256);

    private SubscriptionJoin(OperatorContext context, ForeignKeyJoin join, TableView table, boolean isForward) {
        this.isForward = isForward;
        this.reasonOfMiss = join.isLeft() ? StepReason.KEPT_NO_PARTNER : StepReason.LEFT_NO_PARTNER_ON_ARRIVAL;
        this.foreignKeySerde = join.foreignKeyCodec(context);
        this.output = context.output();
        this.meter = context.meter();
        this.matches = JoinMatches.of(context, join.store());
        this.table = ForeignKeyJoin.open(table, context);
        this.changedKeys = new ChangedKeys(context, table.stores());
        this.keySerde = join.leftKeyCodec(context);
        this.foreignValueSerde = join.foreignValueCodec(context);
    }

    /**
     * Returns a factory for the operator.
     *
     * @param table the right table
     * @param isForward true if it responds to a {@link ResultJoin}, which needs a response to every message
     */
    public static OperatorFactory of(ForeignKeyJoin join, TableView table, boolean isForward) {
        return context -> new SubscriptionJoin(context, join, table, isForward);
    }

    @Override
    public void process(Row in) {
        if (!(in.value().get() instanceof SubscriptionMessage subscription)) {
            return;
        }
        TableView.Found found = in.key().isNull() ? TableView.Found.NOTHING : table.findLatest(in.key());
        // A store that was restored from its source topic may have bytes that stand for null.
        boolean isFound = found.value().get() != null;
        // In a left join, the deletion of a row can be a subscription without a hash.
        if (!subscription.instruction().isDeletion() && subscription.hash() != null) {
            count(in.key(), isFound);
        }
        boolean isAnswered = switch (subscription.instruction()) {
            case DELETE_KEY_NO_PROPAGATE -> false;
            case DELETE_KEY_AND_PROPAGATE, PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE -> true;
            case PROPAGATE_ONLY_IF_FK_VAL_AVAILABLE -> isFound;
        };
        if (isAnswered || isForward) {
            byte[] value = isFound && !subscription.instruction().isDeletion()
                    ? found.value().toArray(foreignValueSerde, bytes)
                    : null;
            Kind kind = subscription.instruction().isDeletion()
                    ? Kind.UNSUBSCRIBED
                    : isAnswered ? Kind.PARTNER : Kind.NO_PARTNER;
            byte[] foreignKey =
                    !isForward || in.key().isNull() ? null : in.key().toArray(foreignKeySerde, bytes);
            Object response = isForward
                    ? ResultMessage.response(kind, subscription, foreignKey, value)
                    : new SubscriptionResponse(subscription.hash(), value, subscription.primaryPartition());
            output.forward(new Row(
                    Field.of(subscription.primaryKey(), keySerde),
                    Field.of(response),
                    isFound && isAnswered ? Math.max(in.timestampMs(), found.timestampMs()) : in.timestampMs(),
                    in.headers(),
                    in.origin()));
        }
    }

    private void count(Field foreignKey, boolean isFound) {
        if (isFound) {
            matches.onMatch();
        } else {
            changedKeys.expectNeverChanged(foreignKey);
            matches.onMiss(true, foreignKey);
            meter.count(reasonOfMiss);
        }
    }

    @Override
    public void flush() {
        changedKeys.forgetAnswers();
        matches.sampleTable(table::anyKey);
    }

    @Override
    public void readAhead(NextKeys keys) {
        table.readAhead(keys);
    }
}
