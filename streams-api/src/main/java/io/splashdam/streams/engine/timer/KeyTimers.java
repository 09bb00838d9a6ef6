package io.splashdam.streams.engine.timer;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.StoredRow;
import io.splashdam.streams.engine.topology.RecordHolder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Lists pending timers of one key, sorted by time. It is the value of the store of timers, which the console and queries can show. The list is
 * short, because each change writes all of it. The other timers of the key are {@link FurtherTimers}.
 *
 * <pre>
 *   ( clock:1  time:8  length:4  name  |  2  time:8  length:4  name  timestamp:8  length:4  value )*  [ 3  further:8  next number:8 ]
 * </pre>
 *
 * @param further the number of timers that are not in the list. All of them have been set after those in the list
 * @param nextNumber orders the further timers that have the same time
 */
public record KeyTimers(List<Timer> timers, long further, long nextNumber) {
    private static final int WITH_RECORD = 2;
    private static final int FURTHER = 3;

    /** Says which time fires a timer. The ordinal is stored. */
    public enum Clock {
        EVENT_TIME,
        WALL_CLOCK;

        static Clock of(int stored) {
            return stored == 0 ? EVENT_TIME : WALL_CLOCK;
        }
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

        static Timer read(ByteBuffer from) {
            int kind = from.get();
            Instant time = Instant.ofEpochMilli(from.getLong());
            String name = new String(Objects.requireNonNull(StoredRow.readSized(from)), StandardCharsets.UTF_8);
            if (kind != WITH_RECORD) {
                return new Timer(name, Clock.of(kind), time);
            }
            Waiting record = new Waiting(from.getLong(), Objects.requireNonNull(StoredRow.readSized(from)));
            return new Timer(name, Clock.EVENT_TIME, time, record);
        }

        // The ordinal is part of the format.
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

        int recordBytes() {
            return record == null ? 0 : record.value.length;
        }
    }

    /** Reads and writes the store of timers. */
    public static final class StoreSerde implements Serde<KeyTimers>, RecordHolder {
        private final String storeOfRecords;

        /** @param storeOfRecords the store whose serde writes the values of the waiting records */
        public StoreSerde(String storeOfRecords) {
            this.storeOfRecords = storeOfRecords;
        }

        @Override
        public String storeOfRecords() {
            return storeOfRecords;
        }

        @Override
        public Serializer<KeyTimers> serializer() {
            return (topic, value) -> {
                ByteSink into = new ByteSink(64);
                value.write(into);
                return Arrays.copyOf(into.array(), into.size());
            };
        }

        @Override
        public Deserializer<KeyTimers> deserializer() {
            return (topic, bytes) -> of(bytes);
        }
    }

    static KeyTimers of(byte @Nullable [] stored) {
        return stored == null ? new KeyTimers(new ArrayList<>(2), 0, 0) : of(stored, 0, stored.length);
    }

    /** Returns timers in a new list, which the caller may change. */
    static KeyTimers of(byte[] bytes, int at, int length) {
        List<Timer> timers = new ArrayList<>(2);
        for (ByteBuffer from = ByteBuffer.wrap(bytes, at, length); from.hasRemaining(); ) {
            if (from.get(from.position()) == FURTHER) {
                from.get();
                return new KeyTimers(timers, from.getLong(), from.getLong());
            }
            timers.add(Timer.read(from));
        }
        return new KeyTimers(timers, 0, 0);
    }

    void write(ByteSink into) {
        for (int i = 0; i < timers.size(); i++) {
            timers.get(i).write(into);
        }
        if (further > 0) {
            into.writeByte(FURTHER);
            into.writeLong(further);
            into.writeLong(nextNumber);
        }
    }

    boolean isEmpty() {
        return timers.isEmpty() && further == 0;
    }
}
