package io.splashdam.streams.engine.order;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import io.splashdam.streams.engine.watermark.WriterTime;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the offset of a partition is committed with: for the tasks behind its task, and for the next run. The progress of
 * the writers is stored as differences, because the metadata of an offset is small.
 *
 * <pre>
 *   count lower-bound*  count ( topic watermark idle held )*  ( writer next-row logical-time )*
 * </pre>
 *
 * @param lowerBound no later result of the task precedes this position
 * @param times the times of the task's outputs, by {@link WriterTime#key}
 * @param writers the progress of those writers of the partition that the offset does not describe
 */
public record MergeState(Position lowerBound, Map<Long, WriterTime> times, SortedMap<Long, Progress> writers) {
    public static final MergeState NONE = decode(ByteBuffer.allocate(0));

    /**
     * The entry in the metadata for a lower bound that promises nothing, because it may be that of an outlier
     * (docs/internals/order.md#the-order).
     */
    public static final String TENTATIVE = CommitMetadata.OF_INPUT + "tentative";

    /** The entry in the metadata for the logical time of an input that is behind the lower bound of its task. */
    public static final String BEHIND = CommitMetadata.OF_INPUT + "behind";

    /** Is added to the topic of a second entry, which has the passed time in place of the hold. */
    private static final long PASSED = 1L << 32;

    /** Says that the records of a writer have been processed up to a row (exclusive), and their logical time. */
    public record Progress(long nextRow, long logicalTimeMs) {}

    /** Returns no bytes if there is nothing to keep. */
    public ByteBuffer encode() {
        if (lowerBound.length() == 0 && times.isEmpty() && writers.isEmpty()) {
            return ByteBuffer.allocate(0);
        }
        ByteSink bytes = new ByteSink(64);
        bytes.writeVarlong(lowerBound.length());
        for (int i = 0; i < lowerBound.length(); i++) {
            bytes.writeVarlong(lowerBound.number(i));
        }
        bytes.writeVarlong(times.size()
                + times.values().stream().filter(time -> time.passedMs() >= 0).count());
        times.forEach((topic, time) -> {
            write(bytes, topic, time, TimedPosition.encodeHeld(time.heldMs()));
            if (time.passedMs() >= 0) {
                write(bytes, topic + PASSED, time, time.passedMs());
            }
        });
        long previous = 0;
        Progress before = new Progress(0, 0);
        for (var each : writers.entrySet()) {
            bytes.writeVarlong(each.getKey() - previous);
            bytes.writeVarlong(each.getValue().nextRow - before.nextRow);
            bytes.writeVarlong(each.getValue().logicalTimeMs - before.logicalTimeMs);
            previous = each.getKey();
            before = each.getValue();
        }
        return ByteBuffer.wrap(bytes.array(), 0, bytes.size());
    }

    private static void write(ByteSink bytes, long key, WriterTime time, long last) {
        bytes.writeVarlong(key);
        bytes.writeVarlong(time.watermarkMs());
        bytes.writeVarlong(time.isIdle() ? 1 : 0);
        bytes.writeVarlong(last);
    }

    public static MergeState decode(ByteBuffer encoded) {
        Varlongs numbers = Varlongs.of(encoded);
        MergeState state = readOfTask(numbers);
        long writer = 0;
        Progress progress = new Progress(0, 0);
        while (numbers.hasNext()) {
            writer += numbers.next();
            progress = new Progress(progress.nextRow + numbers.next(), progress.logicalTimeMs + numbers.next());
            state.writers.put(writer, progress);
        }
        return state;
    }

    /** Leaves out the writers, which other tasks do not need. */
    public static MergeState decodeOfTask(ByteBuffer encoded) {
        return readOfTask(Varlongs.of(encoded));
    }

    public static boolean isTentative(CommitMetadata metadata) {
        return metadata.emittedMs().containsKey(TENTATIVE);
    }

    /** Returns the part of a commit on which later tasks can rely. */
    public static MergeState promisedBy(CommitMetadata metadata) {
        MergeState state = decodeOfTask(metadata.order());
        return isTentative(metadata) ? new MergeState(Position.FIRST, state.times, state.writers) : state;
    }

    /** Returns a position that the unread records of the committed input do not precede. */
    public static Position reachedBy(CommitMetadata metadata) {
        Long timeMs = metadata.emittedMs().get(BEHIND);
        return timeMs != null ? new Position().append(timeMs) : promisedBy(metadata).lowerBound;
    }

    private static MergeState readOfTask(Varlongs numbers) {
        Position lowerBound = new Position();
        for (long left = numbers.hasNext() ? numbers.next() : 0; left > 0; left--) {
            lowerBound.append(numbers.next());
        }
        Map<Long, WriterTime> times = new TreeMap<>();
        for (long left = numbers.hasNext() ? numbers.next() : 0; left > 0; left--) {
            long key = numbers.next();
            WriterTime time = key > Integer.MAX_VALUE
                    ? new WriterTime(numbers.next(), numbers.next() != 0, HeldTimes.NOTHING, numbers.next())
                    : new WriterTime(
                            numbers.next(),
                            numbers.next() != 0,
                            TimedPosition.decodeHeld(numbers.next()),
                            WatermarkInput.NONE);
            times.merge(key > Integer.MAX_VALUE ? key - PASSED : key, time, WriterTime::and);
        }
        return new MergeState(lowerBound, times, new TreeMap<>());
    }
}
