package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.operator.DeferringOperator;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorFailure;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Controls the operators of a {@link Task} that hold records during asynchronous calls.
 *
 * <p>Owned by the thread that runs the task.
 */
public final class DeferringOperators {
    private final Map<String, DeferringOperator> deferring = new LinkedHashMap<>();
    private final TaskMeter meter;
    private final TaskOrder order;

    /** @param operators all operators of the task, by the names of their nodes */
    DeferringOperators(Map<String, Operator> operators, TaskMeter meter, TaskOrder order) {
        this.meter = meter;
        this.order = order;
        operators.forEach((name, operator) -> {
            if (operator instanceof DeferringOperator holding) {
                deferring.put(name, holding);
            }
        });
    }

    /** Returns true if the task has operators that may hold records during asynchronous calls. */
    public boolean isPresent() {
        return !deferring.isEmpty() || order.sequencer().hasBarriers();
    }

    /**
     * Forwards the held records whose asynchronous calls have completed.
     *
     * @return true if records were forwarded
     * @throws OperatorFailure if the user's code throws an exception, or an asynchronous call has failed
     */
    public boolean forwardReady() {
        boolean hasForwarded = false;
        for (Map.Entry<String, DeferringOperator> each : deferring.entrySet()) {
            hasForwarded |= meter.of(each.getKey()).call(each.getValue()::forwardReady);
        }
        return order.sequencer().release() || hasForwarded;
    }

    /** Returns true if no operator holds records. */
    public boolean isIdle() {
        return order.sequencer().isEmpty()
                && (deferring.isEmpty() || deferring.values().stream().allMatch(DeferringOperator::isIdle));
    }

    /** Returns true if the task should receive no more records for now. */
    public boolean isSaturated() {
        for (DeferringOperator operator : deferring.values()) {
            if (operator.isFull()) {
                return true;
            }
        }
        return order.sequencer().isFull();
    }

    /**
     * Returns the time at which {@link #forwardReady} must be called even if the thread has not been woken up, in
     * terms of {@link io.splashdam.streams.engine.operator.TaskThread#nowMs}. {@code Long.MAX_VALUE} means never.
     */
    public long nextDueMs() {
        return deferring.values().stream()
                .mapToLong(DeferringOperator::nextDueMs)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
