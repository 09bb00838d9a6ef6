package io.splashdam.streams.engine.delay;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.engine.delay.Attempts.Position;
import io.splashdam.streams.engine.metrics.CallMeter;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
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
    private final Drops drops;
    private final @Nullable OperatorFailureHandler taskHandler;
    private final HeldRecords held;
    private final RetryPolicy plan;
    private final CallMeter meter;
    private long retries;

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
        this.drops = context.drops();
        this.taskHandler = context.failureHandler();
        this.held = new HeldRecords(context, store, keySerde, valueSerde, this::tryAgain);
        this.plan = plan;
        this.meter = context.callMeter();
        addRetries(held.count());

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
    public void process(Row in) {
        output.forward(in);
    }

    @Override
    public void handleFailure(String operator, Row in, Exception cause) {
        int attempt = Attempts.of(in.headers(), name);
        if (OperatorFailureHandler.isFatal(cause)) {
            giveUp(operator, in, cause);
        } else if (attempt <= plan.pausesMs().size() && plan.isRetried().test(cause)) {
            long dueMs = taskProgress.wallClockMs() + plan.pausesMs().get(attempt - 1);
            held.hold(dueMs, in.withHeaders(Attempts.next(in.headers(), name, Position.of(in), cause)));
            addRetries(1);
        } else if (plan.hasDeadLetters()) {
            writeDeadLetter(operator, in, cause);
        } else {
            giveUp(operator, in, cause);
        }
    }

    private void addRetries(long count) {
        retries += count;
        meter.setRetries(retries);
    }

    private void giveUp(String operator, Row in, Exception cause) {
        OperatorFailureHandler.handle(taskHandler, operator, in, cause);
    }

    private void writeDeadLetter(String operator, Row in, Exception cause) {
        Position origin = Position.of(in);
        ErrorHandlerContext place = new DefaultErrorHandlerContext(
                null,
                origin == null ? null : origin.topic(),
                origin == null ? -1 : origin.partition(),
                origin == null ? -1 : origin.offset(),
                new RecordHeaders(in.headers()),
                operator,
                taskId,
                in.timestampMs(),
                null,
                null);
        drops.add(Cause.DEAD_LETTER, in);
        output.forwardToExcluded(
                in.withHeaders(List.of(DeadLetter.headers(place, cause).toArray())));
    }

    @Override
    public void handlePunctuationFailure(String operator, Exception cause) {
        if (taskHandler == null) {
            throw new OperatorFailure(operator, null, cause);
        }
        taskHandler.handlePunctuationFailure(operator, cause);
    }

    /** Forwards a record again, with the position that it had when it first arrived. */
    private void tryAgain(Row due) {
        addRetries(-1);
        Position first = Attempts.origin(due.headers());
        Origin held = due.origin();
        output.forward(
                first == null
                        ? due
                        : due.withOrigin(Origin.at(new TopicPartition(first.topic(), first.partition()), first.offset())
                                .withRecord(due.key(), due.value())
                                .withId(held == null ? null : held.id())));
    }
}
