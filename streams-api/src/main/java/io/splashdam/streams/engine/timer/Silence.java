package io.splashdam.streams.engine.timer;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.timer.KeyTimers.Timer;
import java.time.Instant;
import java.util.Objects;

/** Implements {@code silentFor}. The state of a key is its last value. */
public record Silence(long durationMs) implements KeyFunction {
    private static final String TIMER = "silence";

    @Override
    public void onRecord(Field value, boolean isLate, KeyCall key) {
        Instant end = key.eventTime().plusMillis(durationMs);
        Instant pending = key.timer(TIMER);
        // Only a late record may not be the last one. The timer alone cannot show that, because the duration may have
        // changed.
        if (!isLate || pending == null || !end.isBefore(pending)) {
            key.setState(value.get());
            key.setTimer(TIMER, end);
        }
    }

    @Override
    public void onTimer(Timer timer, KeyCall key) {
        key.emit(Objects.requireNonNull(key.state()));
        key.setState(null);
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
