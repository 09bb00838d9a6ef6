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
import java.util.Objects;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Lists pending timers of one key, sorted by time. It is the value of the store of timers, which the console and queries can show. The list is
 * short, because each change writes all of it. The other timers of the key are {@link FurtherTimers}. Immutable.
 *
 * <pre>
 *   ( clock:1  time:8  length:4  name  |  2  time:8  length:4  name  timestamp:8  length:4  value )*  [ 3  further:8  next number:8 ]
 * </pre>
 *
 * @param further the number of timers that are not in the list. All of them have been set after those in the list
 * @param nextNumber orders the further timers that have the same time
 */
public record KeyTimers(List<Timer> timers, long further, long nextNumber) {
    static final KeyTimers NONE = new KeyTimers(List.of(), 0, 0);
    static final int MAX_LISTED = 16;

    private static final int MAX_LISTED_RECORD_BYTES = 8 << 10;
    private static final int WITH_RECORD = 2;
    private static final int FURTHER = 3;

    /** Says which time fires a timer. The ordinal is stored. */
    public enum Clock {
        EVENT_TIME,
        WALL_CLOCK
    }

    /** A record that waits for an event-time timer. */
    // Two records with equal values are not the same one.
    @SuppressWarnings("ArrayRecordComponent")
    public record Waiting(long timestampMs, byte[] value) {}

    public record Timer(
            String name,
            Clock clock,
            Instant time,
            @Nullable Waiting record) {
        public Timer(String name, Clock clock, Instant time) {
            this(name, clock, time, null);
        }

        // The ordinal is part of the format.
        @SuppressWarnings("EnumOrdinal")
        static Timer read(ByteBuffer from) {
            int kind = from.get();
            Instant time = Instant.ofEpochMilli(from.getLong());
            String name = new String(Objects.requireNonNull(StoredRow.readSized(from)), StandardCharsets.UTF_8);
            if (kind != WITH_RECORD) {
                return new Timer(name, Clock.values()[kind], time);
            }
            Waiting record = new Waiting(from.getLong(), Objects.requireNonNull(StoredRow.readSized(from)));
            return new Timer(name, Clock.EVENT_TIME, time, record);
        }

        @SuppressWarnings("EnumOrdinal")
        void write(ByteSink into) {
            into.writeByte(record == null ? clock.ordinal() : WITH_RECORD);
            into.writeLong(time.toEpochMilli());
            StoredRow.writeSized(name.getBytes(StandardCharsets.UTF_8), into);
            if (record != null) {
                into.writeLong(record.timestampMs);
                StoredRow.writeSized(record.value, into);
            }
        }

        private int recordBytes() {
            return record == null ? 0 : record.value.length;
        }
    }

    /** Reads and writes the store of timers. */
    public static final class StoreSerde implements Serde<KeyTimers> {
        private final String storeOfRecords;

        /** @param storeOfRecords the store whose serde writes the values of the waiting records */
        public StoreSerde(String storeOfRecords) {
            this.storeOfRecords = storeOfRecords;
        }

        public String storeOfRecords() {
            return storeOfRecords;
        }

        @Override
        public Serializer<KeyTimers> serializer() {
            return (topic, value) -> value.toBytes();
        }

        @Override
        public Deserializer<KeyTimers> deserializer() {
            return (topic, bytes) -> of(bytes);
        }
    }

    static KeyTimers of(byte @Nullable [] stored) {
        if (stored == null) {
            return NONE;
        }
        List<Timer> timers = new ArrayList<>(2);
        for (ByteBuffer from = ByteBuffer.wrap(stored); from.hasRemaining(); ) {
            if (from.get(from.position()) == FURTHER) {
                from.get();
                return new KeyTimers(timers, from.getLong(), from.getLong());
            }
            timers.add(Timer.read(from));
        }
        return new KeyTimers(timers, 0, 0);
    }

    byte[] toBytes() {
        ByteSink into = new ByteSink(64);
        timers.forEach(timer -> timer.write(into));
        if (further > 0) {
            into.writeByte(FURTHER);
            into.writeLong(further);
            into.writeLong(nextNumber);
        }
        return Arrays.copyOf(into.array(), into.size());
    }

    boolean isEmpty() {
        return timers.isEmpty() && further == 0;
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

    boolean hasRoomFor(Timer timer) {
        long bytes = timer.recordBytes();
        for (Timer each : timers) {
            bytes += each.recordBytes();
        }
        return timers.size() < MAX_LISTED && bytes <= MAX_LISTED_RECORD_BYTES;
    }

    /** Returns a copy in which a new timer follows those with the same time. */
    KeyTimers with(Timer timer) {
        List<Timer> changed = new ArrayList<>(timers);
        changed.add(timer);
        changed.sort(Comparator.comparing(Timer::time));
        return new KeyTimers(changed, further, nextNumber);
    }

    KeyTimers without(Timer timer) {
        List<Timer> changed = new ArrayList<>(timers);
        changed.remove(timer);
        return new KeyTimers(changed, further, nextNumber);
    }
}
