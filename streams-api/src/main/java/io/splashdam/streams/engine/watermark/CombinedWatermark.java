package io.splashdam.streams.engine.watermark;

import java.util.ArrayList;
import java.util.List;

/**
 * Computes the minimum of some watermarks.
 *
 * <pre>
 *   input        12:06:55 ─┐
 *   input        12:02:55 ─┴─► 12:02:55
 *   input, idle  10:59:55      ignored; if all inputs are idle, the maximum is used
 * </pre>
 *
 * <p>Pure. Owned by the stream thread.
 */
public final class CombinedWatermark implements WatermarkInput {
    private final List<WatermarkInput> inputs = new ArrayList<>();
    private long watermarkMs = NONE;
    private boolean isIdle;

    public void add(WatermarkInput input) {
        inputs.add(input);
    }

    /** Reads the inputs again. */
    public CombinedWatermark update() {
        long leastMs = Long.MAX_VALUE;
        long greatestMs = NONE;
        isIdle = true;
        for (int i = 0; i < inputs.size(); i++) {
            long timeMs = inputs.get(i).watermarkMs();
            greatestMs = Math.max(greatestMs, timeMs);
            if (!inputs.get(i).isIdle()) {
                leastMs = Math.min(leastMs, timeMs);
                isIdle = false;
            }
        }
        watermarkMs = Math.min(leastMs, greatestMs);

        return this;
    }

    @Override
    public long watermarkMs() {
        return watermarkMs;
    }

    @Override
    public boolean isIdle() {
        return isIdle;
    }
}
