package io.splashdam.streams.engine.timer;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.timer.KeyTimers.Timer;
import io.splashdam.streams.engine.timer.KeyTimers.Waiting;
import java.time.Instant;
import java.util.Objects;

/**
 * Implements {@code silentFor}. The last record of a key waits in its timer, so the key needs no state. A timer without a record is from an
 * earlier version, which has stored the value as the state.
 *
 * <p>Owned by the task's thread.
 */
public final class Silence implements KeyFunction {
    private static final String TIMER = "silence";

    private final long durationMs;
    private final Codec<?> values;
    private final ByteSink buffer = new ByteSink(256);

    public Silence(long durationMs, OperatorContext context, TimerOperator.Config config) {
        this.durationMs = durationMs;
        this.values = context.storeValueCodec(config.queueStore());
    }

    @Override
    public void onRecord(Field value, boolean isLate, KeyCall key) {
        Instant end = key.eventTime().plusMillis(durationMs);
        Timer pending = key.findTimer(TIMER);
        // Only a late record may not be the last one. The timer alone cannot show that, because the duration may have
        // changed.
        if (isLate && pending != null && end.isBefore(pending.time())) {
            return;
        }
        // The object lacks the fields that its class ignores, and an unreadable record fails here, not at its timer.
        byte[] last = Field.of(value.get()).toArray(values, buffer);
        key.setOnlyTimer(TIMER, end, new Waiting(key.timeMs(), last));
        if (pending != null && pending.record() == null) {
            key.setState(null);
        }
    }

    @Override
    public void onTimer(Timer timer, KeyCall key) {
        if (timer.record() instanceof Waiting last) {
            key.emit(Objects.requireNonNull(Field.of(last.value(), values).get()));
        } else {
            key.emit(Objects.requireNonNull(key.state()));
            key.setState(null);
        }
    }

    @Override
    public boolean hasState() {
        return false;
    }

    @Override
    public boolean hasResult(Timer timer) {
        return true;
    }

    @Override
    public boolean mayRepeatTimers() {
        return false;
    }
}
