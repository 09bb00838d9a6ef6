package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.metrics.Probe;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a record to the children of a node, depth first and in the order in which they were added.
 *
 * <p>Owned by the task's thread.
 */
public final class Output {
    /** Stands for all children in the place of an index. */
    public static final int ALL_CHILDREN = Integer.MIN_VALUE;

    private final OperatorMeter meter;
    private Child[] children = {};
    private @Nullable OperatorFailureHandler failureHandler;
    private @Nullable String excludedName;
    private int excludedChild = -1;
    private @Nullable Interceptor interceptor;

    /** The only child, if it gets each record at once and unchanged. */
    private @Nullable Child direct;

    /** @param isGuarded true if the {@link #failureHandler} handles the operator's exceptions */
    private record Child(
            String name,
            Operator operator,
            OperatorMeter meter,
            boolean isGuarded,
            @Nullable Edge edge) {}

    /** Checks, changes or delays the records for one child. Only asynchronous calls and some joins need such edges. */
    @FunctionalInterface
    public interface Edge {
        /** Returns the row that the child receives now, or null if the edge passes it to {@link #process} later. */
        @Nullable
        Row pass(Row row);
    }

    /** Receives the records of an output instead of its children, and passes them on with {@link #deliver}. */
    public interface Interceptor {
        /** Receives a record for one child, or for {@link Output#ALL_CHILDREN}. */
        void intercept(Row row, int child);

        /** Implements {@link Output#callOperator}. */
        void callOperator(Runnable call);
    }

    /**
     * Creates an output without children.
     *
     * @param meter the meter of the node that forwards the records
     * @param failureHandler handles the exceptions of operators; null if such an exception stops the application
     */
    public Output(OperatorMeter meter, @Nullable OperatorFailureHandler failureHandler) {
        this.meter = meter;
        this.failureHandler = failureHandler;
    }

    /**
     * Adds a child.
     *
     * @param isGuarded true if the operator runs the user's code, whose exceptions go to the failure handler
     * @param edge null if the child receives each record at once and unchanged
     */
    public void add(String name, Operator operator, OperatorMeter childMeter, boolean isGuarded, @Nullable Edge edge) {
        if (name.equals(excludedName)) {
            excludedChild = children.length;
        }
        children = Arrays.copyOf(children, children.length + 1);
        children[children.length - 1] = new Child(name, operator, childMeter, isGuarded, edge);
        findDirect();
    }

    private void findDirect() {
        boolean isDirect = children.length == 1 && children[0].edge == null && excludedChild < 0 && interceptor == null;
        direct = isDirect ? children[0] : null;
    }

    /**
     * Excludes a child from {@link #forward(Row)}. It gets only the records of {@link #forwardToExcluded}. Must be
     * called before the child is added.
     */
    public void excludeChild(String child) {
        excludedName = child;
    }

    /** Disconnects all other children, except the excluded one, until the returned action is run. */
    public Runnable keepOnly(List<String> kept) {
        Child[] all = children;
        int excluded = excludedChild;
        children = Stream.of(all)
                .filter(child -> kept.contains(child.name) || child.name.equals(excludedName))
                .toArray(Child[]::new);
        excludedChild = excludedName == null ? excluded : indexOf(excludedName);
        findDirect();
        return () -> {
            children = all;
            excludedChild = excluded;
            findDirect();
        };
    }

    /** Replaces the handler for the exceptions of the children. */
    public void setFailureHandler(OperatorFailureHandler other) {
        failureHandler = other;
    }

    /** Returns the handler for the exceptions of the children. Null if such an exception stops the application. */
    public @Nullable OperatorFailureHandler failureHandler() {
        return failureHandler;
    }

    /** Sets the receiver of everything that is forwarded from now on. */
    public void setInterceptor(Interceptor receiver) {
        interceptor = receiver;
        findDirect();
    }

    /** Lets a function run before and after the children process a record. The function must run the action once. */
    public void enclose(BiConsumer<Row, Runnable> around) {
        Interceptor inner = interceptor;
        interceptor = new Interceptor() {
            @Override
            public void intercept(Row row, int child) {
                around.accept(row, inner == null ? () -> deliver(row, child) : () -> inner.intercept(row, child));
            }

            @Override
            public void callOperator(Runnable call) {
                if (inner == null) {
                    call.run();
                } else {
                    inner.callOperator(call);
                }
            }
        };
        findDirect();
    }

    /** Runs code of this output's operator that may forward records, but is not called by a method of {@link Operator}. */
    public void callOperator(Runnable call) {
        if (interceptor == null) {
            call.run();
        } else {
            interceptor.callOperator(call);
        }
    }

    /** Returns the index of a child for {@link #forward(Row, int)}, or -1 if there is no such child. */
    public int indexOf(String child) {
        for (int i = 0; i < children.length; i++) {
            if (children[i].name.equals(child)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the names of the children in the order in which they were added. */
    public List<String> children() {
        return Stream.of(children).map(Child::name).toList();
    }

    /** Passes {@link Operator#readAhead} to all children. */
    public void readAhead(NextKeys keys) {
        for (Child child : children) {
            int caller = child.meter.enter();
            try {
                child.operator.readAhead(keys);
            } finally {
                child.meter.exit(caller);
            }
        }
    }

    /**
     * Forwards a record to all children.
     *
     * @throws OperatorFailure if an operator, or the user's code in it, throws an exception
     */
    public void forward(Row row) {
        Child only = direct;
        if (only != null && meter.probe() == null) {
            meter.onForwarded();
            process(row, only, null);
        } else {
            forward(row, ALL_CHILDREN);
        }
    }

    /** Forwards a record to the child that was excluded with {@link #excludeChild}, and to no other. */
    public void forwardToExcluded(Row row) {
        forward(row, excludedChild);
    }

    /** Forwards a record to the child with an index that {@link #indexOf} has returned. */
    public void forward(Row row, int child) {
        if (interceptor == null) {
            deliver(row, child);
        } else {
            interceptor.intercept(row, child);
        }
    }

    /** Forwards a record like {@link #forward(Row, int)}, but not to the interceptor. */
    public void deliver(Row row, int child) {
        Probe probe = meter.probe();
        if (child != excludedChild) {
            meter.onForwarded();
            if (probe != null) {
                probe.onForward(meter.name(), row);
            }
        }
        if (child != ALL_CHILDREN) {
            deliver(row, children[child], probe);
            return;
        }
        for (int i = 0; i < children.length; i++) {
            if (i != excludedChild) {
                deliver(row, children[i], probe);
            }
        }
    }

    private void deliver(Row row, Child child, @Nullable Probe probe) {
        Row passed = child.edge == null ? row : child.edge.pass(row);
        if (passed != null) {
            process(passed, child, probe);
        }
    }

    /** Passes a record to a child after it has waited on its {@link Edge}. */
    public void process(Row row, String child) {
        process(row, children[indexOf(child)], meter.probe());
    }

    private void process(Row row, Child child, @Nullable Probe probe) {
        int caller = child.meter.enterWithRecord();
        if (probe != null) {
            probe.onEnter(child.name, row);
        }
        try {
            child.operator.process(row);
        } catch (OperatorFailure e) {
            throw e;
        } catch (Exception e) {
            // Functions in Kotlin and Scala may throw checked exceptions.
            if (probe != null) {
                probe.onFailure(child.name, e);
            }

            OperatorFailureHandler.handle(child.isGuarded ? failureHandler : null, child.name, row, e);
        } finally {
            if (probe != null) {
                probe.onExit(child.name);
            }
            child.meter.exit(caller);
        }
    }
}
