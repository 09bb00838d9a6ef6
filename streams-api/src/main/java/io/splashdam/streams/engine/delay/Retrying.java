package io.splashdam.streams.engine.delay;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.engine.delay.Attempts.Position;
import io.splashdam.streams.engine.metrics.CallMeter;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.ReplayTarget;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.SerdeOutage;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.UnreadableRecord;
import io.splashdam.streams.errors.DeadLetter;
import io.splashdam.streams.errors.ErrorHandlerContext;
import io.splashdam.streams.errors.internals.DefaultErrorHandlerContext;
import io.splashdam.streams.processor.TaskId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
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
public final class Retrying implements Operator, OperatorFailureHandler, ReplayTarget {
    /** The suffix that is appended to the operator's name to name its dead letter node. */
    public static final String NODE_SUFFIX = "-dead-letters";

    private final String name;
    private final String label;
    private final TaskId taskId;
    private final Output output;
    private final TaskProgress taskProgress;
    private final Drops drops;
    private final @Nullable OperatorFailureHandler taskHandler;
    private final HeldRecords held;
    private final RetryPolicy plan;
    private final CallMeter meter;
    private final RawStore store;
    private final String step;
    private final String key;
    private final boolean takesReplays;
    private final LetterCodec letterKeys;
    private final LetterCodec letterValues;
    private long retries;

    /**
     * Defines which failures are retried, how often and when.
     *
     * @param pausesMs the backoff before each retry
     * @param isRetried selects the failures that are retried
     * @param deadLetterTopic the topic of the node with {@link #NODE_SUFFIX}, which gets the records that are not retried any more; or null
     */
    public record RetryPolicy(
            List<Long> pausesMs,
            Predicate<Throwable> isRetried,
            @Nullable String deadLetterTopic) {}

    private Retrying(
            OperatorContext context,
            String store,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            RetryPolicy plan) {
        this.name = context.name();
        this.label = context.label(name);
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
        this.store = context.store(store);
        this.step = context.applicationId() + "-" + taskProgress.storedName(store);
        // The letters of an earlier topology can still be replayed.
        this.takesReplays = plan.deadLetterTopic() != null || this.store.get(HeldRecords.OWNER_KEY) != null;
        this.key = taskId.partition() + "/" + (takesReplays ? context.changelogId(store) : "");
        String letters = Objects.requireNonNullElse(plan.deadLetterTopic(), "");
        this.letterKeys = LetterCodec.of("key", context.keySerde(keySerde), letters);
        this.letterValues = LetterCodec.of("value", context.valueSerde(valueSerde), letters);
        if (plan.deadLetterTopic() != null) {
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
        // An earlier application can have an operator with the same name.
        output.forward(Attempts.of(in.headers(), name) == 1 ? in : in.withHeaders(Attempts.without(in.headers())));
    }

    @Override
    public void handleFailure(String operator, Row in, Exception cause) {
        int attempt = Attempts.of(in.headers(), name);
        if (OperatorFailureHandler.isFatal(cause)) {
            giveUp(operator, in, cause);
        } else if (attempt <= plan.pausesMs().size() && plan.isRetried().test(cause)) {
            long dueMs = taskProgress.wallClockMs() + plan.pausesMs().get(attempt - 1);
            meter.onRetry(label, cause);
            held.hold(dueMs, in.withHeaders(Attempts.next(in.headers(), name, Position.of(in), cause)));
            addRetries(1);
        } else {
            var headers = new RecordHeaders(in.headers());
            if (plan.deadLetterTopic() != null) {
                letterKeys.addType(in.key(), headers);
                letterValues.addType(in.value(), headers);
            }
            fail(operator, in.withHeaders(List.of(headers.toArray())), cause);
        }
    }

    private void fail(String operator, Row in, Exception cause) {
        if (plan.deadLetterTopic() != null) {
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
        if (store.get(HeldRecords.OWNER_KEY) == null) {
            // The check of changes protects the name of a store only if that has data.
            save(cursor());
        }
        output.forwardToExcluded(
                in.withHeaders(Attempts.ofDeadLetter(DeadLetter.headers(place, cause), step + "/" + key, in)));
    }

    @Override
    public @Nullable ReplayTarget replayTarget() {
        return takesReplays ? this : null;
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public @Nullable String letterTopic() {
        return plan.deadLetterTopic();
    }

    @Override
    public Cursor cursor() {
        byte[] stored = store.get(HeldRecords.OWNER_KEY);
        if (stored == null) {
            return new Cursor(step, "", 0);
        }
        return Cursor.parse(step, new String(stored, StandardCharsets.UTF_8));
    }

    /** The letters wait like records whose retry is due, so that slow steps do not prolong a transaction. */
    @Override
    public void replay(List<Letter> letters, Cursor next) {
        for (Letter letter : letters) {
            var headers = new RecordHeaders(letter.headers());
            Row row = Attempts.ofReplay(
                    letterKeys.read(letter.key(), headers),
                    letterValues.read(letter.value(), headers),
                    letter.timestampMs(),
                    List.of(headers.toArray()));
            try {
                row.key().get();
                row.value().get();
            } catch (UnreadableRecord e) {
                if (SerdeOutage.in(e) != null) {
                    throw new OperatorFailure(name, null, e);
                }
                // A user has edited the value, or changed its class. Stopping would block all later starts.
                Row unread = Attempts.ofReplay(
                        Field.of(letter.key(), letterKeys.codec().forOutput()),
                        Field.of(letter.value(), letterValues.codec().forOutput()),
                        letter.timestampMs(),
                        letter.headers());
                fail(name, withFirstOrigin(unread), e.failure());
                continue;
            }
            held.hold(taskProgress.wallClockMs(), row);
            addRetries(1);
        }
        save(next);
    }

    private void save(Cursor next) {
        store.put(HeldRecords.OWNER_KEY, next.encode().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public boolean hasDueRecords() {
        return !held.isNoneDue(taskProgress.wallClockMs());
    }

    @Override
    public void handlePunctuationFailure(String operator, Exception cause) {
        if (taskHandler == null) {
            throw new OperatorFailure(operator, null, cause);
        }
        taskHandler.handlePunctuationFailure(operator, cause);
    }

    private void tryAgain(Row due) {
        addRetries(-1);
        output.forward(withFirstOrigin(due));
    }

    /** Returns a row with the position that it had when it first arrived. */
    private static Row withFirstOrigin(Row due) {
        Position first = Attempts.origin(due.headers());
        Origin held = due.origin();
        return first == null
                ? due
                : due.withOrigin(Origin.at(new TopicPartition(first.topic(), first.partition()), first.offset())
                        .withRecord(due.key(), due.value())
                        .withId(held == null ? null : held.id()));
    }
}
