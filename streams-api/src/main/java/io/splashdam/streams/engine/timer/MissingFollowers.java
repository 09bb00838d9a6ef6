package io.splashdam.streams.engine.timer;

import io.splashdam.broker.config.setting.NumericSetting;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.StatelessOperator;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.time.TimerClock;
import io.splashdam.streams.engine.timer.KeyTimers.Timer;
import io.splashdam.streams.engine.timer.KeyTimers.Waiting;
import io.splashdam.streams.engine.topology.OperatorKind;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;

/**
 * Implements {@code notFollowedBy}. A follower is a record without a value. Each other record waits in a timer of its own, whose name has a number.
 * A follower is remembered for one duration and for {@code windows.open.ms}, because a record may arrive late. If the records have another input,
 * it is also remembered until that input has passed it. A record whose follower may have been removed is late, and is not forwarded.
 *
 * <p>Owned by the task's thread.
 */
public final class MissingFollowers implements KeyFunction {
    private static final String DEADLINE = "deadline";
    private static final String CLEANUP = "cleanup";

    /** A follower that is kept for this long needs no timer. */
    private static final long FOREVER_MS = Long.MAX_VALUE / 8;

    private final long withinMs;
    private final long keptMs;
    private final Codec<?> values;
    private final TimerClock clock;
    private final ForgottenTime forgotten;
    private final ByteSink buffer = new ByteSink(256);

    /** True if the last record that was no follower could not be decided. */
    private boolean wasUndecided;

    public MissingFollowers(long withinMs, OperatorContext context, TimerOperator.Config config) {
        this.withinMs = withinMs;
        this.keptMs = withinMs + Math.min(FOREVER_MS, openMs(context));
        this.values = context.storeValueCodec(config.queueStore());
        TaskProgress progress = context.progress();
        this.clock = progress.clock().timerClock(context.name());
        this.forgotten = new ForgottenTime(progress, config);
    }

    /** Returns true if the application keeps state for late records without a limit, as a pipeline does by default. */
    public static boolean areKeptForever(OperatorContext context) {
        return openMs(context) >= FOREVER_MS;
    }

    private static long openMs(OperatorContext context) {
        return NumericSetting.number("windows.open.ms", context.appConfigs().get("windows.open.ms"), 0);
    }

    /** Returns the operator that drops the events without a value, which would count as followers. */
    public static OperatorFactory ofEvents() {
        return stateless(OperatorKind.PASS, context -> in -> {
            if (in.value().isNull()) {
                context.drops().addIncomplete(in);
            } else {
                context.output().forward(in);
            }
        });
    }

    /** Returns the operator that removes the values of the followers. */
    public static OperatorFactory ofFollowers() {
        return stateless(OperatorKind.MAP_VALUES, context -> in -> {
            if (in.value().isNull()) {
                context.drops().addIncomplete(in);
            } else {
                context.output().forward(in.withValue(null));
            }
        });
    }

    private static OperatorFactory stateless(OperatorKind kind, Function<OperatorContext, StatelessOperator> operator) {
        return OperatorFactory.withoutUserCode(operator::apply).as(kind);
    }

    @Override
    public void onRecord(Field value, boolean isLate, KeyCall key) {
        FollowerState state = new FollowerState(key.state(), withinMs);
        state.formerlyWaiting.forEach(record -> addWaiting(record, state, key));
        long timeMs = key.eventTime().toEpochMilli();
        if (value.isNull()) {
            cancelFollowed(timeMs, state, key);
            state.addFollower(timeMs);
            state.limit(clock.othersReadMs());
            cleanUpAt(state.oldestEndMs() + keptMs, key);
        } else {
            boolean isFollowed = state.isFollowed(timeMs);
            wasUndecided = !isFollowed && (timeMs <= forgotten.timeMs() || state.isUnknown(timeMs));
            if (!isFollowed && !wasUndecided) {
                addWaiting(new Waiting(timeMs, value.toArray(values, buffer)), state, key);
            }
        }
        write(state, key);
    }

    private void addWaiting(Waiting record, FollowerState state, KeyCall key) {
        key.setTimer(name(state.nextNumber++), record.timestampMs() + withinMs, record);
    }

    private static String name(long number) {
        return number == 0 ? DEADLINE : DEADLINE + " " + (number + 1);
    }

    /** A follower that is on time follows all waiting records, so each of them is visited once. */
    private static void cancelFollowed(long followerMs, FollowerState state, KeyCall key) {
        for (long number = state.firstNumber; number < state.nextNumber; number++) {
            Timer timer = key.findTimer(name(number));
            if (timer != null
                    && Objects.requireNonNull(timer.record()).timestampMs() <= followerMs
                    && followerMs <= timer.time().toEpochMilli()) {
                key.cancelTimer(timer.name());
            }
        }
    }

    @Override
    public void onTimer(Timer timer, KeyCall key) {
        FollowerState state = new FollowerState(key.state(), withinMs);
        if (timer.name().equals(CLEANUP)) {
            cleanUp(state, key);
        } else {
            // The timer of an earlier version stands for the first record in the state.
            Waiting due = timer.record() != null ? timer.record() : state.formerlyWaiting.removeFirst();
            key.emit(Objects.requireNonNull(Field.of(due.value(), values).get()));
        }
        state.formerlyWaiting.forEach(record -> addWaiting(record, state, key));
        write(state, key);
    }

    private void cleanUp(FollowerState state, KeyCall key) {
        long nowMs = key.eventTime().toEpochMilli();
        long readMs = key.hasInputEnded() ? Long.MAX_VALUE : clock.othersReadMs();
        forgotten.add(state.forget(endMs -> endMs + keptMs <= nowMs && endMs < readMs));
        long endMs = state.oldestEndMs();
        if (endMs != FollowerState.NONE) {
            // While the other input is behind, the intervals double.
            cleanUpAt(endMs + keptMs > nowMs ? endMs + keptMs : nowMs + (nowMs - endMs) + 1, key);
        }
    }

    private void cleanUpAt(long timeMs, KeyCall key) {
        if (keptMs < FOREVER_MS) {
            key.setTimer(CLEANUP, Instant.ofEpochMilli(timeMs));
        }
    }

    private static void write(FollowerState state, KeyCall key) {
        while (state.firstNumber < state.nextNumber && key.findTimer(name(state.firstNumber)) == null) {
            state.firstNumber++;
        }
        while (state.firstNumber < state.nextNumber && key.findTimer(name(state.nextNumber - 1)) == null) {
            state.nextNumber--;
        }
        key.setState(state.toBytes());
    }

    @Override
    public boolean suffersFromLate(Field value, long timestampMs) {
        return value.isNull() || wasUndecided;
    }

    @Override
    public boolean hasResult(Timer timer) {
        return !timer.name().equals(CLEANUP);
    }

    /** Time would otherwise jump by {@code windows.open.ms}. */
    @Override
    public boolean isDueAtEnd(Timer timer) {
        return hasResult(timer) || keptMs == withinMs;
    }

    @Override
    public boolean mayRepeatTimers() {
        return false;
    }
}
