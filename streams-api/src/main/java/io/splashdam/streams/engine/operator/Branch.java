package io.splashdam.streams.engine.operator;

import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.topology.OperatorKind;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Forwards each record to the first branch whose predicate returns true. All other records go to the default branch, or
 * are dropped if there is none.
 */
public final class Branch implements StatelessOperator {
    private final Output output;
    private final OperatorMeter meter;
    private final List<BiPredicate<@Nullable Object, @Nullable Object>> predicates;
    private final List<String> names;
    private final @Nullable String defaultName;

    /** Holds the branches as the topology defines them. */
    public interface Branches {
        /** Returns the predicates in the order in which they are tested. */
        List<BiPredicate<@Nullable Object, @Nullable Object>> predicates();

        /** Returns the names of the child nodes, one for each predicate. */
        List<String> names();

        /** Returns the name of the default branch, or null if there is none. */
        @Nullable
        String defaultName();
    }

    private Branch(OperatorContext context, Branches branches) {
        this.output = context.output();
        this.meter = context.meter();
        this.predicates = branches.predicates();
        this.names = branches.names();
        this.defaultName = branches.defaultName();
    }

    /** Returns a factory for the operator. {@code branches} is read when a task is built. */
    public static OperatorFactory of(Branches branches) {
        OperatorFactory plain = context -> new Branch(context, branches);
        return plain.as(OperatorKind.BRANCH);
    }

    @Override
    public void process(Row in) {
        String branch = branch(in.key().get(), in.value().get());
        if (branch != null) {
            output.forward(in, output.indexOf(branch));
        } else {
            meter.count(StepReason.NO_BRANCH);
        }
    }

    private @Nullable String branch(@Nullable Object key, @Nullable Object value) {
        for (int i = 0; i < predicates.size(); i++) {
            if (predicates.get(i).test(key, value)) {
                return names.get(i);
            }
        }
        return defaultName;
    }
}
