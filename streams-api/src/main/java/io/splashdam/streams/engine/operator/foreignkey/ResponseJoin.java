package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.serde.Codec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Joins a row of the left table with the response of the right table. Drops the response if the left row has changed
 * since its subscription was sent. Owned by the task's thread.
 *
 * <p>Kafka Streams relies on a newer response, which may never come. In an inner join, most subscriptions get no response
 * without a match. And a new version of the application may serialize an unchanged row differently, for example with an
 * added field, so that every response looks outdated. In both cases, this class subscribes the current row again.
 */
public final class ResponseJoin implements Operator {
    private final Output output;
    private final Drops drops;
    private final TableView.Lookup table;
    private final Codec<?> valueSerde;
    private final Codec<?> foreignValueSerde;
    private final ForeignKeyJoin join;
    private final SubscriptionRetries retries;
    private final ByteSink bytes = new ByteSink(256);

    ResponseJoin(OperatorContext context, ForeignKeyJoin join, TableView table) {
        this.output = context.output();
        this.drops = context.drops();
        this.table = ForeignKeyJoin.open(table, context);
        this.valueSerde = join.leftValueCodec(context);
        this.foreignValueSerde = join.foreignValueCodec(context);
        this.join = join;
        this.retries = SubscriptionRetries.of(context, join);
    }

    @Override
    public void process(Row in) {
        if (!(in.value().get() instanceof SubscriptionResponse response)) {
            throw new IllegalStateException("Expected a response, but found none");
        }
        TableView.Found found = table.findLatest(in.key());
        Field left = found.value();
        ValueHash hash = SubscriptionSender.hash(left, valueSerde, bytes);
        if (Objects.equals(hash, response.hash())) {
            retries.end(in);
            output.forward(in.withValue(joined(in.key().get(), left.get(), response.foreignValue())));
        } else {
            drops.addToMetric();
            retries.onOutdatedResponse(in);
            if (!join.isLeft() && response.foreignValue() == null) {
                retryOrDelete(in, found);
            } else if (hash != null && !retries.wasSent(in, hash)) {
                retry(in, found);
            }
        }
    }

    private void retryOrDelete(Row in, TableView.Found left) {
        if (!retry(in, left)) {
            output.forward(in.withValue(null));
        }
    }

    /** Returns false if the current row has no subscription. */
    private boolean retry(Row in, TableView.Found left) {
        Object value = left.value().get();
        Object foreignKey =
                value == null ? null : join.extractor().apply(in.key().get(), value);
        boolean hasSubscription = foreignKey != null || (value != null && join.isLeft());
        if (hasSubscription) {
            long timestampMs = Math.max(in.timestampMs(), left.timestampMs());
            retries.retry(in.with(in.key(), left.value()).withTimestamp(timestampMs), foreignKey);
        }
        return hasSubscription;
    }

    @Override
    public void readAhead(NextKeys keys) {
        table.readAhead(keys);
    }

    private @Nullable Object joined(@Nullable Object key, @Nullable Object left, byte @Nullable [] foreignValue) {
        if (foreignValue == null) {
            return join.isLeft() && left != null ? join.joiner().apply(key, left, null) : null;
        }
        return join.joiner().apply(key, left, foreignValueSerde.deserialize(foreignValue, 0, foreignValue.length));
    }
}
