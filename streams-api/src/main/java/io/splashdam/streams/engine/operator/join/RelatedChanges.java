package io.splashdam.streams.engine.operator.join;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Row;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Joins two tables that are derived from a common one, if a later operator needs the replaced results
 * (docs/internals/order.md#the-planner).
 *
 * <p>One change of the common table reaches both sides. Alone, each side would compute the replaced result with the new
 * value of the other side. So the first side waits for the second, or until the common table has forwarded its change
 * to all operators. Owned by the task's thread.
 */
public final class RelatedChanges {
    /** The changes that the common tables are forwarding, the outermost first. */
    private final Deque<Cause> causes = new ArrayDeque<>();

    private static final class Cause {
        final Field key;

        @Nullable
        Waiting waiting;

        Cause(Field key) {
            this.key = key;
        }
    }

    private record Waiting(OperatorContext context, TableTableJoin side, Row change) {
        void joinAlone() {
            try {
                context.output().callOperator(() -> side.process(change));
            } catch (OperatorFailure e) {
                throw e;
            } catch (Exception e) {
                OperatorFailureHandler.handle(context.failureHandler(), context.name(), change, e);
            }
        }
    }

    /** @param common the stores of the common tables */
    public RelatedChanges(OperatorContext context, List<String> common) {
        common.forEach(store -> context.outputsOfWriters(store).forEach(output -> output.enclose(this::forward)));
    }

    /** Returns the operator that replaces one side of the join. */
    public Operator addSide(OperatorContext context, TableTableJoin side) {
        return in -> {
            Cause cause = in.key().isNull() || in.isSuperseded() ? null : causeOf(in.key());
            Waiting first = cause == null ? null : cause.waiting;
            if (cause == null) {
                side.process(in);
            } else if (first == null || first.side.equals(side)) {
                Row change = first == null ? in : in.withChange(in.value(), first.change.oldValue());
                cause.waiting = new Waiting(context, side, change.copy());
            } else {
                cause.waiting = null;
                side.joinChanges(in, first.change);
            }
        };
    }

    private void forward(Row change, Runnable toChildren) {
        Cause cause = new Cause(change.key());
        causes.addLast(cause);
        try {
            toChildren.run();
        } finally {
            causes.removeLast();
        }
        if (cause.waiting != null) {
            cause.waiting.joinAlone();
        }
    }

    /** A change can also release the rows of other keys, for example from {@code suppress}. */
    private @Nullable Cause causeOf(Field key) {
        return causes.stream()
                .filter(cause -> Objects.deepEquals(cause.key.get(), key.get()))
                .findFirst()
                .orElse(null);
    }
}
