package io.splashdam.console.watch;

import io.splashdam.console.snapshot.GroupState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the values of the last hour: all of the last minutes, and older ones at longer intervals. A series takes memory only
 * while it has a value other than 0. The limits amount to 6.4 MB of values. Thread-safe.
 */
public final class History {
    static final int MAX_SERIES = 4_000;
    static final int MAX_RECENT_FRAMES = 160;
    static final long OLD_INTERVAL_MS = 15_000;
    static final long SPAN_MS = 3_600_000;

    private final List<Frame> frames = new ArrayList<>();
    private final Map<Series, Column> columns = new HashMap<>();
    private final BitSet usedIndexes = new BitSet();

    /** Holds the values of a series at the times of the history. */
    public record Points(List<Long> timesMs, List<Double> values) {}

    /** @param isFull true if some series had no room, so that a missing value is unknown instead of 0 */
    @SuppressWarnings("ArrayRecordComponent")
    private record Frame(long timeMs, float[] values, boolean isFull) {}

    private static final class Column {
        final int index;
        final long firstMs;
        long lastMs;

        Column(int index, long firstMs) {
            this.index = index;
            this.firstMs = firstMs;
        }
    }

    /** Adds the values other than 0. If there are too many, the first ones are kept. */
    synchronized void add(long nowMs, Map<Series, Double> values) {
        forget(nowMs);
        float[] frame = new float[Math.min(MAX_SERIES, usedIndexes.length() + values.size())];
        values.forEach((series, value) -> {
            Column column = columns.size() < MAX_SERIES
                    ? columns.computeIfAbsent(series, absent -> new Column(usedIndexes.nextClearBit(0), nowMs))
                    : columns.get(series);
            if (column != null) {
                usedIndexes.set(column.index);
                column.lastMs = nowMs;
                frame[column.index] = value.floatValue();
            }
        });
        frames.add(new Frame(nowMs, Arrays.copyOf(frame, usedIndexes.length()), columns.size() == MAX_SERIES));
        int aged = frames.size() - MAX_RECENT_FRAMES;
        if (aged > 0 && frames.get(aged).timeMs() - frames.get(aged - 1).timeMs() < OLD_INTERVAL_MS) {
            frames.remove(aged);
        }
    }

    /** Also forgets what lies in the future, after the clock was set back. */
    private void forget(long nowMs) {
        frames.removeIf(frame -> frame.timeMs() < nowMs - SPAN_MS || frame.timeMs() >= nowMs);
        columns.values().removeIf(column -> {
            boolean isUnused = column.lastMs < nowMs - SPAN_MS || column.firstMs > nowMs;
            usedIndexes.set(column.index, !isUnused);
            return isUnused;
        });
    }

    /** Returns all values of a series. */
    public Points of(Series series) {
        return of(series, 0);
    }

    /** Returns the values of a series from a time on. */
    public synchronized Points of(Series series, long fromMs) {
        Column column = columns.get(series);
        Points points = new Points(new ArrayList<>(), new ArrayList<>());
        for (Frame frame : frames) {
            if (frame.timeMs() >= fromMs) {
                points.timesMs().add(frame.timeMs());
                points.values().add(value(column, frame));
            }
        }
        return points;
    }

    /** Returns the lag of a group in the topics that it has: the sum of their records. */
    public Points lagOf(GroupState group) {
        return combine(Series.Metric.GROUP_LAG, group, Double::sum);
    }

    /** Returns the lag of a group in the topics that it has: the longest of their times. */
    public Points lagMsOf(GroupState group) {
        return combine(Series.Metric.GROUP_LAG_MS, group, Math::max);
    }

    private synchronized Points combine(Series.Metric metric, GroupState group, DoubleBinaryOperator operator) {
        List<Series> ofTopics = group.readings().stream()
                .map(reading -> metric.of(group.id(), reading.topic()))
                .toList();
        double[] values = new double[frames.size()];
        for (Series series : ofTopics) {
            Column column = columns.get(series);
            Arrays.setAll(values, i -> operator.applyAsDouble(values[i], value(column, frames.get(i))));
        }
        return new Points(
                frames.stream().map(Frame::timeMs).toList(),
                Arrays.stream(values).boxed().toList());
    }

    /** Returns the last value up to a time, or NaN. */
    public synchronized double at(Series series, long timeMs) {
        for (int i = frames.size() - 1; i >= 0; i--) {
            if (frames.get(i).timeMs() <= timeMs) {
                return value(columns.get(series), frames.get(i));
            }
        }
        return Double.NaN;
    }

    private static double value(@Nullable Column column, Frame frame) {
        if (column == null || frame.timeMs() < column.firstMs) {
            return frame.isFull() ? Double.NaN : 0;
        }
        return frame.values()[column.index];
    }

    synchronized long valueBytes() {
        return frames.stream()
                .mapToLong(frame -> (long) frame.values().length * Float.BYTES)
                .sum();
    }
}
