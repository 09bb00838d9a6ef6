package io.splashdam.streams.engine.watermark;

/**
 * The time that a task commits for a topic that it writes, for readers that get no records from it.
 *
 * @param heldMs the oldest timestamp that is held on the way to the topic, or {@link HeldTimes#NOTHING}
 * @param passedMs the latest time of the operators that hold time on that way, or -1
 */
public record WriterTime(long watermarkMs, boolean isIdle, long heldMs, long passedMs) implements WatermarkInput {
    /** The time of a writer that has committed none. */
    public static final WriterTime UNKNOWN = new WriterTime(NONE, false, HeldTimes.NOTHING, NONE);

    /** Returns the number under which the time for a topic is committed. The name is that in the log. */
    public static long key(String topic) {
        return topic.hashCode();
    }

    /** Returns the time of two sinks for the same topic. */
    public WriterTime and(WriterTime other) {
        return new WriterTime(
                Math.min(watermarkMs, other.watermarkMs),
                isIdle && other.isIdle,
                Math.min(heldMs, other.heldMs),
                Math.max(passedMs, other.passedMs));
    }
}
