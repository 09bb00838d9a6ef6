package io.splashdam.streams.engine.pattern;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import java.util.Objects;

/** Converts the values of events, and copies those that another operator could change. Owned by the task's thread. */
final class EventValues {
    private final Codec<?> codec;
    private final boolean keepsObjects;
    private final ByteSink buffer;

    EventValues(Codec<?> codec, ByteSink buffer) {
        this.codec = codec;
        this.keepsObjects = codec.whyConverted() == null;
        this.buffer = buffer;
    }

    KeptEvent toKeep(Field value, long timeMs, boolean precedesGap) {
        return new KeptEvent(true, precedesGap, timeMs, value.toArray(codec, buffer));
    }

    Field fieldOf(KeptEvent event) {
        return Field.of(event.value(), codec);
    }

    Object valueOf(KeptEvent event) {
        return Objects.requireNonNull(fieldOf(event).get());
    }

    boolean canShare(Object value) {
        return keepsObjects && codec.canKeep(value);
    }

    /** Returns an equal value that may be given to another operator. */
    Object detach(Object value) {
        return canShare(value) || codec.hasImmutableObjects() ? value : valueOf(toKeep(Field.of(value), 0, false));
    }
}
