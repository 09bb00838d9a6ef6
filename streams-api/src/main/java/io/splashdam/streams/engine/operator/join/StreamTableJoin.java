package io.splashdam.streams.engine.operator.join;

import io.splashdam.broker.console.StepReason;
import io.splashdam.state.StoreShape;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.operator.ChangedKeys;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.JoinMatches;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.table.JoinTimes;
import io.splashdam.streams.engine.operator.table.NewKeys;
import io.splashdam.streams.engine.operator.table.TableHistory;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.topology.OperatorKind;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Joins each record with the table's value for its key at its timestamp. Records
 * without a value are dropped. Records without a key are dropped as well, except in a left join.
 *
 * <p>Owned by the task's thread.
 */
public final class StreamTableJoin implements Operator {
    private final Output output;
    private final OperatorMeter meter;
    private final JoinMatches matches;
    private final Drops drops;
    private final TableView.Lookup table;
    private final @Nullable BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> keyOf;
    private final EarlyRecords early;
    private final ChangedKeys changedKeys;

    /** False if other tasks have some rows of the table. */
    private final boolean hasAllRows;

    /** Empty if the table has no versions, or if late records are joined with null as in Kafka Streams. */
    private final List<TableHistory> histories;

    /** One for each store of the table. Empty unless the events and rows that are out of order are reported. */
    private final List<JoinTimes> times;

    private final boolean isVersioned;
    private final boolean isLeft;
    private final Joiner joiner;

    /** Joins a record with the value that the table has for {@code tableKey}. */
    @FunctionalInterface
    public interface Joiner {
        @Nullable
        Object apply(@Nullable Object key, @Nullable Object tableKey, @Nullable Object value, @Nullable Object other);
    }

    private StreamTableJoin(
            OperatorContext context,
            TableView table,
            @Nullable BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> keyOf,
            boolean isLeft,
            Joiner joiner) {
        this.output = context.output();
        this.meter = context.meter();
        this.matches = JoinMatches.of(context, context.name());
        this.drops = context.drops();
        this.table = table.open(context);
        // A global table is filled before the first record.
        List<RawStore> stores =
                keyOf == null ? table.stores().stream().map(context::store).toList() : List.of();
        this.early = new EarlyRecords(stores, drops);
        this.histories = keyOf == null ? TableHistory.of(context, table) : List.of();
        List<String> timed = keyOf == null && context.reportsOlderRecords() ? List.copyOf(table.stores()) : List.of();
        this.times =
                timed.stream().map(store -> JoinTimes.ofJoin(context, store)).toList();
        this.isVersioned =
                stores.stream().anyMatch(store -> store.spec().shape().kind() == StoreShape.Kind.VERSIONED);
        this.changedKeys = new ChangedKeys(context, table.readStores());
        this.hasAllRows = keyOf != null || context.getsAllKeys();
        if (!hasAllRows && changedKeys.mayChangeOwnKeys()) {
            table.stores().forEach(store -> NewKeys.of(context, store).addListener(changedKeys::expectRowIsReachable));
        }
        this.keyOf = keyOf;
        this.isLeft = isLeft;
        this.joiner = joiner;
    }

    /** Returns a factory for a join by the keys of the records. */
    public static OperatorFactory of(TableView table, boolean isLeft, StreamStreamJoin.Joiner joiner) {
        return context -> new StreamTableJoin(
                context, table, null, isLeft, (key, sameKey, value, other) -> joiner.apply(key, value, other));
    }

    /**
     * Returns a factory for a join by the keys that {@code keyOf} returns for the records. As in Kafka
     * Streams, it is called once to check each record, even one without a value, and again for the lookup.
     */
    public static OperatorFactory ofMappedKeys(
            TableView table,
            BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> keyOf,
            boolean isLeft,
            Joiner joiner) {
        OperatorFactory plain = context -> new StreamTableJoin(context, table, keyOf, isLeft, joiner);
        return plain.as(OperatorKind.FLAT_MAP_VALUES);
    }

    @Override
    public void process(Row in) {
        table.advance(in.timestampMs());
        if ((lookupKey(in).isNull() && !isLeft) || in.value().isNull()) {
            drops.addIncomplete(in);
            return;
        }
        Field key = lookupKey(in);
        if (!key.isNull() && table.hasExpired(key)) {
            drops.addExpiredWindow(in);
            return;
        }
        TableView.Found row =
                key.isNull() ? TableView.Found.NOTHING : table.find(key, TableView.Version.AS_OF, in.timestampMs());
        Object other = row.value().get();
        String otherForm = other == null ? changedKeys.otherForm(key) : null;
        if (otherForm != null) {
            row = findOtherForm(in, key, otherForm, row);
            other = row.value().get();
        }
        if (!times.isEmpty() && !key.isNull()) {
            if (!isVersioned) {
                reportIfOlder(in, row);
            }
            for (int i = 0; i < times.size(); i++) {
                times.get(i).onEvent(key, in.timestampMs(), other != null);
            }
        }
        if (other == null && !key.isNull() && isBeforeHistory(in.timestampMs())) {
            drops.addBeforeHistory(in);
        } else if (other != null) {
            matches.onMatch();
            output.forward(joined(in, key, other));
        } else {
            onMiss(in, key);
        }
    }

    /** Returns the row of the other form of a key, or else {@code missing}. */
    private TableView.Found findOtherForm(Row in, Field key, String otherForm, TableView.Found missing) {
        TableView.Found row = table.find(Field.of(otherForm), TableView.Version.AS_OF, in.timestampMs());
        if (row.value().get() != null && changedKeys.isSameText(key, otherForm)) {
            return row;
        }
        if (!hasAllRows) {
            changedKeys.expectUnchanged(key);
        }
        return missing;
    }

    private void onMiss(Row in, Field key) {
        matches.onMiss(true, key);
        if (isLeft) {
            Row joined = joined(in, key, null);
            meter.count(StepReason.KEPT_NO_PARTNER);
            output.forward(joined);
        } else {
            meter.count(StepReason.NO_PARTNER, in);
            early.onMiss(in);
        }
    }

    private Row joined(Row in, Field key, @Nullable Object other) {
        return in.withValue(joiner.apply(in.key().get(), key.get(), in.value().get(), other));
    }

    private void reportIfOlder(Row in, TableView.Found row) {
        long changedMs = row.timestampMs();
        for (int i = 0; i < times.size() && row.timestampMs() == TaskProgress.NONE; i++) {
            changedMs = Math.max(changedMs, times.get(i).lastDeletionMs());
        }
        if (changedMs > in.timestampMs()) {
            drops.addBehindTable(in, changedMs);
        }
    }

    /** Returns true if the table no longer knows whether it had a row at a time. */
    private boolean isBeforeHistory(long timeMs) {
        return !histories.isEmpty() && histories.stream().anyMatch(history -> timeMs < history.startMs());
    }

    @Override
    public void flush() {
        early.report();
        changedKeys.forgetAnswers();
        matches.sampleTable(table::anyKey);
    }

    private Field lookupKey(Row in) {
        return keyOf == null
                ? in.key()
                : Field.of(keyOf.apply(in.key().get(), in.value().get()));
    }

    @Override
    public void readAhead(NextKeys keys) {
        if (keyOf == null) {
            table.readAhead(keys);
        }
        output.readAhead(keys);
    }
}
