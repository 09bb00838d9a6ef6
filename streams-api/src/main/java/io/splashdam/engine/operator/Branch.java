package io.splashdam.engine.operator;

import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Forwards each record to the first branch whose predicate returns true. All other records go to the default branch, or
 * are dropped if there is none.
 */
public final class Branch implements StatelessOperator {
    private final Output output;
    private final List<BiPredicate<@Nullable Object, @Nullable Object>> predicates;
    private final int[] children;
    private final int defaultChild;
    private final RecordBatch[] pending;

    private Branch(
            Output output,
            List<BiPredicate<@Nullable Object, @Nullable Object>> predicates,
            List<String> names,
            @Nullable String defaultName) {
        this.output = output;
        this.predicates = predicates;
        this.children = names.stream().mapToInt(output::indexOf).toArray();
        this.defaultChild = defaultName == null ? -1 : output.indexOf(defaultName);
        this.pending = new RecordBatch[output.children().size()];
        for (int i = 0; i < pending.length; i++) {
            pending[i] = new RecordBatch();
        }
    }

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

    /** Returns a factory for the operator. {@code branches} is read with the first batch. */
    public static OperatorFactory of(Branches branches) {
        return context -> new LazyBranch(context.output(), branches);
    }

    /**
     * Creates the {@link Branch} with the first batch, because the children are added after this operator has been
     * created.
     */
    private static final class LazyBranch implements StatelessOperator {
        private final Output output;
        private final Branches branches;
        private @Nullable Branch branch;

        LazyBranch(Output output, Branches branches) {
            this.output = output;
            this.branches = branches;
        }

        @Override
        public void process(RecordBatch in) {
            Branch ready = branch;
            if (ready == null) {
                ready = new Branch(output, branches.predicates(), branches.names(), branches.defaultName());
                branch = ready;
            }
            ready.process(in);
        }
    }

    @Override
    public void process(RecordBatch in) {
        int last = -1;
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            int child = child(in.keys().get(row), in.values().get(row));
            if (child >= 0) {
                if (output.isRowByRow() && last >= 0 && last != child) {
                    // The branches join again downstream, so the order of the rows must be kept.
                    flush(last);
                }
                add(in, row, pending[child]);
                last = child;
            }
        }
        for (int child = 0; child < pending.length; child++) {
            flush(child);
        }
    }

    private int child(@Nullable Object key, @Nullable Object value) {
        for (int i = 0; i < children.length; i++) {
            if (predicates.get(i).test(key, value)) {
                return children[i];
            }
        }
        return defaultChild;
    }

    private static void add(RecordBatch in, int row, RecordBatch into) {
        if (into.count() == 0) {
            into.clear();
            into.keys().borrow(in.keys());
            into.values().borrow(in.values());
        }
        into.keys().addRow(in.keys(), row);
        into.values().addRow(in.values(), row);
        into.endRowLike(in, row);
    }

    private void flush(int child) {
        if (pending[child].count() > 0) {
            output.forward(pending[child], child);
            pending[child].clear();
        }
    }
}
