package io.splashdam.streams.engine.timer;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.StatelessOperator;
import io.splashdam.streams.engine.operator.StoredRow;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.kstream.KeyContext;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Implements {@code notFollowedBy}. A follower is a record without a value. The state of a key has its records that wait for a follower, and the
 * time of its last follower. That time is kept for one duration, because a record may have the same timestamp or arrive late.
 *
 * <pre>
 *   last follower:8  ( timestamp:8  length:4  value )*
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
public final class MissingFollowers implements KeyFunction {
    private static final String DEADLINE = "deadline";
    private static final String CLEANUP = "cleanup";
    private static final long NONE = -1;

    private final long withinMs;
    private final Codec<?> values;
    private final ByteSink buffer = new ByteSink(256);

    // The state of the current key. The waiting records are sorted by time.
    private final List<Waiting> waiting = new ArrayList<>();
    private long followerMs;

    // The array is never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record Waiting(long timestampMs, byte[] value) {}

    public MissingFollowers(long withinMs, Codec<?> values) {
        this.withinMs = withinMs;
        this.values = values;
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
    public void onRecord(Field value, boolean isLate, KeyContext<Object, Object, Object> key) {
        read(key);
        long timeMs = key.eventTime().toEpochMilli();
        if (value.isNull()) {
            followerMs = Math.max(followerMs, timeMs);
            waiting.removeIf(each -> follows(timeMs, each.timestampMs));
        } else if (!follows(followerMs, timeMs)) {
            waiting.add(new Waiting(timeMs, value.toArray(values, buffer)));
            waiting.sort(Comparator.comparingLong(Waiting::timestampMs));
        }
        write(key);
    }

    private boolean follows(long laterMs, long earlierMs) {
        return laterMs >= earlierMs && laterMs - earlierMs <= withinMs;
    }

    @Override
    public void onTimer(String name, KeyContext<Object, Object, Object> key) {
        read(key);
        if (name.equals(DEADLINE)) {
            key.emit(Objects.requireNonNull(
                    Field.of(waiting.remove(0).value, values).get()));
        } else {
            followerMs = NONE;
        }
        write(key);
    }

    private void read(KeyContext<Object, Object, Object> key) {
        waiting.clear();
        followerMs = NONE;
        if (key.state() instanceof byte[] stored) {
            ByteBuffer from = ByteBuffer.wrap(stored);
            followerMs = from.getLong();
            while (from.hasRemaining()) {
                waiting.add(new Waiting(from.getLong(), Objects.requireNonNull(StoredRow.readSized(from))));
            }
        }
    }

    private void write(KeyContext<Object, Object, Object> key) {
        setTimer(key, DEADLINE, waiting.isEmpty() ? NONE : waiting.get(0).timestampMs);
        setTimer(key, CLEANUP, followerMs);
        buffer.clear();
        buffer.writeLong(followerMs);
        for (Waiting each : waiting) {
            buffer.writeLong(each.timestampMs);
            StoredRow.writeSized(each.value, buffer);
        }
        key.setState(waiting.isEmpty() && followerMs == NONE ? null : Arrays.copyOf(buffer.array(), buffer.size()));
    }

    private void setTimer(KeyContext<Object, Object, Object> key, String name, long fromMs) {
        if (fromMs == NONE) {
            key.cancelTimer(name);
        } else {
            key.setTimer(name, Instant.ofEpochMilli(fromMs + withinMs));
        }
    }
}
