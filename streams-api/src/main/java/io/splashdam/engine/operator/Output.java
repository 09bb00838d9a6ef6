package io.splashdam.engine.operator;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Forwards batches to all downstream operators, one after the other. If their branches join again further downstream,
 * the batch is forwarded row by row instead.
 *
 * <p>Owned by the task's thread.
 */
public final class Output {
    /** Stands for all children in the place of an index. */
    public static final int ALL_CHILDREN = Integer.MIN_VALUE;

    private final List<String> names = new ArrayList<>();
    private final List<Operator> operators = new ArrayList<>();
    private final boolean isRowByRow;
    private @Nullable OperatorFailureHandler failureHandler;
    private final List<Boolean> isGuarded = new ArrayList<>();
    private @Nullable String excludedName;
    private int excludedChild = -1;
    private final RecordBatch single = new RecordBatch();
    private final RecordBatch alone = new RecordBatch();

    private @Nullable Interceptor interceptor;

    /** Receives the batches of an output instead of its children, and passes them on with {@link #deliver}. */
    @FunctionalInterface
    public interface Interceptor {
        /** Receives a batch for one child, or for {@link Output#ALL_CHILDREN}. */
        void intercept(RecordBatch batch, int child);
    }

    /** Creates an output that forwards whole batches. */
    public Output() {
        this(false);
    }

    /**
     * Creates an output without an exception handler.
     *
     * @param isRowByRow true if each row goes to all operators before the next row
     */
    public Output(boolean isRowByRow) {
        this(isRowByRow, null);
    }

    /**
     * Creates an output without children.
     *
     * @param failureHandler handles the exceptions of operators; null if such an exception stops the application
     */
    public Output(boolean isRowByRow, @Nullable OperatorFailureHandler failureHandler) {
        this.isRowByRow = isRowByRow;
        this.failureHandler = failureHandler;
    }

    /** Adds a child that gets whole batches. */
    public void add(String name, Operator operator) {
        add(name, operator, false);
    }

    /**
     * Adds a child.
     *
     * @param isGuardedThere true if the operator gets one row at a time when there is a {@link OperatorFailureHandler},
     *     which then handles its exceptions
     */
    public void add(String name, Operator operator, boolean isGuardedThere) {
        if (name.equals(excludedName)) {
            excludedChild = names.size();
        }
        names.add(name);
        operators.add(operator);
        isGuarded.add(isGuardedThere);
    }

    /**
     * Excludes a child from {@link #forward(RecordBatch)}. It gets only the batches of {@link #forwardToExcluded}. Must
     * be called before the child is added.
     */
    public void excludeChild(String child) {
        excludedName = child;
    }

    /** Forwards a batch to the child that was excluded with {@link #excludeChild}, and to no other. */
    public void forwardToExcluded(RecordBatch batch) {
        forward(batch, excludedChild);
    }

    /** Replaces the handler for the exceptions of downstream operators. */
    public void setFailureHandler(OperatorFailureHandler other) {
        failureHandler = other;
    }

    /**
     * Returns the handler for the exceptions of downstream operators. Null if such an exception stops the application.
     */
    public @Nullable OperatorFailureHandler failureHandler() {
        return failureHandler;
    }

    /**
     * Returns true if each row must reach all downstream operators before the next row, so that the order of the rows
     * is kept.
     */
    public boolean isRowByRow() {
        return isRowByRow;
    }

    /** Returns the index of a child for {@link #forward(RecordBatch, int)}, or -1 if there is no such child. */
    public int indexOf(String child) {
        return names.indexOf(child);
    }

    /** Returns the names of the children in the order in which they were added. */
    public List<String> children() {
        return List.copyOf(names);
    }

    /**
     * Forwards a batch to all children.
     *
     * @throws OperatorFailure if an operator, or the user's code in it, throws an exception
     */
    public void forward(RecordBatch batch) {
        forward(batch, ALL_CHILDREN);
    }

    /** Sets the receiver of everything that is forwarded from now on. */
    public void setInterceptor(Interceptor receiver) {
        interceptor = receiver;
    }

    /** Forwards a batch like {@link #forward(RecordBatch, int)}, but not to the interceptor. */
    public void deliver(RecordBatch batch, int child) {
        if (child != ALL_CHILDREN) {
            forwardToChild(batch, child);
        } else if (isRowByRow && batch.count() > 1) {
            for (int row = 0; row < batch.count(); row++) {
                single.viewRow(batch, row);
                forwardWhole(single);
            }
        } else {
            forwardWhole(batch);
        }
    }

    private void forwardWhole(RecordBatch batch) {
        for (int i = 0; i < operators.size(); i++) {
            if (i != excludedChild) {
                forwardToChild(batch, i);
            }
        }
    }

    /**
     * Forwards a batch to one child.
     *
     * @param child the index of the child, as returned by {@link #indexOf}
     * @throws OperatorFailure if the child throws an exception
     */
    public void forward(RecordBatch batch, int child) {
        if (interceptor == null) {
            deliver(batch, child);
        } else {
            interceptor.intercept(batch, child);
        }
    }

    private void forwardToChild(RecordBatch batch, int child) {
        if (batch.count() == 0) {
            return;
        }
        if (failureHandler != null && isGuarded.get(child)) {
            forwardGuarded(failureHandler, batch, child);
            return;
        }
        batch.currentRow(0);
        try {
            operators.get(child).process(batch);
        } catch (OperatorFailure e) {
            throw e;
        } catch (RuntimeException e) {
            throw new OperatorFailure(names.get(child), batch.origin(batch.currentRow()), e);
        }
    }

    private void forwardGuarded(OperatorFailureHandler decides, RecordBatch batch, int child) {
        for (int row = 0; row < batch.count(); row++) {
            RecordBatch one = batch;
            if (batch.count() > 1) {
                alone.viewRow(batch, row);
                one = alone;
            }
            one.currentRow(0);
            try {
                operators.get(child).process(one);
            } catch (OperatorFailure e) {
                throw e;
            } catch (RuntimeException e) {
                operators.get(child).afterFailure();
                decides.handleFailure(names.get(child), one, 0, e);
            }
        }
    }
}
