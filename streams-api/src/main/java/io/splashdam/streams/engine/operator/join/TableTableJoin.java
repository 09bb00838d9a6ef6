package io.splashdam.streams.engine.operator.join;

import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.operator.ChangedKeys;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.JoinMatches;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.topology.Profile;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Implements one side of a table-table join. Each change of this side is joined with the current value of the other
 * side.
 *
 * <p>Owned by the task's thread.
 */
public final class TableTableJoin implements Operator {
    private final Output output;
    private final OperatorMeter meter;
    private final JoinMatches matches;
    private final Drops drops;
    private final TableView.Lookup other;
    private final ChangedKeys changedKeys;
    private final Join join;
    private final boolean isLeft;
    private final boolean isOldValueSent;

    /** True if a row of the other side can be gone before its deletion has been joined. Each side would then leave the deletion to the other. */
    private final boolean isOtherAhead;

    /**
     * Specifies the keys of the joined table: those that exist in both tables, in the left table, or in either table.
     */
    public enum Kind {
        INNER,
        LEFT,
        OUTER
    }

    /** Joins a left and a right value. The result is null if the joined table does not contain the key. */
    public record Join(Kind kind, StreamStreamJoin.Joiner joiner) {
        @Nullable
        Object of(@Nullable Object key, @Nullable Object left, @Nullable Object right) {
            boolean isThere = switch (kind) {
                case INNER -> left != null && right != null;
                case LEFT -> left != null;
                case OUTER -> left != null || right != null;
            };
            return isThere ? joiner.apply(key, left, right) : null;
        }
    }

    /**
     * Creates one side of a join.
     *
     * @param name identifies the join, and is the same for both sides
     * @param isLeft true for the table on which the join was called
     * @param areRelated true if one change reaches both sides, as with a table and its filter
     */
    public TableTableJoin(
            OperatorContext context,
            String name,
            TableView other,
            Join join,
            boolean isLeft,
            boolean isOldValueSent,
            boolean areRelated) {
        this.output = context.output();
        this.meter = context.meter();
        this.matches = JoinMatches.of(context, name);
        this.drops = context.drops();
        this.other = other.open(context);
        this.changedKeys = new ChangedKeys(context, other.stores());
        this.join = join;
        this.isLeft = isLeft;
        this.isOldValueSent = isOldValueSent;
        boolean mayBeCached = context.isCaching() && !context.commitsEachRecord() && !context.areResultsObserved();
        this.isOtherAhead = (mayBeCached || areRelated) && (!Profile.isKafkaStreams() || context.isOrderOfTime());
    }

    @Override
    public void process(Row in) {
        other.advance(in.timestampMs());
        if (in.key().isNull() || in.isSuperseded()) {
            drops.addIgnoredChange(in);
            return;
        }
        if (other.hasExpired(in.key())) {
            joinExpired(in);
            return;
        }
        TableView.Found found = other.findLatest(in.key());
        Object key = in.key().get();
        Object otherValue = found.value().get();
        Object value = in.value().get();
        Object oldValue = in.oldObject();
        if (value != null) {
            count(in.key(), otherValue != null);
        }
        boolean isAbsent = otherValue == null && (!isKept() || (value == null && oldValue == null));
        if (isAbsent && !(value == null && isOtherAhead)) {
            return;
        }
        Field joined = Field.of(joined(key, value, otherValue));
        Field old = isOldValueSent ? Field.of(joined(key, oldValue, otherValue)) : null;
        long timestampMs = otherValue == null ? in.timestampMs() : Math.max(in.timestampMs(), found.timestampMs());
        output.forward(in.withChange(joined, old).withTimestamp(timestampMs));
    }

    private void count(Field key, boolean hasPartner) {
        if (hasPartner) {
            matches.onMatch(key);
            return;
        }
        changedKeys.expectNeverChanged(key);
        matches.onMiss(isLeft, key);
        meter.count(isKept() ? StepReason.KEPT_NO_PARTNER : JoinMatches.onArrival(isLeft));
    }

    /** Joins a change of this side with a simultaneous change of the other side. Both must have old values. */
    void joinChanges(Row in, Row ofOther) {
        if (!in.value().isNull() && !ofOther.value().isNull()) {
            matches.onMatch(in.key());
        }
        Object key = in.key().get();
        Field joined = Field.of(joined(key, in.value().get(), ofOther.value().get()));
        Field old = Field.of(joined(key, in.oldObject(), ofOther.oldObject()));
        output.forward(in.withChange(joined, old).withTimestamp(Math.max(in.timestampMs(), ofOther.timestampMs())));
    }

    /** Handles a change whose partner is no longer known. Only a deletion can have a result that does not depend on it. */
    private void joinExpired(Row in) {
        boolean isRequired = join.kind() == Kind.INNER || (join.kind() == Kind.LEFT && isLeft);
        if (in.value().isNull() && isRequired && !isOldValueSent) {
            output.forward(in.withChange(Field.NULL, null));
        } else {
            drops.addExpiredWindow(in);
        }
    }

    @Override
    public void flush() {
        changedKeys.forgetAnswers();
        if (isLeft) {
            matches.sampleTable(other::anyKey);
        }
    }

    @Override
    public void readAhead(NextKeys keys) {
        other.readAhead(keys);
    }

    /** Returns true if keys of this side are in the joined table even if the other side does not have them. */
    private boolean isKept() {
        return join.kind() == Kind.OUTER || (join.kind() == Kind.LEFT && isLeft);
    }

    private @Nullable Object joined(@Nullable Object key, @Nullable Object value, @Nullable Object otherValue) {
        return isLeft ? join.of(key, value, otherValue) : join.of(key, otherValue, value);
    }

    /** Returns a view of a joined table that is not kept in a store. Each lookup reads both tables. */
    public static TableView view(TableView left, TableView right, Join join) {
        return new TableView() {
            @Override
            public List<String> stores() {
                Set<String> both = new LinkedHashSet<>(left.stores());
                both.addAll(right.stores());
                return List.copyOf(both);
            }

            @Override
            public Lookup open(OperatorContext context) {
                return new JoinedLookup(left.open(context), right.open(context), join);
            }
        };
    }

    private record JoinedLookup(TableView.Lookup left, TableView.Lookup right, Join join) implements TableView.Lookup {
        @Override
        public TableView.Found find(Field key, TableView.Version version, long timestampMs) {
            TableView.Found one = left.find(key, version.withoutHistory(), timestampMs);
            Object leftValue = one.value().get();
            if (leftValue == null && join.kind() != Kind.OUTER) {
                return TableView.Found.NOTHING;
            }
            TableView.Found other = right.find(key, version.withoutHistory(), timestampMs);
            Object rightValue = other.value().get();
            return new TableView.Found(
                    Field.of(join.of(key.get(), leftValue, rightValue)),
                    Math.max(
                            leftValue == null ? Long.MIN_VALUE : one.timestampMs(),
                            rightValue == null ? Long.MIN_VALUE : other.timestampMs()));
        }

        @Override
        public boolean hasExpired(Field key) {
            return left.hasExpired(key) || right.hasExpired(key);
        }

        @Override
        public void advance(long timestampMs) {
            left.advance(timestampMs);
            right.advance(timestampMs);
        }

        @Override
        public Field anyKey() {
            return left.anyKey();
        }

        @Override
        public void readAhead(NextKeys keys) {
            left.readAhead(keys);
            right.readAhead(keys);
        }
    }
}
