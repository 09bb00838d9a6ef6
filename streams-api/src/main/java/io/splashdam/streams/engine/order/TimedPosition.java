package io.splashdam.streams.engine.order;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;

/**
 * What a record takes to the next task: its position, and the time of its writer, which holds for this record and all
 * later ones. A block stores the differences to the previous timed position, and a header those to a new one.
 *
 * <pre>
 *   changed  watermark?  oldest-held?  length?  number-of-position*      zig-zag varints; changed has a bit for each
 * </pre>
 *
 * <p>Mutable, and owned by one thread.
 */
public final class TimedPosition {
    private static final int WATERMARK = 1;
    private static final int HELD = 2;
    private static final int LENGTH = 4;

    /** Protects against damaged timed positions. A position has two numbers for each topic that its record has passed. */
    private static final int MAX_LENGTH = 1 << 16;

    /** Must not be modified. */
    private static final TimedPosition NEW = new TimedPosition(Position.FIRST);

    private final Position position;
    private long watermarkMs = WatermarkInput.NONE;
    private long heldMs = HeldTimes.NOTHING;

    /** @param position is changed together with the timed position */
    public TimedPosition(Position position) {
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

    /** Makes this timed position equal to a new one. */
    public void clear() {
        setTimes(WatermarkInput.NONE, HeldTimes.NOTHING);
        position.clear();
    }

    /** Returns a size that {@link #write(TimedPosition, ByteSink)} does not exceed. */
    public int maxBytes() {
        return 10 * (4 + position.length());
    }

    /** Writes the differences to another timed position, which becomes equal to this one. */
    public void write(TimedPosition previous, ByteSink into) {
        writeDifferences(previous, into);
        previous.position.set(position);
        previous.setTimes(watermarkMs, heldMs);
    }

    /** Writes the differences to a new timed position. */
    void write(ByteSink into) {
        writeDifferences(NEW, into);
    }

    private void writeDifferences(TimedPosition previous, ByteSink into) {
        Position before = previous.position;
        long changed = (watermarkMs != previous.watermarkMs ? WATERMARK : 0)
                | (heldMs != previous.heldMs ? HELD : 0)
                | (position.length() != before.length() ? LENGTH : 0);
        for (int i = 0; i < position.length(); i++) {
            changed |= position.number(i) != before.number(i) ? bit(i) : 0;
        }
        into.writeVarlong(changed);
        if ((changed & WATERMARK) != 0) {
            into.writeVarlong(watermarkMs - previous.watermarkMs);
        }
        if ((changed & HELD) != 0) {
            into.writeVarlong(encodeHeld(heldMs) - encodeHeld(previous.heldMs));
        }
        if ((changed & LENGTH) != 0) {
            into.writeVarlong(position.length());
        }
        for (int i = 0; i < position.length(); i++) {
            if ((changed & bit(i)) != 0) {
                into.writeVarlong(position.number(i) - before.number(i));
            }
        }
    }

    /**
     * Applies the differences that {@link #write(TimedPosition, ByteSink)} has written to an array, from an index on.
     *
     * @throws java.nio.BufferUnderflowException if they are incomplete
     */
    public void read(byte[] bytes, int at) {
        read(new Varlongs(bytes, at, bytes.length));
    }

    void read(Varlongs numbers) {
        long changed = numbers.next();
        if ((changed & WATERMARK) != 0) {
            watermarkMs += numbers.next();
        }
        if ((changed & HELD) != 0) {
            heldMs = decodeHeld(encodeHeld(heldMs) + numbers.next());
        }
        if ((changed & LENGTH) != 0) {
            position.setLength(Math.floorMod(numbers.next(), MAX_LENGTH));
        }
        for (int i = 0; i < position.length(); i++) {
            if ((changed & bit(i)) != 0) {
                position.add(i, numbers.next());
            }
        }
    }

    /** Returns the bit for a number of the position. The last bit stands for all further numbers. */
    private static long bit(int index) {
        return 8L << Math.min(index, 60);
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
}
