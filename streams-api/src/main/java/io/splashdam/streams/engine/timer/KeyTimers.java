package io.splashdam.streams.engine.timer;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.StoredRow;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the pending timers of one key, sorted by time. It is the value of the store of timers, which the console and queries can show. Immutable.
 *
 * <pre>
 *   ( clock:1  time:8  length:4  name )*
 * </pre>
 */
public record KeyTimers(List<Timer> timers) {
    static final KeyTimers NONE = new KeyTimers(List.of());

    /** Says which time fires a timer. The ordinal is stored. */
    public enum Clock {
        EVENT_TIME,
        WALL_CLOCK
    }

    public record Timer(String name, Clock clock, Instant time) {}

    /** Reads and writes the store of timers. */
    public static final class StoreSerde implements Serde<KeyTimers> {
        @Override
        public Serializer<KeyTimers> serializer() {
            return (topic, value) -> value.toBytes();
        }

        @Override
        public Deserializer<KeyTimers> deserializer() {
            return (topic, bytes) -> of(bytes);
        }
    }

    // The ordinal is part of the format.
    @SuppressWarnings("EnumOrdinal")
    static KeyTimers of(byte @Nullable [] stored) {
        if (stored == null) {
            return NONE;
        }
        List<Timer> timers = new ArrayList<>(2);
        for (ByteBuffer from = ByteBuffer.wrap(stored); from.hasRemaining(); ) {
            Clock clock = Clock.values()[from.get()];
            Instant time = Instant.ofEpochMilli(from.getLong());
            timers.add(new Timer(new String(StoredRow.readSized(from), StandardCharsets.UTF_8), clock, time));
        }
        return new KeyTimers(timers);
    }

    @SuppressWarnings("EnumOrdinal")
    byte[] toBytes() {
        ByteSink into = new ByteSink(64);
        for (Timer timer : timers) {
            into.writeByte(timer.clock.ordinal());
            into.writeLong(timer.time.toEpochMilli());
            StoredRow.writeSized(timer.name.getBytes(StandardCharsets.UTF_8), into);
        }
        return Arrays.copyOf(into.array(), into.size());
    }

    @Nullable
    Timer find(String name) {
        for (Timer timer : timers) {
            if (timer.name.equals(name)) {
                return timer;
            }
        }
        return null;
    }

    @Nullable
    Timer first(Clock clock) {
        for (Timer timer : timers) {
            if (timer.clock == clock) {
                return timer;
            }
        }
        return null;
    }

    /** Returns a copy in which a timer follows those with the same time, and replaces the one with its name. */
    KeyTimers with(Timer timer) {
        if (timers.contains(timer)) {
            return this;
        }
        List<Timer> changed = new ArrayList<>(without(timer.name).timers);
        changed.add(timer);
        changed.sort(Comparator.comparing(Timer::time));
        return new KeyTimers(changed);
    }

    KeyTimers without(String name) {
        Timer found = find(name);
        if (found == null) {
            return this;
        }
        List<Timer> changed = new ArrayList<>(timers);
        changed.remove(found);
        return new KeyTimers(changed);
    }
}
