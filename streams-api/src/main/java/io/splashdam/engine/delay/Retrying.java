package io.splashdam.engine.delay;

import io.splashdam.engine.delay.Attempts.Origin;
import io.splashdam.engine.operator.DerivedRecordNumbers;
import io.splashdam.engine.operator.DerivedRecordNumbers.ParentRecord;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.OperatorFailureHandler;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.streams.errors.DeadLetter;
import io.splashdam.streams.errors.ErrorHandlerContext;
import io.splashdam.streams.errors.internals.DefaultErrorHandlerContext;
import io.splashdam.streams.processor.TaskId;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Retries a record after a backoff if the downstream operator throws an exception. Other records are processed in the
 * meantime. After the last attempt, the record goes to the dead letter node of this operator, or to the task's failure
 * handler.
 *
 * <p>Owned by the task's thread.
 */
public final class Retrying implements Operator, OperatorFailureHandler {
    /** The suffix that is appended to the operator's name to name its dead letter node. */
    public static final String NODE_SUFFIX = "-dead-letters";

    private final String name;
    private final TaskId taskId;
    private final Output output;
    private final TaskProgress taskProgress;
    private final @Nullable OperatorFailureHandler taskHandler;
    private final HeldRecords held;
    private final RetryPolicy plan;
    private final DerivedRecordNumbers parts;
    private final RecordBatch again = new RecordBatch();
    private final RecordBatch deadLetter = new RecordBatch();

    /**
     * Defines which failures are retried, how often and when.
     *
     * @param pausesMs the backoff before each retry
     * @param isRetried selects the failures that are retried
     * @param hasDeadLetters whether records that are not retried any more go to the node with {@link #NODE_SUFFIX}
     */
    public record RetryPolicy(List<Long> pausesMs, Predicate<Throwable> isRetried, boolean hasDeadLetters) {}

    private Retrying(
            OperatorContext context,
            String store,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            RetryPolicy plan) {
        this.name = context.name();
        this.taskId = TaskId.parse(context.taskId());
        this.output = context.output();
        this.taskProgress = context.progress();
        this.taskHandler = context.failureHandler();
        this.held = new HeldRecords(context, store, keySerde, valueSerde, this::tryAgain);
        this.plan = plan;
        this.parts = new DerivedRecordNumbers(taskProgress);
        output.setFailureHandler(this);
        if (plan.hasDeadLetters()) {
            output.excludeChild(name + NODE_SUFFIX);
        }
    }

    /** Returns a factory for the operator. A null serde stands for the application's default. */
    public static OperatorFactory of(
            String store, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde, RetryPolicy plan) {
        return OperatorFactory.withoutUserCode(context -> new Retrying(context, store, keySerde, valueSerde, plan));
    }

    @Override
    public void process(RecordBatch in) {
        ParentRecord before = taskProgress.parentRecord();
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            taskProgress.parentRecord(new ParentRecord(parts.next(in, row)));
            again.viewRow(in, row);
            output.forward(again);
            taskProgress.parentRecord(before);
        }
    }

    @Override
    public void handleFailure(String operator, RecordBatch in, int row, RuntimeException cause) {
        int attempt = Attempts.of(in.headers(row), name);
        if (OperatorFailureHandler.isFatal(cause)) {
            giveUp(operator, in, row, cause);
        } else if (attempt <= plan.pausesMs().size() && plan.isRetried().test(cause)) {
            long dueMs = taskProgress.wallClockMs() + plan.pausesMs().get(attempt - 1);
            held.hold(dueMs, in, row, Attempts.next(in.headers(row), name, origin(in, row), cause));
        } else if (plan.hasDeadLetters()) {
            writeDeadLetter(operator, in, row, cause);
        } else {
            giveUp(operator, in, row, cause);
        }
    }

    private @Nullable Origin origin(RecordBatch in, int row) {
        return taskProgress.currentBatch() == null || in.origin(row) < 0
                ? null
                : new Origin(
                        taskProgress.topic(),
                        taskProgress.partition(),
                        taskProgress.offset(in.origin(row)),
                        taskProgress.parentRecord().number());
    }

    private void giveUp(String operator, RecordBatch in, int row, RuntimeException cause) {
        if (taskHandler == null) {
            throw new OperatorFailure(operator, in.origin(row), cause);
        }
        taskHandler.handleFailure(operator, in, row, cause);
    }

    private void writeDeadLetter(String operator, RecordBatch in, int row, RuntimeException cause) {
        Origin origin = origin(in, row);
        ErrorHandlerContext place = new DefaultErrorHandlerContext(
                null,
                origin == null ? null : origin.topic(),
                origin == null ? -1 : origin.partition(),
                origin == null ? -1 : origin.offset(),
                new RecordHeaders(in.headers(row)),
                operator,
                taskId,
                in.timestampMs(row),
                null,
                null);
        deadLetter.viewRow(in, row);
        deadLetter.setLastHeaders(List.of(DeadLetter.headers(place, cause).toArray()));
        taskProgress.recordDropped();
        output.forwardToExcluded(deadLetter);
    }

    @Override
    public void handlePunctuationFailure(String operator, RuntimeException cause) {
        if (taskHandler == null) {
            throw new OperatorFailure(operator, OperatorFailure.NO_ORIGIN, cause);
        }
        taskHandler.handlePunctuationFailure(operator, cause);
    }

    /** Forwards each record again, with the position that the task had when the record first arrived. */
    private void tryAgain(RecordBatch due) {
        for (int row = 0; row < due.count(); row++) {
            again.viewRow(due, row);
            Origin origin = Attempts.origin(due.headers(row));
            if (origin != null) {
                again.resetOrigins();
                taskProgress.beginBatch(origin.topic(), origin.partition(), origin.offset());
                taskProgress.parentRecord(new ParentRecord(origin.part()));
                taskProgress.currentBatch(again);
            }
            try {
                output.forward(again);
            } catch (OperatorFailure e) {
                throw origin == null || origin.offset() < 0
                        ? e
                        : e.of(origin.topic(), origin.partition(), origin.offset());
            } finally {
                taskProgress.currentBatch(null);
            }
        }
    }
}
