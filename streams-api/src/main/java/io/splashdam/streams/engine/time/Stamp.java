package io.splashdam.streams.engine.time;

/**
 * What a record takes to the next task: its position, and the time of its writer, which holds for this record and all
 * later ones. A block or a header stores it as a list of numbers.
 *
 * <pre>
 *   watermark  oldest-held  position*
 * </pre>
 *
 * <p>Mutable, and owned by one thread.
 */
public final class Stamp {
    private static final int TIMES = 2;

    private final Position position;
    private long watermarkMs = WatermarkInput.NONE;
    private long heldMs = HeldTimes.NOTHING;

    /** @param position is changed together with the stamp */
    public Stamp(Position position) {
        this.position = position;
    }

    /** Returns the number for an oldest held timestamp. That of {@link HeldTimes#NOTHING} is small too. */
    static long encodeHeld(long heldMs) {
        return heldMs == HeldTimes.NOTHING ? -2 : Math.max(-1, heldMs);
    }

    static long decodeHeld(long number) {
        return number < -1 ? HeldTimes.NOTHING : number;
    }

    public void setTimes(long ofWatermarkMs, long ofHeldMs) {
        watermarkMs = ofWatermarkMs;
        heldMs = ofHeldMs;
    }

    /** Reads the numbers from {@code from} to {@code to} (exclusive). */
    public void set(long[] numbers, int from, int to) {
        setTimes(numbers[from], decodeHeld(numbers[from + 1]));
        position.set(numbers, from + TIMES, to);
    }

    public Position position() {
        return position;
    }

    public long watermarkMs() {
        return watermarkMs;
    }

    public long heldMs() {
        return heldMs;
    }

    public int length() {
        return TIMES + position.length();
    }

    public long number(int index) {
        return index == 0 ? watermarkMs : index == 1 ? encodeHeld(heldMs) : position.number(index - TIMES);
    }
}
